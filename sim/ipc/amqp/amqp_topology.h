/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Producers and consumers (outlet.h) that reconnect to a broker and declare its exchanges, queues
 * and bindings again: RabbitMQ's clients call this topology recovery.
 *
 * For each producer, an additional process keeps a connection open.  The producer does not wait for
 * confirms.  If `resend` is set, the producer waits while there is no connection.  After a reconnection, the
 * additional process first sends all unconfirmed messages again.  If `resend` is not set, publishing fails while
 * there is no connection.  When the producer has finished, the additional process waits for the last confirms.
 *
 * A consumer reconnects when it takes the next message.  In mode `get` it calls basic.get at intervals of
 * `poll`, because this method does not wait for a message.  Mode `notify` is the same as `push`.  If `ack`
 * is `uow`, each acknowledgement is a transaction.
 *
 * Only objects that the broker may have removed are declared again: those that are not durable, and
 * queues that are exclusive, auto-delete or expire when unused.
 *
 * With AMQP 1.0, the broker confirms messages only if `confirm` or `resend` is set.  If `ack` is `auto`, the broker
 * deletes each message when it sends the message.  The prefetch limit is the number of messages that a consumer
 * allows the broker to send (link credit); in mode `get`, this number is 1.  Clients cannot declare exchanges and
 * queues, and cannot use transactions. */
#pragma once
#include "ipc/amqp/amqp.h"
#include "ipc/host/outlet.h"

typedef struct AmqpTopology AmqpTopology;

typedef struct {
    uint64_t confirmed, refused;        /* publications that the broker accepted or refused */
    uint64_t resent;                    /* publications sent again after a reconnection */
    uint64_t given_up;                  /* unconfirmed publications that were not resent */
    uint64_t connections;               /* number of connections, including the first one of each producer */
} AmqpProducerCounts;

typedef enum { AMQP_0_9_1, AMQP_1_0 } AmqpVersion;

/* Creates the data for all producers and consumers of one broker.  Their connections use the settings `client`. */
AmqpTopology *amqp_topology_new(Address broker, const AmqpSettings *client, AmqpVersion version);
void amqp_topology_free(AmqpTopology *topology);

/* The next three functions record the objects that producers and consumers declare when they reconnect.  Before the
 * producers and consumers start, the caller must declare the same objects at the broker, except exclusive queues. */
void amqp_topology_exchange(AmqpTopology *topology, const char *name, const AmqpExchange *settings);
void amqp_topology_queue(AmqpTopology *topology, const char *name, const AmqpQueueSettings *settings);
void amqp_topology_bind(AmqpTopology *topology, const AmqpBinding *binding);

/* Returns a declared exchange as a destination for producers; "": the default exchange. */
Outlet amqp_topology_outlet(AmqpTopology *topology, const char *exchange);
/* Returns a declared queue as a source for consumers. */
Inlet amqp_topology_inlet(AmqpTopology *topology, const char *queue);
AmqpProducerCounts amqp_topology_counts(const AmqpTopology *topology, const char *exchange);
