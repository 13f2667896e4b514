/* SPDX-License-Identifier: GPL-3.0-or-later */
/* drain = auto: if the end of a run has decided its result, the run is repeated with another drain.
 *
 * Each try is an ordinary run whose end is known in advance.  So failure plans and threads need nothing, and the
 * metrics are those of the same drain written as a number.  A try replaces the earlier result only if it shows that the
 * end has mattered: it delivers more, or the earlier one has ended within the cost window or the catch-up. */
#pragma once
#include "world/observe/drain/outstanding.h"

enum { AUTO_DRAIN_LONGER_TRIES = 10 };   /* the most that follow the first */
enum { AUTO_DRAIN_LIMIT_TIMES = 50 };    /* a large later try stops at so many times the events of the first */
enum { AUTO_DRAIN_CHURN_PATIENCES = 8 }; /* no try waits longer for a node that churn has taken down */

#define AUTO_DRAIN_OPEN_SHARE 0.0025          /* no try waits for fewer of the expected deliveries, or of their bytes */
#define AUTO_DRAIN_MOST (SIM_S * 365 * 86400) /* a longer drain is not doubled */

/* What a try is told, and what it reports. */
typedef struct Ending {
    /* The series of all tries have common points.  Both are 0 in the first try; ns. */
    SimTime first_length;   /* series by time of publication divide this time into their steps */
    SimTime series_span;    /* the other series divide this time, which covers the run */
    struct FirstTry *first; /* NULL unless the try may be given up, or comes in place of the first (first_try.h) */

    SimTime length;
    Outstanding left;
    SimTime last_delivery; /* engine time of the last one that delivery_ratio counts */
    SimTime last_stayed;   /* the same, for members that had stayed up */
    SimTime needed;        /* from the last publication to the last delivery, or the last cost that counts; ns */
    SimTime patient_drain; /* a longer drain that outlasts the healings and timers for which members may wait; or 0 */
    SimTime cost_drain;    /* a longer drain that covers the cost window; or 0 */
    SimTime return_drain;  /* a longer drain that covers the planned restarts, and the catch-up after them; or 0 */
    SimTime search_time;   /* for which orphans may still search for a parent after the last delivery (patience.h) */
    bool goes_on;          /* members that stayed up were reached in the second half of the drain */
    bool misses_are_final; /* no longer try can deliver more (quiescence.h) */
    bool plugin_is_silent; /* a plug-in has fallen silent, but may have timers that it does not declare */
    bool hides_churn;      /* failures after the end, which this try has not planned, will lengthen `patient_drain` */
    bool awaits_contacts;  /* later random contacts would reach members that lack a publication (slow_contacts.h) */
    bool fails_idle;       /* failures after the last delivery may have changed the cost, or who stayed up */
    bool awaits_restarts;  /* members lack publications that a node may fetch when it restarts after the end */
    bool awaits_accidents; /* members lack publications that they may fetch after a false suspicion (slow_contacts.h) */
    uint64_t delivered;    /* the numerator of delivery_ratio */
    uint64_t deliveries;   /* also those to members that were not expected */
    uint64_t gaps, filled; /* the denominator and the numerator of caught_up_ratio */
    bool stayed;           /* some member has stayed up from a publication until the end */
    double cost;           /* payload bytes per byte delivered */
    uint64_t events;       /* budget_events() */
    uint64_t returned;     /* those of them that are returned copies */
} Ending;

typedef RunResult *RunTry(const Scenario *scenario, uint64_t seed, const Recording *recording, Ending *ending,
                          GError **error);

/* Like world_run(); `run` does each try.  The result has a row in the table run_length. */
RunResult *auto_drain_run(RunTry *run, const Scenario *scenario, uint64_t seed, const Recording *recording,
                          GError **error);

/* The same after the first try, which has given `result` and `ending`.  Takes the result. */
RunResult *auto_drain_continue(RunTry *run, const Scenario *scenario, uint64_t seed, const Recording *recording,
                               RunResult *result, const Ending *ending, GError **error);

/* False if a try that ends like this is not followed by a longer one.  `goes_on` is as in Ending, or true if unknown. */
bool auto_drain_may_lengthen(const Outstanding *left, bool goes_on);
bool auto_drain_may_await_returns(const World *world, const Outstanding *left); /* the same for restarted members */

/* Returns the latest engine time until which a run waits for members that lack a publication, if its last delivery was
 * at `done`. */
SimTime patience_end(const World *world, SimTime done);

/* All need Observers.ending. */
void ending_foresee(World *world, const Outstanding *left);              /* after outstanding_find() */
void ending_evaluate(World *world, const PublicationState *publication); /* it can reach no more members */
void ending_complete(World *world);                                      /* after the run, also if it was stopped */
