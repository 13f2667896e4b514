/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations for socket*.c. */
#pragma once
#include "ipc/socket/socket.h"

typedef enum { SOCKET_NEW, SOCKET_LISTENING, SOCKET_CONNECTING, SOCKET_CONNECTED, SOCKET_DEAD } SocketState;

typedef struct SocketLibrary SocketLibrary;
typedef struct Socket Socket;

/* The descriptors of a process. */
typedef struct {
    Resource resource;          /* must be the first member */
    SocketLibrary *all;
    Process *process;
    GPtrArray *sockets;         /* index: descriptor - FIRST_DESCRIPTOR; elements: Socket *; NULL: free */
} Descriptors;

struct Socket {
    SocketLibrary *all;
    Process *process;
    SocketType type;
    SocketState state;
    int fd;
    unsigned calls;             /* number of calls recorded by socket_called() */
    bool bound, shut_read, shut_write, fin_reported, blocked;
    uint64_t *sent;                     /* from socket_count_sent(), or NULL */
    const SocketReceipt *receipt;       /* from socket_watch_reads(), or NULL */
    bool unreported;            /* true if connect() returned early and its result was not reported yet */
    /* True if the socket can never connect again.  This happens if connect() fails and the process calls shutdown()
     * before it has read the error. */
    bool is_dead;
    bool closed_first;          /* this side closed the connection first */
    Socket *next_bound;         /* next bound socket of the same host and type */
    Address here, peer;
    int64_t options[SOCKET_OPTIONS];
    int error;                  /* pending error, or IPC_OK */
    Connection *connection;
    Listener *listener;
    GQueue received;            /* datagrams not read yet */
    uint64_t unread_bytes;      /* size of `received`; an empty datagram counts as 1 byte */
    WaitList readers, writers;
};

/* A port in TIME-WAIT. */
typedef struct { Address at; SimTime until; bool reuse; } TimeWait;

struct SocketLibrary {
    Ipc *ipc;
    GHashTable *tables;         /* key: Process *, value: Descriptors * */
    Descriptors *latest;        /* cache: the table that was looked up last */
    Socket **bound[2];          /* bound[type][host] is a linked list of the bound sockets */
    uint32_t *ports;            /* for each host: number of ports that were tried for automatic binding */
    GArray *time_waits;         /* elements: TimeWait */
    Account *bytes, *datagrams; /* byte counters of streams and of datagrams; NULL until the first send */
};

extern const Library socket_library;

/* A piece of the data sent on a stream.  The stream library (stream.h) sends each piece as one record. */
typedef struct {
    SocketLibrary *all;
    NodeId from, to;
    uint32_t size, read;
    SocketReceipt receipt;      /* only the last piece of a send has a watch */
    bool filled;
    char data[];
} SocketPiece;

static inline void socket_tell_read(const Socket *reader, const SocketReceipt *receipt)
{
    if (receipt->watch)
        receipt->watch->read(receipt, ipc_now(reader->all->ipc));
}

/* socket.c */
Socket *socket_find(Process *self, int fd);                 /* NULL: bad descriptor */
Socket *socket_new(Process *self, SocketType type);         /* NULL: the process has no free descriptor */
void socket_bind_port(Socket *socket, uint32_t port);       /* port 0: any free port; no effect if already bound */
/* Returns the pending error as a negative number and clears it; 0: none. */
int socket_error_once(Socket *socket);
void socket_tell(const Socket *socket, const char *event);
void socket_called(Socket *socket, const char *call);       /* reports a call such as "bind" for sequence charts */
/* Blocks the process in the wait list `list`.  Returns 0 when the process is woken, -IPC_EAGAIN on timeout or if the
 * call must not block, or -IPC_EDEADLK if called from outside the process. */
int socket_wait(Socket *socket, WaitList *list, int flags, SimTime until);
SimTime socket_until(const Socket *socket, SocketOption time_out);  /* time at which the timeout ends; -1: never */

/* socket_stream.c */
void socket_wake(Socket *socket);                           /* wakes all processes that wait for the socket */
int64_t socket_stream_send(Socket *socket, const char *data, size_t size, int flags);
int64_t socket_stream_receive(Socket *socket, char *data, size_t size, int flags);
int socket_stream_events(const Socket *socket);             /* mask of SOCKET_IN, SOCKET_OUT and SOCKET_HUP */
int socket_stream_connect(Socket *socket, Address to);
/* Frees a piece of a stream.  Counts the unread bytes of the piece as dropped. */
void socket_piece_free(void *content);
void socket_stream_close(Socket *socket);                   /* closes or resets the connection; see SOCKET_LINGER */

/* socket_datagram.c */
int64_t socket_datagram_send(Socket *socket, const void *data, size_t size, Address to);
int64_t socket_datagram_receive(Socket *socket, void *data, size_t size, int flags, Address *from);
void socket_datagram_arrive(void *state, Packet *packet);
void socket_datagram_lost(void *state, Packet *packet);
uint64_t socket_datagram_bytes(const Socket *socket);       /* unread bytes */
void socket_datagram_empty(Socket *socket, bool crash);
