/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Stores messages in queues, removes expired messages, and passes messages to waiting processes. */
#include "ipc/queue/queue_private.h"

enum { CHUNK = 256, LEVELS = 256 };

QueueEntry *entry_new(Queue *queue, IpcMessage *message)
{
    Queues *all = queue->store->all;
    if (G_UNLIKELY(!all->unused_entries.head)) {
        QueueEntry *chunk = g_new0(QueueEntry, CHUNK);
        g_ptr_array_add(all->chunks, chunk);
        for (unsigned i = 0; i < CHUNK; i++) {
            chunk[i].link.data = &chunk[i];
            g_queue_push_tail_link(&all->unused_entries, &chunk[i].link);
        }
    }
    QueueEntry *entry = g_queue_pop_head_link(&all->unused_entries)->data;
    SimTime now = queues_now(all);
    *entry = (QueueEntry){ .link.data = entry, .queue = queue, .message = message, .since = now,
                           .order = ++queue->last_order,
                           .persistent = message->persistent || queue->settings.persistent,
                           .expires = message->ttl < 0 ? -1 : now + message->ttl };
    return entry;
}

void entry_free(QueueEntry *entry)
{
    Queues *all = entry->queue->store->all;
    ipc_message_drop(entry->message);
    g_queue_push_head_link(&all->unused_entries, &entry->link);
}

void queue_tell(const Queue *queue, const char *event, const QueueEntry *entry, const char *reason)
{
    if (G_LIKELY(!ipc_watched(queue->store->all->ipc))) return;
    IpcEvent told = { .event = event, .node = queue->store->at.host, .object = queue->account->object,
                      .message = entry ? entry->message->id : 0, .number = queue->ready + queue->hidden,
                      .reason = reason };
    ipc_tell(queue->store->all->ipc, &told);
}

/* ---- visible messages ---- */

static inline GQueue *level_of(Queue *queue, const QueueEntry *entry)
{
    return queue->levels ? &queue->levels[entry->message->priority] : &queue->only;
}

/* Returns the nonempty list with the highest priority. */
static GQueue *top_level(Queue *queue)
{
    if (!queue->levels) return &queue->only;
    for (int word = 3; word >= 0; word--)
        if (queue->used[word]) return &queue->levels[word * 64 + 63 - __builtin_clzll(queue->used[word])];
    return &queue->levels[0];
}

static void mark(Queue *queue, const QueueEntry *entry, const GQueue *level)
{
    uint8_t priority = entry->message->priority;
    uint64_t bit = 1ULL << (priority & 63);
    if (!queue->levels) return;
    if (level->head) queue->used[priority >> 6] |= bit;
    else queue->used[priority >> 6] &= ~bit;
}

void queue_depth_note(Queue *queue)
{
    SimTime now = queues_now(queue->store->all);
    if (now == queue->depth_since) return;
    queue->depth_time += (double)(queue->ready + queue->hidden) * (double)(now - queue->depth_since);
    queue->depth_since = now;
}

static void unlist(Queue *queue, QueueEntry *entry)
{
    GQueue *level = level_of(queue, entry);
    g_queue_unlink(level, &entry->link);
    mark(queue, entry, level);
    queue->ready--;
}

static void expire(Queue *queue, QueueEntry *entry)
{
    queue_depth_note(queue);
    unlist(queue, entry);
    queue->account->expired++;
    queue_tell(queue, "q.expire", entry, "expired");
    entry_free(entry);
}

static bool is_expired(const Queue *queue, const QueueEntry *entry)
{
    return entry->expires >= 0 && entry->expires <= queues_now(queue->store->all);
}

static QueueEntry *first_unexpired(Queue *queue)
{
    for (;;) {
        QueueEntry *entry = g_queue_peek_head(top_level(queue));
        if (!entry || G_LIKELY(entry->expires < 0) || !is_expired(queue, entry)) return entry;
        expire(queue, entry);
    }
}

/* Inserts a message into the queue, sorted by `order`.  `back` is true for a message that returns to the queue.  Such a
 * message is old, so the search for its position starts at the front. */
static void list(Queue *queue, QueueEntry *entry, bool back)
{
    GQueue *level = level_of(queue, entry);
    GList *at = back ? level->head : level->tail;
    if (back) {
        while (at && ((QueueEntry *)at->data)->order < entry->order) at = at->next;
        g_queue_insert_before_link(level, at, &entry->link);
    } else {
        while (at && ((QueueEntry *)at->data)->order > entry->order) at = at->prev;
        g_queue_insert_after_link(level, at, &entry->link);
    }
    mark(queue, entry, level);
    queue->ready++;
}

static void serve(Queue *queue)
{
    while (queue->getters.head && first_unexpired(queue)) {
        Getter *getter = queue->getters.head->data;
        UnitOfWork *unit = getter->unit;
        getter_leave(getter);
        getter->give(getter, queue_pick(queue, unit));
    }
}

/* Makes a message readable.  Notifies the subscribers, unless the store is stopping. */
static void show(Queue *queue, QueueEntry *entry, bool back)
{
    list(queue, entry, back);
    if (queue->store->up)
        for (GSList *item = queue->notices; item; item = item->next) ((Notice *)item->data)->call(item->data);
    if (queue->getters.head) serve(queue);
}

/* ---- put and get ---- */

typedef void (*EntryCall)(Queue *queue, QueueEntry *entry);

/* Calls `call` for each readable message; `call` may remove this message. */
static void each(Queue *queue, EntryCall call)
{
    for (int level = 0; level < (queue->levels ? LEVELS : 1); level++) {
        GList *link = queue->levels ? queue->levels[level].head : queue->only.head;
        for (GList *next; link; link = next) {
            next = link->next;
            call(queue, link->data);
        }
    }
}

static void expire_if_due(Queue *queue, QueueEntry *entry)
{
    if (is_expired(queue, entry)) expire(queue, entry);
}

bool queue_has_room(Queue *queue)
{
    uint32_t most = queue->settings.max_depth;
    if (!most || queue->ready + queue->hidden < most) return true;
    if (queue->expires) each(queue, expire_if_due);
    return queue->ready + queue->hidden < most;
}

void queue_enter(QueueEntry *entry)
{
    Queue *queue = entry->queue;
    if (G_UNLIKELY(entry->meant_for != NULL)) entry->meant_for->entered++, entry->meant_for->dead_lettered++;
    queue->account->published++;
    queue->account->entered++;
    queue->puts++;
    queue_tell(queue, "q.put", entry, NULL);
    show(queue, entry, false);
}

int queue_add(Queue *queue, QueueEntry *entry, UnitOfWork *unit)
{
    if (G_UNLIKELY(!queue_has_room(queue))) {
        queue->refused++;
        queue_tell(queue, "q.full", entry, NULL);
        return -IPC_ENOBUFS;
    }
    queue_depth_note(queue);
    queue->expires |= entry->expires >= 0;
    queue->deepest = MAX(queue->deepest, queue->ready + queue->hidden + 1);
    if (unit) {
        unit_begin(unit, queue->store);
        g_queue_push_tail_link(&unit->puts, &entry->link);
        queue->hidden++;
        return 0;
    }
    queue_enter(entry);
    return 0;
}

QueueEntry *queue_pick(Queue *queue, UnitOfWork *unit)
{
    QueueEntry *entry = first_unexpired(queue);
    if (!entry) return NULL;
    unlist(queue, entry);
    queue->hidden++;
    if (unit) unit_adopt(unit, entry);
    return entry;
}

void queue_return(QueueEntry *entry, bool counts)
{
    Queue *queue = entry->queue;
    queue_depth_note(queue);
    queue->hidden--;
    if (counts) entry->backouts++, queue->backouts++;
    if (!queue->store->up && !entry->persistent && !queue->store->settings.keeps_all) {
        queue->account->dropped[IPC_DROP_NONPERSISTENT_RESTART]++;
        entry_free(entry);
        return;
    }
    show(queue, entry, true);
}

void queue_leaves(QueueEntry *entry)
{
    Queue *queue = entry->queue;
    queue_depth_note(queue);
    queue->hidden--;
    queue->gets++;
    queue->wait_time += (double)(queues_now(queue->store->all) - entry->since);
    queue_tell(queue, "q.get", entry, NULL);
    entry->message = NULL;
    entry_free(entry);
}

IpcMessage *queue_done(QueueEntry *entry)
{
    IpcMessage *message = entry->message;
    entry->queue->account->delivered++;
    queue_leaves(entry);
    return message;
}

/* ---- waiting processes ---- */

void getter_join(Queue *queue, Getter *getter)
{
    getter->queue = queue;
    getter->link.data = getter;
    g_queue_push_tail_link(&queue->getters, &getter->link);
}

void getter_leave(Getter *getter)
{
    if (!getter->queue) return;
    g_queue_unlink(&getter->queue->getters, &getter->link);
    getter->queue = NULL;
}

void notice_join(Queue *queue, Notice *notice)
{
    queue->notices = g_slist_append(queue->notices, notice);
    notice->queue = queue;
}

void notice_leave(Notice *notice)
{
    if (!notice->queue) return;
    notice->queue->notices = g_slist_remove(notice->queue->notices, notice);
    notice->queue = NULL;
}

/* ---- the whole queue ---- */

static void drop_transient(Queue *queue, QueueEntry *entry)
{
    if (entry->persistent) return;
    unlist(queue, entry);
    queue->account->dropped[IPC_DROP_NONPERSISTENT_RESTART]++;
    queue_tell(queue, "q.drop", entry, ipc_drop_names[IPC_DROP_NONPERSISTENT_RESTART]);
    entry_free(entry);
}

void queue_purge(Queue *queue)
{
    queue_depth_note(queue);
    each(queue, drop_transient);
}

static void count(Queue *queue, QueueEntry *entry)
{
    if (is_expired(queue, entry)) queue->account->expired++;
    else queue->account->queued++;
}

void queue_count(Queue *queue)
{
    queue_depth_note(queue);
    each(queue, count);
}

static void free_visible(Queue *queue, QueueEntry *entry)
{
    unlist(queue, entry);
    entry_free(entry);
}

void queue_clear(Queue *queue) { each(queue, free_visible); }
