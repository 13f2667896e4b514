/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A table with a header and one row per node.  One column has the names; a scenario gives the others their meaning. */
#pragma once
#include "core/names.h"
#include "core/table/sheet.h"
#include "dataset/inventory/inventory.h"

typedef struct {
    Sheet sheet;
    RowOrigin origin;
    guint name_column; /* SHEET_NONE: the names are the numbers of the rows, from 0 */
    char **names;      /* of each row; distinct, and not empty */
    Names *index;      /* finds a row by its name */
} NodeTable;

/* Reads a table.  `source` can choose `name` and `rows` (core/table/source.h).  Returns NULL on failure. */
NodeTable *node_table_read(const char *source, GError **error);

/* The first step of node_table_read(): the rows have no names yet. */
NodeTable *node_table_read_rows(const char *source, GError **error);

/* Names the rows of a new table whose sheet is filled.  `title` is that of the column; NULL: the default. */
bool node_table_name_rows(NodeTable *table, const char *title, GError **error);

void node_table_free(NodeTable *table);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(NodeTable, node_table_free)

/* Returns a text such as "5 nodes under 'hosts', named by the column 'name'; the first is oak".  Free it. */
char *node_table_describe(const NodeTable *table);

/* Returns the column with this title or path.  If none or several match, sets *error and returns SHEET_NONE. */
guint node_table_column(const NodeTable *table, const char *title, GError **error);

/* Returns the distinct texts of a column in the order of the rows, without the empty one.  Free the array. */
GPtrArray *node_table_values(const NodeTable *table, guint column);

/* Returns the elements of a cell that is a list in JSON, such as ["a","b"]; NULL for other cells.  Free them. */
char **node_table_elements(const char *cell);

/* Like node_table_values(), but with the elements of lists, and with "" if a value is present but empty. */
GPtrArray *node_table_choices(const NodeTable *table, guint column);

/* True if a value is present but empty, as the labels that mark the roles in Kubernetes are. */
bool node_table_has_empty_value(const NodeTable *table, guint column);

/* True if the column has a different text in each row. */
bool node_table_is_key(const NodeTable *table, guint column);

/* Reads a bandwidth in bit/s; INFINITY if it is missing or unlimited.  `unit` is for bare numbers, and may be NULL. */
bool node_table_bandwidth(NodeTable *table, guint row, guint column, const char *unit, double *out, GError **error);

/* Passes the notes that the sheet has got since the last call to file_note(). */
void node_table_tell(NodeTable *table);
