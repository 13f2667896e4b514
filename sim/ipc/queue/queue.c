/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Creates, starts and stops the stores of message queues, and counts their messages at the end of the run. */
#include <string.h>

#include "core/each.h"
#include "ipc/queue/queue_private.h"

const QueueStoreSettings queue_store_defaults = { .header = 32, .heartbeat = 10 * SIM_S };

static const Library queue_library;

Queues *queues_of(Ipc *ipc) { return ipc_library(ipc, &queue_library); }

/* ---- stores ---- */

static void queue_free(gpointer data)
{
    Queue *queue = data;
    queue_clear(queue);
    g_slist_free(queue->notices);
    g_free(queue->levels);
    g_free(queue->name);
    g_free(queue);
}

static void store_up(QueueStore *store)
{
    store->up = true;
    store->purges = false;
    clients_listen(store);
    if (store->started) store->started(store->user);
}

static void store_down(QueueStore *store, bool normally)
{
    store->up = false;
    store->purges = !(normally && store->settings.keeps_all);
    if (store->stopping) store->stopping(store->user);
    sessions_break(store);
    clients_end(store);
    for (UnitOfWork *unit = LIST_FIRST(&store->units), *next; unit; unit = next) {
        next = LIST_NEXT(unit, others);
        if (!unit->survives_stop) unit_backout(unit);
        else if (store->purges) unit_purge(unit);
    }
    for (guint i = 0; i < store->queues->len && store->purges; i++) queue_purge(store->queues->pdata[i]);
    g_clear_pointer(&store->listener, listener_close);
}

QueueStore *queue_store_new(Ipc *ipc, Address at, const QueueStoreSettings *settings)
{
    Queues *all = queues_of(ipc);
    QueueStore *store = g_new0(QueueStore, 1);
    *store = (QueueStore){ .all = all, .at = at, .settings = settings ? *settings : queue_store_defaults };
    if (!store->settings.model) store->settings.model = "queue";
    store->settings.manager = g_intern_string(store->settings.manager);
    store->queues = g_ptr_array_new_with_free_func(queue_free);
    g_ptr_array_add(all->stores, store);
    if (ipc_is_up(ipc, at.host)) store_up(store);
    return store;
}

QueueStore *queue_store_at(Ipc *ipc, Address at)
{
    const GPtrArray *stores = queues_of(ipc)->stores;
    FOR_POINTERS (QueueStore, store, stores)
        if (store->at.host == at.host && store->at.port == at.port) return store;
    return NULL;
}

void queue_store_stop(QueueStore *store)
{
    if (store->stopped) return;
    store->stopped = true;
    if (store->up) store_down(store, true);
}

void queue_store_start(QueueStore *store)
{
    if (!store->stopped) return;
    store->stopped = false;
    if (ipc_is_up(store->all->ipc, store->at.host)) store_up(store);
}

static void host_down(void *state, NodeId host)
{
    const GPtrArray *stores = ((Queues *)state)->stores;
    FOR_POINTERS (QueueStore, store, stores)
        if (store->at.host == host && store->up) store_down(store, false);
}

static void host_up(void *state, NodeId host)
{
    const GPtrArray *stores = ((Queues *)state)->stores;
    FOR_POINTERS (QueueStore, store, stores)
        if (store->at.host == host && !store->stopped) store_up(store);
}

/* ---- queues ---- */

Account *queue_account(const QueueStore *store, const char *name)
{
    const char *manager = store->settings.manager;
    g_autofree char *object = g_strconcat(name, manager ? "@" : NULL, manager, NULL);
    return ipc_account(store->all->ipc, store->settings.model, object);
}

Queue *queue_new(QueueStore *store, const char *name, const QueueSettings *settings)
{
    enum { PRIORITIES = 256 };
    Queue *queue = g_new0(Queue, 1);
    *queue = (Queue){ .store = store, .name = g_strdup(name), .account = queue_account(store, name),
                      .depth_since = queues_now(store->all) };
    if (settings) queue->settings = *settings;
    queue->levels = g_new0(GQueue, queue->settings.by_priority ? PRIORITIES : 1);
    g_ptr_array_add(store->queues, queue);
    return queue;
}

Queue *queue_find(const QueueStore *store, const char *name)
{
    FOR_POINTERS (Queue, queue, store->queues)
        if (strcmp(queue->name, name) == 0) return queue;
    return NULL;
}

const Queue *queue_final(QueueStore *store, const char *name)
{
    enum { MAX_HOPS = 1000 };   /* definitions can form a loop */
    Destination destination = { .target = name };
    for (int hop = 0; store && hop < MAX_HOPS; hop++) {
        if (destination_find(store, destination.target, destination.manager, &destination) < 0)
            return NULL;
        if (!destination.manager)
            return destination.queue;
        store = store->next_hop(store->user, destination.queue);
    }
    return NULL;
}

int destination_find(QueueStore *store, const char *name, const char *manager, Destination *destination)
{
    if (store->resolve) return store->resolve(store->user, name, manager, destination);
    *destination = (Destination){ .queue = manager ? NULL : queue_find(store, name) };
    return destination->queue ? 0 : -IPC_ENOENT;
}

const char *queue_reason(int error)
{
    static const struct { int error; const char *name; } reasons[] = {
        { IPC_ENOBUFS, "MQRC_Q_FULL" }, { IPC_EAGAIN, "MQRC_NO_MSG_AVAILABLE" },
        { IPC_ENOENT, "MQRC_UNKNOWN_OBJECT_NAME" }, { IPC_EHOSTUNREACH, "MQRC_UNKNOWN_REMOTE_Q_MGR" },
    };
    if (error >= 0) return "MQRC_NONE";
    for (unsigned i = 0; i < G_N_ELEMENTS(reasons); i++)
        if (reasons[i].error == -error) return reasons[i].name;
    return "MQRC_UNEXPECTED_ERROR";
}

/* ---- start and end of the run ---- */

static void finish(void *state)
{
    Queues *all = state;
    FOR_POINTERS (const QueueStore, store, all->stores) {
        for (guint i = 0; i < store->queues->len; i++) queue_count(store->queues->pdata[i]);
        const UnitOfWork *unit;
        LIST_FOREACH(unit, &store->units, others)
            for (const GList *link = unit->gets.head; link; link = link->next)
                ((QueueEntry *)link->data)->queue->account->queued++;
    }
    queue_pdu_count(all);
    all->stopped = true;
}

static void store_free(gpointer data)
{
    QueueStore *store = data;
    clients_end(store);
    g_ptr_array_unref(store->queues);
    g_free(store);
}

static void start(Ipc *ipc, void *state)
{
    Queues *all = state;
    all->ipc = ipc;
    all->stores = g_ptr_array_new_with_free_func(store_free);
    all->by_process = ipc_adopt_table(ipc, g_hash_table_new_full(NULL, NULL, NULL, g_free));
}

static void stop(void *state)
{
    Queues *all = state;
    FOR_POINTERS (QueueStore, store, all->stores) {
        while (!LIST_EMPTY(&store->units)) unit_free(LIST_FIRST(&store->units));
        if (store->ended) store->ended(store->user);
    }
    sessions_free(all);
    g_ptr_array_unref(all->stores);
}

static const Library queue_library = {
    .name = "queue", .size = sizeof(Queues), .start = start,
    .host_down = host_down, .host_up = host_up, .finish = finish, .stop = stop,
};
