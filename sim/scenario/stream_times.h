/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a scenario says about the times of its publications, before any run. */
#pragma once
#include "scenario/scenario.h"

/* A run measures the utilization only of a stream that has this length. */
#define LONG_STREAM_TIME (2 * SIM_S)
#define LONG_STREAM_PUBLICATIONS 5

typedef struct {
    SimTime earliest, latest; /* scenario times */
} WrittenTimes;

/* All publications are within these times. */
WrittenTimes stream_times(const Scenario *scenario);

/* False only if no run has a stream of that length. */
bool stream_can_be_long(const Scenario *scenario);
