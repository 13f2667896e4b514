/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The remaining length of a period that is already running when the simulation starts,
 * for example the time until a node fails for the first time.
 *
 * A long period is more likely to be running than a short one, and a random part of it has already passed.  With
 * such a first period, the simulation starts in its steady state.
 *
 * Source: D. R. Cox, "Renewal Theory", 1962, chapter 5 (forward recurrence time).
 */
#pragma once
#include "core/distribution.h"

/* True if the mean of the distribution is finite and above 0.  The functions below require this. */
bool residual_exists(const Distribution *law);

/* Draws the remaining length of a period, from 0 to 2^62 ns.  Takes exactly two random numbers from the stream. */
SimTime residual_time(const Distribution *law, Random *random);

/* The two parts of a running period, in ns. */
typedef struct {
    SimTime age, rest;
} RunningPeriod;

/* Like residual_time(), but also returns the part that has passed (backward recurrence time). */
RunningPeriod residual_period(const Distribution *law, Random *random);
