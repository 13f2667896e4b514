/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The timers of a protocol: those that detect failures by missing heartbeats, and those that empty a store. */
#pragma once
#include "scenario/scenario.h"

#define HEARTBEAT_KEY "heartbeat"
#define TIMEOUT_KEY "timeout"

typedef struct {
    SimTime heartbeat, timeout;
} HeartbeatTimers;

/* Finds the values of [protocol].  Returns false if the protocol has no such timers, or does not use them. */
bool heartbeat_timers_find(const Scenario *scenario, HeartbeatTimers *timers);

/* `store` is a key of [protocol].  Returns how many of its periods cover `time`, but at most its largest value.  Returns
 * 0 if it does not count periods (KEY_COUNTS_PERIODS). */
uint32_t store_periods_covering(const Scenario *scenario, const Param *store, SimTime time);
