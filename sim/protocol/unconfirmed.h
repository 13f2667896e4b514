/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plumtree's announcements that a node repeats until the neighbor confirms that it has the publication. */
#pragma once
#include "protocol/protocol.h"

/* One announcement in a message with a list of them. */
typedef struct {
    uint32_t publication, hops;
} Announcement;

typedef struct {
    SimTime until; /* time at which the node gives up */
    Announcement announcement;
    NodeId to;
} UnconfirmedOne;

/* If all bytes are zero, the list is empty. */
typedef struct {
    UnconfirmedOne *list; /* oldest first; owned */
    uint32_t count, capacity;
} Unconfirmed;

void unconfirmed_add(Unconfirmed *open, NodeId to, Announcement announcement, SimTime until);

/* Removes the announcement of one publication to a node; for PUBLICATION_NONE, all announcements to it. */
void unconfirmed_remove(Unconfirmed *open, NodeId to, uint32_t publication);

/* Removes the announcements whose time is over.  Then calls send() once for each node that has not confirmed some. */
void unconfirmed_repeat(Node *self, Unconfirmed *open,
                        void (*send)(Node *self, NodeId to, const Announcement *list, uint32_t count));
