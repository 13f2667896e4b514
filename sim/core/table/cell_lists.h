/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads all cells of a column as lists of names, in one given notation, and counts what speaks for that notation.
 *
 * Each cell belongs to an owner, the name in another column of its row.  The name of an owner is never split. */
#pragma once
#include <glib.h>
#include <stdbool.h>

enum { CELL_LISTS_MAX_DEPTH = 100 };

typedef struct {
    const GPtrArray *owners, *cells; /* texts, one of each per row; a cell can be NULL */
    GHashTable *names;               /* of the owners */
    bool is_numbered;                /* all owners are whole numbers, so 1.0 is the same as 1 */
} ListColumn;

typedef struct {
    const char *bare;     /* the separators of a list without brackets; NULL if such a cell is one name */
    const char *enclosed; /* the separators within brackets */
    bool keeps_inner;     /* a list within a list is one name, such as the point (0, 1) */
    bool takes_values;    /* the names are the values of a dict, not its keys */
} ListNotation;

/* What some lists have in common. */
typedef struct {
    guint count, empty, single; /* lists; those with no item, and with one */
    guint items, known;         /* a known item is an owner */
    guint shortest, longest;
    guint in_parentheses;
    bool has_own_owner;  /* some list has the owner of its row */
    bool has_coordinate; /* some item is a number that cannot be a name like its owner */
} ListCounts;

typedef struct {
    ListNotation notation;
    GPtrArray *names; /* of all rows */
    GArray *lengths;  /* array of guint: how many of them each row has */

    ListCounts outer, inner; /* of the cells that are lists, and of the lists within them */
    guint plain;             /* cells with one name that are no lists */
    guint known_inner;       /* inner lists that are owners */
    const char *example;     /* the first cell that is a list; may be NULL */
    bool are_equal;          /* all such cells equal the example */
    bool has_commas;         /* commas or semicolons separate some items in brackets */
    bool has_values;         /* a dict or an inner list has values beside its names */
    guint too_deep;          /* a row, counted from 1, whose lists are nested too deeply; else 0 */
} CellLists;

/* The arrays must outlive the column. */
ListColumn list_column(const GPtrArray *owners, const GPtrArray *cells);
void list_column_clear(ListColumn *column);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ListColumn, list_column_clear)

bool list_column_has_owner(const ListColumn *column, const char *name);

/* True if one of the cells contains one of the characters.  A cell may be NULL. */
bool cells_have(const GPtrArray *cells, const char *characters);

CellLists *cell_lists_read(const ListColumn *column, ListNotation notation);
void cell_lists_free(CellLists *lists);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CellLists, cell_lists_free)

/* True for the title of a column in which each node lists its peers. */
bool title_means_peers(const char *title);
