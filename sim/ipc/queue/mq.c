/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Queue managers: defines their queues and channels, and finds the queue that belongs to a name. */
#include <string.h>

#include "core/each.h"
#include "ipc/queue/mq_private.h"

const MqManagerSettings mq_manager_defaults = { .heartbeat = 10 * SIM_S };
const MqQueueSettings mq_queue_defaults = { .max_depth = 5000 };

/* ---- start and stop ---- */

static const Definition *defined_as(const MqManager *manager, const char *name)
{
    return g_hash_table_lookup(manager->definitions, name);
}

static bool is_triggered(const MqChannel *channel)
{
    const Definition *defined = defined_as(channel->manager, channel->xmitq->name);
    if (channel->settings.start == MQ_MANUAL) return false;
    return defined->triggers && (!defined->channel || defined->channel == channel->name);
}

static void started(void *user)
{
    MqManager *manager = user;
    receiver_listen(manager);
    FOR_POINTERS (MqChannel, channel, manager->channels) {
        if (!channel->sender || channel->stopped) continue;
        bool waits = channel->xmitq->ready + channel->xmitq->hidden > 0 && is_triggered(channel);
        if (waits || channel->starts_with_manager || channel->settings.start == MQ_AUTO) mq_channel_enable(channel, true);
    }
}

static void stopping(void *user)
{
    MqManager *manager = user;
    FOR_POINTERS (MqChannel, channel, manager->channels) {
        if (!channel->sender) continue;
        sender_close(channel);
        channel->state = channel->stopped ? MQ_STOPPED : MQ_INACTIVE;
    }
    while (!LIST_EMPTY(&manager->agents)) agent_end(LIST_FIRST(&manager->agents));
    g_clear_pointer(&manager->listener, listener_close);
}

static void wake(void *subject)
{
    MqChannel *channel = subject;
    channel->wake_timer = 0;
    if (channel->state == MQ_INACTIVE) (void)mq_channel_start(channel);
    else sender_pump(channel);
}

/* At the end of the current event, starts the channel or, if it is running, sends the next messages. */
static void wake_soon(MqChannel *channel)
{
    if (!channel->wake_timer)
        channel->wake_timer = ipc_after(channel->manager->ipc, channel->manager->address.host, 0, wake, channel);
}

/* Called when a new message can be read from the transmission queue. */
static void noticed(Notice *notice)
{
    MqChannel *channel = (MqChannel *)notice;
    bool sends = channel->state == MQ_RUNNING && !channel->in_doubt;
    if (sends || (channel->state == MQ_INACTIVE && channel->xmitq->ready == 1 && is_triggered(channel)))
        wake_soon(channel);
}

/* ---- managers ---- */

static void ended(void *user)
{
    MqManager *manager = user;
    while (!LIST_EMPTY(&manager->agents)) agent_end(LIST_FIRST(&manager->agents));
}

static QueueStore *store_listening_at(const Queues *all, Address address)
{
    FOR_POINTERS (QueueStore, store, all->stores) {
        const MqManager *manager = store->resolve == manager_resolve ? store->user : NULL;
        if (manager && manager->address.host == address.host && manager->address.port == address.port)
            return store;
    }
    return NULL;
}

static QueueStore *next_hop(void *user, const Queue *xmitq)
{
    const MqManager *manager = user;
    FOR_POINTERS (const MqChannel, channel, manager->channels)
        if (channel->xmitq == xmitq)
            return store_listening_at(manager->all, channel->settings.to);
    return NULL;
}

MqManager *mq_manager_new(Ipc *ipc, NodeId host, const char *name, const MqManagerSettings *settings)
{
    enum { CLIENT_HEADER = 392 };                       /* bytes that IBM MQ adds to each message of a client */
    if (!settings) settings = &mq_manager_defaults;
    MqManager *manager = ipc_new0(ipc, MqManager, 1);
    *manager = (MqManager){ .ipc = ipc, .all = queues_of(ipc), .name = g_intern_string(name),
                            .dead_letters = g_intern_string(settings->dead_letter_queue),
                            .default_xmitq = g_intern_string(settings->default_xmitq),
                            .store_latency = settings->store_latency, .tuning = settings->tuning };
    Address at = { host, settings->client_port ? settings->client_port : MQ_PORT };
    while (queue_store_at(ipc, at)) at.port += 2;
    manager->address = (Address){ host, settings->channel_port ? settings->channel_port : at.port + 1 };
    QueueStoreSettings store = { .model = "mq", .manager = name, .header = CLIENT_HEADER,
                                 .heartbeat = settings->heartbeat, .overlay = settings->overlay,
                                 .keeps_all = settings->keeps_all };
    manager->store = queue_store_new(ipc, at, &store);
    manager->store->user = manager;
    manager->store->resolve = manager_resolve;
    manager->store->next_hop = next_hop;
    manager->store->started = started;
    manager->store->stopping = stopping;
    manager->store->ended = ended;
    manager->definitions = ipc_adopt_table(ipc, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free));
    manager->channels = ipc_list(ipc, g_free);
    if (manager_is_up(manager)) started(manager);
    return manager;
}

QueueStore *mq_store(const MqManager *manager) { return manager->store; }
Address mq_address(const MqManager *manager) { return manager->address; }

/* ---- definitions ---- */

static Definition *define(MqManager *manager, const char *name)
{
    Definition *defined = g_new0(Definition, 1);
    g_assert(!defined_as(manager, name));
    g_hash_table_insert(manager->definitions, g_strdup(name), defined);
    return defined;
}

Queue *mq_define_local(MqManager *manager, const char *name, const MqQueueSettings *settings)
{
    if (!settings) settings = &mq_queue_defaults;
    Definition *defined = define(manager, name);
    QueueSettings queue = { .max_depth = settings->max_depth, .by_priority = !settings->fifo,
                            .transmission = settings->transmission != 0, .store_latency = manager->store_latency };
    defined->queue = queue_new(manager->store, name, &queue);
    defined->triggers = settings->trigger_first;
    defined->channel = g_intern_string(settings->channel);
    return defined->queue;
}

void mq_define_remote(MqManager *manager, const char *name, const char *queue, const char *target, const char *xmitq)
{
    Definition *defined = define(manager, name);
    defined->base = g_intern_string(queue);
    defined->target = g_intern_string(target);
    defined->xmitq = ipc_adopt(manager->ipc, g_strdup(xmitq), g_free);
}

void mq_define_alias(MqManager *manager, const char *name, const char *queue)
{
    define(manager, name)->base = g_intern_string(queue);
}

/* ---- name resolution ---- */

static Queue *transmission(const MqManager *manager, const char *name)
{
    const Definition *defined = name ? defined_as(manager, name) : NULL;
    return defined && defined->queue && defined->queue->settings.transmission ? defined->queue : NULL;
}

static int resolve_remote(const MqManager *manager, const char *name, const char *target, const char *xmitq,
                          Destination *destination)
{
    Queue *queue = transmission(manager, xmitq ? xmitq : target);
    if (!queue && !xmitq) queue = transmission(manager, manager->default_xmitq);
    if (!queue) return -IPC_EHOSTUNREACH;
    *destination = (Destination){ queue, g_intern_string(name), g_intern_string(target) };
    return 0;
}

static int resolve_local(MqManager *manager, const char *name, Destination *destination)
{
    const Definition *defined = defined_as(manager, name);
    if (defined && !defined->queue && !defined->target) defined = defined_as(manager, defined->base);
    if (defined && defined->queue) {
        *destination = (Destination){ .queue = defined->queue };
        return 0;
    }
    if (!defined || !defined->target || !defined->base) return -IPC_ENOENT;
    if (defined->target == manager->name) {
        const Definition *here = defined_as(manager, defined->base);
        *destination = (Destination){ .queue = here ? here->queue : NULL };
        return destination->queue ? 0 : -IPC_ENOENT;
    }
    return resolve_remote(manager, defined->base, defined->target, defined->xmitq, destination);
}

/* Finds a queue of this manager, or the transmission queue for a queue of another manager. */
int manager_resolve(void *user, const char *name, const char *target, Destination *destination)
{
    MqManager *manager = user;
    if (!target || strcmp(target, manager->name) == 0) return resolve_local(manager, name, destination);
    const Definition *renamed = defined_as(manager, target);
    if (!renamed || !renamed->target || renamed->base)
        return resolve_remote(manager, name, target, NULL, destination);
    if (renamed->target == manager->name) return resolve_local(manager, name, destination);
    return resolve_remote(manager, name, renamed->target, renamed->xmitq, destination);
}

/* ---- channels ---- */

MqChannel *mq_define_receiver(MqManager *manager, const char *name, const MqChannelSettings *settings)
{
    MqChannel *channel = g_new0(MqChannel, 1);
    *channel = (MqChannel){ .manager = manager, .name = g_intern_string(name), .settings = *settings };
    g_ptr_array_add(manager->channels, channel);
    return channel;
}

MqChannel *mq_define_sender(MqManager *manager, const char *name, const MqChannelSettings *settings)
{
    MqChannel *channel = mq_define_receiver(manager, name, settings);
    channel->sender = true;
    channel->xmitq = transmission(manager, settings->xmitq);
    g_assert(channel->xmitq);
    notice_join(channel->xmitq, &channel->notice, noticed);
    if (settings->start == MQ_AUTO && manager_is_up(manager)) wake_soon(channel);
    return channel;
}

MqChannel *mq_channel_find(const MqManager *manager, const char *name)
{
    FOR_POINTERS (MqChannel, channel, manager->channels)
        if (strcmp(channel->name, name) == 0) return channel;
    return NULL;
}
