/* SPDX-License-Identifier: GPL-3.0-or-later */
/* More functions that plan() of a built-in failure may call, mainly for overlays whose links are not known before the
 * run. */
#pragma once
#include "failure/failure.h"

/* From now on, failure_overlay() and failure_tree() describe the links that a dynamic overlay has just before the time
 * `at`.  To find them, the run is simulated up to this time in advance.  A static overlay stays as it is. */
void failure_look_at(FailureScope *scope, SimTime at);

/* Returns `count`, or 0 if `at` is after the end of the run.  The metrics of a failure tell what happened within it. */
static inline double failure_count_in_run(const FailureScope *scope, SimTime at, double count)
{
    return at <= failure_end(scope) ? count : 0;
}

/* Links that fail and recover repeatedly. */
typedef struct {
    Distribution up, down;
    double fraction;   /* share of the links that do so */
    SimTime at, until; /* no link fails before `at` or after `until`; `until` is -1 if there is no end */
} Flapping;

/* Lets pairs of nodes flap without a plan: whether a pair is down is a function of the seed, the pair and the time.
 * `flapping` must stay valid during the run. */
void failure_flap_pairs(FailureScope *scope, const Flapping *flapping);

/* Returns the name or number of a node's site; NULL if the network has no sites. */
const char *failure_site(const FailureScope *scope, NodeId node);

/* With a node table, returns the name of a node's place even if the node has a name; else NULL. */
const char *failure_table_place(const FailureScope *scope, NodeId node);

/* From now on, Disturbance.factor of this section applies only once between two affected nodes. */
void failure_scale_once(FailureScope *scope);

/* Adds a remark to the result.  `text` continues "the failure 'NAME' ". */
void failure_remark(FailureScope *scope, const char *text);
