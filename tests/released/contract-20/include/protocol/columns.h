/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The node table of the scenario, for protocols and dynamic overlays. */
#pragma once
#include <glib.h>

#include "core/node.h"

/* Returns the text that `node` has in a column; "" for an empty cell.  It is valid until the run ends.  Returns NULL
 * and sets *error if there is no such column.  The call searches the titles, so keep a result that you need often. */
const char *node_column(const Node *self, const char *title, NodeId node, GError **error);
