/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The publications that a node has seen, for protocols in which it forgets them after some time.  The time counts from
 * the first copy; further copies do not prolong it. */
#pragma once
#include "core/container/ring.h"
#include "protocol/protocol.h"

#define FORGET_AFTER_PARAM(field) \
    { \
        "forget-after", PARAM_DURATION, FIELD(field), "off", 1e6, 1e18, \
            "time after which a node forgets a publication, so that a late copy is delivered and forwarded again; see the " \
            "metric repeated_deliveries", \
            NULL \
    }

/* If all bytes are zero, the node has seen nothing. */
typedef struct {
    GHashTable *known; /* a set of publications */
    Ring sights;       /* the same, the oldest first */
} Seen;

/* Remembers a publication for `memory` ns, which must be the same in all calls.  Returns false, and changes nothing, if
 * the node still knows it.  Call seen_forget() before. */
bool seen_add(const Node *self, Seen *seen, uint32_t publication, SimTime memory);

/* Forgets one publication whose time is over, and returns it; PUBLICATION_NONE if there is none. */
uint32_t seen_forget(const Node *self, Seen *seen);

void seen_clear(Seen *seen);
