/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/plugin.h"

#include <dlfcn.h>
#include <stdio.h>

#include "cli/home.h"
#include "core/error_pass.h"
#include "core/path.h"
#include "registry/plugins.h"
#include "scenario/effect/declarations.h"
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

static bool load(const char *path, GError **error)
{
    /* Use the whole path, because dlopen() searches a name without a directory only in the system directories. */
    g_autofree char *absolute = path_absolute(path, NULL);
    if (g_str_has_suffix(path, ".py")) return plugin_python_load(absolute, error);
    home_share_functions();
    void *plugin = dlopen(absolute, RTLD_NOW | RTLD_LOCAL | OWN_FIRST);
    return plugin ? registry_add_plugin(plugin, error) : error_set(error, SIM_ERROR_FILE, "%s", dlerror());
}

bool plugins_load(GError **error)
{
    /* A plug-in may print.  Whole lines, and at once: the workers share the stream, and one may be ended at any time. */
    if (plugin_paths) (void)setvbuf(stdout, NULL, _IOLBF, 0);
    inputs_plugins = (const char *const *)plugin_paths;
    for (char **path = plugin_paths; path && *path; path++) {
        if (!load(*path, error) || !declarations_check_added(error))
            return error_prefix(error, "--plugin %s: ", *path);
        inputs_add_plugin(*path);
    }
    return true;
}
