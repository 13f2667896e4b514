/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Common base of all communication models: hosts, packets, timers and message accounting.
 *
 * Each model is a library that uses this base (stream, socket, rpc, zeromq, queue, amqp).  Application programs are
 * processes (process.h).  A host is a node of the simulated network.  When a host crashes, its timers and processes
 * end, packets to it are lost, and no other host is notified. */
#pragma once
#include "core/random.h"
#include "core/units.h"
#include "ipc/host/drops.h"

typedef struct Ipc Ipc;

/* The fabric: the network and the clock that the models use.  The simulation or a test implements it.  For each packet
 * passed to send(), the fabric later calls either ipc_arrived() or ipc_lost(). */
typedef struct {
    void *user;
    const SimTime *now;
    uint32_t hosts;
    uint64_t seed;
    /* Starts a timer: calls ipc_timer() with `tag` after `delay` >= 0 ns, unless the timer is cancelled or the host
     * goes down.  `tag` is less than 2^30.  Returns a handle for cancel(); the handle is never 0. */
    uint64_t (*timer)(void *user, NodeId host, SimTime delay, uint32_t tag);
    void (*cancel)(void *user, uint64_t timer);
    /* Sends a packet to a different host.  If `overlay` is true, the packet travels hop by hop over
     * overlay links, otherwise directly. */
    void (*send)(void *user, NodeId from, NodeId to, uint32_t bytes, uint32_t packet, bool overlay);
    bool (*is_up)(void *user, NodeId host);
    bool limits_bandwidth;      /* true if a packet can take longer the larger it is */
    uint64_t link_queue;        /* the bytes that can wait for an access link */
} Fabric;

Ipc *ipc_new(const Fabric *fabric);
void ipc_free(Ipc *ipc);
/* Must be called at the end of the run.  Each library then counts its messages that are still queued or in flight. */
void ipc_finish(Ipc *ipc);

/* ---- functions for the fabric ---- */

void ipc_arrived(Ipc *ipc, uint32_t packet);
void ipc_lost(Ipc *ipc, uint32_t packet);
void ipc_timer(Ipc *ipc, uint32_t tag);
void ipc_host_down(Ipc *ipc, NodeId host);
void ipc_host_up(Ipc *ipc, NodeId host);
void ipc_settle(Ipc *ipc);              /* runs all ready processes; call it after changes made outside of events */

/* ---- functions for libraries ---- */

SimTime ipc_now(const Ipc *ipc);
uint32_t ipc_hosts(const Ipc *ipc);
bool ipc_is_up(const Ipc *ipc, NodeId host);
bool ipc_limits_bandwidth(const Ipc *ipc);
uint64_t ipc_link_queue(const Ipc *ipc);
Random *ipc_random(Ipc *ipc, NodeId host);          /* the random number generator of this host */
Random ipc_stream(const Ipc *ipc, const char *name, uint64_t index);    /* a stream that does not depend on a host */

/* Makes `ipc` the owner of `object`, and returns `object`.  ipc_free() calls destroy(object) after it has stopped all
 * libraries.  destroy() must not use other objects of the run. */
void *ipc_adopt(Ipc *ipc, void *object, GDestroyNotify destroy);
/* Like g_new0(), but `ipc` owns the memory. */
#define ipc_new0(ipc, Type, count) ((Type *)ipc_adopt(ipc, g_new0(Type, count), g_free))
#define ipc_adopt_table(ipc, table) ((GHashTable *)ipc_adopt(ipc, table, (GDestroyNotify)g_hash_table_unref))
/* Returns an empty array that `ipc` owns.  `free_element` may be NULL. */
GPtrArray *ipc_list(Ipc *ipc, GDestroyNotify free_element);

typedef void (*IpcCall)(void *subject);
typedef uint64_t IpcTimer;                          /* 0: no timer */

/* Calls call(subject) on `host` after `delay` >= 0 ns, unless the host goes down before that time. */
IpcTimer ipc_after(Ipc *ipc, NodeId host, SimTime delay, IpcCall call, void *subject);
/* Cancels the timer if it is still pending, and sets *timer to 0. */
void ipc_cancel(Ipc *ipc, IpcTimer *timer);

typedef struct Library Library;

/* A packet between two hosts.  A host can also send packets to itself; they arrive without delay. */
typedef struct {
    const Library *library;     /* receives the packet */
    NodeId from, to;
    uint32_t size;              /* bytes on the wire, without the network header */
    uint32_t port_from, port_to;
    uint64_t word, other;       /* two values that the library may use for any purpose */
    void *content;              /* owned by the packet until arrive() or lost() */
    uint8_t kind;               /* index in Library.kinds */
    bool overlay;               /* send over overlay links */
} Packet;

/* A library that implements one communication model.  Functions marked "(optional)" may be NULL. */
struct Library {
    const char *name;
    size_t size;                                    /* size in bytes of the library's state */
    const char *const *kinds;                       /* names of the packet kinds, for traces and charts */
    void (*start)(Ipc *ipc, void *state);           /* (optional) called when a run first uses the library */
    /* Handles a packet that has arrived, and takes ownership of packet->content.  NULL if the library sends no
     * packets. */
    void (*arrive)(void *state, Packet *packet);
    /* Handles a packet that was lost, and takes ownership of packet->content.  The library must not retransmit at once:
     * a real sender notices the loss only when its timer expires. */
    void (*lost)(void *state, Packet *packet);
    void (*settle)(void *state);                    /* only for process.c: runs the ready processes after each event */
    void (*host_down)(void *state, NodeId host);    /* (optional) called when a host goes down */
    void (*host_up)(void *state, NodeId host);      /* (optional) called when a host comes up again */
    void (*finish)(void *state);                    /* (optional) counts undelivered messages at the end of a run */
    /* (optional) called instead of lost() for packets in flight at the end of the run; takes ownership of
     * packet->content. */
    void (*unfinished)(void *state, Packet *packet);
    /* (optional) removes references to objects of other libraries; called for all libraries before the first stop(). */
    void (*detach)(void *state);
    void (*stop)(void *state);                      /* (optional) frees what `ipc` does not own; see ipc_adopt() */
    /* (optional) appends a description of the packet for charts, such as "call print". */
    void (*label)(void *state, const Packet *packet, GString *words);
};

/* Returns the state of the library in this run.  At first use, creates the state and fills it with zeros. */
void *ipc_library(Ipc *ipc, const Library *library);

/* Sends a copy of *packet.  It is lost if the receiver is down or unreachable. */
void ipc_send(Ipc *ipc, const Packet *packet);

/* These return the packet with this number from Fabric.send(); the second returns NULL if it has arrived or was lost. */
const Packet *ipc_packet_at(const Ipc *ipc, uint32_t number);
const Packet *ipc_packet_in_flight(const Ipc *ipc, uint32_t number);

/* ---- message accounting ---- */

/* An account counts the messages of an object, such as a queue.  If a message is copied to several queues or
 * receivers, each copy is counted once in `entered`, and once in one of the counters after `entered`. */
typedef struct {
    char *model, *object;       /* such as "zmq" and "out" */
    uint64_t published;         /* number of messages that applications sent; copies are not counted */
    uint64_t entered;           /* messages given to this object, one per receiver; includes those dropped at once */
    uint64_t delivered;         /* received by an application, and acknowledged if the model requires it */
    uint64_t returned;          /* returned to the sender */
    uint64_t dead_lettered;     /* moved to a dead-letter queue, which counts them again as `entered` */
    uint64_t expired;
    uint64_t dropped[IPC_DROP_REASONS];
    uint64_t queued, in_flight; /* not yet delivered at the end of the run */
} Account;

/* Returns the account of an object.  Creates the account at first use.  `ipc` owns it. */
Account *ipc_account(Ipc *ipc, const char *model, const char *object);
unsigned ipc_account_count(const Ipc *ipc);
Account *ipc_account_at(Ipc *ipc, unsigned i);
void account_refuse(Account *account, IpcDrop reason);  /* counts a message that is dropped as it enters */
uint64_t account_dropped(const Account *account);       /* sum over all reasons */
/* Returns `entered` minus the sum of all outcomes (delivered, dropped, queued, …).  The result is 0 if the accounting
 * is correct. */
int64_t account_balance(const Account *account);

/* ---- traces ---- */

/* An event of a model.  The texts are valid until the end of the run; they may be NULL. */
typedef struct {
    SimTime time;
    const char *event;          /* MODEL.VERB, such as "rpc.retransmit" */
    NodeId node;
    const char *process;
    const char *object;         /* name of the queue, socket, call, … */
    uint64_t message;           /* id of the message */
    uint64_t number;            /* its meaning depends on the event; for example, a sequence number */
    const char *reason;
} IpcEvent;

typedef void (*IpcWatch)(void *data, const IpcEvent *event);
void ipc_watch(Ipc *ipc, IpcWatch watch, void *data);   /* at most one watcher; NULL removes it */
bool ipc_watched(const Ipc *ipc);
void ipc_tell(Ipc *ipc, const IpcEvent *event);         /* reports the event with the current time */

/* A PacketWatch is called twice for each packet: when it is sent, and when it arrives or is lost. */
typedef enum { PACKET_SENT, PACKET_ARRIVED, PACKET_LOST } PacketFate;
typedef void (*PacketWatch)(void *data, const Packet *packet, uint32_t number, PacketFate fate);
void ipc_watch_packets(Ipc *ipc, PacketWatch watch, void *data);
/* Appends the library's description of the packet, if there is one, to `words`. */
void ipc_packet_label(const Ipc *ipc, const Packet *packet, GString *words);
