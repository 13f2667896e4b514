/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides once for a whole column of link ends whether its cells list several nodes, as ["b", "c"] and b;c do.
 *
 * A name can look like a list, as [deleted], (0, 1) and "Paris, Texas" do.  So the file must confirm the lists: by the
 * title `peers`, or by items that have a row of their own.  A note shows what was read, and how to get the opposite. */
#pragma once
#include "core/table/cell_lists.h"
#include "core/table/sheet.h"

typedef struct {
    CellLists *lists;  /* NULL if each cell is one node */
    bool is_confirmed; /* the title, or an item with a row, shows that the lists have nodes */
    char *note;        /* may be NULL */
} PeerLists;

/* `owners` has the other end of each cell.  With `is_json`, a text in brackets is known to be a list. */
PeerLists peer_lists_read(const GPtrArray *owners, const GPtrArray *cells, const char *title, bool is_json);

/* The same for two columns of a table. */
PeerLists peer_lists_of_table(const Sheet *table, guint owners, guint column);

/* Finds a column such as `peers` that has lists, and the column such as `node` with their owners.  The result has no
 * lists if there is none.  The header must have been taken. */
PeerLists peer_lists_find(const Sheet *table, guint *owners, guint *column);

/* Returns the row near the top that has both such titles, or SHEET_NONE. */
guint peer_lists_find_header(const Sheet *table);

void peer_lists_clear(PeerLists *peers);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(PeerLists, peer_lists_clear)

#define PEER_LISTS_TOO_DEEP "more than %d nested brackets; write one list of peers", CELL_LISTS_MAX_DEPTH

/* Returns a text such as "2 nodes are named only as a peer: 'x', 'y'" for the names from `first` on; NULL if there are
 * none.  Free it. */
char *peer_lists_outsiders(const GPtrArray *names, guint first);
