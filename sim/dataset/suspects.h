/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The check behind all readers of graphs and node tables.  Syntax that a reader does not know ends up in the names of
 * nodes, and a closing line becomes a row.  The check only reports them, and never changes what was read. */
#pragma once
#include "core/table/sheet.h"

#define SUSPECTS_OPENING "these names are read as nodes, but are probably not nodes: "
#define ONE_LINK_PER_LINE "write one link per line, with only the names of its ends, as in a,b"

/* Returns a note on the names that look like syntax, and on `short_row`, which may be NULL.  Returns NULL if there is
 * nothing to say.  Free the note.  suspects.c has the rules. */
char *suspects_note(char *const *names, guint count, const char *short_row, const char *remedy);

/* Describes the last row if it looks like a closing line; else returns NULL.  `names` and `peers` are columns, or
 * SHEET_NONE.  Free the text. */
char *suspects_short_row(const Sheet *table, guint names, guint peers);

/* Returns a note if a column such as `peers` may have lists of an unknown form; else NULL.  It skips the two columns
 * `ends`, which may be NULL.  Free the note. */
char *suspects_unread_peers(const Sheet *table, const guint *ends);
