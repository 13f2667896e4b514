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
    QueuePdu request;           /* request that waits for the disk */
};

static void answer(StoreClient *client, QueuePdu reply)
{
    queue_pdu_send(client->store->all, client->connection, reply, client->store->settings.header);
}

static void answer_status(StoreClient *client, int status)
{
    answer(client, (QueuePdu){ .kind = QPDU_REPLY, .status = status });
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
    ipc_message_drop(client->request.message);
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
    Opened opened = { .client = client, .number = client->opened->len };
    int error = destination_find(client->store, request->name, request->manager, &opened.destination);
    if (!error) g_ptr_array_add(client->opened, g_memdup2(&opened, sizeof opened));
    answer(client, (QueuePdu){ .kind = QPDU_REPLY, .status = error, .number = opened.number });
}

static void serve_put(StoreClient *client, QueuePdu *request)
{
    QueueEntry *entry = entry_new(&opened_of(client, request)->destination, g_steal_pointer(&request->message));
    answer_status(client, queue_add(entry, request->unit ? &client->unit : NULL));
}

static void give(Getter *getter, QueueEntry *entry)
{
    StoreClient *client = (StoreClient *)getter;
    ipc_cancel(client->store->all->ipc, &client->later);
    QueuePdu reply = { .kind = QPDU_REPLY, .backouts = entry->backouts, .reason = entry->reason,
                       .account = getter->unit ? NULL : entry->queue->account };
    reply.message = getter->unit ? ipc_message_hold(entry->message) : queue_remove(entry);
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
    QueueEntry *entry = destination->target ? NULL : queue_pick(destination->queue, client->getter.unit);
    if (entry) {
        give(&client->getter, entry);
    } else if (destination->target || request->wait == 0) {
        answer_status(client, destination->target ? -IPC_ENOTSUP : -IPC_EAGAIN);
    } else {
        getter_join(destination->queue, &client->getter);
        if (request->wait > 0)
            client->later = ipc_after(client->store->all->ipc, client->store->at.host, request->wait, limit, client);
    }
}

static void notify(Notice *notice)
{
    Opened *opened = (Opened *)notice;
    answer(opened->client, (QueuePdu){ .kind = QPDU_NOTICE, .number = opened->number });
}

static void serve_notify(StoreClient *client, const QueuePdu *request)
{
    Opened *opened = opened_of(client, request);
    Queue *queue = opened->destination.queue;
    notice_leave(&opened->notice);
    answer_status(client, opened->destination.target ? -IPC_ENOTSUP : 0);
    if (!request->subscribes || opened->destination.target) return;
    notice_join(queue, &opened->notice, notify);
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
    case QPDU_COMMIT: unit_commit(&client->unit); answer_status(client, 0); break;
    case QPDU_BACKOUT: unit_backout(&client->unit); answer_status(client, 0); break;
    default: g_assert_not_reached();
    }
}

static void stored(void *client) { serve(client, &((StoreClient *)client)->request); }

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
    QueuePdu request = queue_pdu_take(content);
    SimTime wait = disk(client, &request);
    if (!wait) {
        serve(client, &request);
        return;
    }
    client->request = request;
    client->later = ipc_after(client->store->all->ipc, client->store->at.host, wait, stored, client);
}

static void ended(void *user, Connection *connection) { client_end(user); }

static bool incoming(void *user, Connection *connection)
{
    static const ConnectionUser calls = { .received = received, .ended = ended, .label = queue_pdu_label };
    QueueStore *store = user;
    StoreClient *client = g_new0(StoreClient, 1);
    *client = (StoreClient){ .getter.give = give, .store = store, .connection = connection };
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
