/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Hedged calls, whose attempts overlap, and the budget that limits further attempts.
 *
 * Each attempt of a hedged call is an RpcFuture of its own, so that channels treat it like any other call.
 *
 * Source: gRPC's design A6, "Hedging Policy" and "Throttling Retry Attempts and Hedged RPCs". */
#include <math.h>

#include "ipc/rpc/rpc_private.h"

/* ---- the budget ---- */

enum { TOKEN = 1000 }; /* gRPC counts thousandths */

RpcBudget rpc_budget(uint32_t tokens, double ratio)
{
    int64_t most = (int64_t)tokens * TOKEN;
    return (RpcBudget){ .left = most, .most = most, .refill = llround(ratio * TOKEN) };
}

void budget_count(const RpcChannel *channel, bool has_succeeded)
{
    RpcBudget *budget = channel->policy.budget;
    if (budget)
        budget->left = CLAMP(budget->left + (has_succeeded ? budget->refill : -TOKEN), 0, budget->most);
}

bool call_may_try_again(const RpcFuture *call)
{
    const RpcPolicy *policy = &call->channel->policy;
    bool is_throttled = policy->budget && 2 * policy->budget->left <= policy->budget->most;
    return call->attempt < policy->max_attempts && !is_throttled && !call->channel->totals->calls.is_livelocked;
}

/* ---- hedging ---- */

RpcFuture *hedge_find(const RpcFuture *call, unsigned attempt)
{
    for (const GList *link = call->hedges.head; link; link = link->next) {
        RpcFuture *hedge = link->data;
        if (hedge->attempt == attempt)
            return hedge;
    }
    return NULL;
}

bool hedge_has_tried(const RpcFuture *call, const RpcChannel *channel)
{
    if (g_slist_find(call->tried, channel))
        return true;

    for (const GList *link = call->hedges.head; link; link = link->next) {
        const RpcFuture *hedge = link->data;
        bool has_no_server = channel->is_pooled && !hedge->sent;
        if (hedge->channel == channel && !has_no_server)
            return true;
    }
    return false;
}

RpcChannel *hedge_successor(const RpcFuture *call, const RpcChannel *channel, const RpcChannel *end)
{
    for (RpcChannel *next = channel_successor(channel); next && next != end; next = channel_successor(next))
        if (!hedge_has_tried(call, next))
            return next;
    return channel_successor(channel);
}

static RpcChannel *next_channel(const RpcFuture *call)
{
    RpcChannel *last = call->latest;
    if (channel_successor(last))
        return hedge_successor(call, last, last);
    return last->balancer ? last->balancer->channels[balancer_choose(last->balancer, call)] : last;
}

static void hedge_due(void *subject);

static void hedge_start(RpcFuture *call, RpcChannel *channel)
{
    Rpc *rpc = call->rpc;
    ipc_cancel(rpc->ipc, &call->next_hedge);
    call->next_hedge = ipc_after(rpc->ipc, channel->host, channel->policy.hedge_after, hedge_due, call);

    RpcFuture *hedge = slots_take(&rpc->futures, sizeof *hedge);
    *hedge = (RpcFuture){
        .item = hedge->item, .rpc = rpc, .channel = channel, .call = call, .attempt = call->attempt, .link.data = hedge
    };
    g_queue_push_tail_link(&channel->calls, &hedge->link);
    balancer_update(channel);

    hedge->hedge_link.data = hedge;
    g_queue_push_tail_link(&call->hedges, &hedge->hedge_link);
    channel->totals->calls.retries += call->attempt > 0;
    call->latest = channel;
    call->attempt++;
    call_attempt(hedge);
}

static void hedge_due(void *subject)
{
    RpcFuture *call = subject;
    call->next_hedge = 0;
    if (call_may_try_again(call))
        hedge_start(call, next_channel(call));
}

void hedges_begin(RpcFuture *call)
{
    call->is_hedged = true;
    call->channel->resting++;
    hedge_start(call, call->channel);
}

static void hedge_end(RpcFuture *hedge)
{
    RpcFuture *call = hedge->call;
    g_queue_unlink(&call->hedges, &hedge->hedge_link);
    if (!g_slist_find(call->tried, hedge->channel))
        call->tried = g_slist_prepend(call->tried, hedge->channel);

    call_detach(hedge);
    slots_release(&hedge->rpc->futures, &hedge->item);
}

static void replacement_due(void *subject)
{
    RpcFuture *call = subject;
    call->next_hedge = 0;
    hedge_start(call, next_channel(call));
}

bool hedge_replace(RpcFuture *hedge)
{
    RpcFuture *call = hedge->call;
    Ipc *ipc = call->rpc->ipc;
    if (!call_may_try_again(call)) {
        bool has_others = call->hedges.length > 1;
        if (has_others)
            hedge_end(hedge);
        return has_others;
    }

    /* An attempt that fails at once calls this function again, so a long series continues in an event of its own. */
    enum { MAX_NESTED = 5 };
    if (call->instant_attempts >= MAX_NESTED && call->attempted == ipc_now(ipc)) {
        hedge_end(hedge);
        ipc_cancel(ipc, &call->next_hedge);

        /* A series without end would stop the clock, so it waits once it has come round to the same server. */
        const RpcPolicy *policy = &call->channel->policy;
        bool waits =
            policy->max_attempts > RPC_ENDLESS_ATTEMPTS && call->instant_attempts > g_slist_length(call->tried);
        call->next_hedge = ipc_after(ipc, call->channel->host, waits ? policy->hedge_after : 0, replacement_due, call);
        return true;
    }

    RpcChannel *channel = next_channel(call);
    hedge_end(hedge);
    hedge_start(call, channel);
    return true;
}

void hedges_end(RpcFuture *call)
{
    ipc_cancel(call->rpc->ipc, &call->next_hedge);
    while (call->hedges.head)
        hedge_end(call->hedges.head->data);
    g_slist_free(g_steal_pointer(&call->tried));
}
