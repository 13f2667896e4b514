/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/effect/timers.h"

#include <math.h>

#include "registry/plugins.h"
#include "core/real_timeout.h"

SimTime timer_duration(const Subject *subject, const char *key)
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

    Subject protocol = subject_unnamed(scenario, "protocol");
    *timers = (HeartbeatTimers){ timer_duration(&protocol, HEARTBEAT_KEY), timer_duration(&protocol, TIMEOUT_KEY) };
    return timers->heartbeat > 0 && timers->timeout > 0;
}

/* Sums the means of the timers that detect failures, or have this fact. */
static double sum_timers(const Scenario *scenario, const char *section, KeyFactKind fact)
{
    Subject subject = subject_unnamed(scenario, section);
    if (!subject.part->variant)
        return 0;

    double sum = 0;
    for (const Param *param = subject.part->variant->params; param && param->type; param++) {
        if (!(key_is(param, KEY_DETECTS) || key_is(param, fact)) || !setting_applies(&subject, param))
            continue;

        const void *field = subject_setting(&subject, param->name).field;
        if (param->type == PARAM_DURATION)
            sum += fmax((double)*(const SimTime *)field, 0);
        else if (((const Distribution *)field)->kind != LAW_ABSENT)
            sum += distribution_mean(field);
    }
    return sum;
}

SimTime timers_reaction_time(const Scenario *scenario)
{
    double sum = sum_timers(scenario, "protocol", KEY_WAIT) + sum_timers(scenario, "overlay", KEY_FORMING_PERIOD);
    return (SimTime)fmin(sum, (double)SIM_NEVER / 4);
}

SimTime timers_connection_timeout(const Scenario *scenario)
{
    Subject protocol = subject_unnamed(scenario, "protocol");

    SimTime timeout = scenario->network.connection_timeout;
    const RealTimeout *row;
    for (unsigned i = 0; (row = declared_row(DECLARED_REAL_TIMEOUT, protocol.part->variant, i)); i++)
        if (condition_holds(&protocol, row->when))
            timeout = MIN(timeout, row->timeout);
    return timeout;
}
