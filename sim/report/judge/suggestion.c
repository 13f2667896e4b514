/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Suggests the newest defaults, if they would change something. */
#include "report/format/notice.h"
#include "report/stored/settings.h"
#include "report/stored/supplied.h"
#include "scenario/defaults/defaults.h"
#include "scenario/edit.h"

static bool newest_would_change(const Plan *plan, const Samples *samples, uint32_t variant, uint32_t point)
{
    const Scenario *scenario = plan->scenarios[variant * plan->point_count + point];
    unsigned set = settings_defaults(&scenario->settings);
    int v = samples_find(samples->variants, plan->variants[variant]);
    int p = samples_find(samples->points, plan->points[point].json);
    if (v < 0 || p < 0 || set == DEFAULTS_NEWEST)
        return false;

    /* The first set needs no key, so a scenario that names it has declined the others. */
    if (set == 1 && settings_entry(settings_of(samples, (guint)v, (guint)p), "scenario", "defaults"))
        return false;

    /* Every scenario gets values for [scenario], even if the start and the end of its runs do not matter. */
    bool length_matters = samples_value(samples, (guint)v, (guint)p, "control_messages") > 0;

    g_autoptr(Edited) newest = plan_edit(plan, variant, point, &EDIT_NEWEST_DEFAULTS, 1);
    for (guint i = 0; newest->scenario && i < newest->scenario->supplied->len; i++) {
        const Supplied *one = &g_array_index(newest->scenario->supplied, Supplied, i);
        const char *current = scenario_supplied(scenario, one->section, one->name, one->param->name);
        if (one->value != current && (length_matters || !g_str_equal(one->section, "scenario")))
            return true;
    }
    return false;
}

void notices_suggest_defaults(const Plan *plan, const Samples *samples, GPtrArray *notices)
{
    for (uint32_t i = 0; i < plan->variant_count * plan->point_count; i++) {
        if (!newest_would_change(plan, samples, i / plan->point_count, i % plan->point_count))
            continue;

        notices_add(notices, NOTICE_NOTE,
                    "add defaults = %d to [scenario]: timers and run length then adapt, random failures leave the "
                    "source up, and costs leave out idle time.",
                    DEFAULTS_NEWEST);
        return;
    }
}
