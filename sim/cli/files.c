/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/files.h"

#include <string.h>
#include <unistd.h>

#include "cli/plugin.h"
#include "cli/print.h"
#include "experiment/database/database.h"
#include "experiment/merge.h"
#include "experiment/outputs.h"
#include "experiment/workers/ranks.h"
#include "report/format/layout.h"
#include "report/stored/joined.h"
#include "report/stored/plugins.h"
#include "scenario/inputs.h"
#include "scenario/join/join.h"

char **files_of_results(sqlite3 *db)
{
    g_auto(GStrv) joined = joined_paths(db);
    g_autofree char *path = database_meta(db, "path");
    char *const one[] = { path, NULL };
    if (!path)
        return NULL;

    g_autofree char *current = g_get_current_dir();
    g_autoptr(GStrvBuilder) files = g_strv_builder_new();
    for (char *const *file = joined ? joined : one; *file; file++)
        g_strv_builder_add(files, inputs_name(*file, current));
    return g_strv_builder_end(files);
}

static bool all_exist(char *const *paths)
{
    while (*paths && g_file_test(*paths, G_FILE_TEST_EXISTS))
        paths++;
    return !*paths;
}

/* Returns the scenario files that have made these results, for a command; NULL if they are gone.  Appends the options
 * for their plug-ins.  Free the text. */
static char *arguments_of_results(const char *results, GString *options)
{
    sqlite3 *db = database_read(results, NULL);
    if (!db)
        return NULL;

    g_auto(GStrv) files = files_of_results(db);
    g_autofree char *plugins = plugin_options_here(db);
    sqlite3_close(db);
    if (!strstr(options->str, plugins))
        g_string_append(options, plugins);
    if (files && all_exist(files))
        return files_arguments(files);

    g_autofree char *joined = g_build_filename(results, JOINED_FILE, NULL);
    return g_file_test(joined, G_FILE_TEST_EXISTS) ? layout_shell_path(joined) : NULL;
}

bool files_check(char *const *arguments, const char *command, GError **error)
{
    char *const *results = arguments;
    while (*results && !is_results(*results))
        results++;
    if (!*results || !arguments[1])
        return true;

    g_autoptr(GString) remedy = g_string_new("");
    g_autoptr(GString) options = g_string_new("");
    for (char *const *argument = arguments; *argument; argument++) {
        g_autofree char *quoted =
            is_results(*argument) ? arguments_of_results(*argument, options) : layout_shell_path(*argument);
        g_string_append_printf(remedy, " %s", quoted ? quoted : "SCENARIO");
    }
    return error_set(error, SIM_ERROR_SYNTAX,
                     "%s: is not a scenario file, and stored results cannot be joined; name the scenario files:\n"
                     "  banyan %s%s%s",
                     *results, command, remedy->str, options->str);
}

Plan *files_plan(char *const *paths, const char *const *overrides, GError **error)
{
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func(g_free);
    Plan *plan = join_plan(paths, overrides, notes, error);
    for (guint i = 0; plan && ranks_number() == 0 && i < notes->len; i++)
        g_printerr("note: %s\n", (char *)notes->pdata[i]);

    for (char *const *path = paths; paths[1] && *path; path++)
        outputs_protect(*path);
    return plan;
}

char *files_arguments(char *const *paths)
{
    GString *text = g_string_new("");
    for (char *const *path = paths; *path; path++) {
        g_autofree char *quoted = layout_shell_path(*path);
        g_string_append_printf(text, "%s%s", text->len ? " " : "", quoted);
    }
    return g_string_free(text, FALSE);
}

Samples *files_simulate(char *const *paths, Plan *plan, Experiment wanted, GError **error)
{
    g_autofree char *files = files_arguments(paths);
    g_autofree char *plugins = plugin_options_here(NULL);
    g_autofree char *directory = layout_shell(wanted.directory);
    g_autofree char *update = g_strdup_printf("'banyan run %s%s -o %s --update'", files, plugins, directory);
    wanted.plan = plan;
    wanted.progress = isatty(STDERR_FILENO);
    wanted.plugins = (const char *const *)plugin_paths;
    wanted.update_hint = update;
    merge_keep_replications(plan, &wanted);
    return run_to_samples(&wanted, error);
}
