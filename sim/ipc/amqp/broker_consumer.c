/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Consumers, deliveries and acknowledgements. */
#include "core/each.h"
#include "ipc/amqp/broker_private.h"

/* ---- round robin ---- */

static bool may_take(const Consumer *consumer)
{
    const BrokerChannel *channel = consumer->channel;
    if (channel->connection->stalled) return false;
    if (consumer->queue->set.single_active && consumer->queue->active != consumer) return false;
    if (channel->session) return channel->credit > 0;
    if (consumer->auto_ack) return true;
    return (!consumer->prefetch || consumer->unacked < consumer->prefetch) &&
           (!channel->prefetch_all || channel->pushed < channel->prefetch_all);
}

static void able_remove(Consumer *consumer)
{
    if (consumer->able) TAILQ_REMOVE(&consumer->queue->able, consumer, turn);
    consumer->able = false;
}

/* Adds the consumer to the round robin of its queue, after all consumers with the same or a higher priority. */
static void able_add(Consumer *consumer)
{
    struct ConsumerList *able = &consumer->queue->able;
    Consumer *after = TAILQ_LAST(able, ConsumerList);
    while (after && after->priority < consumer->priority) after = TAILQ_PREV(after, ConsumerList, turn);
    if (after) TAILQ_INSERT_AFTER(able, after, consumer, turn);
    else TAILQ_INSERT_HEAD(able, consumer, turn);
    consumer->able = true;
}

/* As in RabbitMQ, a consumer that cannot receive stays in the round robin until it is its turn.  Only then is it
 * removed, and this function must add it again. */
void broker_consumer_refresh(Consumer *consumer)
{
    if (!consumer->able && may_take(consumer)) able_add(consumer);
}

static Consumer *next_consumer(BrokerQueue *queue)
{
    Consumer *first;
    while ((first = TAILQ_FIRST(&queue->able)) && !may_take(first)) able_remove(first);
    return first;
}

void broker_channel_refresh(BrokerChannel *channel)
{
    for (guint i = 0; i < channel->consumers->len; i++) broker_consumer_refresh(channel->consumers->pdata[i]);
    for (guint i = 0; i < channel->consumers->len; i++)
        broker_queue_pump(((Consumer *)channel->consumers->pdata[i])->queue);
}

/* ---- delivering ---- */

/* Returns the unacknowledged message with this delivery tag, or NULL. */
static Queued *unacked(const BrokerChannel *channel, uint64_t tag)
{
    return g_hash_table_lookup(channel->unacked, GSIZE_TO_POINTER(tag));
}

BrokerTimeouts broker_timeouts(const Broker *broker) { return broker->timeouts; }

static void close_overdue(BrokerChannel *channel)
{
    BrokerTimeouts *timeouts = &channel->broker->timeouts;
    g_assert(!channel->closing);
    if (!timeouts->channels)
        timeouts->first = broker_now(channel->broker);
    timeouts->channels++;
    timeouts->requeued += g_hash_table_size(channel->unacked);

    broker_channel_error(channel, AMQP_PRECONDITION);
}

static void ack_overdue(void *subject)
{
    BrokerChannel *channel = subject;
    channel->ack_timer = 0;
    if (channel->first > channel->last) return;
    Broker *broker = channel->broker;
    SimTime left = unacked(channel, channel->first)->delivered + broker->set.ack_timeout - broker_now(broker);
    if (left > 0) channel->ack_timer = ipc_after(broker->ipc, broker->host, left, ack_overdue, channel);
    else close_overdue(channel);
    broker_settle(broker);
}

/* Records the newest delivery of the channel, which the client must acknowledge. */
static void remember(BrokerChannel *channel, Queued *entry, Consumer *consumer)
{
    Broker *broker = channel->broker;
    g_hash_table_insert(channel->unacked, GSIZE_TO_POINTER(channel->last), entry);
    entry->consumer = consumer;
    entry->pushed = consumer != NULL;
    entry->delivered = broker_now(broker);
    entry->queue->unacked++;
    channel->pushed += entry->pushed;
    if (consumer) consumer->unacked++;
    if (broker->set.ack_timeout && !channel->ack_timer)
        channel->ack_timer = ipc_after(broker->ipc, broker->host, broker->set.ack_timeout, ack_overdue, channel);
}

void broker_channel_hand_out(BrokerChannel *channel, Queued *entry, Consumer *consumer, bool auto_ack, AmqpFrame frame)
{
    broker_tell(entry->queue, "amqp.deliver", entry->content, NULL);
    broker_queue_take(entry);
    frame.flags = entry->redelivered ? FRAME_REDELIVERED : 0;
    frame.content = amqp_content_hold(entry->content);
    frame.tag = ++channel->last;
    if (auto_ack) {
        if (channel->first == channel->last) channel->first++;
        frame.account = entry->queue->account;
        frame.node = channel->broker->host;
        broker_entry_end(entry);
    } else {
        remember(channel, entry, consumer);
    }
    broker_channel_send(channel, frame);
}

void broker_queue_pump(BrokerQueue *queue)
{
    if (!queue->broker->up || queue->deleted) return;
    Consumer *consumer;
    while (queue->ready && (consumer = next_consumer(queue))) {
        Queued *entry = broker_queue_head(queue);
        if (!entry) break;
        BrokerChannel *channel = consumer->channel;
        AmqpFrame frame = { .method = channel->session ? FRAME_LINK_TRANSFER : FRAME_DELIVER,
                            .consumer = consumer->number };
        if (channel->session) channel->credit--;
        broker_channel_hand_out(channel, entry, consumer, consumer->auto_ack, frame);
        able_remove(consumer);
        able_add(consumer);
    }
    broker_queue_trim(queue);
    if (queue->has_drains) broker_session_drain(queue);
}

/* ---- acknowledging ---- */

/* Removes an unacknowledged message from the channel. */
static void forget(BrokerChannel *channel, uint64_t tag, const Queued *entry)
{
    g_hash_table_remove(channel->unacked, GSIZE_TO_POINTER(tag));
    while (channel->first <= channel->last && !unacked(channel, channel->first)) channel->first++;
    channel->pushed -= entry->pushed;
    entry->queue->unacked--;
    if (!entry->consumer) return;
    entry->consumer->unacked--;
    broker_consumer_refresh(entry->consumer);
}

/* Accepts or rejects the deliveries with the tags `first` to `last`. */
static void settle_all(BrokerChannel *channel, uint64_t first, uint64_t last, bool accepts)
{
    BrokerQueue *queue = NULL;
    g_autoptr(GPtrArray) others = NULL;             /* the queues of earlier tags, if there is more than one queue */
    for (uint64_t tag = first; tag <= last; tag++) {
        Queued *entry = unacked(channel, tag);
        if (!entry) continue;
        if (queue && queue != entry->queue) {
            if (!others) others = g_ptr_array_new();
            g_ptr_array_add(others, queue);
        }
        queue = entry->queue;
        forget(channel, tag, entry);
        if (accepts) {
            queue->account->delivered++;
            broker_tell(queue, "amqp.ack", entry->content, NULL);
            broker_entry_end(entry);
        } else {
            broker_entry_dies(entry, AMQP_REJECTED);
        }
    }
    if (channel->prefetch_all) broker_channel_refresh(channel);
    for (guint i = 0; others && i < others->len; i++) broker_queue_pump(others->pdata[i]);
    if (queue) broker_queue_pump(queue);
}

/* Requeues the messages that `consumer` has not acknowledged, from the delivery tag `last` down to `first`.  If
 * `consumer` is NULL, requeues the messages that belong to no consumer. */
static void requeue_of(BrokerChannel *channel, const Consumer *consumer, uint64_t first, uint64_t last)
{
    uint64_t first_return = channel->broker->next_return;
    channel->broker->next_return += last + 1 - first;

    g_autoptr(GPtrArray) queues = g_ptr_array_new();
    for (uint64_t tag = last; tag >= first && tag > 0; tag--) {
        Queued *entry = unacked(channel, tag);
        if (!entry || entry->consumer != consumer) continue;
        BrokerQueue *queue = entry->queue;
        forget(channel, tag, entry);
        broker_queue_put_back(entry, first_return + tag - first);
        if (!queues->len || queues->pdata[queues->len - 1] != queue) g_ptr_array_add(queues, queue);
    }
    for (guint i = 0; i < queues->len; i++) {
        broker_queue_apply_limit(queues->pdata[i]);
        broker_queue_trim(queues->pdata[i]);
        broker_queue_pump(queues->pdata[i]);
    }
}

/* As in RabbitMQ, requeues and redelivers the messages of one consumer before it requeues those of the next one. */
void broker_channel_requeue(BrokerChannel *channel, uint64_t first, uint64_t last)
{
    requeue_of(channel, NULL, first, last);
    for (guint i = 0; i < channel->consumers->len; i++) requeue_of(channel, channel->consumers->pdata[i], first, last);
}

int broker_channel_settle(BrokerChannel *channel, const AmqpFrame *frame)
{
    bool multiple = frame->flags & FRAME_MULTIPLE, all = multiple && !frame->tag;
    if (!all && !unacked(channel, frame->tag)) return AMQP_PRECONDITION;
    uint64_t first = multiple ? channel->first : frame->tag, last = all ? channel->last : frame->tag;
    if (frame->flags & FRAME_REQUEUE) {
        broker_channel_requeue(channel, first, last);
        if (channel->prefetch_all) broker_channel_refresh(channel);
    } else {
        settle_all(channel, first, last, !(frame->flags & FRAME_REFUSE));
    }
    return 0;
}

/* ---- subscribing and cancelling ---- */

void broker_consumer_new(BrokerChannel *channel, BrokerQueue *queue, const AmqpFrame *request)
{
    Consumer *consumer = g_new0(Consumer, 1);
    *consumer = (Consumer){ .queue = queue, .channel = channel, .number = request->consumer,
                            .prefetch = channel->prefetch, .priority = request->priority,
                            .auto_ack = request->flags & FRAME_AUTO_ACK };
    g_ptr_array_add(channel->consumers, consumer);
    g_ptr_array_add(queue->consumers, consumer);
    if (!queue->active) queue->active = consumer;
    able_add(consumer);
    broker_queue_pump(queue);
}

/* Returns the consumer with the highest priority; among equals, the oldest one. */
static Consumer *successor(const BrokerQueue *queue)
{
    Consumer *best = NULL;
    FOR_POINTERS (Consumer, next, queue->consumers)
        if (!best || next->priority > best->priority) best = next;
    return best;
}

void broker_consumer_end(Consumer *consumer)
{
    BrokerQueue *queue = consumer->queue;
    BrokerChannel *channel = consumer->channel;
    able_remove(consumer);
    for (uint64_t tag = channel->first; tag <= channel->last; tag++) {
        Queued *entry = unacked(channel, tag);
        if (entry && entry->consumer == consumer) entry->consumer = NULL;
    }
    g_ptr_array_remove(queue->consumers, consumer);
    if (queue->active == consumer) {
        queue->active = successor(queue);
        if (queue->active) broker_consumer_refresh(queue->active);
    }
    g_ptr_array_remove(channel->consumers, consumer);
    g_free(consumer);
    if (queue->deleted || queue->consumers->len) return;
    broker_queue_used(queue);
    if (queue->set.auto_delete && queue->broker->up) broker_queue_delete(queue);
}
