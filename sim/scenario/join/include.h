/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `include` of [scenario].  It is resolved before anything else reads the scenario, so plans and stored results
 * have one ordinary text, which needs no included file. */
#pragma once
#include "core/line_map.h"

/* Reads a scenario like file_read().  The bytes come from the file `from`, but messages and relative paths use `path`.
 * If it includes files, *bytes is the text of all of them, and *map leads its lines back to them; else *map is NULL. */
bool include_read(const char *path, const char *from, char **bytes, gsize *length, LineMap **map, GError **error);
