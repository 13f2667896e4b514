/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations for rpc*.c. */
#pragma once
#include "core/container/number_set.h"
#include "ipc/host/pause.h"
#include "ipc/host/slots.h"
#include "ipc/rpc/rpc.h"

typedef struct Rpc Rpc;                     /* state of the library in a run */

typedef enum {
    PDU_CALL, PDU_REPLY, PDU_UNREACHABLE, PDU_HELLO, PDU_WELCOME, PDU_EPOCH, PDU_KILL, PDU_ASK, PDU_RENEW, PDU_KINDS
} PduKind;

/* A protocol message (protocol data unit), sent as a datagram or as a record of a connection. */
typedef struct {
    PduKind kind;
    uint64_t call;              /* id of the call */
    uint64_t process;           /* id of the client process; see RpcChannel.process */
    const char *method;
    IpcMessage *message;        /* request or reply; NULL: empty */
    int priority;
    unsigned attempt;           /* from 0; an answer has that of its request */
    unsigned incarnation;
    RpcStatus status;
    Account *account;           /* only for PDU_REPLY: the account in which this reply is counted */
} RpcPdu;

/* Statistics of all servers or channels with the same name.  They survive restarts. */
typedef struct {
    unsigned starts;            /* of the servers */
    RpcServerCounts counts;
    RpcChannelCounts calls;     /* counts of the channels with this name; unused for servers */
    Account *account;
} Totals;

struct Rpc {
    Ipc *ipc;
    GHashTable *servers;        /* key: address_key(); value: RpcServer * */
    GPtrArray *all_servers;     /* including servers that have ended */
    GPtrArray *totals;          /* statistics of all servers and channels; elements: Totals * */
    GPtrArray *channels;        /* open channels; elements: RpcChannel * */
    Slots futures;               /* all calls of all clients; elements: RpcFuture */
    GArray *log;                /* for ORPHANS_EXTERMINATED: calls that were pending when their clients crashed */
    NumberSet *executed;        /* the calls that were executed; the halves of each id are swapped */
    GQueue unread;              /* datagrams that wait at paused hosts; see rpc_unread.c */
    uint32_t next_port;
};

/* A call in Rpc.log. */
typedef struct { uint64_t call; const Process *client; Address server; } Logged;

/* ---- client ---- */

enum { POOL_WAITING_ROOM = 0 };             /* calls wait at this server of a pool while none is connected */

typedef enum { CHANNEL_IDLE, CHANNEL_CONNECTING, CHANNEL_READY, CHANNEL_FAILED } ChannelState;

struct RpcChannel {
    Resource resource;
    Rpc *rpc;
    RpcPolicy policy;
    Process *owner;
    NodeId host;
    Address here;               /* address at which this channel receives datagrams */
    Address server;             /* address of the server */
    uint64_t process;           /* id of `owner`: hash of its name (upper 32 bits), number of starts (lower 32 bits) */
    Totals *totals;
    RpcChannel *failover;       /* takes the next attempt of a call; NULL: this channel does */
    RpcBalancer *balancer;      /* chooses the channel of the next attempt instead; may be NULL */
    uint32_t position;          /* index in balancer->channels */
    bool is_pooled;             /* the balancer keeps it connected, and chooses only connected channels */
    bool is_unreachable;        /* the last attempt to connect has failed */
    ChannelState state;
    Connection *connection;
    SimTime backoff;            /* delay before the next connection attempt */
    IpcTimer reconnect, take_over, connect_limit;
    bool was_broken;
    unsigned incarnation;       /* of the server that first answered on this channel; 0: unknown */
    GQueue calls;               /* pending calls */
    uint32_t resting;           /* number of those that are open at no server; see call_is_resting() */
    WaitList restarts;          /* processes that wait in rpc_wait_restart() */
};

/* A call, from its start until the client has received the result; or one attempt of a hedged call. */
typedef struct RpcFuture RpcFuture;
struct RpcFuture {
    Slot item;              /* item.id is the id of the call */
    Rpc *rpc;
    RpcChannel *channel;        /* NULL if the call has ended, or if this struct is unused */
    const RpcChannel *first;    /* the channel at which the current attempt began */
    RpcRequest request;
    unsigned attempt;           /* number of the current attempt, from 1 */
    unsigned abandoned;         /* answers to this many attempts, from the first on, are ignored */
    SimTime attempted;          /* start of the last attempt */
    unsigned instant_attempts;  /* number of attempts that began at that time */
    bool sent;                  /* true if the call was sent in the current attempt */
    RpcStatus status;
    IpcMessage *reply;
    WaitList waiting;
    IpcTimer deadline, timeout, again, backoff;
    GList link;                 /* links the calls in channel->calls */

    RpcFuture *call;            /* of an attempt of a hedged call: that call; else NULL */
    bool is_hedged;             /* then only its `hedges` are sent */
    GQueue hedges;              /* its open attempts, oldest first */
    GList hedge_link;           /* links them */
    GSList *tried;              /* the channels at which its attempts have ended, each once */
    RpcChannel *latest;         /* the channel of its last attempt */
    IpcTimer next_hedge;
};

static inline RpcFuture *call_of(RpcFuture *future)
{
    return future->call ? future->call : future;
}

/* True if it waits for its next attempt, or leaves the sending to its hedges. */
static inline bool call_is_resting(const RpcFuture *future)
{
    return future->backoff || future->is_hedged;
}

static inline bool channel_races(const RpcChannel *channel)
{
    return channel->balancer && channel->balancer->races;
}

/* True if it goes to the winner of the race.  A later hedge connects to its own server instead. */
static inline bool call_awaits_race(const RpcFuture *future)
{
    return channel_races(future->channel) && (!future->call || future->attempt == 1);
}

/* A server of datagrams needs no connection. */
static inline bool channel_is_ready(const RpcChannel *channel)
{
    return channel->state == CHANNEL_READY || channel->policy.transport == RPC_DATAGRAM;
}

/* ---- server ---- */

typedef enum { EXECUTION_QUEUED, EXECUTION_RUNNING, EXECUTION_PAUSED } ExecutionState;

struct RpcExecution {
    RpcServer *server;
    uint64_t call, process;
    Address client;             /* address of the client; the port is only valid for datagrams */
    Connection *connection;     /* NULL: received as a datagram, or the connection has ended */
    bool by_connection;
    const char *method;
    IpcMessage *request, *reply;
    SimTime queued, began;      /* when it last entered the queue, and last got a thread */
    SimTime left;               /* remaining service time, ns */
    int priority;
    unsigned attempt;
    ExecutionState state;
    RpcStatus status;
    IpcTimer timer, quantum;
    GList link;
};

struct RpcServer {
    Resource resource;
    Rpc *rpc;
    RpcServerSettings settings;
    Address at;
    Totals *totals;
    unsigned incarnation;       /* differs after each restart; never 0 */
    Listener *listener;
    GPtrArray *connections;     /* accepted connections; elements: Connection * */
    GQueue waiting, running;    /* calls that wait for a thread, and calls that a thread executes; the elements are
                                 * RpcExecution.link */
    GHashTable *remembered;     /* duplicate filter; key: call id; value: Remembered * */
    GQueue finished;            /* elements of `remembered` whose calls have finished, oldest first */
    SimTime counted;
    bool ended;
};

/* rpc.c */
RpcPdu *pdu_new(PduKind kind, uint64_t call, unsigned attempt);
void pdu_free(void *pdu);                   /* frees a message after it was handled */
void pdu_lose(void *pdu);                   /* frees a lost message; a lost reply is counted as dropped */
uint32_t pdu_size(const RpcPdu *pdu);
void pdu_label(const void *pdu, GString *words);        /* appends text such as "call print" or "reply UNAVAILABLE" */
void pdu_post(Rpc *rpc, Address from, Address to, RpcPdu *pdu, bool overlay);   /* sends `pdu`; takes ownership */
Totals *totals_of(Rpc *rpc, const char *name);          /* creates the totals at first use */
Rpc *rpc_of(Ipc *ipc);
static inline gpointer address_key(Address at) { return (gpointer)((uintptr_t)at.host << 32 | at.port); }

void rpc_receive(Rpc *rpc, const Packet *packet);       /* handles a datagram, and takes ownership of its content */

/* rpc_unread.c */
void unread_add(Rpc *rpc, const Packet *packet);        /* keeps a datagram until the pause of its host ends */
void unread_discard(Rpc *rpc, NodeId host, const uint32_t *port);       /* `port` is NULL for all ports */
void unread_free(Rpc *rpc);                             /* at the end of the run, when they count as in flight */

/* rpc_balancer.c */
/* Returns the index of the channel for an attempt.  If it can, it avoids the servers that `hedged` has tried. */
uint32_t balancer_choose(const RpcBalancer *balancer, const RpcFuture *hedged);
void balancer_update(const RpcChannel *channel);        /* call it when its open calls or its readiness have changed */
bool balancer_reaches_none(const RpcBalancer *balancer);
void balancer_attempt_failed(const RpcChannel *channel);
RpcChannel *channel_successor(const RpcChannel *channel);       /* with failover or RPC_PICK_FIRST; else NULL */

/* rpc_pick_first.c */
void race_begin(RpcBalancer *balancer);                 /* unless it has begun, or the winner is still connected */
void race_update(RpcChannel *channel);                  /* call it when it has connected, failed, or ended its backoff */

/* rpc_hedge.c */
void budget_count(const RpcChannel *channel, bool has_succeeded);       /* call it at the end of an attempt */
bool call_may_try_again(const RpcFuture *call);         /* it has attempts left, and the budget allows one */
void hedges_begin(RpcFuture *call);
void hedges_end(RpcFuture *call);
RpcFuture *hedge_find(const RpcFuture *call, unsigned attempt);         /* from 1; NULL: that attempt has ended */
bool hedge_has_tried(const RpcFuture *call, const RpcChannel *channel);
/* Like channel_successor(), but passes over the servers that `call` has tried, if there is another one before `end`. */
RpcChannel *hedge_successor(const RpcFuture *call, const RpcChannel *channel, const RpcChannel *end);
/* Ends a failed attempt, and starts the next at once.  Returns false and does nothing if it was the call's last hope. */
bool hedge_replace(RpcFuture *hedge);

/* rpc_channel.c */
void channel_connect(RpcChannel *channel);
void channel_take_over_soon(RpcChannel *channel);       /* the calls that wait for any server choose again */
void channel_reset(RpcChannel *channel);                /* stops connecting, unless somebody waits for this server */
void channel_close(RpcChannel *channel, bool host_down);

/* rpc_call.c */
void call_attempt(RpcFuture *future);                   /* starts the next attempt */
void call_detach(RpcFuture *future);                    /* stops its timers, and removes it from its channel */
void call_send_to_pool(RpcFuture *future);              /* to a connected server; without one, it waits or fails */
void call_send(RpcFuture *future);                      /* sends the call over the connection, or as a datagram */
void call_attempt_failed(RpcFuture *future, RpcStatus status);      /* retries the call, or ends it with this status */
bool call_can_fail_over(RpcFuture *future);             /* then a broken connection ends its attempt */
/* Moves an unsent call to the next server, within its attempt.  Returns false without a successor, or if the attempt
 * has tried all servers. */
bool call_skip_server(RpcFuture *future);
void call_abandon(RpcFuture *future);                   /* ends the call because its process has ended */
/* Asks the server how often it has started.  Blocks until the answer arrives, for at most `retry_interval` or 1 s. */
void channel_greet(RpcChannel *channel);
void channel_receive(Rpc *rpc, NodeId host, RpcPdu *pdu);

/* rpc_server.c */
void server_receive(RpcServer *server, Address from, RpcPdu *pdu, Connection *connection);
void server_free(void *server);
void remember_reply(RpcServer *server, const RpcExecution *execution);

/* rpc_server_service.c */
/* Adds the time since the last update to the times in RpcServerCounts, such as `busy` and `idle`. */
void server_integrate(RpcServer *server);
/* Adds a call to the queue.  A new call goes behind the other calls of its priority, an interrupted call before
 * them. */
void server_enqueue(RpcServer *server, RpcExecution *execution, bool interrupted);
void server_dispatch(RpcServer *server);                /* executes waiting calls while threads are free */
void server_answer(RpcServer *server, Address to, Connection *connection, uint64_t call, unsigned attempt,
                   RpcStatus status, IpcMessage *reply);
void server_post(RpcServer *server, Address to, Connection *connection, RpcPdu *pdu);
void server_tell(const RpcServer *server, const char *event, uint64_t call, uint64_t number);
void execution_free(RpcExecution *execution);
void orphans_message(RpcServer *server, NodeId from, const RpcPdu *pdu);   /* handles PDU_EPOCH, PDU_KILL, PDU_RENEW */

/* True if the calls of this channel wait for whichever server is available first. */
static inline bool channel_awaits_any(const RpcChannel *channel)
{
    return channel->failover && channel->policy.wait_for_ready;
}

/* Sends such a call to the first connected server, from its own on, and connects the idle channels on the way. */
void call_await_any_server(RpcFuture *future);
