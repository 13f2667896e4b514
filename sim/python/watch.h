/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the mistakes that raise no exception: a run that would never end, and a run in which nothing happens.
 *
 * The functions that return bool are called in the turn of a node.  If they return false, they have ended the run and
 * set an exception.  They depend only on counts, so a run ends at the same point on every machine. */
#pragma once
#include "python/bridge.h"

extern const gboolean *watch_forced; /* the option --force: no run is ended */

enum { WATCH_EVERY = 4096 }; /* messages between two checks */

bool watch_instant(void);
bool watch_suspect(NodeId to, uint32_t publication);

/* The node is about to send a message. */
static inline bool watch_send(void)
{
    return G_LIKELY(++turn.run->watch.sent % WATCH_EVERY) || watch_instant();
}

/* The node is about to send a copy of a publication. */
static inline bool watch_copy(NodeId to, uint32_t publication)
{
    Watch *watch = &turn.run->watch;
    return G_LIKELY(++watch->copies_sent % WATCH_EVERY && !watch->suspect.receivers) || watch_suspect(to, publication);
}

bool watch_timer(SimTime delay, PyObject *function); /* the node is about to set a timer */
bool watch_publication(void);                        /* the node is about to create a publication */
bool watch_clock(void);                              /* the node reads the time */

/* Gives a note if nothing was sent, delivered or linked, and frees the memory of the watch. */
void watch_end(Run *run);
