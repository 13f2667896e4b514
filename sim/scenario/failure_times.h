/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the keys of the sections [failure NAME] say about their times and amounts, before any run. */
#pragma once
#include "scenario/effect/effects.h"
#include "scenario/stream_times.h"

/* The times that a key of FAILURE_SPAN allows; both are `otherwise` if the kind lacks it. */
WrittenTimes failure_written_times(const Part *failure, const char *key, SimTime otherwise);

bool failure_replays_file(const Part *failure);

typedef struct {
    double least, most; /* NaN if the section sets no amount */
} WrittenAmounts;

/* The values of the keys with KEY_AMOUNT or KEY_ROUGH_AMOUNT, be they counts or shares. */
WrittenAmounts failure_written_amounts(const Part *failure);

/* False only if the subject, a failure, has an amount of 0 or begins after the end of the run. */
bool failure_can_hit(const Subject *subject);

/* Phrases of conditions (effect/facts.c).  Each is false only if no failure of any run can do this. */
bool failures_can_begin_late(const Subject *subject);          /* after the first publication that counts */
bool failures_can_begin_in_stream(const Subject *subject);     /* and by the last one */
bool failures_can_hit_in_stream(const Subject *subject);       /* and have an amount above 0 */
bool failures_can_pass_in_stream(const Subject *subject);      /* and also end by then */
bool failures_can_strike_late(const Subject *subject);         /* first or again, after the first publication */
bool failures_can_precede_publication(const Subject *subject); /* begin after the warm-up, by the last publication */
bool failures_can_stop_striking(const Subject *subject);       /* and also strike for the last time by then */
