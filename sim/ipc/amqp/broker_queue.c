/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The queues of a broker.  Messages are ordered by priority, then by time of arrival. */
#include "ipc/amqp/broker_private.h"

/* The position of the first new message.  The lower ones are for broker_queue_put_back(). */
#define FIRST_POSITION (UINT64_C(1) << 63)

/* ---- messages of one priority ---- */

static Queued *previous_of(Queued *entry) { return TAILQ_PREV(entry, QueuedList, place); }

/* Inserts a requeued message at its old position.  The search starts at the message that was requeued last. */
static void level_insert(Level *level, Queued *entry)
{
    Queued *after = level->last_requeued ? level->last_requeued : TAILQ_FIRST(&level->entries), *next;
    while (after && after->position > entry->position) after = previous_of(after);
    while (after && (next = TAILQ_NEXT(after, place)) && next->position < entry->position) after = next;
    if (after) TAILQ_INSERT_AFTER(&level->entries, after, entry, place);
    else TAILQ_INSERT_HEAD(&level->entries, entry, place);
    level->last_requeued = entry;
}

static Level *level_of(const Queued *entry) { return &entry->queue->levels[entry->level]; }

/* Returns the first message of the highest priority. */
static Queued *first_of(const BrokerQueue *queue)
{
    for (unsigned i = queue->set.max_priority + 1; i-- > 0;)
        if (!TAILQ_EMPTY(&queue->levels[i].entries)) return TAILQ_FIRST(&queue->levels[i].entries);
    return NULL;
}

static bool over(const BrokerQueue *queue, uint32_t more, uint64_t bytes);

static void count_in(BrokerQueue *queue, const Queued *entry)
{
    queue->ready++;
    queue->bytes += entry->content->message->size;
    bool will_drop = queue->set.overflow == AMQP_DROP_HEAD && over(queue, 0, 0);
    if (!will_drop) queue->deepest = MAX(queue->deepest, queue->ready);
}

void broker_queue_take(Queued *entry)
{
    BrokerQueue *queue = entry->queue;
    Level *level = level_of(entry);
    if (level->last_requeued == entry)
        level->last_requeued = previous_of(entry) ? previous_of(entry) : TAILQ_NEXT(entry, place);
    TAILQ_REMOVE(&level->entries, entry, place);
    queue->ready--;
    queue->bytes -= entry->content->message->size;
}

/* ---- removing messages ---- */

void broker_entry_end(Queued *entry)
{
    if (entry->write) entry->write->entry = NULL;
    if (entry->confirm) broker_confirm_part(entry->confirm);
    amqp_content_drop(entry->content);
    g_slice_free(Queued, entry);
}

static void entry_drop(Queued *entry, IpcDrop reason)
{
    broker_count_drop(entry->queue, entry->content, reason);
    broker_entry_end(entry);
}

void broker_entry_dies(Queued *entry, AmqpDeathReason reason)
{
    static const IpcDrop drops[] = { [AMQP_REJECTED] = IPC_DROP_REJECTED, [AMQP_EXPIRED] = IPC_DROP_EXPIRED,
                                     [AMQP_MAXLEN] = IPC_DROP_MAXLEN, [AMQP_DELIVERY_LIMIT] = IPC_DROP_REJECTED };
    BrokerQueue *queue = entry->queue;
    if (queue->set.dead_exchange && !queue->deleted) {
        broker_dead_letter(queue, entry->content, reason);
        broker_entry_end(entry);
    } else {
        entry_drop(entry, drops[reason]);
    }
}

/* ---- expiry and limits ---- */

/* Removes expired messages from the head of the queue.  As in RabbitMQ, it stops at the first message that has not
 * expired.  A message that expires exactly now is removed only if `including_now` is true. */
static void expire_heads(BrokerQueue *queue, bool including_now)
{
    SimTime now = broker_now(queue->broker);
    for (Queued *e; (e = first_of(queue)) && e->expires >= 0;) {
        if (including_now ? e->expires > now : e->expires >= now) return;
        broker_queue_take(e);
        broker_entry_dies(e, AMQP_EXPIRED);
    }
}

Queued *broker_queue_head(BrokerQueue *queue)
{
    expire_heads(queue, false);
    return first_of(queue);
}

static void due(void *subject);

/* Sets the timer to the time when the first message expires. */
static void watch_head(BrokerQueue *queue)
{
    const Queued *head = first_of(queue);
    SimTime soonest = head ? head->expires : -1;
    if (queue->ttl_timer && queue->ttl_due == soonest) return;
    ipc_cancel(queue->broker->ipc, &queue->ttl_timer);
    if (soonest < 0) return;
    queue->ttl_due = soonest;
    queue->ttl_timer = ipc_after(queue->broker->ipc, queue->broker->host, MAX(0, soonest - broker_now(queue->broker)),
                                 due, queue);
}

static bool over(const BrokerQueue *queue, uint32_t more, uint64_t bytes)
{
    const AmqpQueueSettings *set = &queue->set;
    return (set->max_length >= 0 && queue->ready + more > set->max_length) ||
           (set->max_bytes >= 0 && queue->bytes + bytes > (uint64_t)set->max_bytes);
}

void broker_queue_trim(BrokerQueue *queue)
{
    expire_heads(queue, true);
    while (queue->set.overflow == AMQP_DROP_HEAD && queue->ready && over(queue, 0, 0)) {
        Queued *head = first_of(queue);
        broker_queue_take(head);
        broker_entry_dies(head, AMQP_MAXLEN);
    }
    watch_head(queue);
}

static bool is_over_limit(const Queued *entry)
{
    int64_t limit = entry->queue->set.delivery_limit;
    return limit >= 0 && entry->returns > limit;
}

void broker_queue_apply_limit(BrokerQueue *queue)
{
    /* A broker that is going down could not store the dead letters, so it waits for its restart. */
    if (!queue->broker->up)
        return;

    for (unsigned i = 0; i <= queue->set.max_priority; i++) {
        Queued *next = TAILQ_FIRST(&queue->levels[i].entries);
        while (next && next->position < FIRST_POSITION) {
            Queued *entry = next;
            next = TAILQ_NEXT(entry, place);
            if (!is_over_limit(entry))
                continue;

            queue->over_limit++;
            broker_queue_take(entry);
            broker_entry_dies(entry, AMQP_DELIVERY_LIMIT);
        }
    }
}

static void due(void *subject)
{
    BrokerQueue *queue = subject;
    queue->ttl_timer = 0;
    broker_queue_trim(queue);
    broker_settle(queue->broker);
}

/* ---- adding messages ---- */

static SimTime expiry(const BrokerQueue *queue, const AmqpContent *content)
{
    SimTime ttl = content->ttl, all = queue->set.message_ttl;
    if (ttl < 0 || (all >= 0 && all < ttl)) ttl = all;
    return ttl < 0 ? -1 : broker_now(queue->broker) + ttl;
}

bool broker_queue_put(BrokerQueue *queue, AmqpContent *content, Confirm *confirm)
{
    const IpcMessage *message = content->message;
    queue->account->entered++;
    if (queue->set.overflow != AMQP_DROP_HEAD && over(queue, 1, message->size)) {
        bool dead_letters = queue->set.overflow == AMQP_REJECT_PUBLISH_DLX && queue->set.dead_exchange;
        if (dead_letters) broker_dead_letter(queue, content, AMQP_MAXLEN);
        else broker_count_drop(queue, content, IPC_DROP_MAXLEN);
        return false;
    }
    Queued *entry = g_slice_new(Queued);
    *entry = (Queued){ .content = amqp_content_hold(content), .queue = queue, .position = queue->next_position++,
                      .level = (uint8_t)MIN(message->priority, queue->set.max_priority),
                      .expires = expiry(queue, content) };
    if (message->persistent && queue->set.durable) {
        if (confirm) confirm->waits++;
        entry->confirm = confirm;
        broker_store_write(queue->broker, entry);
    }
    TAILQ_INSERT_TAIL(&level_of(entry)->entries, entry, place);
    count_in(queue, entry);
    broker_queue_pump(queue);
    return true;
}

void broker_queue_put_back(Queued *entry, uint64_t return_number)
{
    BrokerQueue *queue = entry->queue;
    entry->redelivered = true;
    entry->returns++;
    if (queue->set.delivery_limit >= 0)
        entry->position = return_number;

    if (!is_over_limit(entry))
        broker_tell(queue, "amqp.requeue", entry->content, NULL);
    else if (!queue->set.dead_exchange)
        broker_tell(queue, "amqp.limit", entry->content, NULL);

    if (queue->deleted) {
        entry_drop(entry, IPC_DROP_DELETED);
        return;
    }
    level_insert(level_of(entry), entry);
    count_in(queue, entry);
}

/* ---- declaring and deleting ---- */

BrokerQueue *broker_queue_find(const Broker *broker, const char *name)
{
    return (BrokerQueue *)amqp_router_queue(broker->router, name);
}

static void unused(void *subject)
{
    BrokerQueue *queue = subject;
    queue->unused_timer = 0;
    SimTime left = queue->used + queue->set.expires - broker_now(queue->broker);
    if (queue->consumers->len) return;
    if (left > 0) queue->unused_timer = ipc_after(queue->broker->ipc, queue->broker->host, left, unused, queue);
    else broker_queue_delete(queue);
    broker_settle(queue->broker);
}

void broker_queue_used(BrokerQueue *queue)
{
    queue->used = broker_now(queue->broker);
    if (queue->set.expires < 0 || queue->unused_timer || queue->deleted) return;
    queue->unused_timer = ipc_after(queue->broker->ipc, queue->broker->host, queue->set.expires, unused, queue);
}

static bool same_settings(const AmqpQueueSettings *a, const AmqpQueueSettings *b)
{
    return a->durable == b->durable && a->auto_delete == b->auto_delete &&
           a->single_active == b->single_active && a->message_ttl == b->message_ttl && a->expires == b->expires &&
           a->max_length == b->max_length && a->max_bytes == b->max_bytes && a->overflow == b->overflow &&
           a->dead_exchange == b->dead_exchange && a->dead_key == b->dead_key && a->max_priority == b->max_priority &&
           a->delivery_limit == b->delivery_limit;
}

static void queue_new(Broker *broker, const char *name, const AmqpQueueSettings *settings, BrokerConnection *owner)
{
    BrokerQueue *queue = g_new0(BrokerQueue, 1);
    g_autofree char *label = g_strdup_printf("%s.%s", broker->name, name);
    *queue = (BrokerQueue){ .end = { .name = name }, .broker = broker, .set = *settings, .owner = owner,
                            .account = ipc_account(broker->ipc, "amqp", label), .next_position = FIRST_POSITION,
                            .levels = g_new0(Level, settings->max_priority + 1), .consumers = g_ptr_array_new() };
    for (unsigned i = 0; i <= settings->max_priority; i++) TAILQ_INIT(&queue->levels[i].entries);
    TAILQ_INIT(&queue->able);
    g_ptr_array_add(broker->queues, queue);
    g_ptr_array_add(broker->all_queues, queue);
    amqp_router_add(broker->router, &queue->end);
    broker_queue_used(queue);
}

int broker_queue_declare(Broker *broker, const char *name, const AmqpQueueSettings *settings, BrokerConnection *owner)
{
    BrokerQueue *existing = broker_queue_find(broker, name);
    if (existing && existing->owner && existing->owner != owner) return AMQP_LOCKED;
    if (existing) broker_queue_used(existing);
    if (!settings) return existing ? 0 : AMQP_NOT_FOUND;
    if (existing && settings->exclusive != (existing->owner != NULL)) return AMQP_LOCKED;
    AmqpQueueSettings set = *settings;
    set.dead_exchange = g_intern_string(settings->dead_exchange);
    set.dead_key = g_intern_string(settings->dead_key);
    set.max_priority = MIN(set.max_priority, UINT8_MAX);
    if (existing) return same_settings(&existing->set, &set) ? 0 : AMQP_PRECONDITION;
    if (g_str_has_prefix(name, "amq.")) return AMQP_REFUSED;
    if (set.dead_key && !set.dead_exchange) return AMQP_PRECONDITION;
    queue_new(broker, name, &set, set.exclusive ? owner : NULL);
    return 0;
}

/* The struct is not freed yet, because unacknowledged messages still refer to it. */
void broker_queue_delete(BrokerQueue *queue)
{
    Broker *broker = queue->broker;
    queue->deleted = true;
    amqp_router_remove(broker->router, &queue->end);
    g_ptr_array_remove(broker->queues, queue);
    for (Queued *e; (e = first_of(queue));) {
        broker_queue_take(e);
        entry_drop(e, IPC_DROP_DELETED);
    }
    ipc_cancel(broker->ipc, &queue->ttl_timer);
    ipc_cancel(broker->ipc, &queue->unused_timer);
}

void broker_queue_free(void *data)
{
    BrokerQueue *queue = data;
    for (Queued *e; (e = first_of(queue));) {
        broker_queue_take(e);
        broker_entry_end(e);
    }
    g_ptr_array_unref(queue->consumers);
    g_free(queue->levels);
    g_free(queue);
}

/* ---- restart ---- */

void broker_queue_recover(BrokerQueue *queue, bool crashed)
{
    for (unsigned i = 0; i <= queue->set.max_priority; i++) {
        for (Queued *e = TAILQ_FIRST(&queue->levels[i].entries), *next; e; e = next) {
            next = TAILQ_NEXT(e, place);
            if (e->stored) {
                e->redelivered = e->redelivered || (crashed && queue->broker->set.flag_all_after_crash);
                continue;
            }
            broker_queue_take(e);
            bool meant_to_last = queue->set.durable && e->content->message->persistent;
            entry_drop(e, meant_to_last ? IPC_DROP_CRASH : IPC_DROP_NONPERSISTENT_RESTART);
        }
    }
}
