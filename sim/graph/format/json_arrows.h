/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a graph in JSON says about the directions of its links. */
#pragma once
#include "core/table/json.h"
#include "graph/format/draft.h"

/* Takes the default direction from a graph, or from an object that wraps one.  `object` may be NULL. */
void json_read_graph_way(Draft *draft, JsonObject *object);

/* Takes the direction of the last link from its object, which may be NULL. */
void json_read_link_way(Draft *draft, JsonObject *link);
