/* SPDX-License-Identifier: GPL-3.0-or-later */
#pragma once
#include "graph/format/load.h"

/* Returns DOT, GML, GraphML or GEXF if the name and the start of a large file leave no other choice; else FORMAT_AUTO.
 * Reads only that start. */
TopologyFormat topology_evident_language(const char *path);
