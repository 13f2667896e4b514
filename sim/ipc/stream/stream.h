/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reliable connections between ports of hosts, as in TCP (RFC 9293, RFC 6298, tcp(7)).  Sockets, RPC, ZeroMQ,
 * brokers and queue managers use them.
 *
 * A connection carries records in order, each exactly once.  A record has a size in bytes and a content that the
 * connection does not read.  The record is sent as one packet, or as several packets if the receive window is
 * smaller than the record.  If the network limits bandwidth, a packet has at most 16 KiB, so that the first bytes of a
 * window are acknowledged while the last ones are still sent.
 *
 * Connecting takes one round trip.  A host that is down does not answer.  A host that is up answers with a reset if
 * the port has no listener, or if the packet belongs to a connection from before a crash.
 *
 * A lost record is retransmitted after three later records have arrived (fast retransmit), or when the
 * retransmission timeout expires.  This timeout is the round trip plus at least 200 ms, and doubles after each
 * retransmission up to 120 s.  After a timeout, no new data is sent until the peer acknowledges some.  Without
 * congestion control, only the buffers of the two ends limit the data in flight.
 *
 * To save events, most acknowledgements are not simulated as packets.  Without losses, data counts as acknowledged
 * one round trip and 40 ms after it was sent.  With congestion control, records are divided into packets of at most
 * 1,460 bytes, and each packet is acknowledged.
 *
 * On a paused host (ipc/host/pause.h), connections still open, acknowledge data and fill their buffers.  Their callbacks
 * wait for the end of the pause.
 *
 * Connections belong to hosts, not to processes.  When a host goes down, its connections end, and none of the
 * functions in ConnectionUser is called.  Code that uses these connections must drop its pointers to them in
 * host_down() or Resource.end().  It may call connection_free() and listener_close() there, but these calls have no
 * effect. */
#pragma once
#include "ipc/host/errors.h"
#include "ipc/host/ipc.h"

typedef struct { NodeId host; uint32_t port; } Address;

typedef struct Connection Connection;           /* one end of a connection */
typedef struct Listener Listener;

/* Callbacks that notify the user of a connection.  They are called from events, never from inside a function such as
 * connection_send().  Each of them may be NULL. */
typedef struct {
    void (*connected)(void *user, Connection *connection);
    /* Connecting has failed, or the connection is broken.  `error` is IPC_ECONNREFUSED, IPC_ETIMEDOUT,
     * IPC_ECONNRESET or IPC_EHOSTUNREACH.  Afterwards the connection can only be read and freed.  If this function
     * is NULL, ended() is called instead. */
    void (*failed)(void *user, Connection *connection, int error);
    /* A record has arrived.  The function takes ownership of `content`. */
    void (*received)(void *user, Connection *connection, void *content, uint32_t size);
    /* The peer has closed its side, and all its records were received. */
    void (*ended)(void *user, Connection *connection);
    /* The send buffer has more free space.  Called once after connection_room() has found the buffer more than half
     * full. */
    void (*drained)(void *user, Connection *connection);
    /* This side is shut down, and the peer has acknowledged all records and the shutdown. */
    void (*flushed)(void *user, Connection *connection);
    /* A record or the peer's shutdown has arrived while the connection is paused; see connection_peek(). */
    void (*readable)(void *user, Connection *connection);
    /* Appends a description of a record for charts, such as "call print". */
    void (*label)(const void *content, GString *words);
} ConnectionUser;

typedef enum { CONGESTION_NONE, CONGESTION_RENO, CONGESTION_CUBIC } CongestionControl;

/* What an idle time does to the congestion window.  The default keeps it, and counts for stream_idle_gain(). */
typedef enum { STREAM_IDLE_DEFAULT, STREAM_IDLE_KEEP, STREAM_IDLE_RESTART } StreamIdle;

static inline StreamIdle stream_idle_of(bool is_chosen, bool restarts)
{
    if (restarts)
        return STREAM_IDLE_RESTART;
    return is_chosen ? STREAM_IDLE_KEEP : STREAM_IDLE_DEFAULT;
}

typedef struct {
    uint64_t sndbuf, rcvbuf;        /* buffer sizes in bytes, or STREAM_AUTO; 0: the default of Linux (208 KiB) */
    uint32_t syn_retries;           /* maximum retransmissions of a SYN; stream_defaults has 6 (127 s in total) */
    SimTime rto;                    /* initial retransmission timeout; 0 means 1 s */
    /* As on Linux: the limit for unacknowledged data, a closed window, connecting, and unanswered keepalive probes,
     * whose number it replaces.  0: data fails after 15 retransmissions. */
    SimTime user_timeout;
    bool is_patient;                /* `user_timeout` limits neither connecting nor a closed window */
    SimTime keepalive_idle;         /* idle time before the first keepalive probe; 0: no keepalive */
    SimTime keepalive_interval;     /* time between two keepalive probes */
    uint32_t keepalive_probes;      /* number of unanswered probes after which the connection fails */
    uint32_t port;                  /* port of the connecting end; 0: any free port */
    int overlay;                    /* 1: send packets over overlay links */
    CongestionControl congestion;
    StreamIdle on_idle;
    bool is_raw;                    /* the records are plain bytes; a peer that expects a protocol resets on them */
} StreamOptions;

extern const StreamOptions stream_defaults;

/* A buffer that grows as on Linux (tcp(7), tcp_wmem and tcp_rmem).  A send buffer doubles whenever it is half full,
 * up to 4 MiB.  A receive buffer grows from 128 KiB to twice what is read in one round trip, up to 6 MiB. */
#define STREAM_AUTO UINT64_MAX

/* The options that libraries on top of connections pass on from their users.  All zero: the defaults. */
typedef struct {
    int congestion;                 /* a value of CongestionControl */
    StreamIdle on_idle;
    int restarts;                   /* the key from which tcp_keys_read() sets `on_idle` */
    SimTime user_timeout;           /* 0 or less: none */
    SimTime idle, interval;         /* of keepalive; `idle` is 0 without keepalive */
    uint32_t probes;
} StreamTuning;

/* Returns the options with which a library connects and listens.  `tuning` may be NULL. */
StreamOptions stream_tuned(const StreamTuning *tuning, bool overlay);

/* The listener queues at most `backlog` connections that are not accepted yet.  Further requests are dropped, or
 * reset if `overflow_resets` is set.
 *
 * incoming() is called when a handshake is complete.  It returns true if it has accepted the connection with
 * connection_use().  If it returns false, the connection waits in the backlog for listener_take().
 * If `incoming` is NULL, all connections wait in the backlog, and incomplete handshakes also count as backlog. */
typedef struct {
    uint32_t backlog;
    bool overflow_resets;
    StreamOptions options;          /* options of the accepted connections */
    bool follows_route;             /* an accepted connection uses the overlay if its peer does */
    bool (*incoming)(void *user, Connection *connection);
    /* (optional) Called when a connection is added to the backlog.  Must not call listener_take(). */
    void (*waiting)(void *user);
    void *user;
} ListenerSettings;

/* Returns NULL if the port is in use. */
Listener *listener_open(Ipc *ipc, Address at, const ListenerSettings *settings);
/* Removes the oldest connection from the backlog and returns it, or NULL.  Call connection_use() next. */
Connection *listener_take(Listener *listener);
unsigned listener_backlog(const Listener *listener);        /* connections in the backlog */
/* Lets the listener queue `more` connections beyond its backlog.  Used while a process waits in accept(). */
void listener_allow(Listener *listener, uint32_t more);
void listener_resize(Listener *listener, uint32_t backlog); /* keeps the connections that are already in the backlog */
void listener_close(Listener *listener);                    /* resets the connections in the backlog */

/* Starts to connect `host` to the address `to`.  Later, connected() or failed() reports the result. */
Connection *connection_open(Ipc *ipc, NodeId host, Address to, const StreamOptions *options,
                            const ConnectionUser *calls, void *user);
void connection_use(Connection *connection, const ConnectionUser *calls, void *user);

Address connection_here(const Connection *connection);
Address connection_peer(const Connection *connection);

/* Queues a record for sending, even if the send buffer is full.  To limit the queue, check connection_room() first.
 * If the record is never passed to received(), release(content) is called to free it; `release` may be NULL. */
void connection_send(Connection *connection, void *content, void (*release)(void *content), uint32_t size);
uint64_t connection_room(Connection *connection);           /* free bytes in the send buffer */
uint64_t connection_unsent(Connection *connection);         /* bytes that are not sent or not acknowledged yet */

/* For watchdogs.  A part of a record counts, and so does data that only waits for a slow link.
 * connection_last_received() returns when data last came from the peer.  connection_time_left() returns what remains
 * of a `timeout` that starts again whenever data moves in either direction; 0: it has expired. */
SimTime connection_last_received(const Connection *end);
SimTime connection_time_left(const Connection *end, SimTime timeout);

/* While a connection is paused, received() is not called.  The receive buffer fills, the window closes, and
 * the sender must wait. */
void connection_pause(Connection *connection, bool paused);
uint64_t connection_unread(const Connection *connection);   /* bytes in the receive buffer */

/* Returns the content of the oldest unread record of a paused connection, or NULL if there is none.  Also works after
 * ended() or failed(). */
void *connection_peek(const Connection *connection);
/* Marks the next `bytes` unread bytes of the oldest record as read.  Frees the record when all its bytes are read. */
void connection_read(Connection *connection, uint32_t bytes);
/* True if the peer has closed its side; there may still be unread records. */
bool connection_ended(const Connection *connection);
/* Size of the peer's receive buffer in bytes.  Records should not be larger. */
uint32_t connection_window(const Connection *connection);

/* Closes this side for sending.  When the peer has received all records, its callback ended() runs. */
void connection_shutdown(Connection *connection);
void connection_abort(Connection *connection);      /* resets and frees the connection; queued records are lost */

/* Frees this end.  If it has unread records, the connection is reset.  Otherwise queued records are still sent,
 * followed by a normal shutdown.  The user is not notified any more. */
void connection_free(Connection *connection);

/* At the end of the run: releases the records of the connections that their users have freed, and that retransmit
 * without an answer.  So these count as dropped, not as in flight.  stream_each() does this first. */
void stream_release_abandoned(Ipc *ipc);

/* Runs call(content, data) for undelivered records, so that a library can count them at the end of the run.  Selects
 * the records for which the same function `release` was passed to connection_send(). */
void stream_each(Ipc *ipc, void (*release)(void *content), void (*call)(void *content, void *data), void *data);

/* Returns the most time that a transfer has saved because its idle connection kept the window by default. */
SimTime stream_idle_gain(Ipc *ipc);

/* True if this packet in flight belongs to a connection whose ends exchange their packets directly. */
bool stream_is_direct(Ipc *ipc, uint32_t packet_number);

/* A packet begins a hop with this latency, which is no wait for a link.  Ignores the packets of other libraries. */
void stream_note_latency(Ipc *ipc, uint32_t packet_number, SimTime latency);
