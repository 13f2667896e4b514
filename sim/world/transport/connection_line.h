/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Equal shares of an access link, by start-time fair queueing.  A connection that joins late gets no credit for the
 * time in which it had nothing to send.
 *
 * Source: P. Goyal, H. Vin, H. Cheng, "Start-time fair queueing", SIGCOMM 1996. */
#pragma once
#include <stdbool.h>

#include "core/cache.h"

/* The place of a connection among those that wait for an access link. */
typedef struct Turn {
    struct Turn *left, *right; /* its children in a heap; in a list, `right` is the next one */
    uint64_t tag;              /* bytes that it has been served, on the scale of Line.served */
    uint64_t ticket;           /* of equal tags, the lower ticket is first */
} Turn;

typedef struct {
    Turn *head, *tail;
} TurnList;

/* One direction of an access link.  It serves the connection that has got the fewest bytes.  Most connections join in
 * one of two sorted sequences, and wait in a list, which needs no search. */
typedef struct {
    TurnList fresh;     /* those that joined with the tag `served` */
    TurnList again;     /* those that joined with a higher tag, but not below `again_tag` */
    Turn *heap;         /* all others */
    uint64_t again_tag; /* tag of again.tail */
    uint64_t served;    /* tag of the last turn */
    uint64_t tickets;
} Line;

static inline bool line_is_empty(const Line *line)
{
    return !((uintptr_t)line->fresh.head | (uintptr_t)line->again.head | (uintptr_t)line->heap);
}

static inline bool turn_is_before(const Turn *a, const Turn *b)
{
    return a->tag != b->tag ? a->tag < b->tag : a->ticket < b->ticket;
}

/* The turn that line_next() would return. */
static inline Turn *line_first(const Line *line)
{
    Turn *first = line->fresh.head, *again = line->again.head, *heap = line->heap;
    if (again && (!first || turn_is_before(again, first)))
        first = again;
    return heap && (!first || turn_is_before(heap, first)) ? heap : first;
}

void line_join(Line *line, Turn *turn);
Turn *line_next(Line *line); /* removes the first turn; NULL: there is none */

/* Like line_join() and line_next() for an empty line. */
static inline void line_pass(Line *line, Turn *turn)
{
    if (turn->tag > line->served)
        line->served = turn->tag;
    turn->tag = line->served;
}
