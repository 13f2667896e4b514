/* SPDX-License-Identifier: GPL-3.0-or-later */
/* RPC servers: how they start and end, how they handle arriving messages, and how they recognize repeated calls. */
#include "ipc/rpc/rpc_private.h"

#include "core/hash.h"

const RpcServerSettings rpc_server_defaults = {
    .name = "rpc", .semantics = RPC_AT_MOST_ONCE, .cache = 64, .threads = 1,
};

/* ---- duplicate filter for at-most-once semantics ---- */

/* A call that was received, and its result if it has finished. */
typedef struct { uint64_t call; bool finished; RpcStatus status; IpcMessage *reply; } Remembered;

static void remembered_free(gpointer data)
{
    ipc_message_drop(((Remembered *)data)->reply);
    g_free(data);
}

static void remember_call(RpcServer *server, uint64_t call)
{
    Remembered *entry = g_new0(Remembered, 1);
    entry->call = call;
    g_hash_table_insert(server->remembered, &entry->call, entry);
}

void remember_reply(RpcServer *server, const RpcExecution *execution)
{
    Remembered *entry = g_hash_table_lookup(server->remembered, &execution->call);
    if (!entry) return;
    entry->finished = true;
    entry->status = execution->status;
    entry->reply = execution->reply ? ipc_message_hold(execution->reply) : NULL;
    g_queue_push_tail(&server->finished, entry);
    if (server->finished.length <= server->settings.cache) return;
    Remembered *oldest = g_queue_pop_head(&server->finished);
    g_hash_table_remove(server->remembered, &oldest->call);
}

/* Returns true if the call is a duplicate.  If the reply to this call is stored, sends it again. */
static bool is_duplicate(RpcServer *server, Address from, const RpcPdu *pdu)
{
    const Remembered *entry = g_hash_table_lookup(server->remembered, &pdu->call);
    if (!entry) return false;
    server->totals->counts.duplicates++;
    server_tell(server, "rpc.dup", pdu->call, entry->finished);
    if (!entry->finished) return true;
    server->totals->counts.resent++;
    server_answer(server, from, NULL, pdu->call, pdu->attempt, entry->status, entry->reply);
    return true;
}

/* ---- arriving messages ---- */

/* Returns the reason to refuse a call, or RPC_OK. */
static RpcStatus refusal(const RpcServer *server, const RpcPdu *pdu)
{
    const RpcServerSettings *settings = &server->settings;
    if (pdu->incarnation && pdu->incarnation != server->incarnation) return RPC_FAILED_PRECONDITION;
    if (settings->capacity && server->waiting.length + server->running.length >= settings->capacity)
        return RPC_RESOURCE_EXHAUSTED;
    return RPC_OK;
}

static void call_arrive(RpcServer *server, Address from, RpcPdu *pdu, Connection *connection)
{
    bool filtered = server->settings.semantics == RPC_AT_MOST_ONCE && !connection;
    if (filtered && is_duplicate(server, from, pdu)) return;
    RpcStatus status = refusal(server, pdu);
    if (status != RPC_OK) {
        server->totals->counts.refused++;
        server_answer(server, from, connection, pdu->call, pdu->attempt, status, NULL);
        return;
    }
    if (filtered) remember_call(server, pdu->call);
    RpcExecution *execution = g_slice_new(RpcExecution);
    *execution = (RpcExecution){
        .link.data = execution, .server = server, .call = pdu->call, .process = pdu->process,
        .client = from, .connection = connection, .by_connection = connection != NULL,
        .method = pdu->method, .request = g_steal_pointer(&pdu->message),
        .priority = pdu->priority, .attempt = pdu->attempt,
    };
    server_enqueue(server, execution, false);
    server_dispatch(server);
}

void server_receive(RpcServer *server, Address from, RpcPdu *pdu, Connection *connection)
{
    if (pdu->kind == PDU_CALL) {
        call_arrive(server, from, pdu, connection);
    } else if (pdu->kind == PDU_HELLO) {
        RpcPdu *welcome = pdu_new(PDU_WELCOME, pdu->call, 0);
        welcome->incarnation = server->incarnation;
        server_post(server, from, connection, welcome);
    } else {
        orphans_message(server, from.host, pdu);
    }
    pdu_free(pdu);
}

/* ---- connections ---- */

static void connection_over(void *user, Connection *connection)
{
    RpcServer *server = user;
    GList *lists[] = { server->waiting.head, server->running.head };
    for (size_t l = 0; l < G_N_ELEMENTS(lists); l++)
        for (GList *link = lists[l]; link; link = link->next) {
            RpcExecution *execution = link->data;
            if (execution->connection != connection) continue;
            execution->connection = NULL;
            server_tell(server, "rpc.cancelled", execution->call, 0);
        }
    (void)g_ptr_array_remove(server->connections, connection);
    connection_free(connection);
}

static void connection_received(void *user, Connection *connection, void *content, uint32_t size)
{
    server_receive(user, connection_peer(connection), content, connection);
}

static const ConnectionUser server_calls = {
    .received = connection_received, .ended = connection_over, .label = pdu_label,
};

static bool incoming(void *user, Connection *connection)
{
    RpcServer *server = user;
    connection_use(connection, &server_calls, server);
    g_ptr_array_add(server->connections, connection);
    return true;
}

/* ---- start and end ---- */

static void executions_free(RpcServer *server)
{
    while (server->waiting.head) execution_free(g_queue_pop_head_link(&server->waiting)->data);
    while (server->running.head) execution_free(g_queue_pop_head_link(&server->running)->data);
}

static void server_end(Resource *resource, ProcessEnd why)
{
    RpcServer *server = (RpcServer *)resource;
    server_integrate(server);
    server->ended = true;
    g_hash_table_remove(server->rpc->servers, address_key(server->at));
    server->totals->counts.lost += server->waiting.length + server->running.length;
    executions_free(server);
    unread_discard(server->rpc, server->at.host, &server->at.port);
    if (why == PROCESS_HOST_DOWN) return;
    for (guint i = 0; i < server->connections->len; i++) connection_free(server->connections->pdata[i]);
    if (server->listener) listener_close(server->listener);
}

RpcServer *rpc_serve(Process *owner, uint32_t port, const RpcServerSettings *settings)
{
    Rpc *rpc = rpc_of(process_ipc(owner));
    Address at = { process_host(owner), port };
    if (g_hash_table_contains(rpc->servers, address_key(at))) return NULL;
    RpcServer *server = ipc_new0(rpc->ipc, RpcServer, 1);
    *server = (RpcServer){ .resource = { .end = server_end }, .rpc = rpc, .settings = *settings, .at = at,
                           .totals = totals_of(rpc, settings->name), .counted = ipc_now(rpc->ipc) };
    if (settings->transport == RPC_STREAM) {
        ListenerSettings listens = { .backlog = 128, .options = stream_tuned(&settings->tuning, settings->overlay),
                                     .incoming = incoming, .user = server };
        server->listener = listener_open(rpc->ipc, at, &listens);
        if (!server->listener) return NULL;
    }
    server->connections = ipc_list(rpc->ipc, NULL);
    server->remembered = g_hash_table_new_full(hash_u64, g_int64_equal, NULL, remembered_free);
    g_ptr_array_add(rpc->all_servers, server);
    g_hash_table_insert(rpc->servers, address_key(at), server);
    server->incarnation = ++server->totals->starts;
    process_owns(owner, &server->resource);
    return server;
}

void server_free(void *data)
{
    RpcServer *server = data;
    executions_free(server);
    g_queue_clear(&server->finished);
    g_hash_table_unref(server->remembered);
}

const char *rpc_method(const RpcExecution *execution) { return execution->method; }
const IpcMessage *rpc_request(const RpcExecution *execution) { return execution->request; }

void rpc_reply(RpcExecution *execution, IpcMessage *message)
{
    ipc_message_drop(execution->reply);
    execution->reply = message;
}
