/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scenario/defaults/supply.h"
#include "scenario/effect/effects.h"
#include "scenario/effect/phrases.h"
#include "scenario/layers.h"
#include "workload/publish.h"

#define SETTLED (60 * SIM_S) /* a stream that starts so late needs no settling time */

/* ---- the settling time ---- */

static bool forms_structure(const Scenario *scenario)
{
    const Protocol *protocol = scenario_protocol(scenario);
    if (scenario_overlay(scenario)->live)
        return true;
    return protocol && protocol->start && !protocol_has_trait(scenario, TRAIT_LEARNS_NOTHING);
}

static bool publishes_early(const Scenario *scenario)
{
    FOR_PARTS (workload, scenario->workloads) {
        PublishSchedule schedule;
        if (!publish_schedule(workload->variant, workload->config, &schedule) || schedule.first < (double)SETTLED)
            return true;
    }
    return false;
}

static bool needs_settling(const Scenario *scenario, const Ini *setting)
{
    if (!scenario->settle_obstacle || ini_entry(setting, "scenario", NULL, "settle"))
        return false;

    Subject subject = subject_unnamed(scenario, "scenario");
    return setting_applies(&subject, subject_setting(&subject, "settle").param) && forms_structure(scenario) &&
           publishes_early(scenario);
}

HiddenDefaults hidden_defaults_of(const Plan *plan, uint32_t variant)
{
    HiddenDefaults hidden = { 0 };
    if (!plan->layers || plan->variant_count < 2)
        return hidden;

    for (uint32_t p = 0; p < plan->point_count; p++) {
        const Scenario *scenario = plan->scenarios[(size_t)variant * plan->point_count + p];
        g_autoptr(Ini) setting = layers_merge(plan->layers, variant, plan->points[p].values, NULL);
        if (defaults_settle_obstacle(setting))
            hidden.prevents_settling = true;
        else
            hidden.needs_settling |= needs_settling(scenario, setting);
    }
    return hidden;
}
