/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The account of load: what is asked of the links and the processor of each node, in each quarter of the time of
 * publishing.  transport/ counts a message when it enters a queue, also if it is then dropped.
 *
 * Five marks bound the quarters: the first and the last publication after the warm-up, and the last ones up to 1/4,
 * 1/2 and 3/4 of the time between them.  A run with fewer publications has no account.
 * Small workloads do not extend this time beyond that of the heavier ones.
 * If a failure begins or ends in the second half, the last two quarters divide the time after it.
 * With repeated bursts, each quarter has whole periods; with fewer than four, some are empty, but never the last.
 * If only the protocol publishes, the quarters divide the time after the warm-up.
 *
 * The ASKED_ entries count offered load, the DROPPED_ entries its dropped part, and the LEFT_ entries completed
 * work. */
#pragma once
#include "world/world_private.h"

enum { QUARTERS = 4 };

/* What is counted: bytes, but messages for the processor.  The first four have the order of Stage (access.h). */
typedef enum {
    ASKED_SHAPER,
    ASKED_UPLOAD,
    ASKED_DOWNLOAD,
    ASKED_PROCESSING,
    DROPPED_SHAPER,
    DROPPED_UPLOAD,
    DROPPED_DOWNLOAD,
    DROPPED_PROCESSING,
    /* The next three are messages at the processor, counted only with send-processing. */
    ASKED_SENDING,     /* sends that the node initiates, such as at a timer; excludes ASKED_FORWARDING */
    ASKED_FORWARDING,  /* sends while it handles a received message */
    LEFT_PROCESSING,   /* received messages that it has handled */
    ASKED_CONNECTIONS, /* bytes that the connections of the node were given; they are not in ASKED_UPLOAD */
    LEFT_CONNECTIONS,  /* bytes that the connections of the node have sent */
    HELD_BY_CRASH,     /* bytes of ASKED_CONNECTIONS that never left, because an end of the connection went down */
    ENTRIES
} AccountEntry;

/* In a shorter stream, the start dominates, and an overload looks like a burst. */
#define LOAD_PERIOD_MIN (2 * SIM_S)

typedef struct {
    SimTime marks[QUARTERS + 1];
    bool is_counted;    /* the run has an account */
    bool is_long;       /* in addition, the stream lasts at least LOAD_PERIOD_MIN */
    bool has_event;     /* a failure that does not recur begins or ends in the period */
    SimTime stream_end; /* if the period is a short part of a lighter stream: when that ends.  Otherwise 0 */
    /* With random intervals: the mean time for the publications of each quarter, ns.  Otherwise 0. */
    double mean_lengths[QUARTERS];
} LoadPeriod;

/* Each thread has its own copy of this struct.  They share `counts`, in which a node touches only its own items. */
typedef struct {
    int64_t *current; /* the part of `counts` for the quarter that begins at `from`; NULL: it is no quarter */
    SimTime from;
    uint64_t length; /* of the time for which `current` is valid, ns */
    size_t nodes;
    int64_t *counts; /* one item for each quarter, entry and node; NULL: the run has no account */
    LoadPeriod period;
} LoadAccount;

/* The quarters `first` to `after` - 1. */
typedef struct {
    int first, after;
} Quarters;

/* Call these two when the publications are scheduled. */
LoadPeriod load_period_plan(const World *world);
void account_open(LoadAccount *account, const World *world);

/* Divides an amount by the length of these quarters in seconds; NaN if they are empty. */
double load_period_rate(const LoadPeriod *period, int64_t amount, Quarters quarters);

/* Returns the factor that scales the load of these quarters to the mean rate of a workload with random intervals. */
double load_period_to_mean(const LoadPeriod *period, Quarters quarters);

void account_turn(LoadAccount *account, SimTime now); /* sets `current` for this time */

static inline void account_add(LoadAccount *account, SimTime now, AccountEntry entry, NodeId node, int64_t amount)
{
    if (G_UNLIKELY((uint64_t)(now - account->from) >= account->length))
        account_turn(account, now);
    if (account->current)
        account->current[entry * account->nodes + node] += amount;
}

/* Returns what was counted in these quarters, per second.  The run must have an account. */
double account_rate(const LoadAccount *account, AccountEntry entry, NodeId node, Quarters quarters);
