/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/differences.h"

#include "core/defaults.h"
#include "core/environment.h"
#include "core/param_text.h"
#include "scenario/layers.h"

/* ---- one key ---- */

static bool is_written(const Section *section, const char *key)
{
    const Entry *entry = section ? section_entry(section, key) : NULL;
    return entry && entry->layer != LAYER_SUPPLIED;
}

/* Returns NULL for the keys of an unknown kind, such as that of a plug-in that is not loaded. */
static const Param *param_of(const Section *section, const char *key)
{
    Vocabulary words = section_vocabulary(section);
    if (section->type->kind && !words.variant)
        return params_find(section->type->params, key);
    return vocabulary_find(&words, key);
}

bool setting_is_of_environment(const Section *section, const char *key)
{
    const Param *param = key ? param_of(section, key) : NULL;
    const EnvironmentKeys *declared = param ? key_environment(param) : NULL;
    if (declared)
        return declared->is_environment;

    /* A node set borrows keys from other sections. */
    Vocabulary words = { .kind = section->type };
    if (key && section_borrows(section->type))
        (void)vocabulary_enter(&words, key);
    return words.kind->is_environment;
}

bool setting_is_condition(const Section *section, const char *key)
{
    bool is_size = section->type == section_kind("overlay") && g_strcmp0(key, "nodes") == 0;
    return is_size || setting_is_of_environment(section, key);
}

static bool is_borrowed(const Section *section, const char *key)
{
    return section_borrows(section->type) && !params_find(section->type->params, key);
}

/* A node inherits the value of another set that it is in, or else that of the section which owns the key. */
static const char *inherited_value(const Ini *settings, const Section *set, const char *key)
{
    FOR_SECTIONS (other, settings->sections)
        if (other != set && other->type == set->type && section_entry(other, key))
            return NULL;

    Vocabulary words = { .kind = set->type };
    const char *own_key = vocabulary_enter(&words, key);
    const Section *owner = own_key != key ? ini_section(settings, words.kind, NULL) : NULL;
    if (!owner)
        return NULL;
    return section_entry(owner, own_key) ? written_value(owner, own_key) : setting_default(settings, owner, own_key);
}

const char *setting_default(const Ini *settings, const Section *section, const char *key)
{
    if (is_borrowed(section, key))
        return inherited_value(settings, section, key);

    const Param *param = param_of(section, key);
    if (!param || (section_entry(section, "preset") && !g_str_equal(key, "preset")))
        return NULL;

    /* The settings have what a rule supplies only for keys without a line. */
    return key_default(param) && section_entry(section, key) ? NULL : param->fallback;
}

bool setting_is_default(const Ini *settings, const Section *section, const char *key, const char *text)
{
    const char *usual = is_borrowed(section, key) ? NULL : setting_default(settings, section, key);
    return usual && param_values_equal(param_of(section, key), text, usual);
}

/* ---- two sections ---- */

typedef struct {
    const Ini *settings;
    const Section *section; /* may be NULL */
} Side;

/* `own` writes the key.  If the other side cannot have it, it differs unless it has its default. */
static bool key_differs(Side own, Side other, const Entry *entry)
{
    const Entry *theirs = other.section ? section_entry(other.section, entry->key) : NULL;
    if (!entry->value)
        return theirs && theirs->value;

    Side source = other.section && param_of(other.section, entry->key) ? other : own;
    const char *value = theirs ? theirs->value : setting_default(source.settings, source.section, entry->key);
    return !value || !param_values_equal(param_of(own.section, entry->key), entry->value, value);
}

static void compare_sections(GArray *differences, Side a, Side b)
{
    const Section *section = a.section ? a.section : b.section;
    SettingDifference difference = { section, .is_unmatched = section->name && !(a.section && b.section) };
    guint before = differences->len;

    for (guint i = 0; a.section && i < a.section->entries->len; i++) {
        difference.key = entry_at(a.section, i)->key;
        if (is_written(a.section, difference.key) && key_differs(a, b, entry_at(a.section, i)))
            g_array_append_val(differences, difference);
    }
    for (guint i = 0; b.section && i < b.section->entries->len; i++) {
        difference.key = entry_at(b.section, i)->key;
        bool is_left = is_written(b.section, difference.key) && !is_written(a.section, difference.key);
        if (is_left && key_differs(b, a, entry_at(b.section, i)))
            g_array_append_val(differences, difference);
    }

    /* A section of a communication model has an effect even without keys. */
    difference.key = NULL;
    if (difference.is_unmatched && section->type->model && differences->len == before)
        g_array_append_val(differences, difference);
}

GArray *section_differences(const Ini *a, const Section *of_a, const Ini *b, const Section *of_b)
{
    GArray *differences = g_array_new(FALSE, FALSE, sizeof(SettingDifference));
    compare_sections(differences, (Side){ a, of_a }, (Side){ b, of_b });
    return differences;
}

/* ---- all sections ---- */

static bool are_equal(Side a, Side b)
{
    g_autoptr(GArray) differences = section_differences(a.settings, a.section, b.settings, b.section);
    return differences->len == 0;
}

static bool have_same_kind(Side a, Side b)
{
    return g_strcmp0(written_value(a.section, "kind"), written_value(b.section, "kind")) == 0;
}

/* Gives each section of `a` that has no partner the first of the `unmatched` sections of `b` that suits it. */
static void match_renamed(const Ini *a, const Ini *b, const Section **partners, GPtrArray *unmatched,
                          bool (*suits)(Side, Side))
{
    for (guint s = 0; s < a->sections->len; s++) {
        const Section *section = a->sections->pdata[s];
        for (guint i = 0; !partners[s] && !section->type->name_has_meaning && i < unmatched->len; i++) {
            const Section *candidate = unmatched->pdata[i];
            if (candidate->type == section->type && suits((Side){ a, section }, (Side){ b, candidate }))
                partners[s] = g_ptr_array_remove_index(unmatched, i);
        }
    }
}

GArray *settings_differences(const Ini *a, const Ini *b, SectionMatching matching)
{
    g_autofree const Section **partners = g_new0(const Section *, a->sections->len + 1);
    for (guint s = 0; s < a->sections->len; s++) {
        const Section *section = a->sections->pdata[s];
        partners[s] = ini_section(b, section->type, section->name);
    }

    g_autoptr(GPtrArray) unmatched = g_ptr_array_new();
    FOR_POINTERS (Section, section, b->sections)
        if (!ini_section(a, section->type, section->name))
            g_ptr_array_add(unmatched, section);

    if (matching == MATCH_RENAMED) {
        match_renamed(a, b, partners, unmatched, are_equal);
        match_renamed(a, b, partners, unmatched, have_same_kind);
    }

    GArray *differences = g_array_new(FALSE, FALSE, sizeof(SettingDifference));
    for (guint s = 0; s < a->sections->len; s++)
        compare_sections(differences, (Side){ a, a->sections->pdata[s] }, (Side){ b, partners[s] });
    for (guint i = 0; i < unmatched->len; i++)
        compare_sections(differences, (Side){ a, NULL }, (Side){ b, unmatched->pdata[i] });
    return differences;
}

/* ---- spellings ---- */

/* `spellings` maps a key with a canonical value to its first text. */
static void unify_section(GHashTable *spellings, const Section *section)
{
    Vocabulary words = section_vocabulary(section);
    FOR_ITEMS (Entry, entry, section->entries) {
        g_autofree char *canonical = param_canonical(vocabulary_find(&words, entry->key), entry->value);
        g_autofree char *setting = g_strjoin("\n", section->kind, entry->key, canonical, NULL);

        const char *first = g_hash_table_lookup(spellings, setting);
        if (!first)
            g_hash_table_insert(spellings, g_steal_pointer(&setting), (gpointer)entry->value);
        else if (entry->layer == LAYER_VARIANT)
            entry->value = first;
    }
}

void layers_unify_spellings(Layers *layers)
{
    g_autoptr(GHashTable) spellings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint s = 0; s < layers->of_runs->len; s++)
        unify_section(spellings, layers->of_runs->pdata[s]);

    FOR_POINTERS (const Ini, variant, layers->of_variants)
        for (guint s = 0; s < variant->sections->len; s++)
            unify_section(spellings, variant->sections->pdata[s]);
}
