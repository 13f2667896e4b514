/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/supplied.h"

#include "core/error.h"
#include "report/stored/settings.h"
#include "report/stored/sweep.h"
#include "scenario/defaults/defaults.h"
#include "scenario/ini.h"

/* Lists of names under headings, in the order in which the headings first occur. */
typedef struct {
    GPtrArray *headings; /* array of char * */
    GHashTable *names;   /* heading → GPtrArray of char * */
} Groups;

static Groups groups_new(void)
{
    return (Groups){ g_ptr_array_new_with_free_func(g_free),
                     g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref) };
}

static void groups_clear(Groups *groups)
{
    g_hash_table_unref(groups->names);
    g_ptr_array_unref(groups->headings);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Groups, groups_clear)

static void groups_add(Groups *groups, const char *heading, const char *name)
{
    GPtrArray *names = g_hash_table_lookup(groups->names, heading);
    if (!names) {
        char *copy = g_strdup(heading);
        names = g_ptr_array_new_with_free_func(g_free);
        g_ptr_array_add(groups->headings, copy);
        g_hash_table_insert(groups->names, copy, names);
    }
    g_ptr_array_add(names, g_strdup(name));
}

/* Appends `lead` and the names, unless there are `all` of them. */
static void append_names(GString *text, const char *lead, const char *separator, const GPtrArray *names, guint all)
{
    for (guint i = 0; names->len < all && i < names->len; i++)
        g_string_append_printf(text, "%s%s", i ? separator : lead, (char *)names->pdata[i]);
}

static void add_point(Groups *points, const char *section, const char *name, const Entry *entry, const char *point)
{
    g_autofree char *prefix = g_strjoin(".", section, name, NULL);
    g_autofree char *assignment = g_strdup_printf("%s.%s = %s", prefix, entry->key, entry->value);
    groups_add(points, assignment, point);
}

/* Variants share a heading if they have a value at the same points.  A line break separates the value from these. */
static void add_variant(Groups *variants, const char *variant, const Groups *points, guint point_count)
{
    FOR_POINTERS (const char, assignment, points->headings) {
        g_autoptr(GString) heading = g_string_append_c(g_string_new(assignment), '\n');
        append_names(heading, " at ", "; ", g_hash_table_lookup(points->names, assignment), point_count);
        groups_add(variants, heading->str, variant);
    }
}

static GPtrArray *lines_of(const Groups *variants, guint variant_count)
{
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    guint common = 0;
    for (guint i = 0; i < variants->headings->len; i++) {
        const GPtrArray *names = g_hash_table_lookup(variants->names, variants->headings->pdata[i]);
        g_auto(GStrv) parts = g_strsplit(variants->headings->pdata[i], "\n", 2);
        g_autoptr(GString) where = g_string_new("");
        append_names(where, names->len > 1 ? " variants " : " variant ", ", ", names, variant_count);
        g_string_append(where, parts[1]);

        /* The values of all variants come first. */
        g_autofree char *line = where->len ? g_strdup_printf("%s  (%s)", parts[0], where->str + 1) : g_strdup(parts[0]);
        g_ptr_array_insert(lines, names->len == variant_count ? (gint)common++ : -1, error_text(line));
    }
    return lines;
}

GPtrArray *supplied_lines_of_plan(const Plan *plan)
{
    g_auto(Groups) variants = groups_new();
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        g_auto(Groups) points = groups_new();
        for (uint32_t p = 0; p < plan->point_count; p++) {
            const GArray *supplied = plan->scenarios[v * plan->point_count + p]->supplied;
            FOR_ITEMS (const Supplied, one, supplied) {
                Entry entry = { .key = one->param->name, .value = one->value };
                add_point(&points, one->section, one->name, &entry, plan->points[p].label);
            }
        }
        add_variant(&variants, plan->variants[v], &points, plan->point_count);
    }
    return lines_of(&variants, plan->variant_count);
}

static void add_stored_point(Groups *points, const Samples *samples, guint variant, guint point)
{
    const GPtrArray *sections = settings_of(samples, (RowId){ variant, point })->sections;
    g_autofree char *label = sweep_phrase(samples, point);
    FOR_SECTIONS (section, sections)
        FOR_ENTRIES (entry, section)
            if (entry->layer == LAYER_SUPPLIED)
                add_point(points, section->kind, section->name, entry, label);
}

GPtrArray *supplied_lines_of_results(const Samples *samples)
{
    g_auto(Groups) variants = groups_new();
    for (guint v = 0; v < samples->variants->len; v++) {
        g_auto(Groups) points = groups_new();
        for (guint p = 0; p < samples->points->len; p++)
            add_stored_point(&points, samples, v, samples->order[p]);
        add_variant(&variants, samples_variant(samples, v), &points, samples->points->len);
    }
    return lines_of(&variants, samples->variants->len);
}
