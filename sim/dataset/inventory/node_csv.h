/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The form in which Banyan writes a node table, and reads it again without any guess.
 *
 * It is CSV (RFC 4180) whose first title is one of HOST_TITLES.  All values have quotes, so an empty value differs from
 * a missing one.  A text that a spreadsheet would calculate, or that looks like the label of a sum, gets an
 * apostrophe before it. */
#pragma once
#include "dataset/inventory/inventory.h"

/* Returns the text of the file.  Free it. */
char *node_csv_text(const Sheet *sheet, const RowOrigin *origin, guint name_column);

/* Reads sheet->own with its header.  Returns false, and changes nothing, if the text has another form. */
bool node_csv_read(Sheet *sheet);
