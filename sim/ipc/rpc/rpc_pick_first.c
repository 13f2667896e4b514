/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `pick-first` with connections: the servers race, and each has a head start over the next one in the list.
 *
 * A call without a connection begins a race, and waits as in a pool.  The first server that connects gets all calls until
 * its connection breaks.  If all have failed, calls fail at once, and the client dials each server after its backoff.
 *
 * Source: gRPC's designs A61, "Happy Eyeballs in the pick_first LB Policy", and A62. */
#include "ipc/rpc/rpc_private.h"

#define HEAD_START (250 * SIM_MS)

static void race_end(RpcChannel *winner)
{
    RpcBalancer *balancer = winner->balancer;
    ipc_cancel(winner->rpc->ipc, &balancer->next_dial);
    balancer->dialed = 0;
    balancer->current = winner->position;

    for (uint32_t i = 0; i < balancer->count; i++)
        channel_reset(balancer->channels[i]);
    channel_take_over_soon(winner);
}

/* A server that is in its backoff counts as failed.  One that a hedge has connected wins at once. */
static void dial_next(void *subject)
{
    RpcBalancer *balancer = subject;
    RpcChannel *channel;
    do
        channel = balancer->channels[balancer->dialed++];
    while (channel->state == CHANNEL_FAILED && balancer->dialed < balancer->count);

    Ipc *ipc = channel->rpc->ipc;
    ipc_cancel(ipc, &balancer->next_dial);
    if (balancer->dialed < balancer->count)
        balancer->next_dial = ipc_after(ipc, channel->host, HEAD_START, dial_next, balancer);

    channel->is_unreachable = channel->state == CHANNEL_FAILED;
    if (channel->state == CHANNEL_READY)
        race_end(channel);
    else if (channel->state == CHANNEL_IDLE)
        channel_connect(channel);
}

void race_begin(RpcBalancer *balancer)
{
    if (!balancer->dialed && !channel_is_ready(balancer->channels[balancer->current]))
        dial_next(balancer);
}

void race_update(RpcChannel *channel)
{
    RpcBalancer *balancer = channel->balancer;
    if (!channel_is_ready(balancer->channels[balancer->current]))
        balancer->current = POOL_WAITING_ROOM;
    if (channel->position >= balancer->dialed)
        return;

    if (channel->state == CHANNEL_READY)
        race_end(channel);
    else if (channel->position + 1 == balancer->dialed && balancer->dialed < balancer->count)
        dial_next(balancer);

    if (!balancer_reaches_none(balancer))
        return;

    for (uint32_t i = 0; i < balancer->count; i++)
        if (balancer->channels[i]->state == CHANNEL_IDLE)
            channel_connect(balancer->channels[i]);
    channel_take_over_soon(channel); /* the waiting calls fail */
}
