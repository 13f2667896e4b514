/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The titles of the two columns that name the ends of a link, or the places of a latency. */
#pragma once
#include "core/table/sheet.h"
#include "core/table/title_lines.h"

/* Returns the row of the header that has such titles, and sets ends[0] and ends[1] to their columns.  Returns
 * SHEET_NONE if there is none, or if the titles leave a choice.  With `weak`, also accepts titles that
 * can mean something else, such as a and b or start and end, but only in the first row. */
guint pair_ends_find(const Sheet *table, guint ends[2], bool weak);

/* True if the titles of all other columns are those of the values of links, so that none of them can be an end. */
bool pair_ends_leave_only_values(const Sheet *table, const guint ends[2]);

/* True if a later row has one of the two names in the row `first`, and does not repeat both as a header would. */
bool pair_ends_recur(const Sheet *table, guint first, const guint ends[2]);

/* Uses the comment above a table without a header if it names the ends, and the order or unit of the columns is not
 * the usual one.  With `always`, the ends suffice.  Returns true if the comment is used. */
bool pair_ends_adopt_comment(Sheet *table, bool always);

/* Fails if the column that was taken for row names looks like an end itself.  Call it after sheet_take_header(). */
bool pair_ends_check_row_names(const Sheet *table, const guint ends[2], GError **error);

/* True for titles such as source and target, which cannot mean anything else. */
bool pair_ends_are_certain(const char *from, const char *to);

/* Accepts a line in which two such titles follow each other. */
HeaderTest pair_ends_are_among;
