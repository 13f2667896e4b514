/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A session gives a process access to a message store.  If the store is on another host, the session has a
 * connection. */
#include "ipc/queue/queue_session.h"

OwnSessions *sessions_of(Process *process)
{
    GHashTable *by_process = queues_of(process_ipc(process))->by_process;
    OwnSessions *sessions = g_hash_table_lookup(by_process, process);
    if (!sessions) g_hash_table_insert(by_process, process, sessions = g_new0(OwnSessions, 1));
    return sessions;
}

static void session_free(QueueSession *session)
{
    process_disowns(&session->resource);
    LIST_REMOVE(session, others);
    LIST_REMOVE(session, own);
    while (!LIST_EMPTY(&session->handles)) handle_free(LIST_FIRST(&session->handles));
    ipc_message_drop(session->reply.message);
    g_free(session);
}

static void session_end(Resource *resource, ProcessEnd why)
{
    QueueSession *session = (QueueSession *)resource;
    Account *unread = session->reply.account;
    if (unread) unread->dropped[IPC_DROP_CRASH]++;      /* the reply had the only copy of a message */
    unit_backout(&session->unit);
    if (session->connection) connection_free(session->connection);
    session_free(session);
}

void sessions_free(Queues *all)
{
    for (QueueSession *session; (session = LIST_FIRST(&all->sessions));) {
        QueueHandle *handle;
        LIST_FOREACH(handle, &session->handles, others) handle->handed = NULL;
        session_free(session);
    }
}

static void wake(QueueSession *session)
{
    wait_list_wake_all(&session->waiting);
    QueueHandle *handle;
    LIST_FOREACH(handle, &session->handles, others) wait_list_wake_all(&handle->waiting);
}

static void session_break(QueueSession *session, int error)
{
    session->error = error;
    session->in_unit |= session->unit.store != NULL;
    QueueHandle *handle;
    LIST_FOREACH(handle, &session->handles, others) {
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

static void ended(void *user, Connection *connection) { session_break(user, -IPC_ECONNRESET); }

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    QueueSession *session = user;
    QueuePdu pdu = queue_pdu_take(content);
    if (pdu.kind == QPDU_NOTICE) {
        QueueHandle *handle;
        LIST_FOREACH(handle, &session->handles, others)
            if (handle->number == pdu.number) handle_notify(handle);
        return;
    }
    g_assert(!session->replied);
    session->replied = true;
    session->reply = pdu;
    wake(session);
}

static QueueSession *session_new(Process *self, QueueStore *store)
{
    QueueSession *session = g_new(QueueSession, 1);
    *session = (QueueSession){ .resource.end = session_end, .process = self, .store = store };
    OwnSessions *sessions = sessions_of(self);
    LIST_INSERT_HEAD(sessions, session, own);
    LIST_INSERT_HEAD(&store->all->sessions, session, others);
    process_owns(self, &session->resource);
    return session;
}

void session_drop_if_dead(QueueSession *session)
{
    if (session->error && LIST_EMPTY(&session->handles)) session_end(&session->resource, PROCESS_EXITED);
}

QueueSession *session_with(Process *self, QueueStore *store, int *error)
{
    static const ConnectionUser calls = { .connected = connected, .failed = failed, .received = received,
                                          .ended = ended, .label = queue_pdu_label };
    QueueSession *session;
    LIST_FOREACH(session, sessions_of(self), own)
        if (session->store == store && !session->error) return session;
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
    session_drop_if_dead(session);
    return NULL;
}

int session_call(QueueSession *session, QueuePdu request)
{
    session->in_unit |= request.unit;
    if (session->error || process_running(session_ipc(session)) != session->process) {
        ipc_message_drop(request.message);
        return session->error ? session->error : -IPC_EDEADLK;
    }
    session->replied = false;
    queue_pdu_send(session->store->all, session->connection, request, session->store->settings.header);
    while (!session->replied && !session->error) (void)process_wait(session->process, &session->waiting, -1);
    return session->replied ? session->reply.status : session->error;
}
