/* SPDX-License-Identifier: GPL-3.0-or-later */
/* POSIX sockets for streams and datagrams.  A process refers to each of its sockets by a number, the descriptor.
 *
 * The sockets follow POSIX.1-2017, and Linux where POSIX leaves a choice (socket(7), tcp(7), udp(7)).  `make
 * test-real` compares them with a real kernel (tests/real/socket/rows.txt).  Some details:
 *
 * - send() on a stream that was never connected fails with ENOTCONN.
 * - After a reset the first call fails with ECONNRESET.  Later receives return 0, later sends fail with
 *   EPIPE.
 * - If a client resets its connection before accept(), accept() succeeds and the first receive fails with
 *   ECONNRESET.
 * - If a socket has shut down both its read and its write side, it still accepts data that arrives.  Linux resets the
 *   connection.
 * - There are no signals.  Buffers have exactly the configured size.  TIME-WAIT is off by default.
 * - listen(n) allows n + 1 connections in the backlog.
 *
 * A function returns a number >= 0, or a negative error code (-IPC_E…).  A blocking call suspends its
 * process; outside a process it fails with EDEADLK.  A new descriptor is the smallest free number from 3 on.
 * When a process ends, its sockets are closed as with close().
 *
 * The metrics socket_published, socket_delivered and so on count bytes, not messages.  They are reported separately for
 * streams and datagrams, for example as socket_delivered[stream]. */
#pragma once
#include "ipc/host/process.h"
#include "ipc/stream/stream.h"

typedef enum { SOCKET_STREAM, SOCKET_DATAGRAM } SocketType;
typedef enum { SOCKET_READ_SIDE = 1, SOCKET_WRITE_SIDE = 2, SOCKET_BOTH_SIDES = 3 } SocketSide;

enum { SOCKET_DONTWAIT = 1 };               /* flag for the send and receive functions: do not block */
enum { SOCKET_DATAGRAM_MAX = 65507, SOCKET_DESCRIPTORS = 1024 };

/* Options.  Times are in ns and sizes in bytes; 0 and 1 switch an option off and on. */
typedef enum {
    /* Sizes of the send buffer and of the receive buffer; default: 212,992.  For a stream, set them before connect() or
     * listen(). */
    SOCKET_SNDBUF, SOCKET_RCVBUF,
    SOCKET_SNDTIMEO,                        /* maximum time that send() or connect() waits; 0: no limit */
    SOCKET_RCVTIMEO,                        /* maximum time that receiving waits; 0: no limit */
    SOCKET_LINGER,                          /* maximum time that close() waits until all data is sent; 0: reset the
                                             * connection; -1 (default): do not wait */
    SOCKET_REUSEADDR, SOCKET_NONBLOCK,
    SOCKET_KEEPALIVE,                       /* 1: send probes over an idle connection; default: 0 */
    SOCKET_KEEPIDLE,                        /* idle time before the first probe; default: 2 h */
    SOCKET_KEEPINTVL,                       /* time between two probes; default: 75 s */
    SOCKET_KEEPCNT,                         /* number of unanswered probes before the connection fails; default: 9 */
    SOCKET_USER_TIMEOUT,                    /* maximum time without an acknowledgement; 0: 15 retransmissions */
    SOCKET_SYN_RETRIES,                     /* maximum number of retransmissions of a SYN; default: 6 */
    SOCKET_RTO,                             /* initial retransmission timeout; default: 1 s */
    SOCKET_OVERFLOW_RESETS,                 /* 1: reset connections when the backlog is full; 0: drop the request */
    SOCKET_TIME_WAIT,                       /* time for which a port stays reserved after close(); default: 0 */
    SOCKET_OVERLAY,                         /* send packets over overlay links */
    SOCKET_CONGESTION,                      /* a value of type CongestionControl; default: none */
    SOCKET_ON_IDLE,                         /* a value of type StreamIdle */
    SOCKET_ERROR,                           /* read-only; returns the pending error and clears it */
    SOCKET_OPTIONS
} SocketOption;

int socket_open(Process *self, SocketType type);
int socket_set(Process *self, int fd, SocketOption option, int64_t value);
int64_t socket_option(Process *self, int fd, SocketOption option);

/* Adds to *total every byte that the send buffer of a stream accepts from now on, even while a send still blocks. */
void socket_count_sent(Process *self, int fd, uint64_t *total);

/* Tells a simulation, but not the sending process, when the peer has read the last byte of a send. */
typedef struct SocketReceipt SocketReceipt;
typedef struct { void (*read)(const SocketReceipt *receipt, SimTime now); } SocketReadWatch;
struct SocketReceipt {
    SocketReadWatch *watch;                 /* NULL: nobody is told */
    SimTime time;                           /* this and `number` are for the watch */
    uint32_t number;
};

/* Each later send takes along a copy of *receipt as it is then. */
void socket_watch_reads(Process *self, int fd, const SocketReceipt *receipt);

int socket_bind(Process *self, int fd, Address at);         /* port 0: any free port */
int socket_listen(Process *self, int fd, int backlog);
int socket_accept(Process *self, int fd, Address *peer);    /* returns a new descriptor; peer may be NULL */
int socket_connect(Process *self, int fd, Address to);

/* The next four functions return the number of bytes sent or received.  On a stream, receiving 0 bytes means that
 * the peer has closed its side.  If `data` is NULL, only the size is simulated, and the receiver reads zeros. */
G_GNUC_WARN_UNUSED_RESULT
int64_t socket_send(Process *self, int fd, const void *data, size_t size, int flags);
int64_t socket_receive(Process *self, int fd, void *data, size_t size, int flags);
G_GNUC_WARN_UNUSED_RESULT
int64_t socket_send_to(Process *self, int fd, const void *data, size_t size, int flags, Address to);
int64_t socket_receive_from(Process *self, int fd, void *data, size_t size, int flags, Address *from);

/* Gives a descriptor to another process of the same host, and closes it in this process.  Returns the new descriptor.
 * Call it only while no process waits for this descriptor. */
int socket_pass(Process *self, int fd, Process *to);

int socket_shutdown(Process *self, int fd, SocketSide side);
int socket_close(Process *self, int fd);

enum { SOCKET_IN = 1, SOCKET_OUT = 4, SOCKET_ERR = 8, SOCKET_HUP = 16, SOCKET_NVAL = 32 };
typedef struct { int fd; short events, revents; } SocketPoll;

/* Waits until at least one descriptor is ready, for at most `timeout` ns (-1: no limit).  Returns the number of
 * ready entries, or 0 on timeout. */
int socket_poll(Process *self, SocketPoll *polls, unsigned count, SimTime timeout);
