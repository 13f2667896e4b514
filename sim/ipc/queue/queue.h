/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Message queues: a queue stores messages until a process gets them, so that sender and receiver need not run
 * at the same time.
 *
 * A store is a service on a host that keeps queues; it can be part of a queue manager (mq.h).  Processes on
 * its host access it directly and without delay.  Other processes use a connection, with one request and one reply
 * per call.  When the store or its host goes down, only persistent messages survive.  An unfinished
 * transaction (unit of work) is rolled back: the messages that it has read return to their positions in the queue, and
 * their count of rollbacks increases.  IBM MQ calls a rollback a "backout".
 *
 * Choices where the sources differ:
 *
 * - A new message goes to the process that has waited longest.
 * - A new notification handler is called once for each message that is already in the queue.
 * - A get outside a transaction removes the message when the store sends it.  If the connection breaks
 *   before the message arrives, the message is lost (`peer-gone`).
 * - Expired messages are removed when a get finds them or when the queue is full.
 *
 * Sources: A. Tanenbaum and M. van Steen, Distributed Systems (put, get, poll, notify); IBM MQ, MQGET, MQPUT,
 * MQCB, MQCMIT and MQBACK. */
#pragma once
#include "ipc/host/message.h"
#include "ipc/host/process.h"
#include "ipc/stream/stream.h"

typedef struct QueueStore QueueStore;
typedef struct Queue Queue;
typedef struct QueueHandle QueueHandle;         /* a queue opened by a process */

typedef struct {
    const char *model;          /* name under which the messages of the store are counted; NULL: "queue" */
    const char *manager;        /* name of the queue manager, as in QUEUE@MANAGER; NULL: no queue manager */
    /* Size of the header of each message, bytes.  Requests and replies without a message always have 32 bytes. */
    uint32_t header;
    SimTime heartbeat;          /* interval of keepalive probes; a connection fails after 3 silent intervals; 0: none */
    int overlay;                /* 1: send packets over overlay links */
    int keeps_all;              /* 1: nonpersistent messages survive a normal stop */
} QueueStoreSettings;

typedef struct {
    uint32_t max_depth;         /* maximum number of messages, including uncommitted ones; 0: no limit */
    int by_priority;            /* 1: deliver by priority, then by age; 0: deliver the oldest message first */
    bool persistent;            /* all messages are persistent */
    bool transmission;          /* the queue stores messages for other queue managers (transmission queue) */
    SimTime store_latency;      /* time to write a persistent message to disk; delays its put or commit */
    /* A message that a transaction has held for this long becomes readable again, which counts as a rollback.  The first
     * transaction that commits removes it.  0 or less: never. */
    SimTime visibility_timeout;
} QueueSettings;

extern const QueueStoreSettings queue_store_defaults;       /* heartbeat 10 s */

/* Creates a store.  `settings->manager` is copied, `settings->model` is not.  The store is up while its host is up,
 * unless it was stopped. */
QueueStore *queue_store_new(Ipc *ipc, Address at, const QueueStoreSettings *settings);
QueueStore *queue_store_at(Ipc *ipc, Address at);           /* NULL: no store at this address */
Queue *queue_new(QueueStore *store, const char *name, const QueueSettings *settings);
Queue *queue_find(const QueueStore *store, const char *name);       /* NULL: none */

/* Follows aliases, remote definitions and channels to the queue in which a put to `name` ends; NULL: there is none. */
const Queue *queue_final(QueueStore *store, const char *name);
void queue_store_stop(QueueStore *store);                   /* no effect if the store is already stopped */
void queue_store_start(QueueStore *store);

/* Returns the message counters for the queue `name`, even if there is no such queue. */
Account *queue_account(const QueueStore *store, const char *name);

typedef struct {
    uint32_t depth;                 /* number of messages that can be read */
    uint32_t uncommitted;           /* number of messages in unfinished transactions */
    uint32_t deepest;               /* largest number of messages so far, including uncommitted ones */
    uint64_t puts, gets;
    uint64_t refused;               /* number of puts to a full queue */
    uint64_t backouts;
    uint64_t timeouts;              /* the rollbacks that the visibility timeout has caused */
    double depth_time;              /* integral of (depth + uncommitted) over time, in messages × ns */
    double wait_time;               /* sum of the times that the read messages have waited in the queue, ns */
} QueueCounts;
QueueCounts queue_counts(const Queue *queue);

/* ---- functions for processes ---- */

/* Flag: the call is part of the transaction (unit of work) of the process.  If there is none, the call starts one. */
enum { QUEUE_UNIT = 1 };

typedef struct {
    IpcMessage *message;        /* reference owned by the caller */
    uint32_t backouts;          /* number of times the message was read and then put back into the queue */
    const char *reason;         /* on a dead-letter queue: why the message was not delivered; otherwise NULL */
} QueueTaken;

/* Opens a queue, which stays open until queue_close() or the end of the process.  If `manager` is NULL, the queue
 * belongs to this store.  Blocks if the store is on another host.  Returns 0 on success, -IPC_ENOENT if there is no
 * such queue, -IPC_ECONNREFUSED if the store is down, or an error of the connection. */
int queue_open(Process *self, QueueStore *store, const char *name, const char *manager, QueueHandle **out);

/* Puts a message on the queue.  Takes over one reference to it, even on failure.  Returns -IPC_ENOBUFS if the queue is
 * full, or -IPC_ECONNRESET if the store went down, which makes the handle invalid. */
G_GNUC_WARN_UNUSED_RESULT
int queue_put(QueueHandle *handle, IpcMessage *message, int flags);

/* Waits for a message until the time `until` (-1: no limit).  Returns -IPC_EAGAIN on timeout, or -IPC_ENOTSUP if the
 * queue belongs to another manager. */
int queue_get(QueueHandle *handle, QueueTaken *taken, SimTime until, int flags);

/* Like queue_get(), but does not wait: returns -IPC_EAGAIN if there is no message. */
int queue_poll(QueueHandle *handle, QueueTaken *taken, int flags);

/* Calls handler(handle, argument) once for each new message, and once when the store goes down.  A queue handle
 * has at most one handler; NULL removes the handler.  The handler must not close the queue handle.  Functions that
 * would block return -IPC_EDEADLK in the handler. */
int queue_notify(QueueHandle *handle, void (*handler)(QueueHandle *handle, void *argument), void *argument);

/* Commits the transaction of the process, separately at each store, and first where it has put messages.  If a store
 * fails, rolls back at the remaining stores and returns the error.  So a message can be duplicated, but not lost. */
G_GNUC_WARN_UNUSED_RESULT
int queue_commit(Process *self);
/* Rolls back the transaction of the process at all stores. */
int queue_backout(Process *self);
bool queue_in_unit(Process *self);      /* true if the process has started a transaction */

void queue_close(QueueHandle *handle);

/* Returns the reason code of IBM MQ, such as "MQRC_Q_FULL" for -IPC_ENOBUFS; "MQRC_NONE" for error >= 0. */
const char *queue_reason(int error);
