/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The names and numbers by which users and their files know the nodes. */
#pragma once
#include "overlay/file.h"
#include "scenario/scenario.h"

/* Returns the overlay, or the mesh that it is made from. */
const Part *scenario_graph(const Scenario *scenario);

/* Returns the file of the overlay, or of the mesh below a tree; NULL if there is none. */
const OverlayFile *scenario_file(const Scenario *scenario);

/* Returns the names in that file or in the node table, for names_replace(); NULL if there are none. */
const Names *scenario_names(const Scenario *scenario);

/* Returns the number of a node in every text for users: with `numbers = file`, that of the file.  Print it with %lu. */
unsigned long scenario_node_number(const Scenario *scenario, NodeId node);

/* Returns the name of a node, or else that number.  Free it. */
char *scenario_node_label(const Scenario *scenario, NodeId node);

/* Returns the node that another file means by this name or id; NODE_NONE if there is none, or several.  If the overlay
 * has no numbers of its own, a number is a position. */
NodeId scenario_node_named(const Scenario *scenario, const char *name);
