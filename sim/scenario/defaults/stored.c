/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/defaults/stored.h"

#include "core/defaults.h"
#include "core/table/json.h"
#include "core/table/members.h"
#include "scenario/defaults/defaults.h"
#include "scenario/defaults/supply.h"
#include "scenario/layers.h"

/* A default of the stored runs that is not the present one. */
typedef struct {
    const Variant *kind; /* NULL for a key that all kinds of the section have */
    const Param *param;
    const char *value; /* interned */
} FormerDefault;

struct StoredValues {
    JsonNode *derived; /* {VARIANT: {POINT: {SECTION TITLE: {KEY: VALUE}}}}; may be NULL */
    GArray *former;    /* array of FormerDefault */
    bool has_same_rules;
    bool ends_abruptly;
};

/* Returns a member that is a text, interned; else NULL. */
static const char *text_of(JsonNode *node, const char *name)
{
    JsonNode *member = json_child(node, name);
    bool is_text = member && json_node_get_value_type(member) == G_TYPE_STRING;
    return is_text ? g_intern_string(json_node_get_string(member)) : NULL;
}

/* ---- loading ---- */

/* Its `param` is NULL if this program lacks the key. */
static FormerDefault former_default(const char *table, const char *key, const char *value)
{
    g_auto(GStrv) words = g_strsplit(table, " ", 2);
    const SectionKind *type = words[0] ? section_kind(words[0]) : NULL;
    FormerDefault former = { .value = g_intern_string(value) };
    if (type && !words[1])
        former.param = params_find(type->params, key);
    else if (type && category_of(words[0]) && (former.kind = category_find(category_of(words[0]), words[1], NULL)))
        former.param = params_find(former.kind->params, key);
    return former;
}

void stored_values_set(StoredValues *stored, const char *table, const char *key, const char *value)
{
    FormerDefault former = former_default(table, key, value);
    g_assert(former.param);
    g_array_append_val(stored->former, former);
}

static void fallbacks_read(StoredValues *stored, const char *table, JsonNode *values)
{
    FOR_MEMBERS (member, members_of_object(json_map(values))) {
        FormerDefault former = former_default(table, member->key, text_of(values, member->key));
        if (former.param && former.value && *former.value && g_strcmp0(former.value, former.param->fallback) != 0)
            g_array_append_val(stored->former, former);
    }
}

StoredValues *stored_values_new(const char *derived, const char *fallbacks, bool has_same_rules)
{
    StoredValues *stored = g_new(StoredValues, 1);
    *stored = (StoredValues){ .derived = derived ? json_from_string(derived, NULL) : NULL,
                              .former = g_array_new(FALSE, FALSE, sizeof(FormerDefault)),
                              .has_same_rules = has_same_rules };

    g_autoptr(JsonNode) root = fallbacks ? json_from_string(fallbacks, NULL) : NULL;
    FOR_MEMBERS (table, members_of_object(json_map(root)))
        fallbacks_read(stored, table->key, table->value);
    return stored;
}

void stored_values_free(StoredValues *stored)
{
    if (!stored)
        return;
    g_clear_pointer(&stored->derived, json_node_unref);
    g_array_unref(stored->former);
    g_free(stored);
}

/* ---- looking up ---- */

StoredRow plan_stored_row(const Plan *plan, uint32_t variant, uint32_t point)
{
    return (StoredRow){ plan->stored, plan->variants[variant], plan->points[point].json };
}

static JsonNode *derived_of(StoredRow row)
{
    return row.values ? json_child(json_child(row.values->derived, row.variant), row.point) : NULL;
}

bool stored_has_same_rules(StoredRow row)
{
    return row.values && row.values->has_same_rules;
}

void stored_values_set_abrupt_end(StoredValues *stored)
{
    stored->ends_abruptly = true;
}

bool stored_ends_abruptly(StoredRow row)
{
    return row.values && row.values->ends_abruptly;
}

bool stored_has_derived(StoredRow row)
{
    return derived_of(row) != NULL;
}

static bool belongs_to(const FormerDefault *former, const Section *section)
{
    Vocabulary words = section_vocabulary(section);
    bool has_kind = !former->kind || former->kind == words.variant || former->kind == words.mesh;
    return has_kind && vocabulary_find(&words, former->param->name) == former->param;
}

static const char *stored_fallback(const StoredValues *stored, const Section *section, const Param *param)
{
    for (guint i = 0; stored && i < stored->former->len; i++) {
        const FormerDefault *former = &g_array_index(stored->former, FormerDefault, i);
        if (former->param == param && (!section || belongs_to(former, section)))
            return former->value;
    }
    return NULL;
}

const char *stored_value(StoredRow row, const Section *section, const Param *param)
{
    const char *derived = text_of(json_child(derived_of(row), section->title), param->name);
    return derived ? derived : stored_fallback(row.values, section, param);
}

const char *stored_argument(StoredRow row, const Param *param)
{
    return stored_fallback(row.values, NULL, param);
}

static void entry_supply(Section *section, const char *key, const char *value)
{
    if (!value || section_entry(section, key))
        return;

    Entry entry = { g_intern_string(key), value, section->line, LAYER_SUPPLIED };
    g_array_append_val(section->entries, entry);
}

static void section_supply(StoredRow row, Section *section)
{
    JsonNode *derived = json_child(derived_of(row), section->title);
    FOR_MEMBERS (member, members_of_object(json_map(derived)))
        entry_supply(section, member->key, text_of(derived, member->key));

    FOR_ITEMS (const FormerDefault, former, row.values->former)
        if (belongs_to(former, section))
            entry_supply(section, former->param->name, former->value);
}

/* `over = auto` only asks for the default, so readers get the transport that the runs had. */
static void remove_auto_transport(Ini *setting)
{
    Section *protocol = ini_section(setting, section_kind("protocol"), NULL);
    if (g_strcmp0(written_value(protocol, "over"), "auto") == 0)
        section_remove(protocol, "over");
}

void stored_values_add(StoredRow row, Ini *setting)
{
    (void)ini_add_implied(setting);
    remove_auto_transport(setting);
    for (guint i = 0; i < setting->sections->len; i++)
        section_supply(row, setting->sections->pdata[i]);
}

/* ---- writing ---- */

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

/* Names the table of a key: "protocol tree" for that of a kind, "protocol" for that of all kinds.  Free the name. */
static char *table_name(const Section *section, const Param *param)
{
    Vocabulary words = section_vocabulary(section);
    if (!words.variant || params_find(section->type->params, param->name) == param)
        return g_strdup(section->kind);

    bool is_of_mesh = words.mesh && params_find(words.variant->params, param->name) != param;
    return g_strjoin(" ", section->kind, is_of_mesh ? words.mesh->name : words.variant->name, NULL);
}

static void fallback_add(JsonObject *all, const char *table, const Param *param, const char *former)
{
    json_object_set_string_member(object_at(all, table), param->name, former ? former : param->fallback);
}

/* Adds the arguments of `latency`, as the keys of a kind of [network]. */
static void arguments_add(JsonObject *all, const Variant *network, StoredRow row)
{
    g_autofree char *table = g_strconcat("network ", network->name, NULL);
    for (const Param *param = network->params; param && param->type; param++)
        if (param->fallback)
            fallback_add(all, table, param, stored_argument(row, param));
}

static void fallbacks_add(JsonObject *all, const Section *section, StoredRow row)
{
    Vocabulary words = section_vocabulary(section);
    g_autoptr(GPtrArray) params = vocabulary_keys(&words);
    FOR_POINTERS (const Param, param, params) {
        if (!param->fallback)
            continue;

        /* What a rule has derived is in plan_supplied_json(). */
        const char *value =
            key_default(param) ? stored_fallback(row.values, section, param) : stored_value(row, section, param);
        g_autofree char *table = table_name(section, param);
        fallback_add(all, table, param, value);
    }
}

char *plan_fallbacks_json(const Plan *plan)
{
    g_autoptr(JsonObject) all = json_object_new();
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (uint32_t i = 0; plan->layers && i < plan->variant_count * plan->point_count; i++) {
        uint32_t variant = i / plan->point_count;
        uint32_t point = i % plan->point_count;
        g_autoptr(Ini) setting = layers_merge(plan->layers, variant, plan->points[point].values, NULL);
        (void)ini_add_implied(setting);

        const Variant *network = plan->scenarios[i]->latency.variant;
        if (network && g_hash_table_add(seen, g_strconcat("latency ", network->name, NULL)))
            arguments_add(all, network, plan_stored_row(plan, variant, point));

        FOR_SECTIONS (section, setting->sections) {
            Vocabulary words = section_vocabulary(section);
            if (g_hash_table_add(seen, g_strdup_printf("%s %p %p", section->kind, (const void *)words.variant,
                                                       (const void *)words.mesh)))
                fallbacks_add(all, section, plan_stored_row(plan, variant, point));
        }
    }

    g_autoptr(JsonNode) root = json_node_init_object(json_node_alloc(), all);
    return json_to_string(root, FALSE);
}

/* ---- keys that had other names ---- */

static void key_rename(Section *section, const char *then, const char *now)
{
    if (!section_entry(section, then) || section_param(section, then))
        return;

    /* The former name won over the present one. */
    section_remove(section, now);
    section_entry(section, then)->key = now;
}

static void keys_rename(Ini *text)
{
    static const struct {
        const char *section, *then, *now;
    } renamed[] = { { "failure", "budget", "fraction" }, { "zmq", "process", "processes" } };

    FOR_POINTERS (Section, section, text->sections)
        for (size_t i = 0; section->type && i < G_N_ELEMENTS(renamed); i++)
            if (g_str_equal(section->kind, renamed[i].section))
                key_rename(section, renamed[i].then, renamed[i].now);
}

Layers *stored_layers_read(Ini *file, const char *const *overrides, Faults *faults)
{
    keys_rename(file);
    Layers *layers = layers_read(file, overrides, faults);

    /* The axes keep their names, which the stored points have. */
    keys_rename(layers->swept);
    keys_rename(layers->sets);
    for (guint i = 0; i < layers->of_variants->len; i++)
        keys_rename(layers->of_variants->pdata[i]);
    for (guint i = 0; i < layers->of_cases->len; i++)
        keys_rename(layers->of_cases->pdata[i]);
    return layers;
}

/* ---- drains ---- */

static gpointer run_key(const Plan *plan, uint32_t scenario, uint32_t replication)
{
    return GSIZE_TO_POINTER((gsize)replication * plan->variant_count * plan->point_count + scenario);
}

void plan_remember_drain(Plan *plan, uint32_t scenario, uint32_t replication, SimTime drain)
{
    if (!plan->known_drains)
        plan->known_drains = g_hash_table_new_full(NULL, NULL, NULL, g_free);

    g_hash_table_insert(plan->known_drains, run_key(plan, scenario, replication), g_memdup2(&drain, sizeof drain));
}

SimTime plan_known_drain(const Plan *plan, uint32_t scenario, uint32_t replication)
{
    gpointer run = run_key(plan, scenario, replication);
    const SimTime *drain = plan->known_drains ? g_hash_table_lookup(plan->known_drains, run) : NULL;
    return drain ? *drain : -1;
}

SimTime plan_foreign_drain(const Plan *plan, uint32_t scenario, uint32_t replication)
{
    return plan->stored && !plan->stored->has_same_rules ? plan_known_drain(plan, scenario, replication) : -1;
}
