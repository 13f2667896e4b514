/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/defaults/stored.h"

#include <json-glib/json-glib.h>

#include "scenario/defaults/defaults.h"
#include "scenario/edit.h"

/* ---- supplied values ---- */

/* Returns a member that is an object; NULL if `parent` is NULL or has no such member. */
static JsonObject *object_in(JsonObject *parent, const char *name)
{
    JsonNode *member = parent ? json_object_get_member(parent, name) : NULL;
    return member && JSON_NODE_HOLDS_OBJECT(member) ? json_node_get_object(member) : NULL;
}

static void section_add(Ini *values, const char *title, JsonObject *keys)
{
    g_auto(GStrv) words = g_strsplit(title, " ", 2);
    if (!words[0] || !keys)
        return;
    Section described = ini_describe(values, words[0], words[1], 1);
    if (!described.type)
        return;

    Section *section = ini_add(values, &described);
    g_autoptr(GList) names = json_object_get_members(keys);
    for (const GList *name = names; name; name = name->next) {
        JsonNode *value = json_object_get_member(keys, name->data);
        if (!JSON_NODE_HOLDS_VALUE(value) || json_node_get_value_type(value) != G_TYPE_STRING)
            continue;

        Entry entry = { g_string_chunk_insert_const(values->strings, name->data),
                        g_string_chunk_insert_const(values->strings, json_node_get_string(value)), 1, LAYER_SUPPLIED };
        g_array_append_val(section->entries, entry);
    }
}

/* `sections` is {SECTION: {KEY: VALUE}}, or NULL. */
static Ini *values_read(JsonObject *sections)
{
    Ini *values = ini_new();
    g_autoptr(GList) titles = sections ? json_object_get_members(sections) : NULL;
    for (const GList *title = titles; title; title = title->next)
        section_add(values, title->data, object_in(sections, title->data));
    return values;
}

static void join_add(Ini *values, const char *join)
{
    Section described = ini_describe(values, "overlay", NULL, 1);
    Section *overlay = ini_section(values, described.type, NULL);
    if (!overlay)
        overlay = ini_add(values, &described);

    Entry entry = { "join", g_string_chunk_insert_const(values->strings, join), 1, LAYER_SUPPLIED };
    g_array_append_val(overlay->entries, entry);
}

bool plan_use_stored_defaults(Plan *plan, const char *json, const char *join, GError **error)
{
    g_assert(!plan->stored_defaults);

    g_autofree char *present = plan_supplied_json(plan);
    if (!join && g_strcmp0(json, present) == 0)
        return true;

    g_autoptr(JsonNode) root = json ? json_from_string(json, NULL) : NULL;
    JsonObject *all = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
    plan->stored_defaults = g_ptr_array_new_with_free_func((GDestroyNotify)ini_free);

    for (uint32_t i = 0; plan->scenarios[i]; i++) {
        uint32_t variant = i / plan->point_count;
        uint32_t point = i % plan->point_count;
        JsonObject *sections = object_in(object_in(all, plan->variants[variant]), plan->points[point].json);
        Ini *values = values_read(sections);
        if (join)
            join_add(values, join);
        g_ptr_array_add(plan->stored_defaults, values);

        g_autoptr(Edited) edited = plan_edit_stored(plan, variant, point, NULL, 0);
        if (!edited_check(edited, error))
            return false;
        scenario_free(plan->scenarios[i]);
        plan->scenarios[i] = g_steal_pointer(&edited->scenario);
    }
    return true;
}

const Ini *stored_defaults_of(const Plan *plan, uint32_t variant, uint32_t point)
{
    return plan->stored_defaults ? plan->stored_defaults->pdata[variant * plan->point_count + point] : NULL;
}

/* ---- drains ---- */

typedef struct {
    gint64 run; /* the key; must be the first member */
    SimTime drain;
} KnownDrain;

static gint64 run_key(const Plan *plan, uint32_t scenario, uint32_t replication)
{
    return (gint64)replication * plan->variant_count * plan->point_count + scenario;
}

void plan_remember_drain(Plan *plan, uint32_t scenario, uint32_t replication, SimTime drain)
{
    if (!plan->known_drains)
        plan->known_drains = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);

    KnownDrain known = { run_key(plan, scenario, replication), drain };
    g_hash_table_add(plan->known_drains, g_memdup2(&known, sizeof known));
}

SimTime plan_known_drain(const Plan *plan, uint32_t scenario, uint32_t replication)
{
    gint64 run = run_key(plan, scenario, replication);
    const KnownDrain *known = plan->known_drains ? g_hash_table_lookup(plan->known_drains, &run) : NULL;
    return known ? known->drain : -1;
}
