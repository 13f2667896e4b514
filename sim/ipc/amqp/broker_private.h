/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internals of the broker, only for broker*.c. */
#pragma once
#include <sys/queue.h>

#include "ipc/amqp/amqp_frame.h"
#include "ipc/amqp/amqp_route.h"
#include "ipc/amqp/broker.h"

typedef struct BrokerQueue BrokerQueue;
typedef struct Queued Queued;
typedef struct Consumer Consumer;
typedef struct BrokerChannel BrokerChannel;         /* a channel of AMQP 0-9-1, or a session of AMQP 1.0 */
typedef struct BrokerConnection BrokerConnection;

/* A publication that is not confirmed yet. */
typedef struct Confirm {
    TAILQ_ENTRY(Confirm) open;          /* links the confirms in channel->open, oldest first */
    STAILQ_ENTRY(Confirm) done;         /* links the confirms in broker->done, which are ready to be sent */
    BrokerChannel *channel;             /* NULL: the channel was closed */
    uint64_t number;
    /* Number of queues that have not stored the message yet, plus 1 while the broker routes the message. */
    uint32_t waits;
    bool refused;
} Confirm;

/* A disk write in progress. */
typedef struct Write {
    STAILQ_ENTRY(Write) next;
    Queued *entry;                       /* NULL: the message was removed before the write finished */
    SimTime due;
} Write;

/* A message in one queue. */
struct Queued {
    TAILQ_ENTRY(Queued) place;           /* links the messages in Level.entries */
    AmqpContent *content;
    BrokerQueue *queue;
    Confirm *confirm;                   /* confirm that waits for the disk write; NULL: none */
    Write *write;
    uint64_t position;                  /* number of the message in its queue, in order of delivery */
    uint32_t returns;                   /* number of times that it has come back from a consumer */
    SimTime expires;                    /* expiry time; -1: never */
    uint8_t level;
    bool redelivered, stored;
    /* The next members are only valid while the message is delivered but not acknowledged. */
    bool pushed;                        /* delivered to a consumer, not fetched by basic.get */
    Consumer *consumer;                 /* NULL: the consumer was cancelled, or basic.get fetched the message */
    SimTime delivered;
};

TAILQ_HEAD(QueuedList, Queued);
/* The waiting messages of one priority, oldest first. */
typedef struct {
    struct QueuedList entries;
    Queued *last_requeued;               /* the search for the position of a requeued message starts here */
} Level;

TAILQ_HEAD(ConsumerList, Consumer);

struct BrokerQueue {
    RouteEnd end;                       /* must be first: the broker casts RouteEnd * to BrokerQueue * */
    Broker *broker;
    AmqpQueueSettings set;              /* its strings are interned */
    Account *account;
    BrokerConnection *owner;            /* the only connection that may use the queue; NULL: not exclusive */
    Level *levels;                      /* one Level per priority from 0 to set.max_priority */
    uint32_t ready;                     /* number of messages that wait for delivery */
    uint32_t unacked;                   /* number of messages that were delivered but not acknowledged */
    uint32_t deepest;                   /* largest number of waiting messages so far */
    uint64_t bytes;                     /* total size of the ready messages */
    uint64_t next_position;
    uint64_t over_limit;                /* number of messages that the delivery limit has removed */
    struct ConsumerList able;           /* consumers that can receive a message, in round-robin order */
    GPtrArray *consumers;               /* elements: Consumer *, in order of subscription */
    Consumer *active;                   /* the active consumer, if single-active-consumer is set */
    bool deleted;
    bool has_drains;                    /* AMQP 1.0: a consumer may wait for the report that the queue is empty */
    SimTime used;
    IpcTimer ttl_timer, unused_timer;
    SimTime ttl_due;
};

struct Consumer {
    TAILQ_ENTRY(Consumer) turn;         /* links the consumers in queue->able */
    BrokerQueue *queue;
    BrokerChannel *channel;
    uint32_t number, prefetch, unacked;
    int priority;
    bool auto_ack, able;
};

struct BrokerChannel {
    Broker *broker;
    BrokerConnection *connection;
    unsigned number;
    bool closing, confirms, transacted;
    GHashTable *unacked;                /* key: delivery tag, value: Queued * */
    uint64_t first;                     /* oldest unacknowledged delivery tag; `last` + 1 if there is none */
    uint64_t last;                      /* newest delivery tag */
    uint32_t prefetch;                  /* maximum number of unacknowledged messages of each new consumer */
    uint32_t prefetch_all;              /* maximum number of unacknowledged messages of the channel */
    uint32_t pushed;                    /* number of unacknowledged deliveries to consumers */
    GPtrArray *consumers;               /* elements: Consumer *, owned */
    uint64_t published;                 /* number of the last publication */
    TAILQ_HEAD(, Confirm) open;
    GQueue pending;                     /* frames of the current transaction; elements: AmqpFrame *, owned */
    IpcTimer ack_timer;
    bool session;                       /* this is a session of AMQP 1.0 */
    uint32_t credit;                    /* AMQP 1.0: number of messages that the sender may still send */
    bool drains;                        /* AMQP 1.0: the consumer has asked for a report when the queue is empty */
};

struct BrokerConnection {
    Broker *broker;
    Connection *stream;                 /* NULL: the host is down */
    bool stalled;                       /* the send buffer is full */
    AmqpHeartbeat heartbeat;
    GPtrArray *channels;                /* elements: BrokerChannel *, by channel number; NULL: unused number */
};

struct Broker {
    Amqp *amqp;
    Ipc *ipc;
    NodeId host;
    const char *name;
    BrokerSettings set;
    Listener *listener;
    bool up;
    bool stopped;                       /* it was stopped or killed, so it does not start with its host */
    Router *router;
    GPtrArray *queues;                  /* existing queues; elements: BrokerQueue * */
    GPtrArray *all_queues;              /* existing and deleted queues; elements: BrokerQueue *, owned */
    GPtrArray *connections;             /* elements: BrokerConnection *, owned */
    STAILQ_HEAD(, Write) writes;
    IpcTimer write_timer;
    STAILQ_HEAD(, Confirm) done;
    BrokerTimeouts timeouts;
    uint64_t next_return;               /* numbers the requeued messages in the order in which they come back */
    GQueue dead;                        /* dead letters to publish at the end of the current event */
};

SimTime broker_now(const Broker *broker);
/* Sends pending dead letters and confirms.  Every event handler calls this function last. */
void broker_settle(Broker *broker);
void broker_tell(const BrokerQueue *queue, const char *event, const AmqpContent *content, const char *reason);
void broker_count_drop(const BrokerQueue *queue, const AmqpContent *content, IpcDrop reason);

/* amqp.c calls these functions when a host fails or recovers, and at the end of the run. */
void broker_host_down(Broker *broker, NodeId host);
void broker_host_up(Broker *broker, NodeId host);
void broker_count(Broker *broker);             /* counts the remaining messages at the end of the run */
void broker_free(void *broker);

/* ---- broker_queue.c ---- */
/* Returns 0 on success, or the AMQP reply code of the error. */
int broker_queue_declare(Broker *broker, const char *name, const AmqpQueueSettings *settings, BrokerConnection *owner);
BrokerQueue *broker_queue_find(const Broker *broker, const char *name);
void broker_queue_delete(BrokerQueue *queue);  /* drops the messages; the queue must have no consumers */
void broker_queue_free(void *queue);
void broker_queue_used(BrokerQueue *queue);    /* restarts the timeout for unused queues (`expires`) */
/* Returns false if the queue is full and has rejected the message. */
bool broker_queue_put(BrokerQueue *queue, AmqpContent *content, Confirm *confirm);
Queued *broker_queue_head(BrokerQueue *queue);  /* next message that has not expired; NULL: none */
void broker_queue_take(Queued *entry);          /* removes a ready message from its queue */
/* Returns a message to its old position.  A queue with a delivery limit instead sorts such messages by `return_number`,
 * ahead of all others, as a quorum queue of RabbitMQ does. */
void broker_queue_put_back(Queued *entry, uint64_t return_number);
void broker_queue_apply_limit(BrokerQueue *queue);     /* removes the messages that have come back too often */
void broker_queue_trim(BrokerQueue *queue);    /* removes expired messages and those above the length limit */
void broker_entry_end(Queued *entry);           /* frees an entry that was already removed from its queue */
void broker_entry_dies(Queued *entry, AmqpDeathReason reason);  /* dead-letters or drops the message */
void broker_queue_recover(BrokerQueue *queue, bool crashed);   /* removes messages that are not in stable storage */

/* ---- broker_consumer.c ---- */
void broker_queue_pump(BrokerQueue *queue);    /* delivers ready messages, then calls broker_queue_trim() */
void broker_consumer_new(BrokerChannel *channel, BrokerQueue *queue, const AmqpFrame *request);
void broker_consumer_end(Consumer *consumer);  /* frees the consumer; its deliveries stay unacknowledged */
void broker_consumer_refresh(Consumer *consumer);           /* lets the consumer take turns again if it can receive */
void broker_channel_refresh(BrokerChannel *channel);      /* resumes deliveries to the consumers of the channel */
/* Removes a message from its queue and sends it in `frame`.  `consumer` is NULL if basic.get requested the message. */
void broker_channel_hand_out(BrokerChannel *channel, Queued *entry, Consumer *consumer, bool auto_ack, AmqpFrame frame);
/* Handles an acknowledgement or a rejection.  Returns 0, or a reply code if the delivery tag is unknown. */
int broker_channel_settle(BrokerChannel *channel, const AmqpFrame *frame);
/* Requeues the unacknowledged messages with the delivery tags `first` to `last`, then delivers messages. */
void broker_channel_requeue(BrokerChannel *channel, uint64_t first, uint64_t last);

/* ---- broker_publish.c ---- */
void broker_publish(BrokerChannel *channel, AmqpFrame *frame);      /* puts the message into all matching queues */

/* ---- broker_confirm.c ---- */
Confirm *broker_confirm_new(BrokerChannel *channel);
/* Called when a queue has stored the message, or routing has ended.  After the last call, the broker sends the
 * confirm. */
void broker_confirm_part(Confirm *confirm);
void broker_confirm_channel_closed(BrokerChannel *channel);
void broker_store_write(Broker *broker, Queued *entry);
void broker_store_end(Broker *broker, bool done);      /* if `done` is set, completes all writes, else discards them */
void broker_confirm_flush(Broker *broker);

/* ---- broker_dead.c ---- */
void broker_dead_letter(BrokerQueue *queue, AmqpContent *content, AmqpDeathReason reason);
void broker_dead_flush(Broker *broker);

/* ---- broker_channel.c ---- */
BrokerChannel *broker_channel_new(BrokerConnection *connection, const AmqpFrame *request);
void broker_channel_free(BrokerChannel *channel);              /* requeues all unacknowledged messages */
void broker_channel_error(BrokerChannel *channel, int code);   /* closes the channel with this reply code */
void broker_channel_send(BrokerChannel *channel, AmqpFrame frame);
void broker_channel_receive(BrokerChannel *channel, AmqpFrame *frame);         /* takes ownership of the frame */

/* ---- broker_connection.c ---- */
bool broker_connection_incoming(void *broker, Connection *stream);
void broker_connection_free(BrokerConnection *connection);
void broker_connection_send(BrokerConnection *connection, const AmqpFrame *frame);

/* ---- broker_session.c: AMQP 1.0 ---- */
void broker_session_attach(BrokerChannel *channel, const AmqpFrame *frame);
void broker_session_flow(BrokerChannel *channel, const AmqpFrame *frame);
void broker_session_grant(BrokerChannel *channel);     /* allows a publisher to send more messages, if necessary */
/* A consumer can request all waiting messages up to its credit (drain).  This function tells each such consumer when
 * the queue is empty or its credit is used up, and sets its credit to 0. */
void broker_session_drain(BrokerQueue *queue);
