/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/parents.h"

#include "scenario/effect/effects.h"
#include "scenario/effect/root.h"
#include "scenario/node_names.h"

static uint32_t count_of(const Part *overlay, const Param *key)
{
    return G_STRUCT_MEMBER(uint32_t, overlay->config, key->offset);
}

const Param *several_parents_key(const Part *overlay)
{
    const Param *key = overlay->config ? kind_key_with(overlay->variant, KEY_PARENTS) : NULL;
    return key && count_of(overlay, key) > 1 ? key : NULL;
}

uint32_t scenario_parents(const Scenario *scenario)
{
    const Param *key = several_parents_key(&scenario->overlay);
    if (!key)
        return 1;

    Subject overlay = subject_unnamed(scenario, "overlay");
    return setting_applies(&overlay, key) ? count_of(&scenario->overlay, key) : 1;
}

bool scenario_is_directed(const Scenario *scenario)
{
    const OverlayFile *file = scenario_file(scenario);
    return (file && file->directed) || several_parents_key(&scenario->overlay);
}

void parents_check(const Scenario *scenario, const Keys *keys)
{
    const Param *key = several_parents_key(&scenario->mesh);
    if (key)
        keys_fault(keys, key->name,
                   "not supported with '%s', which uses the links of its mesh in both directions; use kind = %s, or "
                   "remove this key",
                   scenario->overlay.variant->name, scenario->mesh.variant->name);

    key = several_parents_key(&scenario->overlay);
    g_autofree char *obstacle = key ? root_source_obstacle(scenario) : NULL;
    if (obstacle)
        keys_fault(keys, key->name, "with several parents, only the root can publish, but %s", obstacle);
}
