/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The units in which weights are summed.  Level 0 is Observation.weights, and the others are in Observation.light. */
#pragma once
#include "metric/metric.h"

/* The unit of each level is 2^WEIGHT_STEP times smaller than the one before. */
enum { WEIGHT_STEP = 30, WEIGHT_LEVELS = 1 + G_N_ELEMENTS(((Observation *)0)->light) };

#define WEIGHT_SUM(seen, level, member) (*((level) ? &(seen)->light[(level)-1].member : &(seen)->weights.member))
