/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/changed.h"

#include "core/error.h"
#include "scenario/make.h"

static void change_apply(Ini *setting, const KeyChange *change)
{
    Section wanted = ini_describe(setting, change->section, NULL, 0);
    Section *section = ini_section(setting, wanted.type, NULL);
    if (!section) section = ini_add(setting, &wanted);
    Entry entry = { change->key, change->value, 0, LAYER_SET }, *old = section_entry(section, change->key);
    if (old) *old = entry;
    else g_array_append_val(section->entries, entry);
    g_autofree char *path = g_strconcat(change->section, ".", change->key, NULL);
    for (guint i = 0; i < setting->sections->len; i++) {        /* sets of nodes follow */
        const Section *set = setting->sections->pdata[i];
        Entry *own = section_borrows(set->type) ? section_entry(set, path) : NULL;
        if (own) *own = (Entry){ own->key, change->value, 0, LAYER_SET };
    }
}

ChangedScenario *scenario_changed(const Plan *plan, uint32_t variant, uint32_t point, const KeyChange *changes,
                                  size_t count, GError **error)
{
    Faults *faults = faults_new(plan->path);
    g_autofree char *directory = g_path_get_dirname(plan->path);
    g_autoptr(Ini) setting = layers_merge(plan->layers, variant, plan->points[point].values, faults);
    for (size_t i = 0; i < count; i++) change_apply(setting, &changes[i]);
    g_autoptr(ChangedScenario) changed = g_new(ChangedScenario, 1);
    changed->parts = parts_new(faults);
    changed->scenario = scenario_make(setting, changed->parts, faults, directory);
    g_autofree char *errors = faults_count(faults) ? faults_text(faults) : NULL;
    faults_free(faults);
    if (errors) return error_set(error, SIM_ERROR_SCENARIO, "%s", errors), NULL;
    return g_steal_pointer(&changed);
}

void changed_scenario_free(ChangedScenario *changed)
{
    scenario_free(changed->scenario);
    parts_free(changed->parts);
    g_free(changed);
}
