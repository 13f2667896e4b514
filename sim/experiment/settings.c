/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/settings.h"

#include <string.h>

#include "core/fault.h"
#include "scenario/inputs.h"
#include "scenario/layers.h"

enum { MOST_LINES = 40 };

static bool override_changes_runs(const char *override)
{
    g_autoptr(Layers) layers = layers_parse("", (const char *const[]){ override, NULL });
    const Section *set = layers->sets->sections->len ? layers->sets->sections->pdata[0] : NULL;
    return !set || settings_change_runs(set->kind, entry_at(set, 0)->key);
}

/* Returns the settings that affect the results of runs, each as "[section] key = value" or "--set key=value". */
static GPtrArray *settings_of(const char *scenario, const char *set)
{
    GPtrArray *found = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(Faults) ignored = faults_new("");
    g_autoptr(Ini) text = ini_parse(scenario, strlen(scenario), ignored);
    for (guint i = 0; text && i < text->sections->len; i++) {
        const Section *section = text->sections->pdata[i];
        if (strcmp(section->kind, "plot") == 0 || strcmp(section->kind, "expect") == 0) continue;
        FOR_ITEMS (const Entry, entry, section->entries)
            if (settings_change_runs(section->kind, entry->key))
                g_ptr_array_add(found, g_strdup_printf("[%s] %s = %s", section->title, entry->key, entry->value));
    }
    g_auto(GStrv) lines = g_strsplit(set, "\n", -1);
    for (char **line = lines; *line; line++)
        if (**line && override_changes_runs(*line))
            g_ptr_array_add(found, g_strdup_printf("--set %s", *line));
    return found;
}

/* Appends the settings in `these` that are not in `those`.  *count is the number of differences so far. */
static void add_missing(GString *out, unsigned *count, char mark, GPtrArray *these, GPtrArray *those)
{
    g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < those->len; i++) g_hash_table_add(known, those->pdata[i]);
    for (guint i = 0; i < these->len; i++) {
        if (g_hash_table_contains(known, these->pdata[i])) continue;
        if (++*count <= MOST_LINES) g_string_append_printf(out, "  %c %s\n", mark, (char *)these->pdata[i]);
        else if (*count == MOST_LINES + 1) g_string_append(out, "  …\n");
    }
}

char *settings_difference(const char *then, const char *set_then, const char *now, const char *set_now)
{
    g_autoptr(GPtrArray) old = settings_of(then, set_then), new = settings_of(now, set_now);
    GString *out = g_string_new("");
    unsigned count = 0;
    add_missing(out, &count, '-', old, new);
    add_missing(out, &count, '+', new, old);
    return g_string_free(out, FALSE);
}

bool settings_override_key(const char *const *overrides, const char *key)
{
    g_autoptr(Layers) layers = layers_parse("", overrides);
    return layer_gives(layers->sets, "scenario", key);
}

static char *goals_of(const char *scenario)
{
    g_autoptr(Faults) ignored = faults_new("");
    g_autoptr(Ini) text = ini_parse(scenario, strlen(scenario), ignored);

    GString *goals = g_string_new("");
    for (guint i = 0; text && i < text->sections->len; i++) {
        const Section *section = text->sections->pdata[i];
        if (strcmp(section->kind, "expect") != 0) continue;
        FOR_ENTRIES (entry, section)
            g_string_append_printf(goals, "[%s] %s = %s\n", section->title, entry->key, entry->value);
    }
    return g_string_free(goals, FALSE);
}

bool settings_goals_differ(const char *then, const char *now)
{
    if (strcmp(then, now) == 0) return false;
    g_autofree char *old = goals_of(then), *new = goals_of(now);
    return strcmp(old, new) != 0;
}

GHashTable *settings_checksums(const char *inputs)
{
    GHashTable *checksums = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_auto(GStrv) lines = g_strsplit(inputs ? inputs : "", "\n", -1);
    for (char **line = lines; *line; line++) {
        const char *space = strchr(*line, ' ');
        if (space) g_hash_table_insert(checksums, g_strdup(space + 1), g_strndup(*line, (gsize)(space - *line)));
    }
    return checksums;
}

/* Returns the number of components with which both paths end. */
static unsigned common_components(const char *one, const char *other)
{
    unsigned count = 0;
    for (size_t a = strlen(one), b = strlen(other); a && b && one[a - 1] == other[b - 1]; a--, b--)
        count += (a == 1 || one[a - 2] == '/') && (b == 1 || other[b - 2] == '/');
    return count;
}

/* A file at a new path is compared with the most similar paths that are no longer in use. */
static bool is_replaced(GHashTable *old, GHashTable *new, const char *path)
{
    const char *sum = g_hash_table_lookup(new, path), *before = g_hash_table_lookup(old, path);
    if (before) return strcmp(before, sum) != 0;
    if (strcmp(sum, INPUT_ABSENT) == 0) return false;

    unsigned best_equal = 0, best_different = 0;
    GHashTableIter iter;
    g_hash_table_iter_init(&iter, old);
    for (gpointer old_path, old_sum; g_hash_table_iter_next(&iter, &old_path, &old_sum);) {
        if (strcmp(old_sum, INPUT_ABSENT) == 0) continue;
        unsigned common = common_components(old_path, path);
        unsigned *best = strcmp(old_sum, sum) == 0 ? &best_equal : &best_different;
        if (common > *best && !g_hash_table_contains(new, old_path)) *best = common;
    }
    return best_different > best_equal;
}

static char *list_files(const char *then, const char *now, bool with_new)
{
    g_autoptr(GHashTable) old = settings_checksums(then), new = settings_checksums(now);
    g_auto(GStrv) lines = g_strsplit(now ? now : "", "\n", -1);
    GString *out = g_string_new("");
    for (char **line = lines; *line; line++) {
        const char *space = strchr(*line, ' ');
        bool is_absent = g_str_has_prefix(*line, INPUT_ABSENT);
        if (space && is_replaced(old, new, space + 1))
            g_string_append_printf(out, "  %s: %s\n", is_absent ? "deleted" : "changed", space + 1);
        else if (space && with_new && !is_absent && !g_hash_table_contains(old, space + 1))
            g_string_append_printf(out, "  new: %s\n", space + 1);
    }
    return g_string_free(out, FALSE);
}

char *settings_changed_files(const char *then, const char *now) { return list_files(then, now, true); }

char *settings_replaced_files(const char *then, const char *now) { return list_files(then, now, false); }
