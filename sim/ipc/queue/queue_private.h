/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations for queue*.c and mq*.c: stored messages, transactions, waiting processes, protocol
 * messages. */
#pragma once
#include <sys/queue.h>

#include "ipc/queue/queue.h"

typedef struct QueueEntry QueueEntry;
typedef struct UnitOfWork UnitOfWork;
typedef struct Queues Queues;                   /* state of the library in one simulation run */

/* Lets a transaction remove a message that it has lost to the visibility timeout.  It is a GRcBox. */
typedef struct { QueueEntry *entry; /* NULL: the message is gone */ } Receipt;

/* One message in one queue. */
struct QueueEntry {
    GList link;                 /* links the messages of a queue or of a transaction */
    Queue *queue;
    IpcMessage *message;
    uint64_t order;             /* sequence number of the message; older messages have smaller numbers */
    SimTime since;              /* time at which the message was put on the queue */
    SimTime expires;            /* time at which the message expires; -1: never */
    const char *target, *manager;       /* on a transmission queue: destination queue and its manager; interned */
    const char *reason;         /* reason why a dead letter was not delivered */
    Account *meant_for;         /* only for a dead letter: message counters of its original destination */
    UnitOfWork *reader;         /* the transaction that holds it while `timeout` runs; else NULL */
    IpcTimer timeout;           /* the visibility timeout */
    Receipt *receipt;           /* NULL until the first timeout */
    uint32_t backouts;
    bool persistent;
};

/* A transaction (unit of work): a process gets and puts several messages in one step.  Other processes cannot read
 * these messages before the transaction ends. */
struct UnitOfWork {
    LIST_ENTRY(UnitOfWork) others;      /* links the transactions in store->units */
    QueueStore *store;          /* NULL: the transaction has not started */
    GQueue gets, puts;
    GSList *receipts;           /* elements: Receipt *, for the gets that have timed out */
    /* If true, the transaction stays open when the store stops.  A channel needs this while it waits for the receiver
     * to confirm a commit. */
    bool survives_stop;
};

/* A process that waits for a message.  When a message arrives, the queue adds it to `unit` and calls give(). */
typedef struct Getter Getter;
struct Getter {
    GList link;
    Queue *queue;               /* the queue at which the process waits; NULL: none */
    UnitOfWork *unit;           /* NULL: the process does not use a transaction */
    void (*give)(Getter *getter, QueueEntry *entry);
};

/* A subscription to a queue.  The queue calls call() for each new message.  call() must not change the queue. */
typedef struct Notice Notice;
struct Notice { void (*call)(Notice *notice); Queue *queue; };

struct Queue {
    QueueStore *store;
    char *name;
    QueueSettings settings;
    Account *account;
    GQueue *levels;             /* one list of readable messages per priority; only one list without `by_priority` */
    unsigned top;               /* index of the highest nonempty list in `levels`; 0 if all are empty */
    uint32_t ready;             /* number of readable messages */
    uint32_t hidden;            /* number of messages that wait for a commit or a rollback */
    uint64_t last_order;
    bool expires;               /* some messages may have a time to live */
    GQueue getters;             /* elements: Getter, longest waiting first */
    GSList *notices;            /* elements: Notice * */
    QueueCounts counts;
    SimTime depth_since;
};

/* Describes where a put stores its message.  If `queue` is a transmission queue, the message is forwarded to the queue
 * `target` of the queue manager `manager`.  Otherwise both names are NULL. */
typedef struct { Queue *queue; const char *target, *manager; } Destination;

typedef struct StoreClient StoreClient;         /* a connected process on another host */
typedef struct QueueSession QueueSession;       /* state of one process that uses a store */

struct QueueStore {
    Queues *all;
    Address at;
    QueueStoreSettings settings;
    bool stopped, up;
    bool purges;                /* true while the store is down, unless it keeps its nonpersistent messages */
    GPtrArray *queues;          /* elements: Queue *, owned */
    LIST_HEAD(, UnitOfWork) units;
    LIST_HEAD(, StoreClient) clients;
    Listener *listener;
    /* The next members are only set if the store belongs to a queue manager. */
    void *user;
    int (*resolve)(void *user, const char *name, const char *manager, Destination *destination);
    QueueStore *(*next_hop)(void *user, const Queue *xmitq);    /* the other end of its channel; NULL: none */
    void (*started)(void *user);
    void (*stopping)(void *user);       /* called when the store stops, before its transactions are rolled back */
    void (*ended)(void *user);          /* called at the end of the run; ends the agents of the manager */
};

typedef enum {
    QPDU_OPEN, QPDU_CLOSE, QPDU_PUT, QPDU_GET, QPDU_NOTIFY, QPDU_COMMIT, QPDU_BACKOUT, QPDU_REPLY, QPDU_NOTICE,
    QPDU_INIT, QPDU_ACCEPT, QPDU_REFUSE, QPDU_DATA, QPDU_CONFIRM, QPDU_CONFIRMED, QPDU_HEARTBEAT, QPDU_BEAT_BACK,
    QPDU_ERROR
} QueuePduKind;

/* A protocol data unit (PDU): a request, a reply, or a message between the two ends of a channel. */
typedef struct {
    QueuePduKind kind;
    Queues *all;
    IpcMessage *message;
    Account *account;           /* message counters to update if `message` is lost; NULL: none */
    const char *name;           /* name of a queue; interned */
    const char *manager;        /* name of its queue manager; interned */
    const char *reason;
    uint64_t luwid;             /* id of a batch */
    SimTime wait;               /* QPDU_GET: maximum waiting time (-1: no limit); QPDU_INIT: heartbeat interval */
    SimTime expires;
    uint32_t number;            /* handle number or sequence number */
    uint32_t count;             /* maximum batch size */
    NodeId sender;
    uint32_t backouts;
    int32_t status;
    bool unit;                  /* QPDU_PUT, QPDU_GET: the request is part of the transaction */
    bool subscribes;            /* QPDU_NOTIFY: true starts the notifications, false ends them */
    bool fast, reset;
} QueuePdu;

struct Queues {
    Ipc *ipc;
    GPtrArray *stores;          /* elements: QueueStore *, owned */
    LIST_HEAD(, QueueSession) sessions;
    GHashTable *by_process;     /* Process * → OwnSessions *, owned */
    bool stopped;
};

Queues *queues_of(Ipc *ipc);
static inline SimTime queues_now(const Queues *all) { return ipc_now(all->ipc); }

/* ---- stored messages (queue_entry.c) ---- */
QueueEntry *entry_new(const Destination *destination, IpcMessage *message);  /* takes over one reference to `message` */
void entry_free(QueueEntry *entry);
void queue_tell(const Queue *queue, const char *event, const QueueEntry *entry, const char *reason);

bool queue_has_room(Queue *queue);              /* may remove expired messages to make room */
/* Puts a message on its queue: immediately if `unit` is NULL, otherwise when the transaction is committed.  If the
 * queue is full, frees the entry and returns -IPC_ENOBUFS. */
int queue_add(QueueEntry *entry, UnitOfWork *unit);
void queue_enter(QueueEntry *entry);            /* makes a message readable for all processes */
void queue_hide(QueueEntry *entry);             /* makes a readable message unreadable */
void queue_unhide(const QueueEntry *entry);     /* stops counting the message as uncommitted (Queue.hidden) */
/* Takes the first message and adds it to `unit`.  If `unit` is NULL, the caller must pass the entry to queue_done(),
 * queue_remove(), queue_return() or unit_adopt().  Returns NULL if the queue is empty. */
QueueEntry *queue_pick(Queue *queue, UnitOfWork *unit);
/* Puts a message back at its old position in the queue.  If `is_backout` is true, also increases its backout count. */
void queue_return(QueueEntry *entry, bool is_backout);
IpcMessage *queue_remove(QueueEntry *entry);    /* frees the entry and returns its message, which the caller owns */
IpcMessage *queue_done(QueueEntry *entry);      /* like queue_remove(), but also counts the message as delivered */
void queue_purge(Queue *queue);                 /* drops nonpersistent messages */
void queue_count(Queue *queue);                 /* counts the readable messages at the end of the run */
void queue_clear(Queue *queue);

void getter_join(Queue *queue, Getter *getter);
void getter_leave(Getter *getter);
void notice_join(Queue *queue, Notice *notice, void (*call)(Notice *notice));
void notice_leave(Notice *notice);

/* ---- transactions (queue_unit.c) ---- */
void unit_begin(UnitOfWork *unit, QueueStore *store);         /* no effect if the transaction has started */
SimTime unit_latency(const UnitOfWork *unit);                 /* time to write the commit to disk */
/* Returns the time to write the message to disk. */
SimTime destination_latency(const Destination *destination, const IpcMessage *message);
void unit_adopt(UnitOfWork *unit, QueueEntry *entry);         /* adds a message from queue_pick() to `unit` */
void unit_commit(UnitOfWork *unit);
void unit_backout(UnitOfWork *unit);
void unit_purge(UnitOfWork *unit);                            /* drops the nonpersistent messages in unit->gets */
void unit_free(UnitOfWork *unit);                             /* frees its messages without counting them */

/* ---- the visibility timeout (queue_visibility.c) ---- */
void visibility_start(QueueEntry *entry, UnitOfWork *reader); /* no effect if the queue has no timeout */
void visibility_stop(QueueEntry *entry);
void receipts_redeem(const UnitOfWork *unit);                 /* removes their messages, wherever these are now */

/* ---- connections (queue_pdu.c) ---- */
/* Sends a copy of `pdu`.  The copy owns pdu.message. */
void queue_pdu_send(Queues *all, Connection *connection, QueuePdu pdu, uint32_t header_size);
QueuePdu queue_pdu_take(void *record);          /* frees a received record and returns its PDU */
void queue_pdu_count(Queues *all);              /* counts the messages that are still in transit */
void queue_pdu_label(const void *pdu, GString *words);          /* appends text such as "put orders #3" */
StreamOptions queue_stream_options(const QueueStoreSettings *settings);

/* ---- stores (queue.c) and remote clients (queue_client.c) ---- */
int destination_find(QueueStore *store, const char *name, const char *manager, Destination *destination);
void clients_listen(QueueStore *store);
void clients_end(QueueStore *store);

/* ---- sessions (queue_session.c) ---- */
void sessions_break(QueueStore *store);                 /* ends the sessions of processes on the host of `store` */
void sessions_free(Queues *all);
