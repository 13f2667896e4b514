/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/queue/queue_port.h"

struct QueuePort {
    QueuePortSettings set;
    uint64_t moved;
    GHashTable *users;          /* set of User *, owned */
};

/* A process that uses the port. */
typedef struct {
    Resource resource;          /* must be the first member */
    QueuePort *port;
    Process *process;
    QueueHandle *handle;        /* NULL: the queue must be opened again */
    InletOptions options;
    SenderRole role;
    WaitList notifications;     /* TAKE_NOTIFY: the process waits here for new messages */
    bool was_notified;
} User;

static void user_end(Resource *resource, ProcessEnd why)
{
    User *user = (User *)resource;
    g_hash_table_remove(user->port->users, user);       /* the queue library closes user->handle */
}

static void notified(QueueHandle *handle, void *argument)
{
    User *user = argument;
    user->was_notified = true;
    (void)wait_list_wake(&user->notifications);
}

static int user_open(User *user)
{
    const QueuePort *port = user->port;
    if (user->handle) return 0;
    int error = queue_open(user->process, port->set.store, port->set.name, NULL, &user->handle);
    if (!error && user->options.mode == TAKE_NOTIFY) error = queue_notify(user->handle, notified, user);
    return error;
}

/* Closes the handle if `error` means that it is invalid.  Returns `error`. */
static int check_handle(User *user, int error)
{
    bool broken = error < 0 && error != -IPC_EAGAIN && error != -IPC_ENOBUFS && error != -IPC_ENOTSUP;
    if (broken && user->handle) queue_close(g_steal_pointer(&user->handle));
    user->was_notified |= broken;              /* a closed handle sends no notification, so do not wait for one */
    return error;
}

static void close_user(void *handle)
{
    User *user = handle;
    if (user->handle) queue_close(user->handle);
    process_disowns(&user->resource);
    g_hash_table_remove(user->port->users, user);
}

static void *inlet_open(void *object, Process *thread, const InletOptions *options)
{
    User *user = g_new0(User, 1);
    *user = (User){ .resource.end = user_end, .port = object, .process = thread, .options = *options };
    g_hash_table_add(user->port->users, user);
    process_owns(thread, &user->resource);
    if (!user_open(user)) return user;
    close_user(user);
    return NULL;
}

/* ---- sending ---- */

static void *outlet_open(void *object, Process *thread, const OutletOptions *options)
{
    User *user = inlet_open(object, thread, &(InletOptions){ 0 });
    if (user) user->role = options->role;
    return user;
}

static int outlet_put(void *handle, IpcMessage *message, const char *key)
{
    User *user = handle;
    process_keep(user->process, message);
    int error = user_open(user);
    process_unkeep(user->process, message);
    if (error)
        ipc_message_drop(message);
    else
        error = check_handle(user, queue_put(user->handle, message, queue_in_unit(user->process) ? QUEUE_UNIT : 0));

    if (error && user->role == SENDER_LOSSY_RELAY)
        account_refuse(queue_account(user->port->set.store, user->port->set.name),
                       error == -IPC_ENOBUFS ? IPC_DROP_MAXLEN : IPC_DROP_PEER_GONE);
    return error;
}

static const void *final_queue(const void *object, const Program *reader)
{
    const QueuePort *port = object;
    return queue_final(port->set.store, port->set.name);
}

static void outlet_route(void *object, const Envelope *envelope, GArray *arrivals)
{
    OutletArrival arrival = { .source = final_queue(object, NULL), .topic = envelope->topic };
    if (arrival.source)
        g_array_append_val(arrivals, arrival);
}

Outlet queue_port_outlet(QueuePort *port)
{
    return (Outlet){ .object = port, .open = outlet_open, .put = outlet_put, .route = outlet_route };
}

/* ---- receiving ---- */

static int take_one(User *user, QueueTaken *taken)
{
    int flags = user->options.ack == TAKE_ACK_AUTO ? 0 : QUEUE_UNIT, error;
    bool polls = user->options.mode == TAKE_POLL;
    if (!polls && user->options.mode != TAKE_NOTIFY) return queue_get(user->handle, taken, -1, flags);
    while ((error = queue_poll(user->handle, taken, flags)) == -IPC_EAGAIN) {
        if (polls) process_sleep(user->process, user->options.poll);
        else if (!user->was_notified) (void)process_wait(user->process, &user->notifications, -1);
        user->was_notified = false;
    }
    return error;
}

/* Moves a message from its queue to the backout queue in one transaction. */
static int move_away(User *user, const QueueTaken *taken)
{
    QueuePort *port = user->port;
    QueueHandle *away;
    int error = queue_open(user->process, port->set.store, port->set.backout_queue, NULL, &away);
    if (error) return error;
    error = queue_put(away, ipc_message_hold(taken->message), QUEUE_UNIT);
    queue_close(away);
    if (!error) error = queue_commit(user->process);
    else (void)queue_backout(user->process);
    port->moved += !error;
    return error;
}

static int inlet_take(void *handle, Taken *taken)
{
    User *user = handle;
    const QueuePort *port = user->port;
    for (;;) {
        QueueTaken got;
        int error = user_open(user);
        if (error) return error;
        if ((error = check_handle(user, take_one(user, &got)))) return error;
        *taken = (Taken){ got.message, 0, got.backouts > 0 };
        bool poison = port->set.backout_threshold && got.backouts >= port->set.backout_threshold
            && user->options.ack != TAKE_ACK_AUTO;
        if (!poison) return 0;
        process_keep(user->process, got.message);
        error = check_handle(user, move_away(user, &got));
        process_unkeep(user->process, got.message);
        ipc_message_drop(got.message);
        if (error) return error;
    }
}

static void inlet_settle(void *handle, const Taken *taken, bool done, bool requeue)
{
    User *user = handle;
    if (user->options.ack != TAKE_ACK_AUTO)
        check_handle(user, done || !requeue ? queue_commit(user->process) : queue_backout(user->process));
}

Inlet queue_port_inlet(QueuePort *port)
{
    return (Inlet){ .object = port, .open = inlet_open, .take = inlet_take, .settle = inlet_settle,
                    .close = close_user, .source = final_queue, .redelivers = true,
                    .limits_returns = port->set.backout_threshold > 0 };
}

/* ---- the port ---- */

QueuePort *queue_port_new(Ipc *ipc, const QueuePortSettings *settings)
{
    QueuePort *port = ipc_new0(ipc, QueuePort, 1);
    port->set = *settings;
    port->users = ipc_adopt_table(ipc, g_hash_table_new_full(NULL, NULL, g_free, NULL));
    return port;
}

const Queue *queue_port_queue(const QueuePort *port) { return queue_find(port->set.store, port->set.name); }
uint64_t queue_port_moved(const QueuePort *port) { return port->moved; }
