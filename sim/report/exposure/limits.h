/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A limit is a hazard only if some run has reached half of it. */
#pragma once
#include "report/exposure/exposure.h"

/* True if the key is a limit, and the stored metrics show that all runs stayed far from this value. */
bool limit_is_far(const RunSet *runs, const Section *section, const Param *param, const char *text);

/* The same for a limit on a time metric, in its unit. */
bool time_limit_is_far(const RunSet *runs, const char *metric, double limit);

/* The same for the time that a run leaves to its last publication. */
bool end_is_far(const RunSet *runs);

/* The same for the deadline of publications; true if there is none. */
bool deadline_is_far(const RunSet *runs);

/* ---- calls and messages; these are false for a setting with publications ---- */

/* True if 99 % of them took at most half of the shortest timeout or lifetime in every run, and no time kept growing. */
bool timeouts_are_far(const RunSet *runs);

/* True if most calls found their server free in every run, and half of them took at most half of the shortest timeout.
 * Late calls are then late by themselves, and their repetitions do not swamp a server. */
bool servers_are_idle(const RunSet *runs);

/* True if the servers are idle in this sense, or 99 % took at most a quarter of the shortest timeout. */
bool queues_have_room(const RunSet *runs);

/* At a busy server, a few long queues decide a high percentile.  Returns the runs that a near limit on it needs, or 0. */
double runs_for_busy_tail(const RunSet *runs, const char *metric, double limit);
