/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A common interface to send and receive messages for all models.  Producers and consumers in a scenario use
 * ZeroMQ sockets, queues, queue managers and AMQP exchanges through it. */
#pragma once
#include "ipc/host/message.h"
#include "ipc/host/program.h"

typedef enum {
    SENDER_PRODUCER,            /* counts its failed puts itself */
    SENDER_LOSSY_RELAY,         /* has the only copy, so the outlet counts a failed put as a dropped message */
    SENDER_RELIABLE_RELAY       /* repeats a failed put; a put to a broker succeeds only with its confirm */
} SenderRole;

typedef struct {
    bool mandatory;             /* only for AMQP: the broker returns messages that it cannot route to a queue */
    bool confirm;               /* only for AMQP: the broker confirms each message */
    bool resend;                /* publish unconfirmed messages again after a reconnection */
    bool wait;                  /* only for AMQP: put() returns when the message is confirmed, or given up */
    SenderRole role;
} OutletOptions;

/* What decides where a message goes. */
typedef struct {
    const Program *sender;
    const char *key;            /* as in put() */
    const char *topic;          /* the ZeroMQ topic that it carries from an earlier hop; NULL: none */
    const IpcMessage *message;  /* has the headers */
} Envelope;

/* A queue or socket that a message can reach. */
typedef struct {
    const void *source;         /* as from Inlet.source() */
    const void *copy;           /* identifies the copy of the message; sources with the same value compete for it */
    const char *topic;          /* as in Envelope */
} OutletArrival;

/* Functions that send messages to `object`, such as a queue.  Each thread opens its own handle, which is valid until
 * the thread ends. */
typedef struct {
    void *object;
    /* Opens `object` for this thread and returns a handle.  Returns NULL if the object is unavailable; the thread then
     * tries again later. */
    void *(*open)(void *object, Process *thread, const OutletOptions *options);
    /* Sends a message and takes over one reference to it.  `key` is the topic or routing key, or NULL.  May block.
     * Returns a number >= 0 on success.  On failure, drops the message and returns a negative error code. */
    int (*put)(void *handle, IpcMessage *message, const char *key) G_GNUC_WARN_UNUSED_RESULT;
    /* Appends an OutletArrival for each place that a message is meant to reach by the declared connections, subscriptions
     * and bindings, whatever their present state. */
    void (*route)(void *object, const Envelope *envelope, GArray *arrivals);
    bool (*copies)(const void *object);     /* (optional) true if one message can have several receivers */
} Outlet;

typedef enum { TAKE_GET, TAKE_POLL, TAKE_NOTIFY, TAKE_PUSH } TakeMode;
typedef enum { TAKE_ACK_AUTO, TAKE_ACK_MANUAL, TAKE_ACK_UOW } TakeAck;

typedef struct {
    TakeMode mode;
    TakeAck ack;
    SimTime poll;               /* polling interval of TAKE_POLL, ns */
    uint32_t prefetch;          /* maximum number of unacknowledged messages; 0: no limit */
    uint32_t priority;
    int mute_when_busy;         /* only for AMQP; 1: no heartbeats are sent between take() and settle() */
} InletOptions;

typedef struct { IpcMessage *message; uint64_t tag; bool redelivered; } Taken;

typedef struct {
    void *object;
    bool copies;                /* true: each process receives every message; false: processes compete for messages */
    bool redelivers;            /* true: without TAKE_ACK_AUTO, a message comes again until it is settled */
    bool limits_returns;        /* true: the queue removes a message that keeps coming back */
    /* Opens `object` for this thread and returns a handle.  Returns NULL if the object is unavailable; the thread then
     * tries again later. */
    void *(*open)(void *object, Process *thread, const InletOptions *options);
    /* Receives a message; blocks until one is available.  The caller owns the reference in *taken. */
    int (*take)(void *handle, Taken *taken) G_GNUC_WARN_UNUSED_RESULT;
    /* Acknowledges the message if `done` is true, and otherwise rejects it.  A rejected message returns to the queue
     * if `requeue` is true.  Has no effect in models without acknowledgements.  If it fails, the next take() connects
     * again. */
    void (*settle)(void *handle, const Taken *taken, bool done, bool requeue);
    void (*close)(void *handle);
    const void *(*source)(const void *object, const Program *reader);   /* identifies the queue or socket that it reads */
} Inlet;
