/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations for mq*.c. */
#pragma once
#include "ipc/queue/mq.h"
#include "ipc/queue/queue_private.h"

/* A name that a queue manager knows.  If `queue` is set, the name refers to this local queue.  Otherwise it refers
 * - to the local queue `base`, if only `base` is set;
 * - to the queue manager `target`, if only `target` is set;
 * - to the queue `base` of the queue manager `target`, if both are set. */
typedef struct {
    Queue *queue;                               /* the local queue, or NULL */
    const char *base, *target, *channel;        /* names, from g_intern_string() */
    const char *xmitq;                          /* name of the transmission queue */
    bool triggers;
} Definition;

typedef struct Agent Agent;                     /* the receiving end of one connection */

struct MqManager {
    Ipc *ipc;
    Queues *all;
    QueueStore *store;
    const char *name, *dead_letters, *default_xmitq;    /* interned */
    SimTime store_latency;
    StreamTuning tuning;
    Address address;                            /* listening address for channels */
    Listener *listener;
    GHashTable *definitions;                    /* name → Definition *, owned */
    GPtrArray *channels;                        /* elements: MqChannel *, owned */
    LIST_HEAD(, Agent) agents;
};

struct MqChannel {
    Notice notice;                              /* reports new messages on the transmission queue */
    MqManager *manager;
    const char *name;                           /* interned */
    MqChannelSettings settings;
    bool sender;
    Queue *xmitq;
    /* The next members are on stable storage. */
    uint32_t sequence;
    uint64_t luwid;                             /* id of the last committed batch (logical unit of work) */
    uint64_t sent_luwid;                        /* id of the last batch that the sender asked to commit */
    bool in_doubt, resets, stopped;
    bool starts_with_manager;                   /* it was enabled while its manager was down */
    uint32_t doubt_sequence;                    /* last sequence number that the sender asked to commit */
    UnitOfWork batch;                           /* uncommitted messages; they survive a crash only if `in_doubt` */
    /* The next members are lost in a crash. */
    MqState state;
    Connection *connection;
    Agent *agent;
    uint32_t batch_size;
    uint32_t short_left, long_left;
    IpcTimer batch_timer, beat_timer, answer_timer, idle_timer, retry_timer, wake_timer;
    SimTime sent;                               /* time when the channel last sent anything */
    SimTime idle_since;                         /* time of the last message transfer; the idle timeout starts here */
    MqChannelStatus counts;
};

void channel_state(MqChannel *channel, MqState state);
void channel_tell(const MqChannel *channel, const char *event, uint64_t number, const char *reason);
int manager_resolve(void *user, const char *name, const char *target, Destination *destination);
static inline bool manager_is_up(const MqManager *manager) { return manager->store->up; }

enum { CHANNEL_HEADER = 456 };                  /* bytes that IBM MQ adds to each message on a channel */

/* ---- sending agent (mq_sender.c) ---- */
void sender_attempt(MqChannel *channel);
void sender_pump(MqChannel *channel);
void sender_close(MqChannel *channel);                          /* closes the connection; does not connect again */
void sender_stop(MqChannel *channel);                           /* stops after the current batch */
void sender_resolve(MqChannel *channel, bool commit);

/* ---- receiving agent (mq_receiver.c) ---- */
void receiver_listen(MqManager *manager);
void agent_end(Agent *agent);
