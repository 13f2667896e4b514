/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A session gives a process access to a message store.  If the store is on another host, the session has a
 * connection. */
#include "ipc/queue/queue_session.h"

static void session_free(QueueSession *session)
{
    Queues *all = session->store->all;
    process_disowns(&session->resource);
    LIST_REMOVE(session, others);
    QueueSession *first = g_hash_table_lookup(all->by_process, session->process);
    if (first == session) {
        if (session->next_own) g_hash_table_insert(all->by_process, session->process, session->next_own);
        else g_hash_table_remove(all->by_process, session->process);
    } else {
        while (first->next_own != session) first = first->next_own;
        first->next_own = session->next_own;
    }
    while (session->handles) {
        QueueHandle *handle = session->handles;
        session->handles = handle->next;
        handle_free(handle);
    }
    if (session->reply) queue_pdu_free(session->reply);
    g_free(session);
}

/* Counts a message as lost if it is in a reply that the process has not read. */
static void reply_lose(QueueSession *session)
{
    QueuePdu *reply = session->reply;
    if (reply && reply->account) reply->account->dropped[IPC_DROP_CRASH]++, reply->account = NULL;
}

static void session_end(Resource *resource, ProcessEnd why)
{
    QueueSession *session = (QueueSession *)resource;
    reply_lose(session);
    unit_backout(&session->unit);
    if (session->connection) connection_free(session->connection);
    session_free(session);
}

void sessions_free(Queues *all)
{
    for (QueueSession *session; (session = LIST_FIRST(&all->sessions));) {
        for (QueueHandle *handle = session->handles; handle; handle = handle->next) handle->handed = NULL;
        session_free(session);
    }
}

static void wake(QueueSession *session)
{
    wait_list_wake_all(&session->waiting);
    for (QueueHandle *handle = session->handles; handle; handle = handle->next) wait_list_wake_all(&handle->waiting);
}

static void session_break(QueueSession *session, int error)
{
    session->error = error;
    session->in_unit |= session->unit.store != NULL;
    for (QueueHandle *handle = session->handles; handle; handle = handle->next) {
        getter_leave(&handle->getter);
        notice_leave(&handle->notice);
        handle_return(handle);
        handle_notify(handle);                            /* tells the application that the store has failed */
    }
    unit_backout(&session->unit);
    if (session->connection) connection_free(g_steal_pointer(&session->connection));
    wake(session);
}

void sessions_break(QueueStore *store)
{
    QueueSession *session;
    LIST_FOREACH(session, &store->all->sessions, others)
        if (session->store == store && process_host(session->process) == store->at.host)
            session_break(session, -IPC_ECONNRESET);
}

static void connected(void *user, Connection *connection)
{
    QueueSession *session = user;
    session->connected = true;
    wake(session);
}

static void failed(void *user, Connection *connection, int error)
{
    QueueSession *session = user;
    session_break(session, -(session->connected || error == IPC_ECONNREFUSED ? error : IPC_ETIMEDOUT));
}

static void ended(void *user, Connection *connection)
{
    session_break(user, -IPC_ECONNRESET);
}

static QueueHandle *handle_of(const QueueSession *session, uint32_t number)
{
    QueueHandle *handle = session->handles;
    while (handle && handle->number != number) handle = handle->next;
    return handle;
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    QueueSession *session = user;
    QueuePdu *pdu = content;
    if (pdu->kind == QPDU_NOTICE) {
        QueueHandle *handle = handle_of(session, pdu->number);
        if (handle) handle_notify(handle);
        queue_pdu_free(pdu);
        return;
    }
    g_assert(!session->reply);
    session->reply = pdu;
    wake(session);
}

static QueueSession *session_new(Process *self, QueueStore *store)
{
    Queues *all = store->all;
    QueueSession *session = g_new0(QueueSession, 1);
    *session = (QueueSession){ .resource.end = session_end, .process = self, .store = store,
                          .next_own = g_hash_table_lookup(all->by_process, self) };
    LIST_INSERT_HEAD(&all->sessions, session, others);
    g_hash_table_insert(all->by_process, self, session);
    process_owns(self, &session->resource);
    return session;
}

void session_drop(QueueSession *session)
{
    process_disowns(&session->resource);
    session_end(&session->resource, PROCESS_EXITED);
}

QueueSession *session_with(Process *self, QueueStore *store, int *error)
{
    static const ConnectionUser calls = { .connected = connected, .failed = failed, .received = received,
                                          .ended = ended,
                                          .label = queue_pdu_label };
    QueueSession *session = g_hash_table_lookup(store->all->by_process, self);
    while (session && (session->store != store || session->error)) session = session->next_own;
    if (session) return session;
    bool local = process_host(self) == store->at.host;
    *error = local ? -IPC_ECONNREFUSED : -IPC_EDEADLK;
    if (local ? !store->up : process_running(store->all->ipc) != self) return NULL;
    session = session_new(self, store);
    if (local) return session;
    StreamOptions options = queue_stream_options(&store->settings);
    session->connection = connection_open(store->all->ipc, process_host(self), store->at, &options, &calls, session);
    while (!session->connected && !session->error) (void)process_wait(self, &session->waiting, -1);
    if (!session->error) return session;
    *error = session->error;
    session_drop(session);
    return NULL;
}

int session_call(QueueSession *session, QueuePdu *request, QueuePdu **out)
{
    int error = session->error ? session->error : process_running(session_ipc(session)) != session->process
        ? -IPC_EDEADLK : 0;
    if (error) {
        queue_pdu_free(request);
        return error;
    }
    queue_pdu_send(session->connection, request, &session->store->settings);
    while (!session->reply && !session->error) (void)process_wait(session->process, &session->waiting, -1);
    QueuePdu *reply = g_steal_pointer(&session->reply);
    if (!reply) return session->error;
    error = reply->status;
    if (out && !error) *out = reply;
    else queue_pdu_free(reply);
    return error;
}
