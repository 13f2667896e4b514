/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The items of one process of a [socket-client]: the messages of its key `send`. */
#pragma once
#include "ipc/socket/socket.h"
#include "model/completion.h"
#include "model/timeline.h"

typedef struct {
    SocketReadWatch watch; /* must be the first member */
    Completion *completion;
    const Ipc *ipc;
    uint32_t per_connection;
    SimTime first_due;
    SimTime end;             /* of the run */
    Timeline *timeline;      /* NULL unless this is the first of two runs */
    Timeline *real_timeline; /* NULL unless this is the second */

    SocketReceipt current; /* the last message that was begun: its planned time, and its position in `timeline` */
    bool is_open;          /* it has no outcome yet */
    uint64_t next;         /* number of the next message, over all connections */
    uint32_t left;         /* messages of this connection that were not begun */

    uint64_t begun, completed;
    uint64_t abandoned[ITEM_STATES]; /* messages that were not begun, by the state of their failed connection */
} SocketItems;

void socket_items_init(SocketItems *items, ModelScope *scope, Completion *completion, uint32_t per_connection,
                       SimTime first_due);

/* Begins a connection, and with it the first message. */
void socket_items_connect(SocketItems *items, SimTime planned);

/* Begins the next message of the connection. */
void socket_items_begin(SocketItems *items, SimTime planned);

/* These give the open message its outcome, if there is one.  After ITEM_NOT_RECEIVED, it completes when the server reads it,
 * provided that `current` was passed to socket_watch_reads(). */
void socket_items_complete(SocketItems *items, SimTime now);
void socket_items_end(SocketItems *items, ItemState state);

/* Gives the state to the open message and to all later ones of the connection. */
void socket_items_fail(SocketItems *items, ItemState state);

/* Returns the number of messages that were begun, or have failed with their connection. */
uint64_t socket_items_attempted(const SocketItems *items);

/* At the end of the run: adds the process to its Completion.  `next_due` is as in ProcessPlan. */
void socket_items_count(SocketItems *items, uint64_t due, SimTime next_due);
