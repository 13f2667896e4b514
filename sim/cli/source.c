/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/source.h"

#include <stdio.h>
#include <string.h>

#include "cli/files.h"
#include "cli/warnings.h"
#include "core/error.h"
#include "core/path.h"
#include "experiment/database/database.h"
#include "experiment/database/inventory.h"
#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "experiment/settings.h"
#include "experiment/update/update.h"
#include "report/format/layout.h"
#include "report/stored/plugins.h"
#include "scenario/ini.h"
#include "scenario/join/join.h"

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

char *source_default_results(char *const *paths)
{
    g_autofree char *scenario = join_path(paths);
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

bool source_is_default(char *const *paths, const char *results)
{
    for (char *const *path = paths; *path; path++)
        if (!g_file_test(*path, G_FILE_TEST_IS_REGULAR) || !is_scenario(*path))
            return false;

    g_autofree char *usual = source_default_results(paths);
    g_autofree char *one = path_absolute(usual, NULL);
    g_autofree char *other = path_absolute(results, NULL);
    return strcmp(one, other) == 0;
}

/* ---- stored results, compared with the files ---- */

typedef struct {
    Plan *plan;       /* of the files, with the stored overrides */
    char **overrides; /* the stored values of --set */
    char *changes;    /* from changes_of() */
    bool is_edited;   /* `run` would update the results by itself */
    bool lacks_runs;
} Stored;

static void stored_clear(Stored *stored)
{
    plan_free(stored->plan);
    g_strfreev(stored->overrides);
    g_free(stored->changes);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Stored, stored_clear)

/* Failed runs are not missing.  The results of another version, or of a search, stay as they are. */
static bool lacks_runs(sqlite3 *db, const Plan *plan)
{
    g_autofree char *version = database_version(db);
    if (g_strcmp0(version, BANYAN_VERSION) != 0 || inventory_is_of_search(db))
        return false;

    g_autoptr(sqlite3_stmt) count =
        sql_prepare(db, "SELECT count(*) FROM run WHERE replication >= ? AND replication < ?");
    sqlite3_bind_int64(count, 1, plan->first_replication);
    sqlite3_bind_int64(count, 2, (int64_t)plan->first_replication + plan->replications);
    return sql_next(count) && (uint64_t)sqlite3_column_int64(count, 0) < numbering_groups(plan) * plan->replications;
}

static bool stored_read(Stored *stored, const char *results, char *const *paths, GError **error)
{
    sqlite3 *db = database_read(results, error);
    if (!db)
        return false;

    g_autofree char *set = meta_text(db, "overrides");
    stored->overrides = g_strsplit(set, "\n", -1);
    if (plugins_are_named(db, results, error))
        stored->plan = files_plan(paths, (const char *const *)stored->overrides, error);
    if (stored->plan) {
        stored->changes = changes_of(db, stored->plan, set);
        stored->is_edited = update_follows_edit(db, stored->plan);

        /* An edit that keeps all settings can only have asked for another series. */
        stored->lacks_runs = lacks_runs(db, stored->plan) || (stored->is_edited && meta_matches(db, stored->plan));
    }

    sqlite3_close(db);
    return stored->plan != NULL;
}

static bool refuse_changes(const Stored *stored, const char *results, char *const *paths, GError **error)
{
    g_autofree char *files = files_arguments(paths);
    g_autofree char *place = layout_shell(results);
    g_autofree char *plugins = plugin_options_here(NULL);
    g_autoptr(GString) options = g_string_new(plugins);
    for (char **line = stored->overrides; *line; line++) {
        g_autofree char *quoted = layout_shell(*line);
        g_string_append_printf(options, " --set %s", quoted);
    }

    return error_set(error, SIM_ERROR_RESULT,
                     "%s has results of other settings (- earlier, + now):\n%sstart "
                     "'banyan run %s%s -o %s --update', or use %s in place of %s to see the earlier results",
                     results, stored->changes, files, options->str, place, place, files);
}

static bool refuse_no_results(const char *results, char *const *paths, GError **error)
{
    g_autoptr(Plan) plan = files_plan(paths, NULL, error);
    g_autofree char *files = files_arguments(paths);
    return plan && error_set(error, SIM_ERROR_FILE,
                             "%s has no results in %s; name their directory, or remove --results to simulate the runs",
                             files, results);
}

/* ---- simulating ---- */

static void take_scenario(ResultsSource *source, const Plan *plan)
{
    outputs_protect_scenario(plan->path, plan->inputs);
    source->scenario = g_strdup(plan->text);
}

/* The lock is released meanwhile, because the runs move outdated figures away. */
static bool simulate(ResultsSource *source, char *const *paths, Plan *plan, Experiment wanted, GError **error)
{
    drawing_unlock(&source->lock);
    wanted.directory = source->results;
    g_autoptr(Samples) samples = warnings_of_plan(plan, error) ? files_simulate(paths, plan, wanted, error) : NULL;

    outputs_describe(source->results);
    return samples && drawing_lock_share(&source->lock, source->results, error);
}

/* Simulates as `compare` does, which knows no stored overrides.  Takes over the plan, which may be NULL. */
static bool simulate_anew(ResultsSource *source, char *const *paths, Plan *taken, GError **error)
{
    g_autoptr(Plan) plan = taken;
    if (!plan || !simulate(source, paths, plan, (Experiment){ .follows_edits = true }, error))
        return false;

    take_scenario(source, plan);
    return true;
}

/* Adds runs to results of the same settings.  If that fails, for example because `run` is still writing them, the
 * stored runs remain worth a look. */
static bool complete(ResultsSource *source, char *const *paths, const Stored *stored, GError **error)
{
    Experiment wanted = { .overrides = (const char *const *)stored->overrides, .update = stored->is_edited };
    g_autoptr(GError) problem = NULL;
    if (simulate(source, paths, stored->plan, wanted, &problem))
        return true;
    if (g_error_matches(problem, SIM_ERROR, SIM_ERROR_INTERRUPTED))
        return g_propagate_error(error, g_steal_pointer(&problem)), false;

    g_printerr("note: only the stored runs are shown: %s\n", problem->message);
    return drawing_lock_share(&source->lock, source->results, error);
}

static bool has_results(const char *results)
{
    g_autofree char *file = g_build_filename(results, "results.db", NULL);
    return g_file_test(g_file_test(results, G_FILE_TEST_IS_DIR) ? file : results, G_FILE_TEST_EXISTS);
}

bool source_find(ResultsSource *source, char *const *arguments, const char *results, GError **error)
{
    *source = (ResultsSource){ .lock = DRAWING_LOCK_NONE };
    if (!arguments[1] && !is_scenario(arguments[0])) {
        source->results = g_strdup(arguments[0]);
        outputs_describe(source->results);
        if (results)
            return error_set(error, SIM_ERROR_SYNTAX, "--results: %s is not a scenario; remove the option",
                             arguments[0]);
        return drawing_lock_share(&source->lock, source->results, error);
    }

    source->results = results ? g_strdup(results) : source_default_results(arguments);
    outputs_describe(source->results);
    if (results && !g_file_test(results, G_FILE_TEST_EXISTS))
        return refuse_no_results(results, arguments, error);
    if (!results && !has_results(source->results))
        return simulate_anew(source, arguments, files_plan(arguments, NULL, error), error);

    g_auto(Stored) stored = { 0 };
    if (!drawing_lock_share(&source->lock, source->results, error) ||
        !stored_read(&stored, source->results, arguments, error))
        return false;

    if (*stored.changes && (results || !stored.is_edited))
        return refuse_changes(&stored, source->results, arguments, error);
    if (*stored.changes) {
        Plan *plan = *stored.overrides ? join_plan(arguments, NULL, NULL, error) : g_steal_pointer(&stored.plan);
        return simulate_anew(source, arguments, plan, error);
    }
    if (!results && stored.lacks_runs && !complete(source, arguments, &stored, error))
        return false;

    take_scenario(source, stored.plan);
    return true;
}
