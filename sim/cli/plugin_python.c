/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/plugin_python.h"

#include <dlfcn.h>

#include "cli/home.h"
#include "registry.h"
#include "registry/plugins.h"
#include "scenario/inputs.h"

/* See python/load.c. */
typedef const Protocol *const *PythonLoad(const char *path, char ***files, char **problem);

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
    if (!bridge) return false;
    const unsigned *contract = dlsym(bridge, "banyan_contract");
    PythonLoad *load = (PythonLoad *)dlsym(bridge, "banyan_python_load");
    if (!load || !contract || *contract != BANYAN_CONTRACT)
        return error_set(error, SIM_ERROR_FILE, "python-bridge.so belongs to another version; install banyan again");
    g_auto(GStrv) files = NULL;
    g_autofree char *problem = NULL;
    const Protocol *const *list = load(path, &files, &problem);
    if (!list) return error_set(error, SIM_ERROR_SYNTAX, "%s", problem);
    for (; *list; list++) {
        const char *name = (*list)->variant.name;
        bool is_taken = category_find(category_of("protocol"), name, NULL) != NULL;
        if (registry_add_kind(bridge, "protocol", &(*list)->variant, error)) continue;
        if (!is_taken) return false;
        g_clear_error(error);
        return error_set(error, SIM_ERROR_RANGE, "the protocol '%s' exists already; rename the class, or add a line "
                         "such as name = \"my-%s\" to it", name, name);
    }
    for (char **file = files; *file; file++) inputs_add_plugin(*file);
    return true;
}
