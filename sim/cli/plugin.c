/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/plugin.h"

#include <dlfcn.h>

#include "cli/plugin_python.h"
#include "registry/plugins.h"
#include "scenario/inputs.h"

/* If a plug-in and the program define a function with the same name, RTLD_DEEPBIND makes the plug-in call its own one.
 * The address sanitizer does not support this flag. */
#if defined RTLD_DEEPBIND && !defined __SANITIZE_ADDRESS__
enum { OWN_FIRST = RTLD_DEEPBIND };
#else
enum { OWN_FIRST = 0 };
#endif

char **plugin_paths;

const GOptionEntry plugin_options[] = { PLUGIN_OPTION, { 0 } };

static bool refuse(const char *path, const char *why, GError **error)
{
    return error_set(error, SIM_ERROR_FILE, "--plugin %s: %s", path, why);
}

static bool load(const char *path, GError **error)
{
    /* Use the whole path, because dlopen() searches a name without a directory only in the system directories. */
    g_autofree char *absolute = g_canonicalize_filename(path, NULL);
    if (g_str_has_suffix(path, ".py"))
        return plugin_python_load(absolute, error) || (g_prefix_error(error, "--plugin %s: ", path), false);
    void *plugin = dlopen(absolute, RTLD_NOW | RTLD_LOCAL | OWN_FIRST);
    if (!plugin) return refuse(path, dlerror(), error);
    return registry_add_plugin(plugin, error) || (g_prefix_error(error, "--plugin %s: ", path), false);
}

bool plugins_load(GError **error)
{
    for (char **path = plugin_paths; path && *path; path++) {
        if (!load(*path, error)) return false;
        inputs_add_plugin(*path);
    }
    return true;
}
