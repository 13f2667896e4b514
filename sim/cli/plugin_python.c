/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Loads a plug-in that is a Python file. */
#include "cli/plugin.h"

#include <dlfcn.h>

#include "cli/home.h"
#include "core/fork.h"
#include "experiment/workers/budget.h"
#include "protocol/extensible.h"
#include "registry.h"
#include "registry/plugins.h"
#include "scenario/inputs.h"

/* See python/load.c. */
typedef const Variant **PythonLoad(const char *path, const gboolean *forced, const ExtensionAccess *access,
                                   const char ***sections, char ***files, char ***later, char **problem);

static void *bridge_open(GError **error)
{
    g_autofree char *path = home_bridge(error);
    void *bridge = path ? dlopen(path, RTLD_NOW | RTLD_LOCAL) : NULL;
    if (path && !bridge)
        error_set(error, SIM_ERROR_FILE, "cannot load Python: %s; install libpython3-dev, and build banyan again",
                  dlerror());
    return bridge;
}

bool plugin_python_load(const char *path, GError **error)
{
    void *bridge = bridge_open(error);
    if (!bridge)
        return false;

    const unsigned *contract = dlsym(bridge, "banyan_contract");
    PythonLoad *load = (PythonLoad *)dlsym(bridge, "banyan_python_load");
    pid_t (*fork_python)(void) = (pid_t(*)(void))dlsym(bridge, "banyan_python_fork");
    if (!load || !fork_python || !contract || *contract != BANYAN_CONTRACT)
        return error_set(error, SIM_ERROR_FILE, "python-bridge.so belongs to another version; install banyan again");

    g_auto(GStrv) files = NULL;
    g_auto(GStrv) later = NULL;
    g_autofree char *problem = NULL;
    g_autofree const char **sections = NULL;
    g_autofree const Variant **list =
        load(path, &budget_forced, &extension_access, &sections, &files, &later, &problem);
    if (!list)
        return error_set(error, SIM_ERROR_SYNTAX, "%s", problem);

    process_fork_use(fork_python);
    for (size_t i = 0; list[i]; i++) {
        const char *name = list[i]->name;
        bool is_taken = category_find(category_of(sections[i]), name, NULL) != NULL;
        if (registry_add_kind(bridge, sections[i], list[i], error))
            continue;
        if (!is_taken)
            return false;
        g_clear_error(error);
        return error_set(error, SIM_ERROR_RANGE,
                         "the %s '%s' exists already; rename the class, or add a line "
                         "such as name = \"my-%s\" to it",
                         sections[i], name, name);
    }

    for (char **file = files; *file; file++)
        inputs_add_module(*file);
    for (char **file = later; *file; file++)
        g_ptr_array_add(inputs_of_runs(), g_strdup(*file));
    return true;
}
