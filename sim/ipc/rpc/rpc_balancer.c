/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A client chooses the server of each attempt.
 *
 * Source: gRPC's design A48 (least_request), which however can draw the same server twice. */
#include "ipc/rpc/rpc_private.h"

#define NO_SERVER UINT32_MAX

/* The servers among which a balancer chooses. */
typedef struct {
    const RpcBalancer *balancer;
    const RpcFuture *hedged; /* the servers that it has tried are left out; may be NULL */
    uint32_t except;         /* so is this server; may be NO_SERVER */
    Random *random;
} Candidates;

void rpc_enable_balancer(RpcBalancer *balancer)
{
    balancer->races = balancer->rule == RPC_PICK_FIRST;
    for (uint32_t i = 0; balancer->count > 1 && i < balancer->count; i++) {
        balancer->races &= balancer->channels[i]->policy.transport == RPC_STREAM;
        balancer->channels[i]->balancer = balancer;
        balancer->channels[i]->position = i;
        balancer->channels[i]->is_pooled = balancer->rule == RPC_LEAST_REQUEST || balancer->rule == RPC_TWO_CHOICES;
        balancer_update(balancer->channels[i]);
    }
}

static uint32_t open_calls(const RpcChannel *channel)
{
    g_assert(channel->resting <= channel->calls.length);
    return channel->calls.length - channel->resting;
}

void balancer_update(const RpcChannel *channel)
{
    if (!channel->balancer)
        return;

    uint64_t *word = &channel->balancer->idle[channel->position / 64], bit = 1ULL << channel->position % 64;
    *word = channel_is_ready(channel) && !open_calls(channel) ? *word | bit : *word & ~bit;
}

static bool is_candidate(const Candidates *candidates, uint32_t server)
{
    const RpcChannel *channel = candidates->balancer->channels[server];
    if (server == candidates->except || (channel->is_pooled && !channel_is_ready(channel)))
        return false;
    return !candidates->hedged || !hedge_has_tried(candidates->hedged, channel);
}

/* Draws one of all candidates, or with `by_load` one of those with the fewest open calls. */
static uint32_t draw_among(const Candidates *candidates, bool by_load)
{
    const RpcBalancer *balancer = candidates->balancer;
    uint32_t fewest = UINT32_MAX;
    uint32_t ties = 0;
    for (uint32_t i = 0; i < balancer->count; i++) {
        uint32_t load = by_load ? open_calls(balancer->channels[i]) : 0;
        if (load > fewest || !is_candidate(candidates, i))
            continue;

        ties = load < fewest ? 1 : ties + 1;
        fewest = load;
    }
    if (!ties)
        return NO_SERVER;

    uint64_t skipped = random_below(candidates->random, ties);
    for (uint32_t i = 0;; i++) {
        bool is_tied = !by_load || open_calls(balancer->channels[i]) == fewest;
        if (is_tied && is_candidate(candidates, i) && skipped-- == 0)
            return i;
    }
}

/* Like draw_among() by load.  It looks at no channel if one is idle, as is usual with many servers. */
static uint32_t draw_least_loaded(const Candidates *candidates)
{
    const uint64_t *idle = candidates->balancer->idle;
    uint32_t ties = 0, at = 0;
    for (uint32_t i = 0; 64 * i < candidates->balancer->count; i++)
        ties += (uint32_t)__builtin_popcountll(idle[i]);
    if (!ties || candidates->hedged)
        return draw_among(candidates, true);

    int skipped = (int)random_below(candidates->random, ties);
    while (skipped >= __builtin_popcountll(idle[at]))
        skipped -= __builtin_popcountll(idle[at++]);

    uint64_t word = idle[at];
    for (; skipped; skipped--)
        word &= word - 1;
    uint32_t server = 64 * at + (uint32_t)__builtin_ctzll(word);
    g_assert(is_candidate(candidates, server) && !open_calls(candidates->balancer->channels[server]));
    return server;
}

/* The first draw usually hits a candidate, and saves looking at all servers. */
static uint32_t draw_server(const Candidates *candidates)
{
    uint32_t others = candidates->balancer->count - (candidates->except != NO_SERVER);
    uint32_t server = (uint32_t)random_below(candidates->random, others);
    server += server >= candidates->except;
    return is_candidate(candidates, server) ? server : draw_among(candidates, false);
}

/* The two servers differ.  Their order is random, so the first can win a tie. */
static uint32_t better_of_two(Candidates candidates)
{
    RpcChannel *const *channels = candidates.balancer->channels;
    uint32_t first = draw_server(&candidates);
    if (first == NO_SERVER)
        return NO_SERVER;

    candidates.except = first;
    uint32_t second = draw_server(&candidates);
    return second != NO_SERVER && open_calls(channels[second]) < open_calls(channels[first]) ? second : first;
}

uint32_t balancer_choose(const RpcBalancer *balancer, const RpcFuture *hedged)
{
    if (balancer->rule == RPC_PICK_FIRST || balancer->count == 1)
        return balancer->current;

    const RpcChannel *any = balancer->channels[0];
    Candidates candidates = { balancer, hedged, NO_SERVER, ipc_random(any->rpc->ipc, any->host) };
    uint32_t server;
    if (balancer->rule == RPC_LEAST_REQUEST)
        server = draw_least_loaded(&candidates);
    else if (balancer->rule == RPC_TWO_CHOICES)
        server = better_of_two(candidates);
    else
        server = draw_server(&candidates);

    if (server != NO_SERVER)
        return server;
    return hedged ? balancer_choose(balancer, NULL) : POOL_WAITING_ROOM;
}

uint32_t rpc_choose_server(RpcBalancer *balancer)
{
    for (uint32_t i = 0; !balancer->has_chosen && i < balancer->count; i++)
        if (balancer->channels[i]->is_pooled && !channel_is_ready(balancer->channels[i]))
            channel_connect(balancer->channels[i]);

    balancer->has_chosen = true;
    return balancer_choose(balancer, NULL);
}

bool balancer_reaches_none(const RpcBalancer *balancer)
{
    for (uint32_t i = 0; i < balancer->count; i++)
        if (!balancer->channels[i]->is_unreachable)
            return false;
    return !balancer->races || balancer->dialed == balancer->count;
}

RpcChannel *channel_successor(const RpcChannel *channel)
{
    const RpcBalancer *balancer = channel->balancer;
    if (balancer && balancer->rule == RPC_PICK_FIRST)
        return balancer->channels[(channel->position + 1) % balancer->count];
    return channel->failover;
}

void balancer_attempt_failed(const RpcChannel *channel)
{
    /* Several attempts can fail at one server, but only the first moves the client on. */
    RpcBalancer *balancer = channel->balancer;
    if (balancer && !balancer->races && balancer->current == channel->position && channel->state != CHANNEL_READY)
        balancer->current = (balancer->current + 1) % balancer->count;
}
