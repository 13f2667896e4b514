/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/defaults/defaults.h"

#include <json-glib/json-glib.h>

const char *scenario_supplied(const Scenario *scenario, const char *section, const char *name, const char *key)
{
    for (guint i = 0; i < scenario->supplied->len; i++) {
        const Supplied *one = &g_array_index(scenario->supplied, Supplied, i);
        if (g_str_equal(one->param->name, key) && g_str_equal(one->section, section) && g_strcmp0(one->name, name) == 0)
            return one->value;
    }
    return NULL;
}

char *scenario_supplied_text(const Scenario *scenario)
{
    GString *text = g_string_new("");
    for (guint i = 0; i < scenario->supplied->len; i++) {
        const Supplied *one = &g_array_index(scenario->supplied, Supplied, i);
        g_autofree char *section = g_strjoin(".", one->section, one->name, NULL);
        g_string_append_printf(text, "%s.%s = %s\n", section, one->param->name, one->value);
    }
    return g_string_free(text, FALSE);
}

/* Returns a member that is an object, and adds it if it is missing. */
static JsonObject *object_at(JsonObject *parent, const char *name)
{
    if (!json_object_has_member(parent, name))
        json_object_set_object_member(parent, name, json_object_new());
    return json_object_get_object_member(parent, name);
}

char *plan_supplied_json(const Plan *plan)
{
    g_autoptr(JsonObject) all = json_object_new();
    for (uint32_t s = 0; plan->scenarios[s]; s++) {
        const GArray *supplied = plan->scenarios[s]->supplied;
        for (guint i = 0; supplied && i < supplied->len; i++) {
            const Supplied *one = &g_array_index(supplied, Supplied, i);
            g_autofree char *title = g_strjoin(" ", one->section, one->name, NULL);
            JsonObject *variant = object_at(all, plan->variants[s / plan->point_count]);
            JsonObject *point = object_at(variant, plan->points[s % plan->point_count].json);
            json_object_set_string_member(object_at(point, title), one->param->name, one->value);
        }
    }

    g_autoptr(JsonNode) root = json_node_init_object(json_node_alloc(), all);
    return json_object_get_size(all) ? json_to_string(root, FALSE) : NULL;
}
