/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Joins several scenario files to one ordinary scenario, whose variants are the files.
 *
 *     tree.ini                mesh.ini                  joined
 *     [overlay]               [overlay]                 [overlay]
 *     kind = kary-tree        kind = random-regular     nodes = 100
 *     nodes = 100             nodes = 100               [variant tree]
 *                                                       overlay.kind = kary-tree
 *                                                       [variant mesh]
 *                                                       overlay.kind = random-regular
 *
 * The plan has the path that this scenario would have next to the first file, such as tree+mesh.ini.  That file does not
 * exist, so messages name the user's files and lines (scenario/place.h). */
#pragma once
#include "core/line_map.h"
#include "scenario/plan.h"

/* The joined scenario as a file, next to its results. */
#define JOINED_FILE "joined.ini"

typedef struct {
    char *path; /* as described above */
    char *text;
    LineMap *map;
    char *origins;         /* for layers_set_origins() */
    GPtrArray *notes;      /* of char *: how joining changes what a file says */
    uint32_t replications; /* the largest number that a file has; `auto` chooses no fewer */
} Joined;

/* Joins two or more files.  `overrides` are the values of --set, and may be NULL; the text does not contain them.  Its
 * relative paths start at the directory of the first file.  Errors are those of plan_read(). */
bool join_files(Joined *joined, char *const *paths, const char *const *overrides, GError **error);
void joined_clear(Joined *joined);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Joined, joined_clear)

/* Like plan_read(), for one or more files.  Appends Joined.notes to `notes`, which may be NULL. */
Plan *join_plan(char *const *paths, const char *const *overrides, GPtrArray *notes, GError **error);

/* Returns Joined.path without reading a file, or the only path.  Free it. */
char *join_path(char *const *paths);

/* Returns the text of JOINED_FILE in `directory`: that of the plan, with its values of --set, and with relative paths
 * that start there.  Free it. */
char *join_text_in(const Plan *plan, const char *directory);

/* Maps the lines of a joined text to those that they have in JOINED_FILE. */
void join_map_lines(LineMap *map, const char *text, const char *const *overrides);
