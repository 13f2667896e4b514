/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Producers and consumers (outlet.h) that reconnect to a broker after a failure.  They then declare the exchanges,
 * queues and bindings that the broker may have lost.  RabbitMQ calls this topology recovery.
 *
 * Each producer has a second process, which keeps the connection open and waits for the confirms.  Without a
 * connection, publishing fails.  With the option `resend`, the producer waits instead, and all unconfirmed messages are
 * sent again after the reconnection.
 *
 * A consumer reconnects when it takes the next message.  With TAKE_GET, it polls the queue, because the request
 * basic.get does not wait for a message.  TAKE_NOTIFY is the same as TAKE_PUSH.  With TAKE_ACK_UOW, each
 * acknowledgement is a transaction.
 *
 * Differences in AMQP 1.0:
 * - Clients cannot declare exchanges and queues, and cannot use transactions.
 * - The prefetch limit is the number of messages that a consumer allows the broker to send (link credit).
 * - With TAKE_GET, a consumer requests one message and waits for it. */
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

/* Creates the state that all producers and consumers of one broker share.  `ipc` owns it.  They connect with
 * the settings `client`. */
AmqpTopology *amqp_topology_new(Ipc *ipc, Address broker, const AmqpSettings *client, AmqpVersion version);

/* The next three functions record what producers and consumers declare again after a reconnection.  They do not contact
 * the broker: at the start, the caller must also declare these objects at the broker, except exclusive queues. */
void amqp_topology_exchange(AmqpTopology *topology, const char *name, const AmqpExchange *settings);
void amqp_topology_queue(AmqpTopology *topology, const char *name, const AmqpQueueSettings *settings);
void amqp_topology_bind(AmqpTopology *topology, const AmqpBinding *binding);

/* Returns a declared exchange as a destination for producers; "": the default exchange. */
Outlet amqp_topology_outlet(AmqpTopology *topology, const char *exchange);
/* Returns a declared queue as a source for consumers. */
Inlet amqp_topology_inlet(AmqpTopology *topology, const char *queue);
AmqpProducerCounts amqp_topology_counts(const AmqpTopology *topology, const char *exchange);
