/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internals of the ZeroMQ library: queues, pipes, topics, socket types and the two transports. */
#pragma once
#include <glib.h>
#include <sys/queue.h>

#include "ipc/stream/stream.h"
#include "ipc/zeromq/zeromq.h"

typedef struct Zeromq Zeromq;
typedef struct Pipe Pipe;
typedef struct Endpoint Endpoint;
typedef struct Subscriber Subscriber;

/* ---- queues with a high-water mark (zeromq_account.c) ---- */

/* ZMTP frames and commands. */
typedef enum { ZMTP_MESSAGE, ZMTP_SUBSCRIBE, ZMTP_CANCEL, ZMTP_GREETING, ZMTP_READY, ZMTP_PING, ZMTP_PONG } ZmtpKind;

/* A parcel is a message or a subscription in a queue.  It owns one reference to `message`. */
typedef struct {
    IpcMessage *message;
    Account *account;           /* message counters of the sender; NULL: do not count this message */
    ZmtpKind kind;              /* MESSAGE, SUBSCRIBE or CANCEL */
} Parcel;

/* A queue for at most `limit` messages.  As in libzmq, the writer does not see free space at once: it is notified each
 * time the reader has read half of `limit` messages. */
typedef struct {
    GQueue parcels;             /* elements: Parcel *, owned, oldest first */
    uint32_t limit;             /* maximum number of messages; 0: unlimited */
    uint64_t written, read;     /* number of messages written and read so far */
    uint64_t credited;          /* value of `read` when the writer was last notified */
    bool conflate;              /* keep only the newest message; `limit` has no effect */
} ParcelQueue;

bool parcels_writable(const ParcelQueue *queue);
/* Adds a parcel to a queue of `socket`.  If the socket has the option `conflate`, a new message replaces the previous
 * one. */
void parcels_push(ZeromqSocket *socket, ParcelQueue *queue, Parcel parcel);
/* Removes the oldest parcel.  Returns false if the queue is empty.  Sets *credit to true if the caller must now tell
 * the writer that the queue has room for more messages.  `credit` may be NULL. */
bool parcels_pop(ParcelQueue *queue, Parcel *parcel, bool *credit);
void parcels_count(const ParcelQueue *queue);               /* counts the messages as queued at the end of the run */

/* ---- round robin among the pipes of a socket (zeromq_pipe.c) ---- */

enum { ROTATION_READ, ROTATION_WRITE, ROTATIONS };
enum { NOT_IN_ROTATION = UINT32_MAX };

/* The round-robin order in which a socket reads from its pipes, or writes to them.  The first `active` elements of
 * `pipes` take turns.  The other pipes are empty (for reading) or full (for writing). */
typedef struct { GPtrArray *pipes; uint32_t active, current; unsigned which; } Rotation;

void rotation_add(Rotation *rotation, Pipe *pipe);

/* ---- pipes (zeromq_pipe.c) ---- */

struct Pipe {
    ZeromqSocket *socket;
    TAILQ_ENTRY(Pipe) entry;    /* links the pipes in socket->pipes */
    Endpoint *endpoint;         /* NULL: the endpoint was closed */
    bool outgoing;              /* true if zeromq_connect() created the pipe */
    ParcelQueue in;             /* messages for the socket to read */
    /* Messages to send.  An in-process pipe uses this queue only until the peer binds the endpoint. */
    ParcelQueue out;
    bool attached;              /* the socket uses this pipe, and can write to it if the queue has room */
    bool gone;                  /* the peer left permanently; the pipe is freed after its last message is read */
    bool leaving;               /* closed by the socket; queued messages are still sent */
    bool ignored;               /* new messages are dropped, because another peer took over the routing id */
    uint32_t slot[ROTATIONS];   /* index of this pipe in socket->rotations[i].pipes, or NOT_IN_ROTATION */
    uint64_t stamp;             /* PUB: number (socket->stamp) of the last message that matched this pipe */
    GPtrArray *topics;          /* PUB: subscriptions of the peer; elements: Topic *; NULL: never subscribed */
    ZeromqCounts *peer_counts;  /* counters of the peer's socket; NULL before the handshake */
    const char *peer_name, *peer_owner;         /* as `name` and `owner` of the peer's socket */
    Subscriber *subscriber;     /* PUB: the peer, while `topics` is not NULL */
    bool returning, peer_returning;     /* this end, or the peer, has connected before */
    uint64_t published_before;  /* PUB: value of socket->published at the last zeromq_count_filtered() */
    uint64_t matched;           /* PUB: messages sent to this peer since the last zeromq_count_filtered() */
    GBytes *identity;           /* routing id of the peer, or an id that a ROUTER has generated; NULL: none */
    bool routed;                /* ROUTER: socket->routes contains this pipe */

    Pipe *peer;                 /* in-process: pipe of the peer; NULL: no peer has bound the endpoint, or it has left */

    Connection *connection;     /* only for tcp; NULL: disconnected */
    bool established;           /* the transport has connected */
    bool handshake_done;
    ZmtpKind heartbeat;         /* a PING or PONG that waits for room in the send buffer; else MESSAGE */
    bool paused;                /* receiving is paused because `in` is full */
    SimTime interval;           /* delay before the next reconnection */
    IpcTimer flush, retry, limit, ping, silence, ttl, linger;
};

Pipe *pipe_new(Endpoint *endpoint);
void pipe_free(Pipe *pipe);                     /* drops its queued messages with the reason IPC_DROP_PEER_GONE */
void pipe_finish(Pipe *pipe);                   /* frees the pipe, then calls zeromq_release() for its socket */
bool pipe_writable(const Pipe *pipe);
void pipe_write(Pipe *pipe, Parcel parcel);     /* sends a message, even if the queue is full */
void pipe_offer(Pipe *pipe, Parcel parcel);     /* sends a message; drops it if the pipe is full or closed */
void pipe_arrived(Pipe *pipe, Parcel parcel);   /* handles a message or a subscription from the peer */
void pipe_credited(Pipe *pipe);                 /* lets the socket write again, after the queue was full */
void pipe_meet(Pipe *pipe, const ZeromqSocket *peer);       /* stores the routing id and the counters of the peer */
void pipe_attach(Pipe *pipe);
/* Returns true if the socket types do not fit together, or if a PAIR socket already has another peer. */
bool pipe_is_refused(const Pipe *pipe, const ZeromqSocket *peer);
void pipe_close_out(Pipe *pipe);                /* stops the socket from writing to the pipe */
void pipe_end(Pipe *pipe);                      /* closes the pipe after the peer has left permanently */
void pipe_leave(Pipe *pipe);                    /* closes the pipe; queued messages are still sent for `linger` ns */
void pipe_empty(Pipe *pipe, ParcelQueue *queue, IpcDrop reason);
Pipe *pipe_read_next(ZeromqSocket *socket, Parcel *parcel);     /* reads from the pipes in turn; NULL: no message */
bool pipe_waits(ZeromqSocket *socket);                          /* true if a message can be read */
Pipe *pipe_write_next(ZeromqSocket *socket);                    /* next writable pipe; NULL: all queues are full */
/* Returns the pipe for the next message, and advances the round robin.  A multipart message uses socket->reserved. */
Pipe *pipe_write_turn(ZeromqSocket *socket);

/* ---- ZMTP over a connection (zeromq_zmtp.c) ---- */

/* A frame or command of the ZeroMQ protocol (ZMTP), in transit on a connection. */
typedef struct {
    Zeromq *all;
    const ZeromqSocket *from;
    NodeId host;                /* node of `from` */
    bool returning;             /* true if the sender was connected to this peer before */
    /* Only the last frame of a message carries the message.  In earlier frames, parcel.message is NULL. */
    Parcel parcel;
} ZmtpRecord;

void zmtp_command(Pipe *pipe, ZmtpKind kind);           /* sends a GREETING, READY, PING or PONG */
void zmtp_send(Pipe *pipe, Parcel parcel);
void zmtp_label(const void *record, GString *words);    /* appends text such as "subscribe weather" */
void zmtp_count(Zeromq *all);                           /* counts the messages that are still in transit */

/* ---- socket types ---- */

typedef struct {
    uint32_t peers;             /* bit mask of the socket types that this type can connect to: 1 << type */
    /* (optional) Called when the socket begins to use a pipe.  Default: the socket reads and writes the pipe. */
    void (*attached)(ZeromqSocket *socket, Pipe *pipe);
    /* (optional) Called when the socket can no longer write to a pipe. */
    void (*closed)(ZeromqSocket *socket, Pipe *pipe);
    /* (optional) Called when a parcel arrives.  Returns true if it has handled the parcel, or false if the parcel must
     * be appended to pipe->in. */
    bool (*arrived)(ZeromqSocket *socket, Pipe *pipe, Parcel parcel);
    /* (optional) Returns 0 if the socket can send now, or an error.  `first` is the first part of a multipart message,
     * or NULL if the application only polls.  May store the pipe for the message in socket->reserved. */
    int (*ready)(ZeromqSocket *socket, const IpcMessage *first);
    int (*send)(ZeromqSocket *socket, IpcMessage *message);
    int (*fetch)(ZeromqSocket *socket, Parcel *parcel);
    /* (optional) Called when the application gets a message. */
    void (*taken)(ZeromqSocket *socket);
    /* (optional) Returns true if the application can receive a message now.  Default: tries to fetch a message. */
    bool (*readable)(ZeromqSocket *socket);
} Pattern;

extern const Pattern zeromq_pair, zeromq_push, zeromq_pull, zeromq_dealer;          /* zeromq_queue.c */
extern const Pattern zeromq_req, zeromq_rep, zeromq_router;                         /* zeromq_request.c */
extern const Pattern zeromq_pub, zeromq_sub, zeromq_xpub, zeromq_xsub;              /* zeromq_publish.c */
void zeromq_resubscribe(ZeromqSocket *socket, Pipe *pipe);      /* SUB, XSUB: send all subscriptions to a new peer */
void zeromq_count_filtered(Pipe *pipe);         /* PUB: counts the messages that the peer did not subscribe to */

int zeromq_queue_fetch(ZeromqSocket *socket, Parcel *parcel);
int zeromq_queue_ready(ZeromqSocket *socket, const IpcMessage *first);

/* ---- sockets (zeromq.c) ---- */

struct Endpoint {
    TAILQ_ENTRY(Endpoint) entry;    /* links the endpoints in socket->endpoints */
    ZeromqSocket *socket;
    const char *name;           /* interned */
    bool bound;
    const char *key;            /* in-process: "HOST inproc://NAME", interned; NULL for tcp */
    bool disconnected;          /* zeromq_disconnect() was called, but the pipe still sends queued messages */
    Address address;            /* only for tcp */
    Listener *listener;         /* only for bound tcp endpoints */
    Pipe *pipe;                 /* pipe that zeromq_connect() has created; NULL: none */
};

struct ZeromqSocket {
    Resource resource;          /* must be the first member */
    Zeromq *all;
    TAILQ_ENTRY(ZeromqSocket) entry;    /* links the sockets in all->sockets */
    const char *name, *owner;   /* names of the socket and of its process; interned strings, which are never freed */
    NodeId host;
    ZeromqType type;
    const Pattern *pattern;
    ZeromqOptions options;
    Account *account;
    ZeromqCounts *counts;
    TAILQ_HEAD(, Endpoint) endpoints;   /* in order of creation */
    TAILQ_HEAD(, Pipe) pipes;           /* in order of creation */
    Rotation rotations[ROTATIONS];
    Random random;              /* for the delays of reconnections */
    WaitList readers, writers;
    bool closing;
    bool muted;                 /* the last call to send found all queues full */
    Parcel stash;    /* message that the next zeromq_recv() returns; stash.message is NULL if there is none */

    IpcMessage *partial;        /* unfinished multipart message: the frames passed with ZEROMQ_SNDMORE so far */
    Pipe *reserved;             /* pipe that will send the unfinished multipart message */
    bool dropping;              /* the pipe `reserved` was closed, so the unfinished message will be dropped */

    bool asked;                 /* REQ: waits for a reply.  REP: must send a reply */
    Pipe *asked_of;             /* REQ, REP: the peer of the current request; NULL: none, or disconnected */
    uint32_t request;           /* REQ with the option `correlate`: number of the last request */
    IpcMessage *envelope;       /* REP: address frames of the current request; the reply repeats them */
    GHashTable *routes;         /* ROUTER: maps the identity of a peer (GBytes *) to its pipe (Pipe *) */
    uint32_t identities;        /* ROUTER: number of identities generated so far */
    GTree *topics;              /* subscribed topics, sorted by their bytes; elements: Topic *; NULL: none */
    GPtrArray *found;           /* PUB: pipes with a matching subscription */
    uint64_t stamp;             /* PUB: number of the current attempt to send a message */
    uint64_t published;         /* PUB: number of messages sent by the application */
    GHashTable *subscribers;    /* PUB: all that have ever subscribed (Subscriber *), by process and socket; NULL: none */
    ParcelQueue notices;        /* XPUB: subscriptions that the application has not read yet, oldest first */
};

struct Zeromq {
    Ipc *ipc;
    TAILQ_HEAD(, ZeromqSocket) sockets; /* open sockets, and closed ones that still send; in order of creation */
    GHashTable *bound;          /* in-process: maps the key of each bound endpoint to its Endpoint * */
    GPtrArray *waiting;         /* in-process: pipes whose endpoint is not bound yet; elements: Pipe * */
    GHashTable *counts;         /* maps the name of a socket to its ZeromqCounts *, owned */
    GHashTable *ports;          /* maps the name of an endpoint to its port */
    bool stopped;               /* the run is over: no more events */
};

void zeromq_wake_readers(ZeromqSocket *socket);
void zeromq_wake_writers(ZeromqSocket *socket);
void zeromq_release(ZeromqSocket *socket);      /* if the socket is closed and has no pipes, frees its contents */

/* Returns a message that may be modified: `message` itself, or a copy if others refer to it. */
IpcMessage *zeromq_own(IpcMessage *message);
void zeromq_shift(IpcMessage *message, unsigned frames);        /* removes the first `frames` frames */
/* In a request, an empty frame separates the addresses from the body.  Returns its index, or -1 if there is none. */
int zeromq_envelope(const IpcMessage *message);
/* A reply starts with an empty frame, or with a request number and an empty frame.  Returns the index of the empty
 * frame, or -1 for an invalid reply. */
int zeromq_reply_delimiter(const IpcMessage *message);

/* ---- events and message accounting (zeromq_account.c) ---- */

ZeromqCounts *zeromq_counts_of(Zeromq *all, const char *name);
void zeromq_tell(ZeromqSocket *socket, const char *event, uint64_t message, uint64_t number, const char *reason);
void zeromq_attached(ZeromqSocket *socket, bool attached);      /* counts a peer that has connected or disconnected */
Parcel zeromq_enter(ZeromqSocket *socket, IpcMessage *message);    /* counts a new message and returns it as a parcel */
void zeromq_drop(ZeromqSocket *where, Parcel *parcel, IpcDrop reason);
void zeromq_lose(Zeromq *all, NodeId host, const char *process, Parcel *parcel, IpcDrop reason);

/* ---- transports ---- */

int inproc_bind(Endpoint *endpoint);            /* zeromq_inproc.c */
void inproc_connect(Pipe *pipe);
void inproc_cut(Pipe *pipe);                    /* closes this end; the peer is notified */

int session_bind(Endpoint *endpoint);           /* zeromq_session.c */
void session_connect(Pipe *pipe);
/* Sends the queued messages after the current event.  The application can add more messages to the queue before that. */
void session_flush(Pipe *pipe);
void session_close(Pipe *pipe);                 /* releases the connection and all timers */
