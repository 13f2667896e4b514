/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/home.h"

#include <dlfcn.h>

static char *host_library, *host_python; /* NULL if the simulator is a program of its own */

void banyan_hosted(const char *library, const char *python)
{
    host_library = g_strdup(library);
    host_python = g_strdup(python);
}

void home_share_functions(void)
{
    if (host_library)
        (void)dlopen(host_library, RTLD_NOW | RTLD_NOLOAD | RTLD_GLOBAL);
}

/* Returns the first of the `places`, which start at the directory of the program, that contains `file`; or NULL. */
static char *place_with(const char *file, const char *const *places)
{
    g_autofree char *program = host_library ? g_strdup(host_library) : g_file_read_link("/proc/self/exe", NULL);
    g_autofree char *directory = program ? g_path_get_dirname(program) : NULL;
    for (; directory && *places; places++) {
        g_autofree char *place = g_canonicalize_filename(*places, directory);
        g_autofree char *path = g_build_filename(place, file, NULL);
        if (g_file_test(path, G_FILE_TEST_EXISTS))
            return g_steal_pointer(&place);
    }
    return NULL;
}

char *home_bridge(GError **error)
{
    /* With another LIBDIR than PREFIX/lib, .ci/install makes share/banyan/lib a link to the directory of the bridge. */
    static const char *const places[] = { ".", "build/release", "../share/banyan/lib", "../lib/banyan", NULL };
    g_autofree char *file =
        host_python ? g_strdup_printf("python-bridge.%s.so", host_python) : g_strdup("python-bridge.so");
    g_autofree char *place = place_with(file, places);
    if (place)
        return g_build_filename(place, file, NULL);

    if (host_python)
        error_set(error, SIM_ERROR_FILE,
                  "this banyan cannot run protocols in this Python (%s); use another version of "
                  "Python, or install its headers (python3-dev) and install banyan from source with pip",
                  host_python);
    else
        error_set(error, SIM_ERROR_FILE,
                  "this banyan was built without Python, or copied without its file python-bridge.so; "
                  "install libpython3-dev (`make deps` does it), run `make` again, and copy the program only with "
                  "`make install`");
    return NULL;
}

char *home_examples(GError **error)
{
    static const char *const places[] = { "../share/banyan", ".", "../..", NULL }; /* the last: from build/NAME */
    char *place = place_with("scenarios/tree-vs-mesh.ini", places);
    if (!place)
        error_set(error, SIM_ERROR_FILE,
                  "the examples were not found next to the program; install banyan with "
                  "`make install`, or start it in its source tree");
    return place;
}
