/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/plugins.h"

#include <string.h>

#include "core/error.h"
#include "experiment/database/database.h"
#include "report/format/layout.h"
#include "scenario/inputs.h"

/* Results of 0.4.0 and earlier list their plug-ins only among the input files. */
static char **among_inputs(sqlite3 *db)
{
    g_autofree char *inputs = database_meta(db, "inputs"), *scenario = database_meta(db, "path");
    g_autofree char *path = g_canonicalize_filename(scenario ? scenario : "", NULL);
    g_autofree char *directory = g_path_get_dirname(path);
    g_auto(GStrv) lines = g_strsplit(inputs ? inputs : "", "\n", -1);
    g_autoptr(GStrvBuilder) files = g_strv_builder_new();

    for (char **line = lines; *line; line++) {
        const char *name = strchr(*line, ' '); /* "SHA-256 NAME" */
        if (!name || !(g_str_has_suffix(name, ".so") || g_str_has_suffix(name, ".py")))
            continue;
        g_autofree char *file = g_canonicalize_filename(name + 1, directory);
        g_strv_builder_add(files, file);
    }
    return g_strv_builder_end(files);
}

static char *options_of(const char *const *files, const char *directory)
{
    GString *options = g_string_new("");
    g_autofree char *inside = g_strconcat(directory, "/", NULL);
    for (const char *const *file = files; *file; file++) {
        g_autofree char *quoted = layout_shell_path(*file + (g_str_has_prefix(*file, inside) ? strlen(inside) : 0));
        g_string_append_printf(options, " --plugin %s", quoted);
    }
    return g_string_free(options, FALSE);
}

char *plugin_options_in(sqlite3 *db, const char *directory)
{
    g_autofree char *stored = database_meta(db, "plugins");
    g_auto(GStrv) files = stored ? g_strsplit(stored, "\n", -1) : among_inputs(db);
    return options_of((const char *const *)files, directory);
}

char *plugin_options_here(sqlite3 *db)
{
    g_autofree char *directory = g_get_current_dir();
    if (inputs_plugins)
        return options_of(inputs_plugins, directory);
    return db ? plugin_options_in(db, directory) : g_strdup("");
}

bool plugins_are_named(sqlite3 *db, const char *results, GError **error)
{
    g_autofree char *options = plugin_options_here(db);
    return inputs_plugins || !*options ||
           error_set(error, SIM_ERROR_RESULT,
                     "%s: these results were made with a plug-in, and Banyan loads one only "
                     "if you name it; add%s",
                     results, options);
}
