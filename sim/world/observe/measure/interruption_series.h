/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The series missed_share and late_share, whose area is the interruption.
 *
 * The shares of a publication hold until the next one is due, and a step has their mean over time.  The first and the
 * last step end with the stream. */
#pragma once
#include "world/observe/measure/timeliness.h"
#include "world/observe/recorder.h"

/* Of one stream.  Set `from` and `until` to the time of its first publication, and the rest to 0. */
typedef struct {
    SimTime from, until;                             /* the time that the publications so far cover */
    OnTime pending;                                  /* the sum of the publications that were due at `until` */
    double missed[SERIES_STEPS], late[SERIES_STEPS]; /* the integrals of the shares, ns */
    uint32_t step;                                   /* the last one that was changed */
} InterruptionSeries;

/* Adds the next publication of the stream.  Its successor is due at `next`. */
void interruption_series_add(const World *world, InterruptionSeries *series, OnTime counts, SimTime next);

/* Adds both series to the result. */
void interruption_series_report(World *world, const InterruptionSeries *series);
