/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plug-ins: shared libraries and Python files that add protocols, overlays and other parts to the program. */
#pragma once
#include "cli/cli.h"

/* The files given with --plugin, ended by NULL; NULL if there are none. */
extern char **plugin_paths;

#define PLUGIN_OPTION \
    { "plugin", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &plugin_paths, \
      "load a plug-in, FILE.py or FILE.so; may be repeated", "FILE" }

/* The options of a command that has only the option --plugin. */
extern const GOptionEntry plugin_options[];

/* Loads the files in `plugin_paths` and adds their protocols, overlays and other parts to the registry.  On failure,
 * returns false and sets *error. */
bool plugins_load(GError **error);

/* Adds the classes of a Python file, through the bridge in python/.  `path` is absolute. */
bool plugin_python_load(const char *path, GError **error);
