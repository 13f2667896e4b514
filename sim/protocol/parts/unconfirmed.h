/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plumtree's announcements that a node repeats until the neighbor confirms that it has the publication. */
#pragma once
#include "core/container/multimap.h"
#include "protocol/protocol.h"

/* One announcement in a message with a list of them. */
typedef struct {
    uint32_t publication;
    uint16_t hops;
    uint16_t is_marked; /* 1 if it follows a side copy (plumtree/extension.c) */
} Announcement;

/* All zero: there are none. */
typedef struct {
    Multimap entries; /* by publication */
    uint32_t serial;  /* of the next entry */
} Unconfirmed;

void unconfirmed_add(Unconfirmed *open, NodeId to, Announcement announcement, SimTime until);

void unconfirmed_remove(Unconfirmed *open, NodeId to, uint32_t publication);
void unconfirmed_remove_all(Unconfirmed *open, NodeId to);

/* Removes the announcements whose time is over.  Then calls send() once for each node that has not confirmed some. */
void unconfirmed_repeat(Node *self, Unconfirmed *open,
                        void (*send)(Node *self, NodeId to, const Announcement *list, uint32_t count));
