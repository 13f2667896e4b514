/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The deliveries that the end of a run has cut off. */
#pragma once
#include "world/world_private.h"

/* Members that have been up since a publication was made, and do not have it. */
typedef struct {
    uint64_t members; /* each counts once for each publication */
    uint64_t publications;
    double bytes; /* that they wait for */
} Awaited;

typedef struct {
    uint64_t expected, missing; /* deliveries */
    double expected_bytes;
    Awaited under_way; /* a copy of their publication is in flight, or it still spreads */
    Awaited kept;      /* some node still stores their publication */
    Awaited either;
    Awaited open; /* like `either`, but also the members that have restarted since, or will restart */
    const PublicationState *first_under_way; /* NULL if no member waits for one */
    bool has_copies;                         /* a copy is in flight of a publication for which a member waits */

    /* The open gaps (catch_up.h) whose member has been up since its restart, and whose publication some node has. */
    uint64_t gaps;
    bool gaps_have_copies; /* a copy of such a publication is in flight */
} Outstanding;

/* Returns one bit per node: it is up, or will restart between the two times, both included.  Free the bits. */
uint64_t *nodes_reachable(const World *world, SimTime from, SimTime until);

/* True if the protocol stores only publications that it still has to send or request. */
bool kept_means_in_flight(const World *world);

/* True if such a protocol still has to send or request a publication, even if all members have it. */
bool any_copy_pending(const World *world);

void awaited_add(Awaited *awaited, const PublicationState *publication, uint64_t members);

/* True if a publication counts, has missed some members, and is still in memory. */
bool may_gain_deliveries(const PublicationState *publication);

/* Returns the number of `reachable` members that were up when the publication was made, and have never had it.  Fills
 * `bits`, unless it is NULL.  Both have one bit per node. */
uint64_t members_open(const World *world, const PublicationState *publication, const uint64_t *reachable,
                      uint64_t *bits);

/* Call it after the last event, before publications_evaluate(). */
Outstanding outstanding_find(World *world);

/* Who lacks a publication in the middle of a run.  The first three are members that were up when it was made. */
typedef struct {
    bool reachable; /* one that is up, or will restart, lacks a publication that is still in use */
    bool stayed;    /* one of these has been up all the time */
    bool for_good;  /* one has missed a publication that is no longer in use */
    bool latecomer; /* like `reachable`, for the other members; delivery_ratio_all counts their catch-ups */
} Lacking;

/* Call it at a checkpoint.  Restarts count until the engine time `until`. */
Lacking lacking_find(const World *world, SimTime until);

/* So many pending deliveries matter if they are 10 % of the missing ones, or 1 % of the expected ones. */
static inline bool outstanding_matter(const Outstanding *left, uint64_t pending)
{
    return pending && (pending >= left->missing / 10 || pending >= left->expected / 100);
}
