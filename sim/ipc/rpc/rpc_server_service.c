/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a server handles calls: the calls wait in a queue, threads execute them, and the server sends the replies. */
#include "core/each.h"
#include "ipc/rpc/rpc_private.h"

void server_tell(const RpcServer *server, const char *event, uint64_t call, uint64_t number)
{
    ipc_tell(server->rpc->ipc, &(IpcEvent){ .event = event, .node = server->at.host, .message = call, .number = number,
                                            .object = server->totals->account->object });
}

/* ---- time integrals ---- */

void server_integrate(RpcServer *server)
{
    SimTime now = ipc_now(server->rpc->ipc);
    uint64_t since = (uint64_t)(now - server->counted);
    RpcServerCounts *counts = &server->totals->counts;
    server->counted = now;
    counts->waiting += (unsigned __int128)server->waiting.length * since;
    unsigned __int128 present = server->waiting.length + server->running.length;
    counts->present += present * since;
    counts->squared += present * present * since;
    if (!server->running.length) counts->idle += (SimTime)since;
    else counts->busy += (SimTime)(since * server->running.length);
}

RpcServerCounts rpc_server_counts(RpcServer *server)
{
    if (!server->ended) server_integrate(server);
    return server->totals->counts;
}

uint64_t rpc_server_line(const RpcServer *server)
{
    uint64_t calls = 0;
    FOR_POINTERS (const RpcServer, other, server->rpc->all_servers)
        if (other->totals == server->totals && !other->ended) calls += other->waiting.length;
    return calls;
}

void server_enqueue(RpcServer *server, RpcExecution *execution, bool interrupted)
{
    server_integrate(server);
    GList *before = server->waiting.tail;
    int lowest = execution->priority + interrupted;     /* the call is queued before calls below this priority */
    while (before && server->settings.discipline != RPC_FIFO && ((RpcExecution *)before->data)->priority < lowest)
        before = before->prev;
    execution->queued = ipc_now(server->rpc->ipc);
    execution->state = interrupted ? EXECUTION_PAUSED : EXECUTION_QUEUED;
    g_queue_insert_after_link(&server->waiting, before, &execution->link);
}

/* ---- replies ---- */

void server_post(RpcServer *server, Address to, Connection *connection, RpcPdu *pdu)
{
    if (connection) connection_send(connection, pdu, pdu_lose, pdu_size(pdu));
    else pdu_post(server->rpc, server->at, to, pdu, server->settings.overlay);
}

void server_answer(RpcServer *server, Address to, Connection *connection, uint64_t call, unsigned attempt,
                   RpcStatus status, IpcMessage *reply)
{
    RpcPdu *pdu = pdu_new(PDU_REPLY, call, attempt);
    pdu->status = status;
    pdu->incarnation = server->incarnation;
    pdu->message = reply ? ipc_message_hold(reply) : NULL;
    pdu->account = server->totals->account;
    pdu->account->published++;
    pdu->account->entered++;
    server_tell(server, "rpc.reply", call, status);
    server_post(server, to, connection, pdu);
}

static void reply(RpcExecution *execution)
{
    RpcServer *server = execution->server;
    if (server->settings.semantics == RPC_AT_MOST_ONCE && !execution->by_connection) remember_reply(server, execution);
    if (execution->by_connection && !execution->connection) {           /* the client has disconnected */
        Account *account = server->totals->account;
        account->published++;
        account->entered++;
        account->dropped[IPC_DROP_LATE_REPLY]++;
        return;
    }
    server_answer(server, execution->client, execution->connection, execution->call, execution->attempt,
                  execution->status, execution->reply);
}

/* ---- service ---- */

void execution_free(RpcExecution *execution)
{
    Ipc *ipc = execution->server->rpc->ipc;
    ipc_cancel(ipc, &execution->timer);
    ipc_cancel(ipc, &execution->quantum);
    ipc_message_drop(execution->request);
    ipc_message_drop(execution->reply);
    g_slice_free(RpcExecution, execution);
}

/* Runs settings.step(), if it is set.  Returns false if that function has crashed the server. */
static bool step(RpcExecution *execution, int done)
{
    RpcServer *server = execution->server;
    if (server->settings.step) server->settings.step(server->settings.user, execution, done);
    return !server->ended;
}

/* Called when the service time is over. */
static void complete(void *subject)
{
    RpcExecution *execution = subject;
    RpcServer *server = execution->server;
    const RpcServerSettings *settings = &server->settings;
    execution->timer = 0;
    RpcStatus status = settings->work ? settings->work(settings->user, execution) : RPC_OK;
    if (server->ended) return;
    execution->status = status;
    RpcServerCounts *counts = &server->totals->counts;
    counts->finished++;
    uint64_t number = execution->call << 32 | execution->call >> 32;     /* the calls of one slot are consecutive */
    counts->repeated += !number_set_add(server->rpc->executed, number);
    server_tell(server, "rpc.exec.end", execution->call, 0);
    if (!step(execution, settings->reply_first ? 2 : 1)) return;
    if (!settings->reply_first) {
        reply(execution);
        if (!step(execution, 2)) return;
    }
    server_integrate(server);
    g_queue_unlink(&server->running, &execution->link);
    execution_free(execution);
    server_dispatch(server);
}

/* Interrupts the call, and stores its remaining service time. */
static void execution_stop(RpcExecution *execution)
{
    Ipc *ipc = execution->server->rpc->ipc;
    if (!execution->timer) return;
    ipc_cancel(ipc, &execution->timer);
    execution->left -= ipc_time_run(ipc, execution->server->at.host, execution->began);
}

static void execution_resume(RpcExecution *execution)
{
    RpcServer *server = execution->server;
    execution->began = ipc_now(server->rpc->ipc);
    SimTime delay = ipc_work_time(server->rpc->ipc, server->at.host, execution->left);
    execution->timer = ipc_after(server->rpc->ipc, server->at.host, delay, complete, execution);
}

/* ---- orphans: calls whose clients have crashed ---- */

static void kill_execution(RpcExecution *execution)
{
    RpcServer *server = execution->server;
    server_integrate(server);
    server->totals->counts.killed++;
    server_tell(server, "rpc.exec.killed", execution->call, 0);
    g_queue_unlink(execution->state == EXECUTION_RUNNING ? &server->running : &server->waiting, &execution->link);
    execution_free(execution);
}

static void not_renewed(void *subject)
{
    RpcExecution *execution = subject;
    RpcServer *server = execution->server;
    kill_execution(execution);
    server_dispatch(server);
}

/* Pauses the call, and asks the client whether it still needs the result.  Without an answer, the call is killed. */
static void quantum_over(void *subject)
{
    RpcExecution *execution = subject;
    RpcServer *server = execution->server;
    execution_stop(execution);
    server_tell(server, "rpc.exec.stop", execution->call, 0);
    execution->quantum = ipc_after(server->rpc->ipc, server->at.host, server->settings.quantum, not_renewed, execution);
    if (!execution->by_connection || execution->connection)
        server_post(server, execution->client, execution->connection,
                    pdu_new(PDU_ASK, execution->call, execution->attempt));
}

static void start_quantum(RpcExecution *execution)
{
    RpcServer *server = execution->server;
    ipc_cancel(server->rpc->ipc, &execution->quantum);
    execution->quantum = ipc_after(server->rpc->ipc, server->at.host, server->settings.quantum, quantum_over,
                                   execution);
}

static void renewed(RpcExecution *execution)
{
    bool stopped = !execution->timer && execution->state == EXECUTION_RUNNING;
    start_quantum(execution);
    if (stopped) execution_resume(execution);
}

/* Returns true if the message `pdu` from the host `from` is about this execution. */
static bool concerns(const RpcExecution *execution, NodeId from, const RpcPdu *pdu)
{
    if (pdu->kind != PDU_EPOCH) return execution->call == pdu->call;
    if (execution->server->settings.orphans == ORPHANS_REINCARNATED) return execution->client.host == from;
    return execution->process >> 32 == pdu->process >> 32 && execution->process != pdu->process;
}

void orphans_message(RpcServer *server, NodeId from, const RpcPdu *pdu)
{
    RpcOrphans policy = server->settings.orphans;
    if (pdu->kind == PDU_EPOCH && policy != ORPHANS_REINCARNATED && policy != ORPHANS_GENTLE) return;
    if (pdu->kind == PDU_KILL && policy != ORPHANS_EXTERMINATED) return;
    GQueue *lists[] = { &server->waiting, &server->running };
    for (size_t l = 0; l < G_N_ELEMENTS(lists); l++)
        for (GList *link = lists[l]->head, *next; link; link = next) {
            next = link->next;
            if (!concerns(link->data, from, pdu)) continue;
            if (pdu->kind == PDU_RENEW) renewed(link->data);
            else kill_execution(link->data);
        }
    server_dispatch(server);
}

/* ---- execution ---- */

static void begin(RpcExecution *execution)
{
    RpcServer *server = execution->server;
    const RpcServerSettings *settings = &server->settings;
    Ipc *ipc = server->rpc->ipc;
    g_queue_unlink(&server->waiting, &execution->link);
    g_queue_push_tail_link(&server->running, &execution->link);
    server->totals->counts.begun_wait += (uint64_t)(ipc_now(ipc) - execution->queued);
    if (execution->state == EXECUTION_QUEUED) {
        server->totals->counts.begun++;
        server->totals->counts.waited += execution->queued < ipc_now(ipc);
        server_tell(server, "rpc.exec.begin", execution->call, execution->attempt);
        if (!step(execution, 0)) return;
        if (settings->reply_first) {
            reply(execution);
            if (!step(execution, 1)) return;
        }
        /* A client that has its reply no longer confirms the call. */
        if (settings->orphans == ORPHANS_EXPIRE && !settings->reply_first) start_quantum(execution);
        if (settings->service)
            execution->left = settings->service(settings->user, execution, ipc_random(ipc, server->at.host));
    }
    execution->state = EXECUTION_RUNNING;
    if (execution->left > 0) execution_resume(execution);
    else complete(execution);
}

/* Returns the running call with the lowest priority, if that is below `priority`; otherwise NULL.  Among equal calls,
 * chooses the one that started last. */
static RpcExecution *victim(const RpcServer *server, int priority)
{
    RpcExecution *least = NULL;
    for (GList *link = server->running.head; link; link = link->next) {
        RpcExecution *execution = link->data;
        if (execution->priority >= priority) continue;
        if (!least || execution->priority <= least->priority) least = execution;
    }
    return least;
}

void server_dispatch(RpcServer *server)
{
    while (!server->ended && server->waiting.head) {
        bool full = server->settings.threads && server->running.length >= server->settings.threads;
        RpcExecution *next = server->waiting.head->data;
        bool interrupts = full && server->settings.discipline == RPC_PREEMPTIVE;
        RpcExecution *out = interrupts ? victim(server, next->priority) : NULL;
        if (full && !out) return;
        server_integrate(server);
        if (out) {
            execution_stop(out);
            g_queue_unlink(&server->running, &out->link);
            server_enqueue(server, out, true);
        }
        begin(next);
    }
}
