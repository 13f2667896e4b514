/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ZeroMQ sockets.
 *
 * A socket has one pipe per peer.  A pipe has a queue of complete messages at the sender
 * (high-water mark `sndhwm`) and one at the receiver (`rcvhwm`).  The connecting side creates
 * its pipe at once and keeps it while the peer is disconnected; the binding side has a pipe
 * only while the peer is connected.  Sending puts a message into the queue of a pipe.
 * Messages are not acknowledged: if a peer crashes, the messages in its queue are lost.
 *
 * Endpoints: "tcp://nHOST:PORT" uses connections of stream.h; the ZMTP handshake takes one
 * more round trip.  "inproc://NAME" connects sockets on one host through a single queue of
 * sndhwm + rcvhwm messages (unlimited if one of the two values is 0).
 *
 * The RFCs and libzmq differ in some points.  This library follows libzmq:
 *   - messages received from a peer that disconnected stay readable, unless `strict_rfc` is set, or the
 *     connecting side has `immediate` or does not reconnect
 *   - a ping or pong waits until the previous message is in the send buffer; the timeout starts only then
 *   - a PAIR reconnects like any other socket
 *   - a subscriber with a full queue stops reading, and the publisher drops messages
 *   - high-water marks are exact; over tcp, `sndbuf` and `rcvbuf` hold additional messages
 *   - a REQ accepts a reply only from the peer that received its last request
 *   - a process that returns closes its sockets with their linger times; a process that
 *     crashes loses the messages not yet passed to the transport
 *
 * Source: ZeroMQ RFCs 23 (ZMTP 3.0), 28, 29, 30, 31 and 37; libzmq 4.3.4. */
#pragma once
#include "ipc/host/message.h"
#include "ipc/host/process.h"
#include "ipc/stream/stream.h"

typedef struct ZeromqSocket ZeromqSocket;

typedef enum {
    ZEROMQ_PAIR, ZEROMQ_PUB, ZEROMQ_SUB, ZEROMQ_REQ, ZEROMQ_REP, ZEROMQ_DEALER, ZEROMQ_ROUTER, ZEROMQ_PULL, ZEROMQ_PUSH,
    ZEROMQ_XPUB, ZEROMQ_XSUB, ZEROMQ_TYPES
} ZeromqType;

extern const char *const zeromq_type_names[ZEROMQ_TYPES];      /* "PAIR", "PUB", … */
bool zeromq_types_match(ZeromqType one, ZeromqType other);     /* true if they accept each other as peers */

typedef struct {
    uint32_t sndhwm, rcvhwm;            /* maximum messages in each send and receive queue; 0: unlimited */
    SimTime linger;                     /* time to send queued messages after close; -1: unlimited */
    SimTime sndtimeo, rcvtimeo;         /* timeout of blocking calls; -1: none */
    SimTime reconnect_ivl;              /* delay before a reconnection, to which a random time below it is added;
                                         * 0 or -1: do not reconnect */
    SimTime reconnect_ivl_max;          /* the delay doubles at each attempt up to this maximum; 0: constant delay */
    SimTime heartbeat_ivl;              /* interval between pings; 0: no pings */
    SimTime heartbeat_timeout;          /* maximum time without traffic after a ping; 0: none; -1: heartbeat_ivl */
    SimTime heartbeat_ttl;              /* the peer disconnects after this time without traffic, rounded down to a
                                         * multiple of ZEROMQ_TTL_STEP; 0: never */
    uint64_t sndbuf, rcvbuf;            /* buffers of the connection, as in StreamOptions */
    StreamTuning tuning;
    int overlay;                        /* 1: route packets hop by hop along the overlay */
    bool immediate;                     /* keep messages only for established connections */
    bool conflate;                      /* keep only the newest message */
    bool nodrop;                        /* PUB, XPUB: return EAGAIN instead of dropping messages */
    bool verbose;                       /* XPUB: report repeated subscriptions too */
    bool mandatory;                     /* ROUTER: return EHOSTUNREACH or EAGAIN instead of dropping messages */
    bool handover;                      /* ROUTER: a new peer replaces the old peer with the same routing id */
    bool relaxed;                       /* REQ: allow a new request before the reply */
    bool correlate;                     /* REQ: number the requests to detect late replies */
    bool strict_rfc;                    /* drop unread messages when their sender disconnects */
    const char *routing_id;             /* name of this socket at a ROUTER; the string is copied; NULL: none */
} ZeromqOptions;

#define ZEROMQ_TTL_STEP (100 * SIM_MS)  /* a ping carries the time to live in tenths of a second */

extern const ZeromqOptions zeromq_defaults;

/* Opens a socket owned by a running process.  `name` (copied) identifies it in events and message counters. */
ZeromqSocket *zeromq_open(Process *owner, ZeromqType type, const char *name, const ZeromqOptions *options);

/* Closes the socket.  Queued messages are still sent during the linger time.  Blocked calls return ETERM. */
void zeromq_close(ZeromqSocket *socket);

/* Errors: EADDRINUSE, EINVAL (malformed endpoint), EPROTONOSUPPORT, ENODEV (bind to an address
 * of another host).  zeromq_connect() succeeds even if the peer does not listen yet. */
int zeromq_bind(ZeromqSocket *socket, const char *endpoint);
int zeromq_connect(ZeromqSocket *socket, const char *endpoint);
/* The next two functions close the pipes of the endpoint.  Queued messages are still sent during the linger time.
 * Error: ENOENT. */
int zeromq_unbind(ZeromqSocket *socket, const char *endpoint);
int zeromq_disconnect(ZeromqSocket *socket, const char *endpoint);

/* The next two functions are only for SUB sockets; with others they return EINVAL.  To subscribe, an XSUB sends a
 * message that consists of byte 1 and the topic; to unsubscribe, byte 0 and the topic. */
int zeromq_subscribe(ZeromqSocket *socket, const void *topic, uint32_t size);
int zeromq_unsubscribe(ZeromqSocket *socket, const void *topic, uint32_t size);

enum { ZEROMQ_DONTWAIT = 1, ZEROMQ_SNDMORE = 2 };

/* Sends a message, and takes ownership of it if the call succeeds.  ZEROMQ_SNDMORE: a later call adds more
 * frames to this message.  Errors: EAGAIN, EFSM, ENOTSUP, EHOSTUNREACH, ETERM; EDEADLK if the
 * call would block outside a process. */
G_GNUC_WARN_UNUSED_RESULT
int zeromq_send(ZeromqSocket *socket, IpcMessage *message, unsigned flags);
/* Frees a message for which zeromq_send() has returned `error`, and counts it as dropped. */
void zeromq_give_up(ZeromqSocket *socket, IpcMessage *message, int error);
/* Receives a complete message; the caller owns it. */
int zeromq_recv(ZeromqSocket *socket, IpcMessage **message, unsigned flags);

enum { ZEROMQ_IN = 1, ZEROMQ_OUT = 2 };
typedef struct { ZeromqSocket *socket; unsigned events, ready; } ZeromqPoll;

/* Waits until a socket is ready, for at most `timeout` ns (-1: no limit, 0: does not wait).  Returns the number of
 * ready sockets. */
int zeromq_poll(ZeromqPoll *items, unsigned count, SimTime timeout);

/* Forwards messages between two sockets in both directions until one of them is closed. */
void zeromq_proxy(ZeromqSocket *front, ZeromqSocket *back);

/* Inserts a frame at the front of a message, for example the routing id of the receiver.  The caller must own the only
 * reference to the message. */
void zeromq_prepend(IpcMessage *message, const void *data, uint32_t size);

/* Returns a port for the endpoint with this name.  Each new name gets the next port. */
uint32_t zeromq_port(Ipc *ipc, const char *name);

/* Totals over all sockets with the same name, including closed ones. */
typedef struct {
    uint64_t received;          /* messages received by the application */
    uint64_t attached, detached;        /* connections established and closed */
    uint64_t retried;           /* reconnection attempts */
    uint64_t muted;             /* how often sending became impossible because the queues were full */
    /* The next three counters are for SUB and XSUB sockets.  They count messages that publishers did not send. */
    uint64_t early;             /* messages published before the first subscription had arrived */
    uint64_t filtered;          /* messages without a matching subscription */
    uint64_t overflowed;        /* messages dropped because the queue to the subscriber was full */
} ZeromqCounts;

const ZeromqCounts *zeromq_counts(Ipc *ipc, const char *name);
