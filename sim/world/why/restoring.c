/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/restoring.h"

#include "scenario/effect/effects.h"

/* True if a node may lose a route that works again later. */
static bool has_passing_failure(const Subject *subject)
{
    const Scenario *scenario = subject->scenario;
    for (guint i = 0; i < scenario->failures->len; i++)
        if (part_has_trait(scenario, scenario->failures->pdata[i], TRAIT_KEEPS_STRIKING))
            return true;
    return condition_holds(subject, "nodes restart or failure.until is set or failure.recover-after is set or "
                                    "a failure delays messages");
}

bool restoring_remedy(const Scenario *scenario, Edit *remedy)
{
    Subject protocol = subject_unnamed(scenario, "protocol");
    if (!has_passing_failure(&protocol))
        return false;

    for (const Param *param = protocol.part->variant->params; param && param->type; param++) {
        const char *value = key_fact_value(param, KEY_RESTORES);
        g_autofree char *is_off = g_strconcat(param->name, " is not set", NULL);
        if (value && setting_applies(&protocol, param) && condition_holds(&protocol, is_off)) {
            *remedy = (Edit){ .section = "protocol", .key = param->name, .value = value };
            return true;
        }
    }
    return false;
}
