/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps of sheet_read() and sheet_columns(). */
#pragma once
#include "core/spelling.h"
#include "core/table/json.h"
#include "core/table/sheet.h"

/* Finds the separator, and fills table->cells and table->written. */
bool sheet_split(Sheet *table, guint least, GError **error);

/* Replaces the text of the table by the table in `root`, as CSV.  With `unfolds`, nested values get columns. */
bool sheet_from_json(Sheet *table, JsonNode *root, bool unfolds, GError **error);

/* Of an object with statistics, returns the mean; else NULL. */
JsonNode *json_mean(JsonNode *value);

/* Returns a copy of each row, with members for its nested values in place of their objects.  Free the list and them. */
GList *json_unfold_rows(const GList *rows, const TableSource *choices);

/* True if the rows below the header in `row` begin with a name that has no title. */
bool sheet_has_row_names(const Sheet *table, guint row);

/* The columns that have a role share one notation of numbers and dates. */
void sheet_share_notation(Sheet *table, guint column);
bool sheet_shares_notation(const Sheet *table, guint column);

/* Decides what the point or comma in the number of a cell means.  Fails if its column mixes decimal marks. */
bool sheet_resolve_mark(Sheet *table, guint row, guint column, Numeral *numeral, GError **error);

/* Returns the key with which users choose the column.  Free it. */
char *sheet_key(const SheetColumn *wanted);

/* Returns the title or number of the column that the user has chosen for this role, or NULL. */
const char *sheet_chosen(const Sheet *table, const SheetColumn *wanted);

/* True if the user has chosen `none` for an optional column. */
bool sheet_column_is_disabled(const Sheet *table, const SheetColumn *wanted);

/* Returns the column that a number from 1 means; SHEET_NONE if `chosen` is no such number. */
guint sheet_numbered_column(const Sheet *table, const char *chosen);

/* Gives a table without a header the titles 1, 2, 3, … */
void sheet_number_titles(Sheet *table);

/* Fails if a choice has an unknown key or names an unknown column.  Call it before the header is taken. */
bool sheet_check_choices(const Sheet *table, const SheetColumn *wanted, guint count, GError **error);

/* Like sheet_columns(), but leaves sheet_note_choices() to the caller. */
bool sheet_assign_columns(Sheet *table, const SheetColumn *wanted, guint count, guint *found, GError **error);

/* Notes for each role which column is used, if another one could be meant.  After the columns of the roles, `found` has
 * `further` ones that are in use too. */
void sheet_note_choices(Sheet *table, const SheetColumn *wanted, guint count, const guint *found, guint further);
