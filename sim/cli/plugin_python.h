/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Loads a plug-in that is a Python file, through the bridge in python/. */
#pragma once
#include "cli/cli.h"

/* Adds the classes of the file to the registry.  `path` is absolute.  On failure, returns false and sets *error. */
bool plugin_python_load(const char *path, GError **error);
