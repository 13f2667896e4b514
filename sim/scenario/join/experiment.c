/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Joins the keys of [scenario] that all runs share, such as `seed`. */
#include <string.h>

#include "scenario/join/join_private.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"
#include "scenario/point.h"

/* A line of one file. */
typedef struct {
    const JoinFile *file;
    const Section *section;
    const Entry *entry;
} Written;

/* Returns the lines (Written) that set a key. */
static GArray *lines_of(const Join *join, const char *key)
{
    GArray *lines = g_array_new(FALSE, FALSE, sizeof(Written));
    for (guint i = 0; i < join->file_count; i++) {
        const JoinFile *file = &join->files[i];
        const Section *section = ini_section(file->layers->file, section_kind("scenario"), NULL);
        Written line = { file, section, section ? section_entry(section, key) : NULL };
        if (line.entry)
            g_array_append_val(lines, line);
    }
    return lines;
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
    for (guint i = 0; i < lines->len; i++) {
        const char *title = g_array_index(lines, Written, i).entry->value;
        if (g_hash_table_add(seen, (gpointer)title))
            g_string_append_printf(titles, "%s%s", titles->len ? " / " : "", title);
    }

    if (g_hash_table_size(seen) == 1) {
        write_as_typed(join, &g_array_index(lines, Written, 0));
        return;
    }

    /* Outside quotes, # would start a comment. */
    if (strchr(titles->str, '#')) {
        g_strdelimit(titles->str, "\"", '\'');
        g_string_append_c(g_string_prepend_c(titles, '"'), '"');
    }
    join_write_key(join, "title", titles->str);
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
    for (guint i = 0; i < lines->len; i++) {
        const Written *line = &g_array_index(lines, Written, i);
        join_mark(join, line->file->first_variant, line->section, line->entry);
    }
}

static void write_largest(Join *join, const GArray *lines)
{
    const Written *largest = &g_array_index(lines, Written, 0);
    uint64_t most = 0;
    for (guint i = 0; i < lines->len; i++) {
        const Written *line = &g_array_index(lines, Written, i);
        uint64_t count = 0;
        if (parse_count(line->entry->value, &count, NULL) && count > most) {
            most = count;
            largest = line;
        }
    }
    write_as_typed(join, largest);
}

static bool is_overridden(const Join *join, const char *key)
{
    const GPtrArray *sets = join->files[0].layers->sets->sections;
    for (guint i = 0; i < sets->len; i++) {
        const Section *set = sets->pdata[i];
        if (set->type->params == settings_params && section_entry(set, key))
            return true;
    }
    return false;
}

static void write_equal(Join *join, const Param *param, const GArray *lines)
{
    const Written *first = &g_array_index(lines, Written, 0);
    g_autofree char *value = point_value(param, first->entry->value);
    write_as_typed(join, first);

    for (guint i = 1; i < lines->len && !is_overridden(join, param->name); i++) {
        const Written *line = &g_array_index(lines, Written, i);
        g_autofree char *other = point_value(param, line->entry->value);
        if (!g_str_equal(value, other))
            faults_add(line->file->errors, line->entry->line, "scenario", param->name,
                       "'%s' conflicts with '%s' in %s:%d, because all runs share this key; make the values equal, or "
                       "remove one of the lines",
                       line->entry->value, first->entry->value, first->file->path, first->entry->line);
    }
}

/* The joined text has only one of the values, so its check would miss an error in the others. */
static void check_values(const Param *param, const GArray *lines)
{
    for (guint i = 0; i < lines->len; i++) {
        const Written *line = &g_array_index(lines, Written, i);
        Keys *keys = section_keys(line->section, line->file->errors, line->file->directory);
        Settings settings = { 0 };
        if (g_str_equal(param->name, "answer")) {
            g_auto(GStrv) names = parse_list(line->entry->value);
            ratios_declare(line->file->layers->file);
            for (char **metric = names; *metric; metric++)
                metric_check(keys, "answer", *metric);
        } else if (param->type != PARAM_TEXT) {
            params_fill((const Param[]){ *param, PARAM_END }, keys, &settings);
        }
        keys_free(keys);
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
            write_largest(join, lines);
        else
            write_equal(join, param, lines);
    }
}
