/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/effect/timers.h"

#include <math.h>

#include "registry/plugins.h"
#include "scenario/effect/effects.h"

/* Returns -1 if the section has no such duration, or if it has no effect. */
static SimTime duration_of(const Subject *subject, const char *key)
{
    Setting setting = subject_setting(subject, key);
    if (!setting.param || setting.param->type != PARAM_DURATION || !setting_applies(subject, setting.param))
        return -1;
    return *(const SimTime *)setting.field;
}

bool heartbeat_timers_find(const Scenario *scenario, HeartbeatTimers *timers)
{
    /* The keys of a plug-in can mean anything, unless it says that it detects failures. */
    const Variant *kind = scenario->protocol.variant;
    if (!kind || (registry_is_added(kind) && !scenario_protocol(scenario)->detects))
        return false;

    Subject protocol;
    (void)subject_unnamed(scenario, "protocol", &protocol);
    *timers = (HeartbeatTimers){ duration_of(&protocol, HEARTBEAT_KEY), duration_of(&protocol, TIMEOUT_KEY) };
    return timers->heartbeat > 0 && timers->timeout > 0;
}

uint32_t store_periods_covering(const Scenario *scenario, const Param *store, SimTime time)
{
    const char *key = key_fact_value(store, KEY_COUNTS_PERIODS);
    if (!key)
        return 0;

    Subject protocol;
    (void)subject_unnamed(scenario, "protocol", &protocol);
    SimTime period = duration_of(&protocol, key);
    return period > 0 ? (uint32_t)fmin(ceil((double)time / (double)period), store->max) : 0;
}
