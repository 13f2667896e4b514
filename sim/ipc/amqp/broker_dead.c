/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Dead-lettering: messages that were rejected, have expired, or do not fit in a full queue are published to another
 * exchange.
 *
 * This happens at the end of the current event, because two queues that dead-letter to each
 * other would otherwise call each other recursively. */
#include "ipc/amqp/broker_private.h"

void broker_dead_letter(BrokerQueue *queue, AmqpContent *content, AmqpDeathReason reason)
{
    Broker *broker = queue->broker;
    Dead *dead = g_slice_new(Dead);
    *dead = (Dead){ .content = amqp_content_hold(content), .account = queue->account,
                    .queue = queue->end.name, .label = queue->label,
                    .exchange = queue->set.dead_exchange, .key = queue->set.dead_key, .reason = reason };
    STAILQ_INSERT_TAIL(&broker->dead, dead, next);
}

/* Returns the x-death history with `dead` added, newest record first.  It has one record per queue and reason. */
static AmqpDeath *history(const AmqpContent *content, const Dead *dead, uint32_t *count)
{
    AmqpDeath *deaths = g_new(AmqpDeath, content->death_count + 1);
    *count = 1;
    deaths[0] = (AmqpDeath){ dead->queue, content->exchange, content->key, dead->reason, 1, content->ttl };
    for (uint32_t i = 0; i < content->death_count; i++) {
        const AmqpDeath *old = &content->deaths[i];
        if (old->queue != dead->queue || old->reason != dead->reason) {
            deaths[(*count)++] = *old;
            continue;
        }
        uint32_t times = old->count + 1;
        deaths[0] = *old;
        deaths[0].count = times;
    }
    return deaths;
}

/* Returns true if the message was dead-lettered from this queue before and has not been rejected since (RabbitMQ's
 * cycle rule). */
static bool is_cycle(const AmqpContent *content, const char *queue)
{
    for (uint32_t i = 0; i < content->death_count; i++) {
        if (content->deaths[i].reason == AMQP_REJECTED) return false;
        if (content->deaths[i].queue == queue) return true;
    }
    return false;
}

static void drop(Broker *broker, const Dead *dead, IpcDrop reason)
{
    dead->account->dropped[reason]++;
    ipc_tell(broker->ipc, &(IpcEvent){ .event = "amqp.drop", .node = broker->host, .object = dead->label,
                                       .message = dead->content->message->id, .reason = ipc_drop_names[reason] });
}

static void republish(Broker *broker, const Dead *dead)
{
    AmqpTarget to = { .exchange = dead->exchange, .key = dead->key ? dead->key : dead->content->key };
    AmqpContent *content = amqp_content_new(ipc_message_hold(dead->content->message), to.exchange, to.key);
    content->ttl = -1;                                  /* a dead letter loses its time to live, as in RabbitMQ */
    content->deaths = history(dead->content, dead, &content->death_count);
    unsigned reached = 0;
    g_autoptr(GPtrArray) queues = amqp_router_route(broker->router, &to, content->message);
    for (guint i = 0; i < queues->len; i++) {
        BrokerQueue *queue = queues->pdata[i];
        if (dead->reason != AMQP_REJECTED && is_cycle(content, queue->end.name)) continue;
        if (!reached++) {
            dead->account->dead_lettered++;
            ipc_tell(broker->ipc, &(IpcEvent){ .event = "amqp.deadletter", .node = broker->host, .object = dead->label,
                                               .message = content->message->id,
                                                   .reason = amqp_death_names[dead->reason] });
        }
        (void)broker_queue_put(queue, content, NULL);
    }
    if (!reached) drop(broker, dead, queues->len ? IPC_DROP_DEAD_LETTER_CYCLE : IPC_DROP_DEAD_LETTER_MISSING);
    amqp_content_drop(content);
}

void broker_dead_flush(Broker *broker)
{
    for (Dead *dead; (dead = STAILQ_FIRST(&broker->dead));) {
        STAILQ_REMOVE_HEAD(&broker->dead, next);
        republish(broker, dead);
        amqp_content_drop(dead->content);
        g_slice_free(Dead, dead);
    }
}
