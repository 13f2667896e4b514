/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/source.h"

#include <stdio.h>
#include <string.h>

#include "core/error.h"
#include "core/path.h"
#include "experiment/database/database.h"
#include "experiment/meta.h"
#include "experiment/outputs.h"
#include "experiment/settings.h"
#include "report/format/layout.h"
#include "report/stored/plugins.h"
#include "scenario/ini.h"

void source_clear(ResultsSource *source)
{
    if (source->results)
        drawing_unlock(&source->lock);
    g_clear_pointer(&source->results, g_free);
    g_clear_pointer(&source->scenario, g_free);
}

/* Tells a scenario from results.  A missing .ini file counts as a scenario, so that it is reported as one. */
static bool is_scenario(const char *path)
{
    static const char database[] = "SQLite format 3";
    if (g_str_has_suffix(path, ".db"))
        return false;
    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR))
        return g_str_has_suffix(path, ".ini") && !g_file_test(path, G_FILE_TEST_EXISTS);

    char start[sizeof database] = "";
    FILE *file = fopen(path, "rb");
    if (!file)
        return false;
    size_t length = fread(start, 1, sizeof start, file);
    (void)fclose(file);
    return length != sizeof start || memcmp(start, database, sizeof start) != 0;
}

char *source_default_results(const char *scenario)
{
    g_autofree char *stem = g_path_get_basename(scenario), *beside = g_path_get_dirname(scenario);
    char *dot = strrchr(stem, '.');
    if (dot && dot > stem)
        *dot = '\0';

    g_autofree char *here = g_build_filename("results", stem, NULL), *there = g_build_filename(beside, here, NULL);
    bool only_there = !g_file_test(here, G_FILE_TEST_EXISTS) && g_file_test(there, G_FILE_TEST_EXISTS);
    return only_there ? g_steal_pointer(&there) : g_steal_pointer(&here);
}

static char *meta_text(sqlite3 *db, const char *key)
{
    g_autofree char *value = database_meta(db, key);
    return g_utf8_make_valid(value ? value : "", -1);
}

static int by_text(gconstpointer a, gconstpointer b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Returns the titles of the sections that affect runs.  Those of variants are sorted, because their order changes no
 * result.  Free the text. */
static char *sections_of(const char *text)
{
    Faults *ignored = faults_new("");
    g_autoptr(Ini) file = ini_parse(text, strlen(text), ignored);
    faults_free(ignored);

    g_autoptr(GPtrArray) variants = g_ptr_array_new();
    GString *titles = g_string_new("");
    for (guint i = 0; file && i < file->sections->len; i++) {
        const Section *section = file->sections->pdata[i];
        if (strcmp(section->kind, "variant") == 0)
            g_ptr_array_add(variants, (char *)section->title);
        else if (section->name && section->type && section->type->affects_runs)
            g_string_append_printf(titles, "[%s]", section->title);
    }

    g_ptr_array_sort(variants, by_text);
    for (guint i = 0; i < variants->len; i++)
        g_string_append_printf(titles, "[%s]", (char *)variants->pdata[i]);
    return g_string_free(titles, FALSE);
}

/* Lists what the plan changes in the runs of the results; "" if nothing.  Free the text. */
static char *changes_of(sqlite3 *db, const Plan *plan, const char *set)
{
    g_autofree char *text = meta_text(db, "scenario");
    if (meta_matches(db, plan))
        return g_strdup("");

    g_autofree char *settings = settings_difference(text, set, plan->text, set);
    g_autofree char *files = meta_changed_files(db, plan);
    g_autofree char *then = sections_of(text), *now = sections_of(plan->text);
    if (*settings || *files || strcmp(then, now) == 0)
        return g_strconcat(settings, files, NULL);
    return g_strdup("  sections were added, removed or reordered\n");
}

bool source_is_default(const char *scenario, const char *results)
{
    g_autofree char *usual = source_default_results(scenario);
    g_autofree char *one = path_absolute(usual, NULL);
    g_autofree char *other = path_absolute(results, NULL);
    return g_file_test(scenario, G_FILE_TEST_IS_REGULAR) && is_scenario(scenario) && strcmp(one, other) == 0;
}

bool source_find(ResultsSource *source, const char *argument, const char *results, GError **error)
{
    *source = (ResultsSource){ .lock = DRAWING_LOCK_NONE };
    if (!is_scenario(argument)) {
        source->results = g_strdup(argument);
        outputs_describe(source->results);
        if (results)
            return error_set(error, SIM_ERROR_SYNTAX, "--results: %s is not a scenario; remove the option", argument);
        return drawing_lock_share(&source->lock, source->results, error);
    }

    source->results = results ? g_strdup(results) : source_default_results(argument);
    outputs_describe(source->results);
    g_autofree char *file = layout_shell(argument), *place = layout_shell(source->results);
    g_autofree char *plugins = plugin_options_here(NULL);
    if (!g_file_test(source->results, G_FILE_TEST_EXISTS)) {
        g_autoptr(Plan) plan = plan_read(argument, NULL, error);
        return plan && error_set(error, SIM_ERROR_FILE,
                                 "%s has no results in %s; start 'banyan run %s%s' first, or "
                                 "name their directory with --results DIR",
                                 argument, source->results, file, plugins);
    }

    if (!drawing_lock_share(&source->lock, source->results, error))
        return false;

    sqlite3 *db = database_read(source->results, error);
    if (!db)
        return false;

    g_autofree char *set = meta_text(db, "overrides");
    g_auto(GStrv) overrides = g_strsplit(set, "\n", -1);
    g_autoptr(Plan) plan = plugins_are_named(db, source->results, error)
                               ? plan_read(argument, (const char *const *)overrides, error)
                               : NULL;
    g_autofree char *changes = plan ? changes_of(db, plan, set) : NULL;
    sqlite3_close(db);
    if (!plan)
        return false;

    g_autoptr(GString) options = g_string_new(plugins);
    for (char **line = overrides; *line; line++) {
        g_autofree char *quoted = layout_shell(*line);
        g_string_append_printf(options, " --set %s", quoted);
    }
    if (*changes)
        return error_set(error, SIM_ERROR_RESULT,
                         "%s has results of other settings (- earlier, + now):\n%sstart "
                         "'banyan run %s%s -o %s --update', or use %s in place of %s to see the earlier results",
                         source->results, changes, file, options->str, place, place, file);
    outputs_protect_scenario(plan->path, plan->inputs);
    source->scenario = g_strdup(plan->text);
    return true;
}
