/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Queue managers that forward messages to each other, modelled on IBM MQ.
 *
 * A put to a queue of another manager stores the message on a local transmission queue.  A message channel
 * carries messages in one direction: its sending agent reads batches from the transmission queue, and its receiving
 * agent puts the messages on their queues or on the next transmission queue.  The messages of a batch become
 * visible, and leave the transmission queue, when the batch is committed.  Both ends keep the last sequence
 * number and batch id (LUWID) on stable storage.
 *
 * Between the commit request and its confirmation the channel is in doubt.  If the connection fails in this state,
 * the sender asks the receiver for the outcome when the channel starts again.
 *
 * Applications call the functions of queue.h on mq_store(), as if the queues of all managers were in this store.
 *
 * Choices where the IBM documentation is not precise:
 *
 * - A partner is declared failed if it does not answer a heartbeat or commit request within one heartbeat interval.
 * - When a channel starts, it replaces a connection that the receiver still considers active.
 * - After a wrong sequence number, or an undeliverable message without a dead-letter queue, the sender changes
 *   to the state RETRYING.
 * - If mq_channel_resolve() is called with the wrong outcome, the sequence numbers of the two ends differ until
 *   mq_channel_reset() is called.
 * - A stopped channel stays stopped when the manager restarts.
 *
 * Source: IBM MQ documentation, "Channel control function", "Safety of messages", "Channel states", "In-doubt
 * channels". */
#pragma once
#include "ipc/queue/queue.h"

typedef struct MqManager MqManager;
typedef struct MqChannel MqChannel;             /* one end of a channel */

typedef struct {
    const char *dead_letter_queue, *default_xmitq;      /* names of queues; NULL: none */
    int keeps_all;              /* 1: nonpersistent messages survive a normal stop, as with NPMCLASS(HIGH) */
    int overlay;                /* 1: send client packets over overlay links */
    SimTime heartbeat;          /* heartbeat interval of client connections; 0: none */
    StreamTuning tuning;                /* of the connections over which its channels send */
    SimTime store_latency;      /* time to write a persistent message to disk; delays only applications */
    uint32_t client_port, channel_port;     /* 0: the first pair from MQ_PORT on that no manager has */
} MqManagerSettings;

enum { MQ_PORT = 1414 };

typedef struct {
    uint32_t max_depth;         /* maximum number of messages; 0: no limit */
    int transmission;           /* 1: a transmission queue */
    int fifo;                   /* 1: first in, first out; 0: by priority */
    int trigger_first;          /* 1: a message for an empty transmission queue starts its channel */
    const char *channel;        /* name of the channel that `trigger_first` starts; NULL: any sender of this queue */
} MqQueueSettings;

/* When a channel starts without mq_channel_start().  MQ_MANUAL: never.  MQ_TRIGGERED: when a message arrives in its
 * empty transmission queue (see `trigger_first`).  MQ_AUTO: as MQ_TRIGGERED, and also when its manager starts. */
typedef enum { MQ_AUTO, MQ_MANUAL, MQ_TRIGGERED } MqStart;

/* The names in capitals are the attributes of IBM MQ. */
typedef struct {
    const char *xmitq;          /* only for a sender: name of its transmission queue */
    Address to;                 /* only for a sender: address of the receiving manager, from mq_address() */
    uint32_t batch_size;   /* BATCHSZ: maximum messages per batch, default 50; the smaller value of both ends applies */
    SimTime batch_interval;     /* BATCHINT: maximum duration of a batch; 0: the batch ends when the queue is empty */
    int normal;                 /* NPMSPEED: 1: send nonpersistent messages in batches; 0: send them without commit */
    SimTime heartbeat;          /* HBINT: heartbeat interval, default 300 s; 0: no heartbeats */
    SimTime disconnect;         /* DISCINT: idle time until the sender disconnects, default 6000 s; 0: never */
    /* A channel that has failed is restarted up to short_retries times, each time after short_timer, then up to
     * long_retries times, each time after long_timer. */
    uint32_t short_retries, long_retries;       /* SHORTRTY, default 10; LONGRTY, default 999,999,999 */
    SimTime short_timer, long_timer;            /* SHORTTMR, default 60 s; LONGTMR, default 20 min */
    uint32_t message_retries;   /* MRRTY: how often a receiver retries to put a message on its queue, default 10 */
    SimTime message_timer;      /* MRTMR: time before each of these retries, default 1 s */
    bool uses_dead_letters;     /* USEDLQ: send undeliverable messages to the dead-letter queue; default: true */
    int overlay;
    MqStart start;
} MqChannelSettings;

extern const MqManagerSettings mq_manager_defaults;
extern const MqQueueSettings mq_queue_defaults;         /* maximum depth 5000 */
extern const MqChannelSettings mq_channel_defaults;

MqManager *mq_manager_new(Ipc *ipc, NodeId host, const char *name, const MqManagerSettings *settings);
QueueStore *mq_store(const MqManager *manager);                 /* argument for queue_open(), queue_store_stop(), … */
Address mq_address(const MqManager *manager);                   /* address to which channels connect */

Queue *mq_define_local(MqManager *manager, const char *name, const MqQueueSettings *settings);
/* Defines `name` as a local name for the queue `queue` of the manager `target`.  If `queue` is NULL, `name` stands for
 * the manager `target` itself.  `xmitq` is the transmission queue; NULL: the queue with the same name as `target`, or
 * else the default transmission queue. */
void mq_define_remote(MqManager *manager, const char *name, const char *queue, const char *target, const char *xmitq);
void mq_define_alias(MqManager *manager, const char *name, const char *queue);
/* Defines the sending end of a channel.  Its transmission queue must exist.  If settings->start is MQ_AUTO, the
 * channel starts immediately. */
MqChannel *mq_define_sender(MqManager *manager, const char *name, const MqChannelSettings *settings);
/* Defines the receiving end of a channel, which has the same name as the sending end. */
MqChannel *mq_define_receiver(MqManager *manager, const char *name, const MqChannelSettings *settings);
MqChannel *mq_channel_find(const MqManager *manager, const char *name);        /* NULL: none */

typedef enum { MQ_INACTIVE, MQ_STARTING, MQ_BINDING, MQ_RUNNING, MQ_PAUSED, MQ_STOPPING, MQ_RETRYING, MQ_STOPPED,
               MQ_STATES } MqState;
extern const char *const mq_state_names[MQ_STATES];     /* such as "RUNNING" */

/* Starts a sender, or stops it after the current batch.  If its manager is down, this takes effect when that starts. */
void mq_channel_enable(MqChannel *channel, bool enabled);

/* Operator commands.  They return 0, or -IPC_ENOTCONN if the manager is down. */
int mq_channel_start(MqChannel *channel);               /* no effect if the channel is running */
/* Stops a channel after the current batch; if `force` is set, at once. */
int mq_channel_stop(MqChannel *channel, bool force);
/* A sender is in doubt if it does not know whether the receiver has committed the last batch.  This function ends the
 * doubt: if `commit` is set, it deletes the messages of the batch; otherwise the sender will send them again.  Returns
 * -IPC_EINVAL if the channel is running or not in doubt. */
int mq_channel_resolve(MqChannel *channel, bool commit);
/* Sets the sequence number of the next message.  A sending channel passes the number to its receiver at the next start.
 * Returns -IPC_EINVAL if the channel is running or in doubt. */
int mq_channel_reset(MqChannel *channel, uint32_t sequence);

typedef struct {
    MqState state;
    uint32_t sequence;          /* number of the last committed message */
    uint64_t luwid;             /* id of the last committed batch */
    bool in_doubt;
    uint32_t in_batch;          /* number of messages that were sent, but not committed */
    uint64_t batches, messages; /* number of committed batches, and of committed messages */
    uint64_t fast;              /* number of nonpersistent messages that were sent without commit */
    uint64_t resent;            /* number of messages sent again */
    uint64_t doubts;            /* number of connections lost before the receiver had confirmed a commit */
    uint64_t attempts;          /* number of times that the channel started */
    uint64_t retries;           /* number of times that the channel started again after a failure */
} MqChannelStatus;
MqChannelStatus mq_channel_status(const MqChannel *channel);
