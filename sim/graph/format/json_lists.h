/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Applies the rules of peer_lists.h to the lists in JSON and YAML. */
#pragma once
#include "graph/format/draft.h"

/* Returns false if each value is one node.  Adds the note, and replaces nested lists of nodes by flat ones.
 * `values` has a JsonNode or NULL for each owner. */
bool json_lists_settle(Draft *draft, const GPtrArray *owners, const GPtrArray *values, const char *title);

/* The same for the peers of `nodes`, but only if some are nested.  Returns false if it has changed nothing. */
bool json_lists_flatten_peers(Draft *draft, const GPtrArray *ids, const GPtrArray *nodes);
