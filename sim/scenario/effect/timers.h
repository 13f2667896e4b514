/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The timers of a protocol that detects failures by missing heartbeats. */
#pragma once
#include "scenario/scenario.h"

#define HEARTBEAT_KEY "heartbeat"
#define TIMEOUT_KEY "timeout"

typedef struct {
    SimTime heartbeat, timeout;
} HeartbeatTimers;

/* Finds the values of [protocol].  Returns false if the protocol has no such timers, or does not use them. */
bool heartbeat_timers_find(const Scenario *scenario, HeartbeatTimers *timers);
