/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Estimates the work of the communication models: their processes, calls and messages. */
#pragma once
#include "world/estimate/burden.h"

/* Returns the CPU time of one run, s. */
double messaging_seconds(const Scenario *scenario, const RunSize *run);

/* Returns the memory that a run needs at least, and keeps its largest part in *largest.  A sender that may block does
 * not count, because a high estimate would refuse a scenario that fits. */
double messaging_bytes(const Scenario *scenario, const RunSize *run, Burden *largest);
