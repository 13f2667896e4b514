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
    return call->attempt < MIN(policy->max_attempts, ATTEMPTS_MOST) && !is_throttled;
}

/* ---- hedging ---- */

bool hedge_has_tried(const RpcFuture *call, const RpcChannel *channel)
{
    for (unsigned i = 0; i < call->attempt; i++) {
        bool has_no_server = channel->is_pooled && call->hedges[i] && !call->hedges[i]->sent;
        if (call->tried[i] == channel && !has_no_server)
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
    RpcChannel *last = call->tried[call->attempt - 1];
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

    g_assert(call->attempt < ATTEMPTS_MOST);
    channel->totals->calls.retries += call->attempt > 0;
    call->tried[call->attempt] = channel;
    call->hedges[call->attempt++] = hedge;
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
    hedge->call->hedges[hedge->attempt - 1] = NULL;
    call_detach(hedge);
    slots_release(&hedge->rpc->futures, &hedge->item);
}

bool hedge_replace(RpcFuture *hedge)
{
    RpcFuture *call = hedge->call;
    if (call_may_try_again(call)) {
        RpcChannel *channel = next_channel(call);
        hedge_end(hedge);
        hedge_start(call, channel);
        return true;
    }

    for (unsigned i = 0; i < call->attempt; i++) {
        if (call->hedges[i] && call->hedges[i] != hedge) {
            hedge_end(hedge);
            return true;
        }
    }
    return false;
}

void hedges_end(RpcFuture *call)
{
    ipc_cancel(call->rpc->ipc, &call->next_hedge);
    for (unsigned i = 0; i < call->attempt; i++)
        if (call->hedges[i])
            hedge_end(call->hedges[i]);
}
