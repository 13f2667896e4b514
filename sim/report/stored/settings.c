/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/settings.h"

#include <string.h>

#include "core/fault.h"
#include "core/hash.h"
#include "core/strv.h"
#include "core/table/json.h"
#include "core/units.h"
#include "experiment/database/old_defaults.h"
#include "experiment/meta.h"
#include "report/stored/ignored_keys.h"
#include "report/stored/joined.h"
#include "scenario/differences.h"
#include "scenario/layers.h"
#include "scenario/look.h"
#include "scenario/own/own.h"
#include "scenario/sets/tiers.h"

typedef struct StoredSettings {
    Layers *layers;        /* has one more variant than the file: an empty one, for names that the file lacks */
    GHashTable *variants;  /* name of a variant → its index in the layers */
    GHashTable *spellings; /* spelling_key() → the value as [sweep] writes it */
    GHashTable *cache;     /* description of a request → its answer (Ini *) */
    GHashTable *rows;      /* variant and point (guint64) → the answer of settings_of() */
    StoredValues *values;  /* of the keys that the scenario does not write */
    Owner *owner;
} StoredSettings;

/* ---- reading ---- */

static char *spelling_key(const char *path, double number)
{
    g_autofree char *digits = format_number(number);
    return g_strconcat(path, "=", digits, NULL);
}

/* Maps numeric sweep values to their spelling in the scenario, because the results store "20 %" as the number 0.2. */
static GHashTable *index_spellings(const Axis *axes)
{
    GHashTable *spellings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (const Axis *axis = axes; axis->key; axis++) {
        for (char **value = axis->values; *value; value++) {
            double number;
            Unit unit;
            if (look_value(*value, &number, &unit))
                g_hash_table_insert(spellings, spelling_key(axis->key, number), *value);
        }
    }
    return spellings;
}

static char **all_overrides(sqlite3 *db, char *const *added)
{
    g_auto(GStrv) lines = meta_overrides(db);
    g_autoptr(GStrvBuilder) all = g_strv_builder_new();
    strv_builder_add_all(all, lines);
    if (added)
        strv_builder_add_all(all, added);

    return g_strv_builder_end(all);
}

void settings_load(Samples *samples, char *const *overrides)
{
    settings_unload(samples);

    /* The scenario was valid when it ran.  An error now, such as a missing plug-in, must not keep its results closed. */
    g_autoptr(Faults) ignored = faults_of_stored("");
    Ini *file = ini_parse(samples->text, strlen(samples->text), ignored);
    if (file && !faults_count(ignored))
        ratios_declare(file);
    g_auto(GStrv) sets = all_overrides(samples->db, overrides);
    Layers *layers = stored_layers_read(file ? file : ini_new(), (const char *const *)sets, ignored);
    g_ptr_array_add(layers->of_variants, ini_new());
    layers_unify_spellings(layers);
    joined_read_origins(samples->db, layers);

    Owner *owner = owner_new();
    StoredSettings *stored = owner_alloc(owner, StoredSettings, 1);
    stored->owner = owner;
    stored->layers = owner_take_with(owner, layers, (GDestroyNotify)layers_free);
    stored->values = owner_take_with(owner, database_values(samples->db), (GDestroyNotify)stored_values_free);
    stored->variants = owner_take(owner, g_hash_table_new(g_str_hash, g_str_equal));
    stored->spellings = owner_take(owner, index_spellings(layers->axes));
    stored->rows = owner_take(owner, g_hash_table_new_full(hash_u64, g_int64_equal, g_free, (GDestroyNotify)ini_free));
    stored->cache = owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)ini_free));
    for (guint v = 0; layers->variants[v]; v++)
        g_hash_table_insert(stored->variants, layers->variants[v], GUINT_TO_POINTER(v));
    samples->settings = stored;
}

void settings_unload(Samples *samples)
{
    StoredSettings *stored = g_steal_pointer(&samples->settings);
    if (stored)
        owner_free(stored->owner);
}

/* ---- one variant at one sweep point ---- */

/* The value of a swept key at a stored point, which is a JSON object or NULL.  The text belongs to the layers. */
static char *swept_value(const StoredSettings *stored, JsonNode *point, const Axis *axis)
{
    JsonNode *member = json_child(point, axis->key);
    if (!member || !JSON_NODE_HOLDS_VALUE(member))
        return axis->values[0];

    GStringChunk *strings = stored->layers->swept->strings;
    if (json_node_get_value_type(member) == G_TYPE_STRING)
        return g_string_chunk_insert_const(strings, json_node_get_string(member));

    g_autofree char *key = spelling_key(axis->key, json_node_get_double(member));
    g_autofree char *digits = format_number(json_node_get_double(member));
    char *written = g_hash_table_lookup(stored->spellings, key);
    return written ? written : g_string_chunk_insert_const(strings, digits);
}

/* Removes the keys that the runs have ignored, because the section has another that wins. */
static void remove_ignored(Section *section)
{
    for (guint i = section_entry(section, "kind") ? section->entries->len : 0; i-- > 0;)
        if (layers_winner_over(section, g_array_index(section->entries, Entry, i).key))
            g_array_remove_index(section->entries, i);
}

static Ini *merge(const StoredSettings *stored, const char *variant, const char *point)
{
    const Layers *layers = stored->layers;
    gpointer index;
    if (!g_hash_table_lookup_extended(stored->variants, variant, NULL, &index))
        index = GUINT_TO_POINTER(layers->of_variants->len - 1);

    g_autoptr(JsonNode) json = json_from_string(*point ? point : "{}", NULL);
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    for (const Axis *axis = layers->axes; axis->key; axis++)
        g_ptr_array_add(values, swept_value(stored, json, axis));

    Ini *merged = layers_merge(layers, GPOINTER_TO_UINT(index), (char *const *)values->pdata, NULL);
    for (guint i = 0; i < merged->sections->len; i++)
        remove_ignored(merged->sections->pdata[i]);
    stored_values_add((StoredRow){ stored->values, variant, point }, merged);
    return merged;
}

static const Ini *remember(const Samples *samples, const char *request, Ini *answer)
{
    g_hash_table_insert(samples->settings->cache, g_strdup(request), answer);
    return answer;
}

const Ini *settings_of(const Samples *samples, RowId row)
{
    g_assert(row.variant < samples->variants->len && row.point < samples->points->len);
    guint64 key = (guint64)row.variant << 32 | row.point;
    Ini *merged = g_hash_table_lookup(samples->settings->rows, &key);
    if (!merged) {
        merged = merge(samples->settings, samples_variant(samples, row.variant), samples_point(samples, row.point));
        g_hash_table_insert(samples->settings->rows, g_memdup2(&key, sizeof key), merged);
    }
    return merged;
}

const VariantPhrases *variant_phrases(const Samples *samples, guint variant)
{
    if (!samples->descriptions) {
        g_autofree char *json = database_meta(samples->db, META_PHRASES);
        ((Samples *)samples)->descriptions = owner_take(samples->owner, phrases_parse(json));
    }
    return g_hash_table_lookup(samples->descriptions, samples_variant(samples, variant));
}

bool variant_ignores(const Samples *samples, guint variant, const char *section, const char *key)
{
    const VariantPhrases *all = variant_phrases(samples, variant);
    g_autofree char *path = g_strconcat(section, ".", key, NULL);
    return all && g_hash_table_contains(all->idle, path);
}

const Ini *settings_in_effect(const Samples *samples, RowId row)
{
    const VariantPhrases *all = variant_phrases(samples, row.variant);
    if (!all || !g_hash_table_size(all->idle))
        return settings_of(samples, row);

    g_autofree char *request = g_strdup_printf("in effect %u %u", row.variant, row.point);
    Ini *merged = g_hash_table_lookup(samples->settings->cache, request);
    if (merged)
        return merged;

    merged = merge(samples->settings, samples_variant(samples, row.variant), samples_point(samples, row.point));
    FOR_SECTIONS (section, merged->sections) {
        for (guint i = section->entries->len; i-- > 0;)
            if (variant_ignores(samples, row.variant, section->title, g_array_index(section->entries, Entry, i).key))
                g_array_remove_index(section->entries, i);
    }
    return remember(samples, request, merged);
}

const char *settings_of_experiment(const Samples *samples, const char *key)
{
    g_assert(settings_are_common(key));
    const Ini *settings = g_hash_table_lookup(samples->settings->cache, "experiment");
    if (!settings)
        settings = remember(samples, "experiment", merge(samples->settings, "", ""));
    return settings_value(settings, "scenario", key);
}

bool samples_have_precision(const Samples *samples)
{
    const char *precision = settings_of_experiment(samples, "precision");
    return precision && g_ascii_strcasecmp(precision, "off") != 0;
}

bool samples_have_sockets(const Samples *samples)
{
    FOR_ROWS (row, samples)
        if (g_strcmp0(settings_value(settings_of(samples, row), "scenario", "run-on"), "sockets") == 0)
            return true;

    return false;
}

const Layers *settings_layers(const Samples *samples)
{
    return samples->settings->layers;
}

const Ini *settings_file(const Samples *samples)
{
    return samples->settings->layers->file;
}

/* ---- what several settings share ---- */

static void clear_differences(Ini *shared, const Ini *other)
{
    FOR_SECTIONS (section, shared->sections) {
        const Section *counterpart = ini_section(other, section->type, section->name);
        FOR_ITEMS (Entry, entry, section->entries)
            if (g_strcmp0(entry->value, written_value(counterpart, entry->key)) != 0)
                entry->value = NULL;
    }
}

/* Includes `other` in the settings that `shared` describes.  A key that the earlier ones lack has no shared value. */
static void include(Ini *shared, const Ini *other, bool is_first)
{
    clear_differences(shared, other);

    FOR_SECTIONS (from, other->sections) {
        Section *to = ini_section(shared, from->type, from->name);
        if (!to)
            to = ini_add(shared, from);

        FOR_ENTRIES (written, from) {
            Entry entry = *written;
            if (!is_first)
                entry.value = NULL;
            if (!section_entry(to, entry.key))
                g_array_append_val(to->entries, entry);
        }
    }
}

const Ini *settings_of_variant(const Samples *samples, guint variant)
{
    g_autofree char *request = g_strdup_printf("variant %u", variant);
    const Ini *known = g_hash_table_lookup(samples->settings->cache, request);
    if (known)
        return known;

    Ini *shared = ini_new();
    for (guint p = 0; p < samples->points->len; p++) {
        g_autoptr(Ini) merged = merge(samples->settings, samples_variant(samples, variant), samples_point(samples, p));
        include(shared, merged, p == 0);
    }
    return remember(samples, request, shared);
}

const Ini *settings_shared(const Samples *samples, const GArray *variants)
{
    g_autoptr(GString) request = g_string_new(variants ? "variants" : "all variants");
    for (guint i = 0; variants && i < variants->len; i++)
        g_string_append_printf(request, " %u", g_array_index(variants, guint, i));
    const Ini *known = g_hash_table_lookup(samples->settings->cache, request->str);
    if (known)
        return known;

    Ini *shared = ini_new();
    guint count = variants ? variants->len : samples->variants->len;
    for (guint i = 0; i < count; i++)
        include(shared, settings_of_variant(samples, variants ? g_array_index(variants, guint, i) : i), i == 0);
    return remember(samples, request->str, shared);
}

GArray *settings_differing(const Samples *samples, const GArray *variants)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(SettingDifference));
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    const Ini *first = NULL;
    for (guint i = 0; i < (variants ? variants->len : samples->variants->len); i++) {
        const Ini *settings = settings_of_variant(samples, variants ? g_array_index(variants, guint, i) : i);
        first = first ? first : settings;

        g_autoptr(GArray) differences = settings_differences(first, settings, MATCH_BY_NAME);
        FOR_ITEMS (const SettingDifference, difference, differences)
            if (g_hash_table_add(seen, g_strjoin(".", difference->section->title, difference->key, NULL)))
                g_array_append_vals(all, difference, 1);
    }
    return all;
}

/* ---- looking up ---- */

GPtrArray *settings_sections(const Ini *settings, const char *kind)
{
    GPtrArray *found = g_ptr_array_new();
    FOR_POINTERS (Section, section, settings->sections)
        if (g_str_equal(section->kind, kind))
            g_ptr_array_add(found, section);

    return found;
}

bool settings_hide_tier(const Samples *samples, const char *metric)
{
    static const char prefix[] = "[nodes.";
    const char *suffix = strstr(metric, prefix);
    if (!suffix)
        return false;

    g_autofree char *name = g_strndup(suffix + strlen(prefix), strcspn(suffix + strlen(prefix), "]"));
    g_autofree char *kinds = tier_kinds_text(name);
    const Ini *settings = kinds ? settings_shared(samples, NULL) : NULL;
    return settings && ini_has_kind(settings, "nodes") && !ini_section(settings, section_kind("nodes"), name);
}
