/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Client library for AMQP 0-9-1 with the extensions of RabbitMQ.
 *
 * A process connects to a broker (broker.h), opens channels, declares exchanges, queues and bindings, publishes and
 * consumes.  Each frame is sent over a simulated connection (stream.h), so packet loss, link failures and crashes
 * affect it as in a real network.
 *
 * Functions return 0 or a positive result, or a negative error of errors.h:
 *   IPC_EPROTO      the broker closed the channel or connection during the call; amqp_channel_code() returns
 *                   the reply code of a channel
 *   IPC_EPIPE       the channel or connection was closed or lost before the call
 *   IPC_ECONNREFUSED, IPC_ETIMEDOUT, IPC_ECONNRESET, IPC_EHOSTUNREACH  errors of the transport
 *   IPC_EAGAIN      nothing available, or the call would have to wait
 *   IPC_EDEADLK     a function that waits was called from a callback
 * Functions that wait for the broker suspend the calling process, at most for the `timeout` of the connection.
 * All others can also be called from callbacks.
 *
 * Sources: AMQP 0-9-1 (amqp0-9-1.xml); documentation of RabbitMQ 3.13; measurements with RabbitMQ 3.10.8.  Where
 * they differ, this library follows RabbitMQ: the same consumer can receive a rejected message again, overflow also
 * drops persistent messages, and prefetch is a limit per consumer unless `global` is set.
 *
 * Not modelled: security, clusters, quorum queues and streams, channel.flow; in AMQP 1.0 also resumed links, browsing
 * and settlement in two steps. */
#pragma once
#include "ipc/host/message.h"
#include "ipc/host/process.h"
#include "ipc/stream/stream.h"

enum { AMQP_PORT = 5672 };

/* Reply codes. */
enum {
    AMQP_NO_ROUTE = 312, AMQP_CONNECTION_FORCED = 320, AMQP_REFUSED = 403, AMQP_NOT_FOUND = 404,
    AMQP_LOCKED = 405, AMQP_PRECONDITION = 406
};

typedef enum { AMQP_DIRECT, AMQP_FANOUT, AMQP_TOPIC, AMQP_HEADERS } AmqpKind;

typedef struct {
    AmqpKind kind;
    bool durable, auto_delete;
    const char *alternate;                          /* exchange for messages that match no binding; NULL: none */
} AmqpExchange;

typedef enum { AMQP_DROP_HEAD, AMQP_REJECT_PUBLISH, AMQP_REJECT_PUBLISH_DLX } AmqpOverflow;

typedef struct {
    bool durable, exclusive, auto_delete, single_active;
    SimTime message_ttl;                            /* time after which a message expires; -1: never */
    SimTime expires;                                /* time after which an unused queue is deleted; -1: never */
    int64_t max_length;                             /* maximum number of waiting messages; -1: no limit */
    int64_t max_bytes;                              /* maximum total size of waiting messages; -1: no limit */
    int64_t delivery_limit;                         /* how often a message may return to the queue; -1: no limit */
    AmqpOverflow overflow;
    const char *dead_exchange;                      /* dead-letter exchange; NULL: none */
    const char *dead_key;                           /* routing key of dead letters; NULL: the original key */
    unsigned max_priority;                          /* 0 to 255; 0: no priorities */
} AmqpQueueSettings;

extern const AmqpQueueSettings amqp_queue_defaults; /* not durable, no limits */

/* A headers exchange requires that a message matches all headers of a binding, or at least one (any).  Headers whose
 * names start with "x-" are compared only by the rules …_WITH_X. */
typedef enum { AMQP_ALL, AMQP_ANY, AMQP_ALL_WITH_X, AMQP_ANY_WITH_X } AmqpMatch;

typedef struct { const char *key, *value; } AmqpArgument;   /* the last element of an array has the key NULL */

/* Binds `destination` to the exchange `source`.  `destination` is the name of a queue or, if `to_exchange` is set, of
 * another exchange. */
typedef struct {
    const char *source, *destination, *key;         /* `key` can be NULL, which means "" */
    bool to_exchange;
    AmqpMatch match;
    const AmqpArgument *arguments;                  /* headers to match, for a headers exchange; NULL: none */
} AmqpBinding;

/* State of a queue: number of waiting messages, of delivered but unacknowledged messages, and of consumers. */
typedef struct { uint32_t ready, unacked, consumers; } AmqpQueueState;

typedef enum { AMQP_REJECTED, AMQP_EXPIRED, AMQP_MAXLEN, AMQP_DELIVERY_LIMIT } AmqpDeathReason;
extern const char *const amqp_death_names[];
/* One record in the history of a dead letter (header x-death).  The message was published to `exchange` with the
 * routing key `key`.  Then `queue` removed it `count` times for `reason`. */
typedef struct {
    const char *queue, *exchange, *key;
    AmqpDeathReason reason;
    uint32_t count;
    SimTime expiration;                             /* original time to live of the message; -1: none */
} AmqpDeath;

/* ---- connections ---- */

typedef struct AmqpConnection AmqpConnection;
typedef struct AmqpChannel AmqpChannel;

typedef struct {
    /* The connection fails after a silence of two to three times this.  Client and broker use the smaller of their two
     * values; 0: use the value of the broker.  An idle side sends a heartbeat after half of the time. */
    SimTime heartbeat;
    bool idle_timeout;          /* as in AMQP 1.0: it fails after a silence of exactly `heartbeat` */
    SimTime timeout;            /* maximum silence during amqp_connect(); -1: no limit */
    int overlay;                /* 1: send packets over overlay links */
} AmqpSettings;

extern const AmqpSettings amqp_defaults;            /* heartbeat 60 s, no timeout */

/* Connects to a broker.  Waits for the handshake of the transport and three round trips.  The
 * connection is closed when the process ends. */
int amqp_connect(Process *self, Address broker, const AmqpSettings *settings, AmqpConnection **connection);

/* Closes and frees the connection and its channels.  If the connection is still open, waits for the broker. */
void amqp_close(AmqpConnection *connection);

/* While a client with a single thread is busy, it sends no heartbeats. */
void amqp_busy(AmqpConnection *connection, bool busy);

int amqp_channel_open(AmqpConnection *connection, AmqpChannel **channel);          /* waits for the broker */
int amqp_channel_close(AmqpChannel *channel);       /* waits for the broker; frees the channel */
bool amqp_channel_is_open(const AmqpChannel *channel);
int amqp_channel_code(const AmqpChannel *channel);  /* reply code if the broker closed the channel; else 0 */
/* Calls closed(user, channel) when the channel or its connection is closed or lost. */
void amqp_channel_on_closed(AmqpChannel *channel, void (*closed)(void *user, AmqpChannel *channel), void *user);

/* ---- declaring; all these functions wait for the broker ---- */

/* If `settings` is NULL, only checks that the exchange exists. */
int amqp_exchange_declare(AmqpChannel *channel, const char *name, const AmqpExchange *settings);
/* If `settings` is NULL, only checks that the queue exists. */
int amqp_queue_declare(AmqpChannel *channel, const char *name, const AmqpQueueSettings *settings,
                       AmqpQueueState *state);
int amqp_bind(AmqpChannel *channel, const AmqpBinding *binding);

/* ---- publishing ---- */

typedef struct { const char *exchange, *key; bool mandatory; } AmqpTarget;

/* Publishes a message and takes ownership of it, even if the call fails.  Waits while the send buffer is full.  A
 * callback cannot wait, and gets IPC_EAGAIN instead. */
G_GNUC_WARN_UNUSED_RESULT
int amqp_publish(AmqpChannel *channel, const AmqpTarget *to, IpcMessage *message);

/* Called when the broker confirms publication `number`.  If `multiple` is true, the broker also confirms all earlier
 * publications that were not confirmed yet.  `stored` is false if the broker refused the publications. */
typedef void (*AmqpConfirmed)(void *user, uint64_t number, bool multiple, bool stored);
/* Switches the channel to confirm mode: its publications are numbered from 1, and the broker confirms each of them
 * once.  Waits for the broker.  `confirmed` may be NULL. */
int amqp_confirm(AmqpChannel *channel, AmqpConfirmed confirmed, void *user);
uint64_t amqp_published(const AmqpChannel *channel);        /* number of the last publication */

typedef void (*AmqpReturned)(void *user, int code, const AmqpTarget *to, IpcMessage *message);
void amqp_on_returned(AmqpChannel *channel, AmqpReturned returned, void *user);

int amqp_tx_select(AmqpChannel *channel);           /* switches the channel to transactions; waits for the broker */
G_GNUC_WARN_UNUSED_RESULT
int amqp_tx_commit(AmqpChannel *channel);           /* waits for the broker */

/* ---- consuming ---- */

typedef struct {
    uint64_t tag;
    uint32_t consumer;          /* number of the consumer on this channel, from 1; 0: fetched by amqp_get() */
    bool redelivered;
    const char *exchange, *key;
    SimTime ttl;                /* time to live set by the publisher (expiration property); -1: none */
    IpcMessage *message;        /* valid until amqp_delivery_clear() is called */
    const AmqpDeath *deaths;
    unsigned death_count;
    struct AmqpContent *content;
} AmqpDelivery;

void amqp_delivery_clear(AmqpDelivery *delivery);

typedef struct {
    const char *queue;
    bool auto_ack;
    int priority;
} AmqpConsume;

int amqp_qos(AmqpChannel *channel, uint32_t prefetch, bool global);        /* waits for the broker */
/* Subscribes to a queue, and waits for the broker.  Returns the number that identifies the new consumer. */
int amqp_consume(AmqpChannel *channel, const AmqpConsume *settings);
/* Waits for the broker.  Returns 1 and the first message of the queue, or 0 if the queue is empty. */
int amqp_get(AmqpChannel *channel, const char *queue, bool auto_ack, AmqpDelivery *delivery);

/* Waits for the next delivery to a consumer and returns 1.  Returns IPC_EAGAIN if nothing has arrived at the time
 * `until` (-1: no limit; 0: do not wait). */
int amqp_next(AmqpChannel *channel, AmqpDelivery *delivery, SimTime until);
unsigned amqp_waiting(const AmqpChannel *channel);  /* number of deliveries ready for amqp_next() */

int amqp_ack(AmqpChannel *channel, uint64_t tag, bool multiple);
int amqp_nack(AmqpChannel *channel, uint64_t tag, bool multiple, bool requeue);
int amqp_reject(AmqpChannel *channel, uint64_t tag, bool requeue);
/* Requeues all unacknowledged messages of this channel.  Waits for the broker. */
int amqp_recover(AmqpChannel *channel);

/* ---- AMQP 1.0 (OASIS AMQP 1.0, parts 2 and 3) ----
 *
 * In this library, a session is a channel that either sends or receives messages.  These functions wait for the
 * broker, except amqp10_flow().  They return IPC_ENOENT if the exchange or queue does not exist. */

/* Opens a session to publish to `exchange`.  amqp_publish() waits until the broker allows more messages (grants
 * credit).  If `confirmed` is set, the broker confirms each message, and refuses messages that reach no queue.
 * Otherwise the client does not learn whether a message has arrived. */
int amqp10_sender(AmqpConnection *connection, const char *exchange, AmqpConfirmed confirmed, void *user,
                  AmqpChannel **session);
/* Opens a session to receive from `queue` with amqp_next().  If `settled` is true, the broker deletes each message when
 * it sends the message.  Otherwise the client must acknowledge or reject each message. */
int amqp10_receiver(AmqpConnection *connection, const char *queue, bool settled, AmqpChannel **session);
/* Allows the broker to send `credit` more messages.  If `drain` is set, this permission ends when the queue is empty,
 * and amqp_next() then returns 0. */
int amqp10_flow(AmqpChannel *session, uint32_t credit, bool drain);
/* Requests one message, and returns 1 when it has arrived.  If the queue is empty and `waits` is false, returns 0. */
int amqp10_get(AmqpChannel *session, bool waits, AmqpDelivery *delivery);
