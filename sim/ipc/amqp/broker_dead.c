/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Dead-lettering: messages that were rejected, have expired, have come back too often, or do not fit in a full queue are
 * published to another exchange.
 *
 * This happens at the end of the current event, because two queues that dead-letter to each
 * other would otherwise call each other recursively. */
#include "core/each.h"
#include "ipc/amqp/broker_private.h"

typedef struct {
    AmqpContent *content;
    const BrokerQueue *queue;           /* the queue that removed the message */
    AmqpDeathReason reason;
} Dead;

void broker_dead_letter(BrokerQueue *queue, AmqpContent *content, AmqpDeathReason reason)
{
    Dead dead = { .content = amqp_content_hold(content), .queue = queue, .reason = reason };
    g_queue_push_tail(&queue->broker->dead, g_memdup2(&dead, sizeof dead));
}

/* Returns the history of the dead letter, with a new first record for `dead`.  The history has one record per queue and
 * reason. */
static AmqpDeath *history(const AmqpContent *content, const Dead *dead, uint32_t *count)
{
    AmqpDeath *deaths = g_new(AmqpDeath, content->death_count + 1);
    *count = 1;
    deaths[0] = (AmqpDeath){ dead->queue->end.name, content->exchange, content->key, dead->reason, 1, content->ttl };
    for (uint32_t i = 0; i < content->death_count; i++) {
        const AmqpDeath *old = &content->deaths[i];
        if (old->queue != dead->queue->end.name || old->reason != dead->reason) {
            deaths[(*count)++] = *old;
        } else {
            deaths[0] = *old;
            deaths[0].count++;
        }
    }
    return deaths;
}

/* Returns true if the broker has already removed this message from this queue, and no consumer has rejected the
 * message since.  Then the broker alone moves the message in a loop of queues.  RabbitMQ drops such messages. */
static bool is_cycle(const AmqpContent *content, const char *queue)
{
    for (uint32_t i = 0; i < content->death_count; i++) {
        if (content->deaths[i].reason == AMQP_REJECTED) return false;
        if (content->deaths[i].queue == queue) return true;
    }
    return false;
}

static void republish(Broker *broker, const Dead *dead)
{
    const BrokerQueue *from = dead->queue;
    AmqpTarget to = { .exchange = from->set.dead_exchange, .key = from->set.dead_key };
    if (!to.key) to.key = dead->content->key;
    AmqpContent *content = amqp_content_new(ipc_message_hold(dead->content->message), to.exchange, to.key);
    content->ttl = -1;                                  /* a dead letter loses its time to live, as in RabbitMQ */
    content->deaths = history(dead->content, dead, &content->death_count);
    unsigned reached = 0;
    g_autoptr(GPtrArray) queues = amqp_router_route(broker->router, &to, content->message);
    FOR_POINTERS (BrokerQueue, queue, queues) {
        if (dead->reason != AMQP_REJECTED && is_cycle(content, queue->end.name)) continue;
        if (!reached++) {
            from->account->dead_lettered++;
            broker_tell(from, "amqp.deadletter", content, amqp_death_names[dead->reason]);
        }
        (void)broker_queue_put(queue, content, NULL);
    }
    IpcDrop reason = queues->len ? IPC_DROP_DEAD_LETTER_CYCLE : IPC_DROP_DEAD_LETTER_MISSING;
    if (!reached) broker_count_drop(from, content, reason);
    amqp_content_drop(content);
}

void broker_dead_flush(Broker *broker)
{
    while (broker->dead.length) {
        g_autofree Dead *dead = g_queue_pop_head(&broker->dead);
        republish(broker, dead);
        amqp_content_drop(dead->content);
    }
}
