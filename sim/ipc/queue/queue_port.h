/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Connects the producers and consumers of a scenario to a queue. */
#pragma once
#include "ipc/host/outlet.h"
#include "ipc/queue/queue.h"

typedef struct QueuePort QueuePort;

typedef struct {
    QueueStore *store;
    const char *name;
    uint32_t backout_threshold;         /* after this many rollbacks, a message moves to `backout_queue`; 0: never */
    const char *backout_queue;          /* name of the backout queue in the same store */
} QueuePortSettings;

/* The strings of `settings` must stay valid.  `ipc` owns the port. */
QueuePort *queue_port_new(Ipc *ipc, const QueuePortSettings *settings);

/* Returns the queue as a destination for producers.  If the process has started a transaction, its puts belong
 * to the transaction.  The routing key is ignored.  After a restart of the store the next put opens the queue again. */
Outlet queue_port_outlet(QueuePort *port);

/* Returns the queue as a source for consumers.  With manual acknowledgement, each message is one transaction.  The
 * queue does not push messages: with TAKE_PUSH, the consumer requests each message. */
Inlet queue_port_inlet(QueuePort *port);

/* Returns the queue, or NULL if the store has no queue with this name, for example because the name is an alias. */
const Queue *queue_port_queue(const QueuePort *port);
uint64_t queue_port_moved(const QueuePort *port);       /* number of messages that were moved to the backout queue */
