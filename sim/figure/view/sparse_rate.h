/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides which steps of a rate are averaged.  With few completions per step, a steady rate would jump up and down.
 * But a mean across a gap would show completions at a time at which no run has any. */
#pragma once
#include <stdbool.h>

typedef struct {
    double count;    /* of the completions, as a mean over the runs */
    bool has_change; /* a failure starts or ends in this step */
    bool is_due;     /* a publication is due in this step, if the stream is steady */
    bool in_gap;     /* a result: this step is averaged only with others of its gap */
    bool begins;     /* a result: this step is not averaged with the previous one */
} RateStep;

/* Sets `in_gap` where no run has a completion for over three times the usual gap before the first failure. */
void sparse_rate_mark_gaps(RateStep *steps, int count);

/* Sets `begins`, or returns false if the steps need no joining.  A gap, an outage and a burst keep their own steps. */
bool sparse_rate_join(RateStep *steps, int count);

/* Sets `begins` for the deliveries of a slow stream, so that each part covers whole intervals, and at least `joined`
 * steps where it can.  Needs `is_due`; `interval` is in steps. */
void sparse_rate_join_stream(RateStep *steps, int count, double interval, int joined);
