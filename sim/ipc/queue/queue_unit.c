/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Transactions, called units of work: commit, rollback, and the time to write them to disk. */
#include "ipc/queue/queue_private.h"

void unit_begin(UnitOfWork *unit, QueueStore *store)
{
    if (unit->store) return;
    *unit = (UnitOfWork){ .store = store };
    LIST_INSERT_HEAD(&store->units, unit, others);
}

void unit_adopt(UnitOfWork *unit, QueueEntry *entry)
{
    unit_begin(unit, entry->queue->store);
    g_queue_push_tail_link(&unit->gets, &entry->link);
    visibility_start(entry, unit);
}

/* Removes the transaction from its store and returns its contents. */
static UnitOfWork unit_end(UnitOfWork *unit)
{
    g_slist_free_full(g_steal_pointer(&unit->receipts), g_rc_box_release);
    UnitOfWork ended = *unit;
    LIST_REMOVE(unit, others);
    *unit = (UnitOfWork){ 0 };
    return ended;
}

void unit_commit(UnitOfWork *unit)
{
    if (!unit->store) return;
    receipts_redeem(unit);
    UnitOfWork ended = unit_end(unit);
    for (GList *link; (link = g_queue_pop_head_link(&ended.gets));) ipc_message_drop(queue_done(link->data));
    for (GList *link; (link = g_queue_pop_head_link(&ended.puts));) {
        queue_unhide(link->data);
        queue_enter(link->data);
    }
}

void unit_backout(UnitOfWork *unit)
{
    if (!unit->store) return;
    UnitOfWork ended = unit_end(unit);
    for (GList *link; (link = g_queue_pop_head_link(&ended.puts));) {
        queue_unhide(link->data);
        entry_free(link->data);
    }
    for (GList *link; (link = g_queue_pop_head_link(&ended.gets));) queue_return(link->data, true);
}

void unit_purge(UnitOfWork *unit)
{
    for (GList *link = unit->gets.head, *next; link; link = next) {
        QueueEntry *entry = link->data;
        next = link->next;
        if (entry->persistent) continue;
        g_queue_unlink(&unit->gets, link);
        queue_return(entry, false);             /* the store is down, so this call drops the message */
    }
}

void unit_free(UnitOfWork *unit)
{
    UnitOfWork ended = unit_end(unit);
    for (GList *link; (link = g_queue_pop_head_link(&ended.gets));) entry_free(link->data);
    for (GList *link; (link = g_queue_pop_head_link(&ended.puts));) entry_free(link->data);
}

SimTime destination_latency(const Destination *destination, const IpcMessage *message)
{
    const QueueSettings *settings = &destination->queue->settings;
    return message->persistent || settings->persistent ? settings->store_latency : 0;
}

static SimTime entry_latency(const QueueEntry *entry)
{
    return entry && entry->persistent ? entry->queue->settings.store_latency : 0;
}

static SimTime slowest(const GQueue *list)
{
    SimTime latency = 0;
    for (const GList *link = list->head; link; link = link->next)
        latency = MAX(latency, entry_latency(link->data));
    return latency;
}

SimTime unit_latency(const UnitOfWork *unit)
{
    SimTime latency = MAX(slowest(&unit->puts), slowest(&unit->gets));
    for (const GSList *link = unit->receipts; link; link = link->next)
        latency = MAX(latency, entry_latency(((const Receipt *)link->data)->entry));
    return latency;
}
