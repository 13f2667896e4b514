/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Inventories: files that list hosts in nested JSON or YAML, in the INI form of Ansible, or as a rack map.
 *
 * A reader (rows.c or ansible.c) finds the listings of hosts and the scopes around them; columns.c makes the table. */
#pragma once
#include "core/table/sheet.h"

/* Titles that leave no doubt that a column names nodes, in the form of title_key(). */
#define HOST_TITLES "host|hostname|name|node|nodename|server|peer|machine|id|nodeid|label"

/* How the rows of a node table were found.  The members are owned, and may be NULL. */
typedef struct {
    char *place;        /* such as "under 'hosts'"; NULL if the rows are simply those of a table */
    char *key;          /* the key above the rows, if it or the user says that they are hosts */
    char *others;       /* other collections that could be the nodes, and how to choose one */
    char **paths;       /* of each column, such as "metadata.name"; NULL unless the rows were objects or names */
    guint own_columns;  /* the first columns are members of the rows; the others are nested, inherited or groups */
    guint first_nested; /* from this column on, the values are nested ones; 0: there are none */
    bool is_labelled;   /* the first column has the keys or names under which the rows are listed */
} RowOrigin;

void row_origin_clear(RowOrigin *origin);

/* Reads the file of sheet->source, which can choose `rows`.  Unless sheet->titles is set, the file is an ordinary
 * table, and its header is not taken yet. */
bool inventory_read_nodes(Sheet *sheet, RowOrigin *origin, GError **error);

/* True if the file is a rack map, or an inventory of Ansible in any of its forms. */
bool inventory_is_evident(const char *path);
