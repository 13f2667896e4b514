/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plug-ins: shared libraries that add protocols, overlays and other parts to the program. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* The option --plugin of a command.  `paths` is the address of a char **, which GLib sets to the list of files. */
#define PLUGIN_OPTION(paths) \
    { "plugin", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, paths, "load a plug-in; may be repeated", "FILE.so" }

/* Loads plug-ins (core/variant.h) and adds their kinds to the registry until the program ends.  `paths` ends
 * with NULL; it can also be NULL itself.  On failure, returns false and sets *error: SIM_ERROR_FILE if a file is
 * not a plug-in, or the error of registry_add(). */
bool plugins_load(char *const *paths, GError **error);
