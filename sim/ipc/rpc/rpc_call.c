/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Pending calls: transmission, retransmission, retries, deadlines. */
#include <math.h>

#include "ipc/rpc/rpc_private.h"

enum { ATTEMPTS_MOST = 5 };                 /* limit for max_attempts, as in gRPC */

static void attempt(RpcFuture *future);

/* ---- begin and end of a call ---- */

static uint64_t id_of(const RpcFuture *future) { return (uint64_t)future->serial << 32 | future->index; }

static RpcFuture *call_new(RpcChannel *channel, const RpcRequest *request)
{
    Rpc *rpc = channel->rpc;
    guint unused = rpc->unused->len;
    RpcFuture *future = unused ? g_ptr_array_steal_index(rpc->unused, unused - 1) : g_new0(RpcFuture, 1);
    if (!unused) {
        future->index = rpc->futures->len;
        g_ptr_array_add(rpc->futures, future);
    }
    *future = (RpcFuture){ .rpc = rpc, .channel = channel, .serial = future->serial + 1, .index = future->index,
                           .request = *request, .link.data = future };
    channel->account->published++;
    channel->account->entered++;
    g_queue_push_tail_link(&channel->calls, &future->link);
    return future;
}

static void future_free(RpcFuture *future)
{
    ipc_message_drop(future->reply);
    ipc_message_drop(future->request.request);
    future->reply = future->request.request = NULL;
    future->channel = NULL;
    g_ptr_array_add(future->rpc->unused, future);
}

static void timers_stop(RpcFuture *future)
{
    Ipc *ipc = future->channel->rpc->ipc;
    ipc_cancel(ipc, &future->deadline);
    ipc_cancel(ipc, &future->again);
    ipc_cancel(ipc, &future->backoff);
}

static void finish(RpcFuture *future, RpcStatus status, IpcMessage *reply)
{
    RpcChannel *channel = future->channel;
    Account *account = channel->account;
    timers_stop(future);
    g_queue_unlink(&future->channel->calls, &future->link);
    future->channel = NULL;
    future->status = status;
    future->reply = reply;
    if (status == RPC_OK) account->delivered++;
    else if (status == RPC_DEADLINE_EXCEEDED) account->expired++;
    else account->returned++;
    IpcEvent told = { .event = "rpc.status", .node = channel->host, .object = channel->policy.name,
                      .message = id_of(future), .number = status, .reason = rpc_status_name(status) };
    ipc_tell(channel->rpc->ipc, &told);
    wait_list_wake_all(&future->waiting);
    if (!future->request.over) return;
    future->request.over(future->request.user, status, reply);
    future_free(future);
}

/* ---- sending ---- */

static RpcPdu *call_pdu(const RpcFuture *future, PduKind kind)
{
    const RpcChannel *channel = future->channel;
    RpcPdu *pdu = pdu_new(kind, id_of(future));
    pdu->process = channel->process;
    pdu->method = future->request.method;
    pdu->priority = future->request.priority;
    pdu->attempt = future->attempt - 1;
    pdu->incarnation = channel->incarnation;
    return pdu;
}

/* Sends a message over the channel.  Without a connection, the message is lost. */
static void channel_post(RpcChannel *channel, RpcPdu *pdu)
{
    if (channel->policy.transport == RPC_DATAGRAM)
        pdu_post(channel->rpc, channel->here, channel->server, pdu, channel->policy.overlay);
    else if (channel->connection && channel->state == CHANNEL_READY)
        connection_send(channel->connection, pdu, pdu_lose, pdu_size(pdu));
    else pdu_lose(pdu);
}

void call_send(RpcFuture *future)
{
    RpcChannel *channel = future->channel;
    RpcPdu *pdu = call_pdu(future, PDU_CALL);
    if (future->request.request) pdu->message = ipc_message_hold(future->request.request);
    future->sent = true;
    channel->counts->transmissions++;
    channel_post(channel, pdu);
}

static void send_again(void *subject)
{
    RpcFuture *future = subject;
    RpcChannel *channel = future->channel;
    channel->counts->retransmissions++;
    rpc_tell(channel->rpc, "rpc.retransmit", channel->host, channel->policy.name, id_of(future),
             channel->counts->transmissions);
    future->again = ipc_after(channel->rpc->ipc, channel->host, channel->policy.retry_interval, send_again, future);
    call_send(future);
}

/* ---- retry policy ---- */

static SimTime backoff_of(RpcChannel *channel, unsigned attempt)
{
    const RpcPolicy *policy = &channel->policy;
    double bound = fmin((double)policy->initial_backoff * pow(policy->multiplier, attempt - 1),
                        (double)policy->max_backoff);
    double unit = policy->jitter == RPC_JITTER_NONE ? 1 : random_unit(ipc_random(channel->rpc->ipc, channel->host));
    if (policy->jitter == RPC_JITTER_FULL) bound *= unit;
    if (policy->jitter == RPC_JITTER_FIFTH) bound *= 0.8 + 0.4 * unit;
    return (SimTime)bound;
}

static void retry(void *subject)
{
    RpcFuture *future = subject;
    future->backoff = 0;
    future->channel->counts->retries++;
    attempt(future);
}

/* Starts another attempt if the policy allows it; otherwise ends the call. */
void call_attempt_failed(RpcFuture *future, RpcStatus status)
{
    RpcChannel *channel = future->channel;
    const RpcPolicy *policy = &channel->policy;
    ipc_cancel(channel->rpc->ipc, &future->again);
    bool last = future->attempt >= MIN(policy->max_attempts, ATTEMPTS_MOST);
    if (last || !(policy->retryable >> status & 1)) {
        finish(future, status, NULL);
        return;
    }
    future->sent = false;
    future->backoff = ipc_after(channel->rpc->ipc, channel->host, backoff_of(channel, future->attempt), retry, future);
}

/* ---- calls ---- */

/* Starts the next attempt.  If there is no connection, the call waits for a connection or fails. */
static void attempt(RpcFuture *future)
{
    RpcChannel *channel = future->channel;
    const RpcPolicy *policy = &channel->policy;
    future->attempt++;
    if (policy->transport == RPC_DATAGRAM) {
        call_send(future);
        if (policy->retry_interval > 0)
            future->again = ipc_after(channel->rpc->ipc, channel->host, policy->retry_interval, send_again, future);
        return;
    }
    if (channel->state == CHANNEL_READY) call_send(future);
    else if (channel->state == CHANNEL_IDLE) channel_connect(channel);
    else if (channel->state == CHANNEL_FAILED && !policy->wait_for_ready) call_attempt_failed(future, RPC_UNAVAILABLE);
}

static void deadline_over(void *future) { finish(future, RPC_DEADLINE_EXCEEDED, NULL); }

void call_abandon(RpcFuture *future)
{
    RpcChannel *channel = future->channel;
    Logged logged = { id_of(future), channel->owner, channel->server };
    if (channel->policy.logs_calls) g_array_append_val(channel->rpc->log, logged);
    timers_stop(future);
    g_queue_unlink(&channel->calls, &future->link);
    channel->account->dropped[IPC_DROP_CRASH]++;
    if (future->request.over) future->request.over(future->request.user, RPC_CANCELLED, NULL);
    future_free(future);
}

static RpcFuture *start(RpcChannel *channel, const RpcRequest *request)
{
    Ipc *ipc = channel->rpc->ipc;
    RpcFuture *future = call_new(channel, request);
    channel->counts->calls++;
    rpc_tell(channel->rpc, "rpc.send", channel->host, channel->policy.name, id_of(future), 0);
    SimTime left = request->deadline - ipc_now(ipc);
    if (request->deadline >= 0) future->deadline = ipc_after(ipc, channel->host, MAX(0, left), deadline_over, future);
    attempt(future);
    return future;
}

void rpc_start(RpcChannel *channel, const RpcRequest *request) { (void)start(channel, request); }

static RpcStatus call_wait(RpcFuture *future, IpcMessage **reply)
{
    if (future->channel) (void)process_wait(process_running(future->rpc->ipc), &future->waiting, -1);
    RpcStatus status = future->status;
    if (reply) *reply = g_steal_pointer(&future->reply);
    future_free(future);
    return status;
}

RpcStatus rpc_call(RpcChannel *channel, const RpcRequest *request, IpcMessage **reply)
{
    return call_wait(start(channel, request), reply);
}

void channel_greet(RpcChannel *channel)
{
    RpcFuture *future = call_new(channel, &(RpcRequest){ .method = "" });
    SimTime timeout = channel->policy.retry_interval;
    future->attempt = 1;
    future->deadline = ipc_after(future->rpc->ipc, channel->host, timeout, deadline_over, future);
    channel_post(channel, call_pdu(future, PDU_HELLO));
    (void)call_wait(future, NULL);
}

/* ---- arriving messages ---- */

static void reply_arrive(Rpc *rpc, NodeId host, RpcFuture *future, RpcPdu *pdu)
{
    if (!future || (pdu->status != RPC_OK && future->backoff)) {
        pdu->account->dropped[IPC_DROP_LATE_REPLY]++;
        rpc_tell(rpc, "rpc.late", host, pdu->account->object, pdu->call, 0);
        return;
    }
    pdu->account->delivered++;
    if (pdu->status == RPC_OK) finish(future, RPC_OK, g_steal_pointer(&pdu->message));
    else call_attempt_failed(future, pdu->status);
}

/* Returns the pending call with this id, or NULL if it has ended. */
static RpcFuture *future_of(const Rpc *rpc, uint64_t call, NodeId host)
{
    RpcFuture *future = (uint32_t)call < rpc->futures->len ? rpc->futures->pdata[(uint32_t)call] : NULL;
    bool pending = future && future->channel && future->serial == call >> 32;
    return pending && future->channel->host == host ? future : NULL;
}

void channel_receive(Rpc *rpc, NodeId host, RpcPdu *pdu)
{
    RpcFuture *future = future_of(rpc, pdu->call, host);
    switch (pdu->kind) {
    case PDU_REPLY: reply_arrive(rpc, host, future, pdu); break;
    case PDU_UNREACHABLE: if (future) call_attempt_failed(future, RPC_UNAVAILABLE); break;
    case PDU_WELCOME:
        if (!future) break;
        future->channel->incarnation = pdu->incarnation;
        finish(future, RPC_OK, NULL);
        break;
    case PDU_ASK: if (future) channel_post(future->channel, call_pdu(future, PDU_RENEW)); break;
    default: break;
    }
    pdu_free(pdu);
}
