/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of links in which a cell lists several nodes, such as ["b", "c"] or b;c.  Each of them gets a link. */
#pragma once
#include "core/table/sheet.h"

/* If the cells of `column` list the peers of the nodes in the column `owners`, repeats each row once for each peer, and
 * returns the peer of each new row.  It then appends each owner to `nodes`, because a list can be empty.
 * Otherwise returns NULL.  Free the array. */
GPtrArray *peer_lists_expand(Sheet *table, guint owners, guint column, GPtrArray *nodes);

/* True if the lists in brackets among `cells` each name one node, as the point [0, 1] does.  `owners` has the other end
 * of each link.  Both are arrays of texts. */
bool peer_lists_are_tuples(const GPtrArray *owners, const GPtrArray *cells);
