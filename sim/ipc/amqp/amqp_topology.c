/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/each.h"
#include "ipc/amqp/amqp_frame.h"
#include "ipc/amqp/amqp_topology_private.h"

AmqpTopology *amqp_topology_new(Ipc *ipc, Address broker, const AmqpSettings *client, AmqpVersion version)
{
    AmqpTopology *topology = ipc_new0(ipc, AmqpTopology, 1);
    *topology = (AmqpTopology){ .broker = broker, .client = *client, .version = version,
        .exchanges = ipc_adopt_table(ipc, g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free)),
        .queues = ipc_adopt_table(ipc, g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free)),
        .bindings = ipc_list(ipc, g_free), .router = amqp_router_new(ipc),
        .producers = ipc_list(ipc, amqp_producer_free), .consumers = ipc_list(ipc, g_free) };
    amqp_topology_exchange(topology, "", &(AmqpExchange){ .kind = AMQP_DIRECT, .durable = true });
    return topology;
}

static DeclaredExchange *exchange_named(const AmqpTopology *topology, const char *name)
{
    return name ? g_hash_table_lookup(topology->exchanges, name) : NULL;
}

void amqp_topology_exchange(AmqpTopology *topology, const char *name, const AmqpExchange *settings)
{
    DeclaredExchange *exchange = g_new0(DeclaredExchange, 1);
    *exchange = (DeclaredExchange){ .topology = topology, .name = g_intern_string(name), .set = *settings };
    exchange->number = g_hash_table_size(topology->exchanges);
    exchange->set.alternate = g_intern_string(settings->alternate);
    g_hash_table_insert(topology->exchanges, (gpointer)exchange->name, exchange);
    (void)amqp_router_declare(topology->router, exchange->name, settings);
}

void amqp_topology_queue(AmqpTopology *topology, const char *name, const AmqpQueueSettings *settings)
{
    DeclaredQueue *queue = g_new0(DeclaredQueue, 1);
    *queue = (DeclaredQueue){ .topology = topology, .name = g_intern_string(name), .set = *settings };
    queue->set.dead_exchange = g_intern_string(settings->dead_exchange);
    queue->set.dead_key = g_intern_string(settings->dead_key);
    g_hash_table_insert(topology->queues, (gpointer)queue->name, queue);
    queue->end.name = queue->name;
    amqp_router_add(topology->router, &queue->end);
}

void amqp_topology_bind(AmqpTopology *topology, const AmqpBinding *binding)
{
    g_ptr_array_add(topology->bindings, amqp_binding_copy(binding));
    (void)amqp_router_bind(topology->router, binding);
}

void amqp_topology_route(void *exchange, const Envelope *envelope, GArray *arrivals)
{
    const DeclaredExchange *from = exchange;
    AmqpTarget to = { .exchange = from->name, .key = g_intern_string(envelope->key ? envelope->key : "") };
    g_autoptr(GPtrArray) queues = amqp_router_route(from->topology->router, &to, envelope->message);
    FOR_POINTERS (const RouteEnd, queue, queues) {
        OutletArrival arrival = { queue, queue, envelope->topic };
        g_array_append_val(arrivals, arrival);
    }
}

/* ---- copies ---- */

/* True if a message can match both bindings of the exchange.  Patterns and headers are assumed to overlap. */
static bool may_overlap(const DeclaredExchange *exchange, const AmqpBinding *a, const AmqpBinding *b)
{
    bool patterns = exchange->set.kind == AMQP_TOPIC && (strpbrk(a->key, "*#") || strpbrk(b->key, "*#"));
    bool by_key = exchange->set.kind == AMQP_DIRECT || exchange->set.kind == AMQP_TOPIC;
    return !by_key || patterns || a->key == b->key;
}

static bool copies_from(const AmqpTopology *topology, const char *name, GHashTable *visited)
{
    const DeclaredExchange *exchange = exchange_named(topology, name);
    if (!exchange || !g_hash_table_add(visited, (gpointer)exchange)) return false;

    for (guint i = 0; i < topology->bindings->len; i++) {
        const AmqpBinding *a = topology->bindings->pdata[i];
        if (a->source != exchange->name) continue;
        if (a->to_exchange && copies_from(topology, a->destination, visited)) return true;
        for (guint k = 0; k < i; k++) {
            const AmqpBinding *b = topology->bindings->pdata[k];
            bool apart = a->destination != b->destination || a->to_exchange != b->to_exchange;
            if (b->source == exchange->name && apart && may_overlap(exchange, a, b)) return true;
        }
    }
    return copies_from(topology, exchange->set.alternate, visited);
}

bool amqp_topology_copies(const void *object)
{
    const DeclaredExchange *exchange = object;
    g_autoptr(GHashTable) visited = g_hash_table_new(NULL, NULL);
    return copies_from(exchange->topology, exchange->name, visited);
}

/* ---- declaring again ---- */

static bool can_vanish(const DeclaredExchange *exchange) { return !exchange->set.durable || exchange->set.auto_delete; }

static int restore(const DeclaredExchange *exchange, AmqpChannel *channel, bool *visited);

/* Restores a binding and what lies behind it.  A queue that is transient or exclusive is left to its consumer. */
static int restore_binding(const DeclaredExchange *source, const AmqpBinding *binding, AmqpChannel *channel,
                           bool *visited)
{
    const AmqpTopology *topology = source->topology;
    if (binding->to_exchange) {
        const DeclaredExchange *next = exchange_named(topology, binding->destination);
        int error = restore(next, channel, visited);
        return !error && (can_vanish(source) || can_vanish(next)) ? amqp_bind(channel, binding) : error;
    }

    const DeclaredQueue *queue = g_hash_table_lookup(topology->queues, binding->destination);
    int error = restore(exchange_named(topology, queue->set.dead_exchange), channel, visited);
    bool was_lost = !source->set.durable && queue->set.durable && !queue->set.exclusive;
    return !error && was_lost ? amqp_bind(channel, binding) : error;
}

/* Declares again what can have vanished on the paths through an exchange, which may be NULL. */
static int restore(const DeclaredExchange *exchange, AmqpChannel *channel, bool *visited)
{
    if (!exchange || visited[exchange->number]) return 0;
    visited[exchange->number] = true;

    const AmqpTopology *topology = exchange->topology;
    int error = can_vanish(exchange) ? amqp_exchange_declare(channel, exchange->name, &exchange->set) : 0;
    for (guint i = 0; i < topology->bindings->len && !error; i++) {
        const AmqpBinding *binding = topology->bindings->pdata[i];
        if (binding->source == exchange->name)
            error = restore_binding(exchange, binding, channel, visited);
        else if (binding->to_exchange && binding->destination == exchange->name && exchange->set.auto_delete)
            error = restore(exchange_named(topology, binding->source), channel, visited);
    }
    return error ? error : restore(exchange_named(topology, exchange->set.alternate), channel, visited);
}

int amqp_topology_redeclare_exchange(DeclaredExchange *exchange, AmqpChannel *channel)
{
    bool visited[g_hash_table_size(exchange->topology->exchanges)];     /* on the stack, as the process can crash */
    memset(visited, 0, sizeof visited);
    return restore(exchange, channel, visited);
}

int amqp_topology_redeclare_queue(DeclaredQueue *queue, AmqpChannel *channel)
{
    const AmqpTopology *topology = queue->topology;
    bool lasts = queue->set.durable && !queue->set.exclusive && !queue->set.auto_delete && queue->set.expires < 0;
    int error = lasts ? 0 : amqp_queue_declare(channel, queue->name, &queue->set, NULL);
    DeclaredExchange *dead_letters = exchange_named(topology, queue->set.dead_exchange);
    if (!error && dead_letters) error = amqp_topology_redeclare_exchange(dead_letters, channel);
    for (guint i = 0; i < topology->bindings->len && !error; i++) {
        const AmqpBinding *b = topology->bindings->pdata[i];
        if (b->to_exchange || b->destination != queue->name) continue;
        DeclaredExchange *source = exchange_named(topology, b->source);
        if (lasts && source->set.durable) continue;
        error = amqp_topology_redeclare_exchange(source, channel);
        if (!error) error = amqp_bind(channel, b);
    }
    return error;
}

AmqpProducerCounts amqp_topology_counts(const AmqpTopology *topology, const char *exchange)
{
    return exchange_named(topology, exchange)->counts;
}
