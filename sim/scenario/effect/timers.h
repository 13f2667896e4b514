/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The timers of a protocol: those that detect failures by missing heartbeats, and those for which a repair waits. */
#pragma once
#include "scenario/effect/effects.h"

#define HEARTBEAT_KEY "heartbeat"
#define TIMEOUT_KEY "timeout"

typedef struct {
    SimTime heartbeat, timeout;
} HeartbeatTimers;

/* Finds the values of [protocol].  Returns false if the protocol has no such timers, or does not use them. */
bool heartbeat_timers_find(const Scenario *scenario, HeartbeatTimers *timers);

/* Returns -1 if the section has no such duration, or if it has no effect. */
SimTime timer_duration(const Subject *subject, const char *key);

/* Returns about how long the nodes need to notice a failure and to act on it: the sum of their declared timers. */
SimTime timers_reaction_time(const Scenario *scenario);

/* Returns [network] connection-timeout, or the shorter time of the protocol's real system (core/real_timeout.h). */
SimTime timers_connection_timeout(const Scenario *scenario);
