/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A client chooses the server of each attempt. */
#include "ipc/rpc/rpc_private.h"

void rpc_enable_balancer(RpcBalancer *balancer)
{
    for (uint32_t i = 0; balancer->count > 1 && i < balancer->count; i++)
        balancer->channels[i]->balancer = balancer;
}

/* A call that waits for its next attempt is open at no server. */
static uint32_t open_calls(const RpcChannel *channel)
{
    g_assert(channel->backing_off <= channel->calls.length);
    return channel->calls.length - channel->backing_off;
}

/* Draws among equal servers by reservoir sampling. */
static uint32_t least_loaded(const RpcBalancer *balancer, Random *random)
{
    uint32_t best = 0;
    uint32_t fewest = UINT32_MAX;
    uint32_t ties = 0;
    for (uint32_t i = 0; i < balancer->count; i++) {
        uint32_t open = open_calls(balancer->channels[i]);
        if (open < fewest) {
            fewest = open;
            ties = 0;
        }
        if (open == fewest && random_below(random, ++ties) == 0)
            best = i;
    }
    return best;
}

/* The two servers differ.  Their order is random, so the first can win a tie. */
static uint32_t better_of_two(const RpcBalancer *balancer, Random *random)
{
    uint32_t first = (uint32_t)random_below(random, balancer->count);
    uint32_t second = (uint32_t)random_below(random, balancer->count - 1);
    second += second >= first;
    return open_calls(balancer->channels[second]) < open_calls(balancer->channels[first]) ? second : first;
}

uint32_t rpc_choose_server(const RpcBalancer *balancer)
{
    if (balancer->rule == RPC_PICK_FIRST || balancer->count == 1)
        return balancer->current;

    const RpcChannel *any = balancer->channels[0];
    Random *random = ipc_random(any->rpc->ipc, any->host);
    if (balancer->rule == RPC_LEAST_REQUEST)
        return least_loaded(balancer, random);
    if (balancer->rule == RPC_TWO_CHOICES)
        return better_of_two(balancer, random);
    return (uint32_t)random_below(random, balancer->count);
}

void balancer_attempt_failed(const RpcChannel *channel)
{
    /* Several attempts can fail at one server, but only the first moves the client on. */
    RpcBalancer *balancer = channel->balancer;
    if (balancer && balancer->channels[balancer->current] == channel)
        balancer->current = (balancer->current + 1) % balancer->count;
}
