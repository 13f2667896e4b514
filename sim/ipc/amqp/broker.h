/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A message broker on a host, modelled on RabbitMQ with classic queues.  amqp.h is the client library.
 *
 * Stable storage holds durable exchanges and queues, the bindings between them, and persistent
 * messages in durable queues.  Each write takes `store_latency`, even if several
 * messages are written at the same time.  Removing a message takes no time.  A broker that is stopped
 * finishes its writes.  A broker that is killed loses everything that is not in stable storage.
 *
 * The broker processes messages in order of arrival, and serves consumers of equal priority in turn
 * (round robin).  It republishes rejected and expired messages ("dead letters") before it confirms
 * messages to their publishers. */
#pragma once
#include "ipc/amqp/amqp.h"

typedef struct Broker Broker;

typedef struct {
    uint32_t port;
    SimTime store_latency;
    /* As in RabbitMQ, a connection fails if no frame arrives for two to three times this time.  If the client proposes
     * a shorter time, or if this value is 0, the broker uses the client's value. */
    SimTime heartbeat;
    bool idle_timeout;          /* as in AMQP 1.0: a connection fails after a silence of exactly `heartbeat` */
    SimTime ack_timeout;        /* if a client does not acknowledge a delivery within this time, the broker closes the
                                 * channel with the reply code 406; 0: no limit */
    /* Which messages get the flag "redelivered" after a crash.  1: all messages in stable storage, as in RabbitMQ
     * 3.10.8.  0: only the messages that were delivered before the crash. */
    int flag_all_after_crash;
    int overlay;                /* 1: send packets over overlay links */
} BrokerSettings;

extern const BrokerSettings broker_defaults;        /* port 5672, heartbeat 60 s, no latency, no ack_timeout */

/* Starts a broker; the library frees it at the end of the run.  `name` is copied.  After a host
 * crash the broker restarts with its host, unless it is stopped or killed. */
Broker *broker_new(Ipc *ipc, NodeId host, const char *name, const BrokerSettings *settings);
Address broker_address(const Broker *broker);

void broker_stop(Broker *broker);                   /* clean shutdown: closes connections and finishes writes */
void broker_kill(Broker *broker);                   /* crash of the broker process; the host closes the connections */
void broker_start(Broker *broker);                  /* restarts from stable storage, as soon as the host is up */

/* These functions declare objects without a connection, as an administrator does.  They return 0 or a reply code. */
int broker_declare_exchange(Broker *broker, const char *name, const AmqpExchange *settings);
int broker_declare_queue(Broker *broker, const char *name, const AmqpQueueSettings *settings);
int broker_bind(Broker *broker, const AmqpBinding *binding);

/* What `ack_timeout` has caused so far. */
typedef struct {
    uint64_t channels;          /* that the broker has closed */
    uint64_t requeued;          /* their unacknowledged messages */
    SimTime first;              /* time at which it closed the first one */
} BrokerTimeouts;

BrokerTimeouts broker_timeouts(const Broker *broker);

/* Sets *state to the state of a queue.  Returns false if the queue does not exist. */
bool broker_queue_state(const Broker *broker, const char *queue, AmqpQueueState *state);
/* Covers all queues that have had one name, also deleted ones. */
typedef struct {
    uint32_t deepest;           /* maximum number of waiting messages so far */
    uint64_t over_limit;        /* messages that the delivery limit has removed */
} BrokerQueueCounts;
BrokerQueueCounts broker_queue_counts(const Broker *broker, const char *name);
