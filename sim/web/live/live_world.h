/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The world that all viewers of the live page see: a scenario, its failures, the last publication and the chart.
 *
 * All messages to the viewers are JSON text.  The simulator runs a whole publication in some milliseconds; the
 * page then shows it in slow motion.  If a viewer changes something meanwhile, the simulator runs the
 * publication again with this change.
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

typedef struct LiveWorld LiveWorld;

/* Opens a scenario file.  If `path` is NULL, opens a built-in scenario with a tree and a mesh of 121 nodes.  Returns
 * NULL and sets *error if the scenario has errors or is too large. */
LiveWorld *live_world_open(const char *path, GError **error);
void live_world_free(LiveWorld *world);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(LiveWorld, live_world_free)

/* Sentences on the settings of the scenario that the page does not use; "" if there are none. */
const char *live_world_left_out(const LiveWorld *world);

/* Appends the first messages for a new viewer to `answers`: the overlays, the settings that a viewer
 * can change, the chart, and the last publication with the moment of its replay. */
void live_world_look(LiveWorld *world, GPtrArray *answers);

/* Handles one message of a viewer and appends the answers for all viewers to `answers` (an array of char *).  Never
 * fails: a message with an error is answered by a description of the error. */
void live_world_handle(LiveWorld *world, const char *message, GPtrArray *answers);
