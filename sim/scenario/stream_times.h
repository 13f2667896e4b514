/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a scenario says about its publications and their times, before any run. */
#pragma once
#include "scenario/scenario.h"

/* A run measures the utilization only of a stream that has this length. */
#define LONG_STREAM_TIME (2 * SIM_S)
#define LONG_STREAM_PUBLICATIONS 5

typedef struct {
    SimTime earliest, latest; /* scenario times */
} WrittenTimes;

/* The end of every run; SIM_NEVER if only the run finds it. */
SimTime scenario_fixed_end(const Scenario *scenario);

/* All publications are within these times. */
WrittenTimes stream_times(const Scenario *scenario);

/* False only if no run has a stream of that length. */
bool stream_can_be_long(const Scenario *scenario);

/* Each is false only if no run can do this. */
bool stream_can_begin(const Scenario *scenario);          /* make a publication */
bool stream_can_begin_in_group(const Scenario *scenario); /* make one to a [group NAME] */

/* False only if this workload makes no publication in any run. */
bool workload_can_publish(const Scenario *scenario, const Part *workload);
