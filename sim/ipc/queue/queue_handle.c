/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Queue handles: the functions that processes call. */
#include "ipc/queue/queue_session.h"

/* ---- notification handlers ---- */

static void call_handler(void *subject)
{
    QueueHandle *handle = subject;
    handle->notify_timer = 0;
    while (handle->notifications && handle->handler) {
        handle->notifications--;
        handle->handler(handle, handle->argument);
    }
    handle->notifications = 0;
}

void handle_notify(QueueHandle *handle)
{
    if (!handle->handler) return;
    handle->notifications++;
    if (!handle->notify_timer)
        handle->notify_timer = ipc_after(session_ipc(handle->session), process_host(handle->session->process), 0,
                                         call_handler, handle);
}

static void noticed(Notice *notice)
{
    handle_notify((QueueHandle *)((char *)notice - offsetof(QueueHandle, notice)));
}

static void give(Getter *getter, QueueEntry *entry)
{
    QueueHandle *handle = (QueueHandle *)getter;
    handle->handed = entry;
    (void)wait_list_wake(&handle->waiting);
}

void handle_return(QueueHandle *handle)
{
    QueueEntry *entry = g_steal_pointer(&handle->handed);
    if (entry && !handle->getter.unit) queue_return(entry, false);      /* in a transaction, the rollback does this */
}

void handle_free(QueueHandle *handle)
{
    LIST_REMOVE(handle, others);
    ipc_cancel(session_ipc(handle->session), &handle->notify_timer);
    getter_leave(&handle->getter);
    notice_leave(&handle->notice);
    handle_return(handle);
    g_free(handle);
}

/* ---- functions for processes ---- */

int queue_open(Process *self, QueueStore *store, const char *name, const char *manager, QueueHandle **out)
{
    int error = 0;
    QueueSession *session = session_with(self, store, &error);
    if (!session) return error;
    QueueHandle opened = { .getter.give = give, .session = session };
    if (session->connection) {
        error = session_call(session, (QueuePdu){ .kind = QPDU_OPEN, .name = g_intern_string(name),
                                                  .manager = g_intern_string(manager) });
        opened.number = session->reply.number;
    } else {
        error = destination_find(store, name, manager, &opened.destination);
    }
    if (error) {
        session_drop_if_dead(session);
        return error;
    }
    QueueHandle *handle = *out = g_memdup2(&opened, sizeof opened);
    LIST_INSERT_HEAD(&session->handles, handle, others);
    return 0;
}

/* Waits while a local store writes to its disk.  Returns an error if the store goes down meanwhile.  A notification
 * handler cannot wait, and also gets an error. */
static int disk_wait(QueueSession *session, SimTime latency)
{
    if (!latency) return 0;
    if (process_running(session_ipc(session)) != session->process) return -IPC_EDEADLK;
    process_sleep(session->process, latency);
    return session->error;
}

int queue_put(QueueHandle *handle, IpcMessage *message, int flags)
{
    QueueSession *session = handle->session;
    bool unit = flags & QUEUE_UNIT;
    int error = session->error;
    session->has_puts |= unit;
    if (session->connection)
        return session_call(session, (QueuePdu){ .kind = QPDU_PUT, .number = handle->number, .message = message,
                                                 .unit = unit });
    SimTime latency = error || unit ? 0 : destination_latency(&handle->destination, message);
    if (latency && queue_has_room(handle->destination.queue)) {
        process_keep(session->process, message);
        error = disk_wait(session, latency);
        process_unkeep(session->process, message);
    }
    if (!error) return queue_add(entry_new(&handle->destination, message), unit ? &session->unit : NULL);
    ipc_message_drop(message);
    return error;
}

static int get_remote(QueueHandle *handle, QueueTaken *taken, SimTime wait, bool unit)
{
    QueueSession *session = handle->session;
    QueuePdu request = { .kind = QPDU_GET, .number = handle->number, .wait = wait, .unit = unit };
    int error = session_call(session, request);
    if (error) return error;
    *taken = (QueueTaken){ session->reply.message, session->reply.backouts, session->reply.reason };
    if (session->reply.account) session->reply.account->delivered++;
    session->reply = (QueuePdu){ 0 };
    return 0;
}

/* Waits for a message.  Returns NULL on timeout or if the store went down. */
static QueueEntry *wait_for(QueueHandle *handle, UnitOfWork *unit, SimTime until)
{
    handle->getter.unit = unit;
    getter_join(handle->destination.queue, &handle->getter);
    bool woken = process_wait(handle->session->process, &handle->waiting, until);
    if (!woken) getter_leave(&handle->getter);

    /* The late commit of an earlier reader may have removed the message before this process continues. */
    QueueEntry *entry = g_steal_pointer(&handle->handed);
    return unit && entry != g_queue_peek_tail(&unit->gets) ? NULL : entry;
}

int queue_get(QueueHandle *handle, QueueTaken *taken, SimTime until, int flags)
{
    QueueSession *session = handle->session;
    if (G_UNLIKELY(session->error)) return session->error;
    if (G_UNLIKELY(handle->destination.target != NULL)) return -IPC_ENOTSUP;
    SimTime now = process_now(session->process);
    if (session->connection) return get_remote(handle, taken, until < 0 ? -1 : MAX(0, until - now), flags & QUEUE_UNIT);
    UnitOfWork *unit = flags & QUEUE_UNIT ? &session->unit : NULL;
    QueueEntry *entry = queue_pick(handle->destination.queue, unit);
    if (!entry) {
        if (until >= 0 && until <= now) return -IPC_EAGAIN;
        if (process_running(session_ipc(session)) != session->process) return -IPC_EDEADLK;
        entry = wait_for(handle, unit, until);
        if (!entry) return session->error ? session->error : -IPC_EAGAIN;
    }
    *taken = (QueueTaken){ entry->message, entry->backouts, entry->reason };
    if (unit) ipc_message_hold(entry->message);
    else (void)queue_done(entry);
    return 0;
}

int queue_poll(QueueHandle *handle, QueueTaken *taken, int flags) { return queue_get(handle, taken, 0, flags); }

int queue_notify(QueueHandle *handle, void (*handler)(QueueHandle *handle, void *argument), void *argument)
{
    QueueSession *session = handle->session;
    if (session->error) return session->error;
    handle->handler = handler;
    handle->argument = argument;
    handle->notifications = 0;
    QueuePdu request = { .kind = QPDU_NOTIFY, .number = handle->number, .subscribes = handler != NULL };
    if (session->connection) return session_call(session, request);
    Queue *queue = handle->destination.queue;
    if (handle->destination.target) return -IPC_ENOTSUP;
    notice_leave(&handle->notice);
    if (!handler) return 0;
    notice_join(queue, &handle->notice, noticed);
    for (uint32_t i = 0; i < queue->ready; i++) handle_notify(handle);
    return 0;
}

static int unit_end(QueueSession *session, bool commits)
{
    if (session->connection || session->error) {
        bool begun = session->in_unit;
        session->in_unit = false;
        if (!begun) return 0;
        return session_call(session, (QueuePdu){ .kind = commits ? QPDU_COMMIT : QPDU_BACKOUT });
    }
    int error = commits ? disk_wait(session, unit_latency(&session->unit)) : 0;
    if (error) return error;
    if (commits) unit_commit(&session->unit);
    else unit_backout(&session->unit);
    return 0;
}

/* Commits or rolls back the transaction of a process, on all queue servers that it uses.  If one of these servers has
 * failed, the transaction is always rolled back. */
static int units_end(Process *self, bool commits)
{
    QueueSession *session;
    const OwnSessions *sessions = sessions_of(self);
    int first = 0;
    LIST_FOREACH(session, sessions, own)
        if (session->error && session->in_unit) commits = false;

    LIST_FOREACH(session, sessions, own) {
        int error = session->has_puts ? unit_end(session, commits && !first) : 0;
        if (!first) first = error;
    }
    LIST_FOREACH(session, sessions, own) {
        int error = session->has_puts ? 0 : unit_end(session, commits && !first);
        if (!first) first = error;
        session->has_puts = false;
    }
    return first;
}

int queue_commit(Process *self) { return units_end(self, true); }
int queue_backout(Process *self) { return units_end(self, false); }

bool queue_in_unit(Process *self)
{
    const QueueSession *session;
    LIST_FOREACH(session, sessions_of(self), own)
        if (session->in_unit || session->unit.store) return true;
    return false;
}

void queue_close(QueueHandle *handle)
{
    QueueSession *session = handle->session;
    const QueueStore *store = session->store;
    QueuePdu request = { .kind = QPDU_CLOSE, .number = handle->number };
    if (session->connection) queue_pdu_send(store->all, session->connection, request, store->settings.header);
    handle_free(handle);
    session_drop_if_dead(session);
}
