/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Divides the settings of the runs into those that all variants share, and those of each variant.
 *
 * The order of named sections can matter: a later [nodes] overrides an earlier one.  The sections that a variant adds
 * follow the shared ones.  So of each kind, only the sections with which all variants begin can be shared. */
#include <string.h>

#include "core/condition.h"
#include "core/defaults.h"
#include "scenario/join/join_private.h"

/* ---- which sections are shared ---- */

/* The sections of all communication models count as one kind. */
static bool have_common_order(const Section *one, const Section *other)
{
    return one->type == other->type || (one->type->model && other->type->model);
}

static bool is_metric(const Section *section)
{
    return section->type->params == ratio_params;
}

/* Removes from `candidates` the sections that are not in the same place among their kind in `setting`. */
static void keep_common_starts(GPtrArray *candidates, const Ini *setting)
{
    g_autofree guint *next = g_new0(guint, SECTION_KINDS); /* where the search for each kind goes on in the setting */
    guint kept = 0;
    FOR_SECTIONS (candidate, candidates) {
        guint *at = &next[candidate->type->model ? SECTION_KINDS - 1 : candidate->type - section_kinds()];
        while (*at < setting->sections->len && !have_common_order(setting->sections->pdata[*at], candidate))
            ++*at;

        const Section *counterpart = *at < setting->sections->len ? setting->sections->pdata[*at] : NULL;
        if (counterpart && counterpart == ini_section(setting, candidate->type, candidate->name)) {
            candidates->pdata[kept++] = (gpointer)candidate;
            ++*at;
        } else {
            *at = setting->sections->len;
        }
    }
    g_ptr_array_set_size(candidates, (gint)kept);
}

static void find_shared_sections(Join *join)
{
    g_autoptr(GPtrArray) candidates = g_ptr_array_new();
    g_ptr_array_extend(candidates, join->variants[0].setting->sections, NULL, NULL);
    for (guint v = 1; v < join->variant_count; v++)
        keep_common_starts(candidates, join->variants[v].setting);

    for (guint i = 0; i < candidates->len; i++)
        if (!is_metric(candidates->pdata[i]))
            ini_add(join->shared, candidates->pdata[i]);
}

/* ---- which keys are shared ---- */

static const Section *section_in(const JoinVariant *variant, const Section *section)
{
    return ini_section(variant->setting, section->type, section->name);
}

/* Keys of different kinds may only share a name.  Written once, such a key would be dropped where it does not fit. */
static bool is_same_everywhere(const Join *join, const Section *shared, const Entry *entry)
{
    const JoinVariant *first = &join->variants[0];
    const Param *param = section_param(section_in(first, shared), entry->key);
    if (!param || !section_param(shared, entry->key))
        return false;

    g_autofree char *value = join_usual_value(join, first->file, section_in(first, shared), entry);
    for (guint v = 1; v < join->variant_count; v++) {
        const Section *section = section_in(&join->variants[v], shared);
        const Entry *other = section_entry(section, entry->key);
        if (!other || section_param(section, entry->key) != param)
            return false;

        g_autofree char *other_value = join_usual_value(join, join->variants[v].file, section, other);
        if (!g_str_equal(value, other_value))
            return false;
    }
    return true;
}

/* With `kinds`, adds only the keys that decide which other keys a section has; otherwise only the others. */
static void find_shared_keys(Join *join, bool kinds)
{
    FOR_POINTERS (Section, shared, join->shared->sections) {
        const Section *first = section_in(&join->variants[0], shared);
        FOR_ENTRIES (entry, first)
            if (join_is_kind(entry) == kinds && !join_is_of_experiment(first, entry) &&
                is_same_everywhere(join, shared, entry))
                g_array_append_vals(shared->entries, entry, 1);
    }
}

/* ---- writing ---- */

static void write_shared_keys(Join *join, const Section *shared)
{
    const JoinVariant *first = &join->variants[0];
    FOR_ENTRIES (entry, shared) {
        g_autofree char *value = join_typed_value(join, first->file, section_in(first, shared), entry);
        join_write_key(join, entry->key, value);
        join_mark_all(join, shared, entry->key);
    }
}

void join_write_shared(Join *join)
{
    find_shared_sections(join);
    find_shared_keys(join, true);
    find_shared_keys(join, false);

    const Section *scenario = ini_section(join->shared, section_kind("scenario"), NULL);
    if (scenario)
        write_shared_keys(join, scenario);

    FOR_SECTIONS (shared, join->shared->sections) {
        if (shared == scenario || (!shared->name && !shared->entries->len))
            continue;

        join_write_title(join, shared->title, "");
        join_mark_all(join, shared, NULL);
        write_shared_keys(join, shared);
    }
}

/* Returns a key that can be written without changing the section; NULL if there is none. */
static const Param *key_with_default(const Section *section)
{
    for (const Param *param = section->type->params; param && param->type; param++)
        if (param->fallback && *param->fallback && !key_condition(param, 0) && !key_default(param))
            return param;
    return NULL;
}

static void write_own_key(Join *join, guint v, const Section *section, const Entry *entry, const char *value)
{
    const JoinFile *file = join->variants[v].file;
    g_autofree char *prefix = g_strjoin(".", section->kind, section->name, NULL);
    g_autofree char *path = g_strjoin(".", prefix, entry->key, NULL);
    if (path_key_dot(path) != path + strlen(prefix)) {
        faults_add(file->errors, entry->line, section->title, entry->key,
                   "cannot differ between the files, because '%s' would name another key in a variant; use a name "
                   "without a dot",
                   path);
        return;
    }

    join_write_key(join, path, value);
    join_mark(join, v, section, entry);
}

/* A variant adds a section by setting one of its keys. */
static void write_empty_section(Join *join, guint v, const Section *section)
{
    const Param *key = key_with_default(section);
    if (key)
        write_own_key(join, v, section, &(Entry){ .key = key->name, .line = section->line }, key->fallback);
    else
        faults_add(
            join->variants[v].file->errors, section->line, section->title, NULL,
            "a section without keys cannot be joined, unless all files have it in the same place; write one of its keys");
}

static void write_own_section(Join *join, guint v, const Section *section)
{
    const Section *shared = ini_section(join->shared, section->type, section->name);
    if (!shared && section->name && !section->entries->len && !is_metric(section))
        write_empty_section(join, v, section);

    FOR_ENTRIES (entry, section) {
        bool is_elsewhere =
            is_metric(section) ? entry->layer == LAYER_FILE : shared && section_entry(shared, entry->key);
        if (is_elsewhere || join_is_of_experiment(section, entry))
            continue;

        g_autofree char *value = join_typed_value(join, join->variants[v].file, section, entry);
        write_own_key(join, v, section, entry, value);
    }
}

static void write_look(Join *join, guint v, const char *label)
{
    const JoinVariant *variant = &join->variants[v];
    for (const Param *param = variant_params; variant->own && param->type; param++) {
        const Entry *entry = section_entry(variant->own, param->name);
        if (!entry)
            continue;

        bool is_renamed = g_str_equal(entry->key, "label") && !g_str_equal(entry->value, label);
        g_autofree char *value =
            is_renamed ? join_quoted(entry->key, label) : join_typed_value(join, variant->file, variant->own, entry);
        join_write_key(join, entry->key, value);
        join_mark(join, v, variant->own, entry);
    }
}

void join_write_variants(Join *join)
{
    g_auto(GStrv) labels = join_distinct_labels(join);
    for (guint v = 0; v < join->variant_count; v++) {
        const JoinVariant *variant = &join->variants[v];
        g_autofree char *title = g_strconcat("variant ", variant->name, NULL);
        g_autofree char *comment = variant->own ? join_comment_above(variant->file, variant->own->line) : g_strdup("");
        join_write_title(join, title, comment);
        join_mark(join, v, variant->own ? variant->own : &(Section){ .line = 1 }, NULL);

        write_look(join, v, labels[v]);
        for (guint i = 0; i < variant->setting->sections->len; i++)
            write_own_section(join, v, variant->setting->sections->pdata[i]);
    }
}
