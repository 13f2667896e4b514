/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Serves the processes that are connected to a store from other hosts. */
#include "ipc/queue/queue_private.h"

typedef struct {
    Notice notice;              /* must be the first member */
    StoreClient *client;
    uint32_t number;
    Destination destination;
} Opened;

struct StoreClient {
    Getter getter;              /* in Queue.getters while the client waits for a message; must be the first member */
    LIST_ENTRY(StoreClient) others;
    QueueStore *store;
    Connection *connection;
    UnitOfWork unit;
    GPtrArray *opened;          /* open queues by handle number; elements: Opened *, NULL: closed */
    IpcTimer later;             /* timeout of a get, or end of a disk write */
    QueuePdu *request;          /* request that waits for the disk */
};

static void answer(StoreClient *client, QueuePdu *reply)
{
    queue_pdu_send(client->connection, reply, client->store->settings.header);
}

static void answer_status(StoreClient *client, int status)
{
    QueuePdu *reply = queue_pdu_new(client->store->all, QPDU_REPLY);
    reply->status = status;
    answer(client, reply);
}

static void opened_free(void *opened)
{
    if (opened) notice_leave(&((Opened *)opened)->notice);
    g_free(opened);
}

static void client_end(StoreClient *client)
{
    QueueStore *store = client->store;
    LIST_REMOVE(client, others);
    ipc_cancel(store->all->ipc, &client->later);
    getter_leave(&client->getter);
    g_ptr_array_unref(client->opened);
    if (client->request) queue_pdu_free(client->request);
    unit_backout(&client->unit);
    if (!store->all->stopped) connection_free(client->connection);
    g_free(client);
}

void clients_end(QueueStore *store)
{
    while (!LIST_EMPTY(&store->clients)) client_end(LIST_FIRST(&store->clients));
}

/* ---- requests ---- */

static Opened *opened_of(const StoreClient *client, const QueuePdu *request)
{
    g_assert(request->number < client->opened->len);
    return client->opened->pdata[request->number];
}

static void serve_open(StoreClient *client, const QueuePdu *request)
{
    Destination destination;
    int error = destination_find(client->store, request->name, request->manager, &destination);
    QueuePdu *reply = queue_pdu_new(client->store->all, QPDU_REPLY);
    reply->status = error;
    reply->number = client->opened->len;
    if (!error) {
        Opened *opened = g_new0(Opened, 1);
        *opened = (Opened){ .client = client, .number = reply->number, .destination = destination };
        g_ptr_array_add(client->opened, opened);
    }
    answer(client, reply);
}

static void serve_put(StoreClient *client, QueuePdu *request)
{
    UnitOfWork *unit = request->unit ? &client->unit : NULL;
    const Destination *destination = &opened_of(client, request)->destination;
    answer_status(client, queue_add(entry_new(destination, g_steal_pointer(&request->message)), unit));
}

static void give(Getter *getter, QueueEntry *entry)
{
    StoreClient *client = (StoreClient *)getter;
    QueuePdu *reply = queue_pdu_new(client->store->all, QPDU_REPLY);
    ipc_cancel(client->store->all->ipc, &client->later);
    reply->message = entry->message;
    reply->backouts = entry->backouts;
    reply->reason = entry->reason;
    if (getter->unit) {
        ipc_message_hold(reply->message);
    } else {
        reply->account = entry->queue->account;
        queue_leaves(entry);
    }
    answer(client, reply);
}

static void limit(void *subject)
{
    StoreClient *client = subject;
    getter_leave(&client->getter);
    answer_status(client, -IPC_EAGAIN);
}

static void serve_get(StoreClient *client, const QueuePdu *request)
{
    const Destination *destination = &opened_of(client, request)->destination;
    client->getter.unit = request->unit ? &client->unit : NULL;
    client->getter.give = give;
    if (destination->target) {
        answer_status(client, -IPC_ENOTSUP);
        return;
    }
    QueueEntry *entry = queue_pick(destination->queue, client->getter.unit);
    if (entry) {
        give(&client->getter, entry);
    } else if (request->wait == 0) {
        answer_status(client, -IPC_EAGAIN);
    } else {
        getter_join(destination->queue, &client->getter);
        if (request->wait > 0)
            client->later = ipc_after(client->store->all->ipc, client->store->at.host, request->wait, limit, client);
    }
}

static void notify(Notice *notice)
{
    Opened *opened = (Opened *)notice;
    QueuePdu *pdu = queue_pdu_new(opened->client->store->all, QPDU_NOTICE);
    pdu->number = opened->number;
    answer(opened->client, pdu);
}

static void serve_notify(StoreClient *client, const QueuePdu *request)
{
    Opened *opened = opened_of(client, request);
    Queue *queue = opened->destination.queue;
    notice_leave(&opened->notice);
    answer_status(client, opened->destination.target ? -IPC_ENOTSUP : 0);
    /* In this kind of request, `unit` is false if the client wants no more notifications. */
    if (!request->unit || opened->destination.target) return;
    opened->notice.call = notify;
    notice_join(queue, &opened->notice);
    for (uint32_t i = 0; i < queue->ready; i++) notify(&opened->notice);
}

static void serve(StoreClient *client, QueuePdu *request)
{
    switch (request->kind) {
    case QPDU_OPEN: serve_open(client, request); break;
    case QPDU_CLOSE: g_clear_pointer(&client->opened->pdata[request->number], opened_free); break;
    case QPDU_PUT: serve_put(client, request); break;
    case QPDU_GET: serve_get(client, request); break;
    case QPDU_NOTIFY: serve_notify(client, request); break;
    case QPDU_COMMIT: unit_commit(&client->unit), answer_status(client, 0); break;
    case QPDU_BACKOUT: unit_backout(&client->unit), answer_status(client, 0); break;
    default: g_assert_not_reached();
    }
    queue_pdu_free(request);
}

static void stored(void *subject)
{
    StoreClient *client = subject;
    serve(client, g_steal_pointer(&client->request));
}

/* Returns the time that the disk needs for a request. */
static SimTime disk(const StoreClient *client, const QueuePdu *request)
{
    if (request->kind == QPDU_COMMIT) return unit_latency(&client->unit);
    if (request->kind != QPDU_PUT || request->unit) return 0;
    return destination_latency(&opened_of(client, request)->destination, request->message);
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    StoreClient *client = user;
    SimTime wait = disk(client, content);
    if (!wait) {
        serve(client, content);
        return;
    }
    client->request = content;
    client->later = ipc_after(client->store->all->ipc, client->store->at.host, wait, stored, client);
}

static void ended(void *user, Connection *connection) { client_end(user); }

static bool incoming(void *user, Connection *connection)
{
    static const ConnectionUser calls = { .received = received, .ended = ended, .label = queue_pdu_label };
    QueueStore *store = user;
    StoreClient *client = g_new0(StoreClient, 1);
    *client = (StoreClient){ .store = store, .connection = connection };
    client->opened = g_ptr_array_new_with_free_func(opened_free);
    LIST_INSERT_HEAD(&store->clients, client, others);
    connection_use(connection, &calls, client);
    return true;
}

void clients_listen(QueueStore *store)
{
    enum { BACKLOG = 100 };
    ListenerSettings settings = { .backlog = BACKLOG, .options = queue_stream_options(&store->settings),
                                  .incoming = incoming, .user = store };
    store->listener = listener_open(store->all->ipc, store->at, &settings);
    g_assert(store->listener);
}
