/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Attributes the estimated memory and events of a run to keys of the scenario. */
#pragma once
#include "scenario/scenario.h"

/* A part of a run's estimated cost, and the key that causes it. */
typedef struct {
    double amount;              /* bytes or events */
    const char *section, *name; /* the key is in [section name]; `name` may be NULL */
    const char *key;            /* NULL: there is no such burden */
    const char *remedy;         /* for example "use fewer nodes" */
} Burden;

/* Replaces *largest if `other` is larger, and returns other.amount. */
static inline double burden_keep(Burden *largest, Burden other)
{
    if (other.amount > largest->amount)
        *largest = other;
    return other.amount;
}

/* Estimates the memory of a run in bytes, as world_estimate() does, and sets *largest to its largest part. */
double burden_memory(const Scenario *scenario, Burden *largest);

/* Returns the period below 1 us that causes the most events. */
Burden burden_short_period(const Scenario *scenario);

/* Estimates the seconds for storing what the figures show of one run; world_seconds() leaves them out. */
double burden_drawn_seconds(const Scenario *scenario);

/* ---- shared by estimate.c and burden.c ---- */

/* Estimates the number of failures and repairs that a run plans, and keeps the section with the most in *largest. */
double burden_changes(const Scenario *scenario, const RunSize *run, Burden *largest);

/* Estimates the events of timers and failures that are not messages of the protocol or the overlay, and keeps the
 * short period with the most events in *shortest. */
double burden_other_events(const Scenario *scenario, const RunSize *run, Burden *shortest);

RunSize estimate_size(const Scenario *scenario);

/* A pruned tree repeats a graft every `period` ns until its confirmation arrives. */
typedef struct {
    double period, all, in_flight;
} GraftRepeats;

GraftRepeats estimate_graft_repeats(const Scenario *scenario, const RunSize *run);

/* Returns the value of a key, or 0 if the key is missing.  Times are in ns, sizes in bytes.  For a distribution,
 * returns its mean. */
double estimate_value(const Part *part, const char *key);

/* Estimates the length of a run from time 0 on. */
double burden_duration_s(const Scenario *scenario);
