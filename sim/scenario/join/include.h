/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `include` of [scenario].  It is resolved before anything else reads the scenario, so plans and stored results
 * have one ordinary text, which needs no included file. */
#pragma once
#include "core/line_map.h"

/* banyan.run() in Python passes a text in the file that this variable names.  Of several, each has its number. */
#define SCENARIO_FROM "BANYAN_SCENARIO_FROM"

/* Reads a scenario like file_read().  If the variable is set, its file replaces `path`, except in messages and paths.
 * If it includes files, *bytes is the text of all of them, and *map leads its lines back to them; else *map is NULL. */
bool include_read(const char *path, const char *variable, char **bytes, gsize *length, LineMap **map, GError **error);
