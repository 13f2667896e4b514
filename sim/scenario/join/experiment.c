/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Joins the keys of [scenario] that all runs share, such as `seed`. */

#include "core/fault.h"
#include "scenario/join/join_private.h"
#include "scenario/layers.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"
#include "scenario/replications.h"

/* A line of one file. */
typedef struct {
    const JoinFile *file;
    const Section *section;
    const Entry *entry;
} Written;

/* Its entry is NULL if the file does not set the key. */
static Written line_in(const JoinFile *file, const char *key)
{
    const Section *section = ini_section(file->layers->file, section_kind("scenario"), NULL);
    return (Written){ file, section, section ? section_entry(section, key) : NULL };
}

/* Returns the lines (Written) that set a key. */
static GArray *lines_of(const Join *join, const char *key)
{
    GArray *lines = g_array_new(FALSE, FALSE, sizeof(Written));
    for (guint i = 0; i < join->file_count; i++) {
        Written line = line_in(&join->files[i], key);
        if (line.entry)
            g_array_append_val(lines, line);
    }
    return lines;
}

static const char *value_in(const JoinFile *file, const char *key)
{
    const Entry *entry = line_in(file, key).entry;
    if (!entry && g_str_equal(key, "replications") && line_in(file, "first-replication").entry)
        return G_STRINGIFY(REPLICATIONS_DEFAULT);
    return entry ? entry->value : params_find(settings_params, key)->fallback;
}

/* Returns 0 for an invalid value, which check_values() reports. */
static uint64_t count_in(const JoinFile *file, const char *key)
{
    uint64_t count = 0;
    return parse_count(value_in(file, key), &count, NULL) ? count : 0;
}

static void write_as_typed(Join *join, const Written *line)
{
    g_autofree char *value = join_typed_value(join, line->file, line->section, line->entry);
    join_write_key(join, line->entry->key, value);
    join_mark(join, line->file->first_variant, line->section, line->entry);
}

static void write_titles(Join *join, const GArray *lines)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GString) titles = g_string_new("");
    FOR_ITEMS (const Written, line, lines)
        if (g_hash_table_add(seen, (gpointer)line->entry->value))
            g_string_append_printf(titles, "%s%s", titles->len ? " / " : "", line->entry->value);

    if (g_hash_table_size(seen) == 1) {
        write_as_typed(join, &g_array_index(lines, Written, 0));
        return;
    }

    g_autofree char *quoted = join_quoted("title", titles->str);
    join_write_key(join, "title", quoted);
}

static void write_answers(Join *join, const GArray *lines)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GString) list = g_string_new("");
    for (guint i = 0; i < lines->len; i++) {
        g_auto(GStrv) names = parse_list(g_array_index(lines, Written, i).entry->value);
        for (char **metric = names; *metric; metric++)
            if (g_hash_table_add(seen, g_strdup(*metric)))
                g_string_append_printf(list, "%s%s", list->len ? ", " : "", *metric);
    }

    join_write_key(join, "answer", list->str);
    FOR_ITEMS (const Written, line, lines)
        join_mark(join, line->file->first_variant, line->section, line->entry);
}

static bool is_overridden(const Join *join, const char *key)
{
    return layer_gives(join->files[0].layers->sets, "scenario", key);
}

static bool has_precision(const Join *join)
{
    g_autoptr(GArray) lines = lines_of(join, "precision");
    return lines->len || is_overridden(join, "precision");
}

static const JoinFile *file_with_auto(const Join *join)
{
    g_assert(join->files);
    for (const JoinFile *file = join->files; file < join->files + join->file_count; file++)
        if (g_ascii_strcasecmp(value_in(file, "replications"), "auto") == 0)
            return file;
    return NULL;
}

/* Gives a note to each file that would have another value alone than it gets from `source`, which has the key, or from
 * `raiser` (may be NULL), whose replications raise it. */
static void note_other_runs(const Join *join, const Param *param, const JoinFile *source, const JoinFile *raiser,
                            const char *value)
{
    bool needs_precision = g_str_equal(param->name, "precision-metric") ||
                           (g_str_equal(param->name, "replications-max") && !file_with_auto(join));
    if (is_overridden(join, param->name) || (needs_precision && !has_precision(join)))
        return;

    g_autofree char *shared = point_value(param, value);
    for (const JoinFile *file = join->files; file < join->files + join->file_count; file++) {
        const Entry *entry = line_in(file, param->name).entry;
        g_autofree char *own = point_value(param, value_in(file, param->name));
        const JoinFile *cause = raiser && file != raiser ? raiser : source;
        if (file != cause && !g_str_equal(own, shared))
            faults_add(file->notes, entry ? entry->line : 1, NULL, param->name,
                       "is %s instead of %s, because of %s; all files share this key, so the runs differ from those of "
                       "this file alone",
                       value, value_in(file, param->name), cause->path);
    }
}

static const JoinFile *file_with_most_replications(const Join *join)
{
    const JoinFile *most = join->files;
    for (const JoinFile *file = join->files; file < join->files + join->file_count; file++)
        if (count_in(file, "replications") > count_in(most, "replications"))
            most = file;
    return most;
}

static void write_replications(Join *join, const Param *param)
{
    Written largest = line_in(file_with_most_replications(join), param->name);
    uint64_t count = count_in(largest.file, param->name);
    const JoinFile *automatic = file_with_auto(join);
    if (automatic && count < REPLICATIONS_AUTO_MOST) {
        join->replications = largest.entry && !is_overridden(join, param->name) ? (uint32_t)count : 0;
        largest = line_in(automatic, param->name);
    }

    if (largest.entry)
        write_as_typed(join, &largest);
    note_other_runs(join, param, largest.file, NULL, value_in(largest.file, param->name));
}

/* Raises a `replications-max` that suits its own file, but not the replications of another.  Returns whether it has. */
static bool write_raised_maximum(Join *join, const Param *param, const JoinFile *file)
{
    const JoinFile *most = file_with_most_replications(join);
    uint64_t maximum = count_in(file, param->name);
    bool is_too_low = maximum >= count_in(file, "replications") && maximum < count_in(most, "replications");
    if (!is_too_low || !has_precision(join) || is_overridden(join, "replications"))
        return false;

    join_write_key(join, param->name, value_in(most, "replications"));
    note_other_runs(join, param, file, most, value_in(most, "replications"));
    return true;
}

static void write_equal(Join *join, const Param *param, const GArray *lines)
{
    const Written *first = &g_array_index(lines, Written, 0);
    g_autofree char *value = point_value(param, first->entry->value);
    if (!g_str_equal(param->name, "replications-max") || !write_raised_maximum(join, param, first->file)) {
        write_as_typed(join, first);
        note_other_runs(join, param, first->file, NULL, first->entry->value);
    }

    for (guint i = 1; i < lines->len && !is_overridden(join, param->name); i++) {
        const Written *line = &g_array_index(lines, Written, i);
        g_autofree char *other = point_value(param, line->entry->value);
        g_autofree char *place = faults_place(first->file->errors, first->entry->line);
        if (!g_str_equal(value, other))
            faults_add(line->file->errors, line->entry->line, "scenario", param->name,
                       "'%s' conflicts with '%s' in %s, because all runs share this key; make the values equal, or "
                       "remove one of the lines",
                       line->entry->value, first->entry->value, place);
    }
}

/* The joined text has only one of the values, so its check would miss an error in the others. */
static void check_values(const Param *param, const GArray *lines)
{
    FOR_ITEMS (const Written, line, lines) {
        g_autoptr(Keys) keys = section_keys(line->section, line->file->errors, line->file->directory);
        Settings settings = { 0 };
        if (g_str_equal(param->name, "answer")) {
            g_auto(GStrv) names = parse_list(line->entry->value);
            ratios_declare(line->file->layers->file);
            for (char **metric = names; *metric; metric++)
                metric_check(keys, "answer", *metric);
        } else if (param->type != PARAM_TEXT) {
            params_fill((const Param[]){ *param, PARAM_END }, keys, &settings);
        }
    }
}

static void write_title(Join *join)
{
    join_write_title(join, "scenario", "");
    for (guint v = 0; v < join->variant_count; v++) {
        const Section *section = ini_section(join->variants[v].setting, section_kind("scenario"), NULL);
        join_mark(join, v, section ? section : &(Section){ .title = "scenario", .line = 1 }, NULL);
    }
}

void join_write_experiment(Join *join)
{
    write_title(join);
    for (const Param *param = settings_params; param->type; param++) {
        g_autoptr(GArray) lines = lines_of(join, param->name);
        if (!settings_are_common(param->name) || !lines->len)
            continue;

        check_values(param, lines);
        if (g_str_equal(param->name, "title"))
            write_titles(join, lines);
        else if (g_str_equal(param->name, "answer"))
            write_answers(join, lines);
        else if (g_str_equal(param->name, "replications"))
            write_replications(join, param);
        else
            write_equal(join, param, lines);
    }
}
