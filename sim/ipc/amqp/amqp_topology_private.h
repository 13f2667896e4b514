/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internals of amqp_topology.c, amqp_producer.c and amqp_consumer.c. */
#pragma once
#include <glib.h>

#include "ipc/amqp/amqp_route.h"
#include "ipc/amqp/amqp_topology.h"

typedef struct {
    AmqpTopology *topology;
    const char *name;
    guint number;                       /* from 0, in the order of declaration */
    AmqpExchange set;
    AmqpProducerCounts counts;
} DeclaredExchange;

typedef struct { AmqpTopology *topology; const char *name; AmqpQueueSettings set; RouteEnd end; } DeclaredQueue;

struct AmqpTopology {
    Address broker;
    AmqpSettings client;
    AmqpVersion version;
    GHashTable *exchanges;              /* keys: names; values: DeclaredExchange *, owned */
    GHashTable *queues;                 /* keys: names; values: DeclaredQueue *, owned */
    GPtrArray *bindings;                /* elements: AmqpBinding *, owned */
    Router *router;                     /* has all of these, whatever the broker has lost */
    GPtrArray *producers;               /* elements: ProducerHandle *, owned */
    GPtrArray *consumers;               /* elements: ConsumerHandle *, owned */
};

/* These two functions declare an exchange or a queue again, with its bindings, if the broker may have lost them.  They
 * return 0 or an error. */
int amqp_topology_redeclare_exchange(DeclaredExchange *exchange, AmqpChannel *channel);
int amqp_topology_redeclare_queue(DeclaredQueue *queue, AmqpChannel *channel);

/* True if the bindings can route one message from this exchange to several queues. */
bool amqp_topology_copies(const void *exchange);

/* Outlet.route of a DeclaredExchange.  The sources are DeclaredQueue.end. */
void amqp_topology_route(void *exchange, const Envelope *envelope, GArray *arrivals);

void amqp_producer_free(void *handle);
