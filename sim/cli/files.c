/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/files.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "cli/print.h"
#include "core/error.h"
#include "core/path.h"
#include "experiment/database/database.h"
#include "experiment/outputs.h"
#include "experiment/workers/ranks.h"
#include "report/format/layout.h"
#include "report/stored/joined.h"
#include "report/stored/plugins.h"
#include "scenario/inputs.h"
#include "scenario/join/join.h"

bool files_is_scenario(const char *path)
{
    if (g_str_has_suffix(path, ".db"))
        return false;
    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR))
        return g_str_has_suffix(path, ".ini") && !g_file_test(path, G_FILE_TEST_EXISTS);
    return !is_results(path);
}

char *files_default_results(char *const *paths)
{
    g_autofree char *scenario = join_path(paths);
    g_autofree char *stem = g_path_get_basename(scenario);
    char *dot = strrchr(stem, '.');
    if (dot && dot > stem)
        *dot = '\0';

    return g_build_filename("results", stem, NULL);
}

bool files_are_regular(char *const *paths)
{
    while (*paths && g_file_test(*paths, G_FILE_TEST_IS_REGULAR))
        paths++;
    return !*paths;
}

bool files_check_output(const char *directory, GError **error)
{
    g_autofree char *inside = g_build_filename(directory, ".", NULL);
    if (access(inside, W_OK) == 0)
        return true;

    int cause = errno;
    g_autofree char *absolute = path_absolute(directory, NULL);
    g_autofree char *parent = g_path_get_dirname(absolute);
    if (cause == ENOENT && g_file_test(absolute, G_FILE_TEST_IS_SYMLINK))
        return error_set(error, SIM_ERROR_FILE,
                         "-o: %s is a link to a missing directory; create that one, or name another directory",
                         directory);
    if (cause == ENOENT && strcmp(parent, absolute) != 0)
        return files_check_output(parent, error);
    return error_set(error, SIM_ERROR_FILE, "-o: cannot write into %s: %s; name another directory", directory,
                     g_strerror(cause));
}

/* ---- results among several arguments ---- */

static gboolean is_same_file(gconstpointer one, gconstpointer other)
{
    return path_is_same_file(one, other);
}

static void add_once(GPtrArray *files, const char *path)
{
    if (!g_ptr_array_find_with_equal_func(files, path, is_same_file, NULL))
        g_ptr_array_add(files, g_strdup(path));
}

/* Adds the scenario files that have made these results, and appends the options for their plug-ins. */
static void add_files_of_results(GPtrArray *files, const char *results, GString *options)
{
    g_autoptr(sqlite3) db = database_read(results, NULL);
    g_auto(GStrv) several = db ? joined_paths(db) : NULL;
    g_autofree char *path = db ? database_meta(db, "path") : NULL;
    g_autofree char *plugins = plugin_options_here(db);
    if (!strstr(options->str, plugins))
        g_string_append(options, plugins);

    char *const *stored = several ? several : (char *const[]){ path, NULL };
    if (!*stored || !files_are_regular(stored)) {
        g_autofree char *joined = g_build_filename(results, JOINED_FILE, NULL);
        add_once(files, g_file_test(joined, G_FILE_TEST_EXISTS) ? joined : "SCENARIO");
        return;
    }

    g_autofree char *current = g_get_current_dir();
    for (; *stored; stored++)
        add_once(files, inputs_name(*stored, current));
}

bool files_check(char *const *arguments, const char *command, GError **error)
{
    char *const *results = arguments;
    while (*results && !is_results(*results))
        results++;
    if (!*results || !arguments[1])
        return true;

    g_autoptr(GPtrArray) files = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) options = g_string_new("");
    for (char *const *argument = arguments; *argument; argument++) {
        if (is_results(*argument))
            add_files_of_results(files, *argument, options);
        else
            add_once(files, *argument);
    }

    g_ptr_array_add(files, NULL);
    g_autofree char *remedy = files_arguments((char *const *)files->pdata, NULL);
    return error_set(error, SIM_ERROR_SYNTAX,
                     "%s: is not a scenario file, and stored results cannot be joined; name the scenario files:\n"
                     "  banyan %s %s%s",
                     *results, command, remedy, options->str);
}

/* ---- reading and naming the files ---- */

Plan *files_plan(char *const *paths, const char *const *overrides, GError **error)
{
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func(g_free);
    Plan *plan = join_plan(paths, overrides, notes, error);
    if (!plan)
        return NULL;

    for (guint i = 0; ranks_number() == 0 && i < notes->len; i++)
        g_printerr("note: %s\n", (char *)notes->pdata[i]);
    for (char *const *path = paths; paths[1] && *path; path++)
        outputs_protect(*path);

    const LineMap *map = faults_line_map(plan->faults);
    g_autoptr(GList) included = map ? line_map_files(map) : NULL;
    for (const GList *file = included; file; file = file->next)
        outputs_protect(file->data);
    return plan;
}

char *files_arguments(char *const *paths, const char *const *overrides)
{
    GString *text = g_string_new("");
    for (char *const *path = paths; path && *path; path++) {
        g_autofree char *quoted = layout_shell_path(*path);
        g_string_append_printf(text, "%s%s", text->len ? " " : "", quoted);
    }
    for (const char *const *override = overrides; override && *override; override++) {
        g_autofree char *quoted = layout_shell(*override);
        g_string_append_printf(text, "%s--set %s", text->len ? " " : "", quoted);
    }
    return g_string_free(text, FALSE);
}

char *files_command_line(char *const *paths, const char *const *overrides)
{
    g_autofree char *arguments = files_arguments(paths, overrides);
    g_autofree char *plugins = plugin_options_here(NULL);
    return g_strconcat(arguments, plugins, NULL);
}
