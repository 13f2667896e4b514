/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A table that gives weights to nodes or places: one row each, with an optional name. */
#pragma once

#include "core/table/sheet.h"

#define WEIGHTED_NO_INDEX G_MAXUINT

typedef struct {
    char *name;   /* NULL if the table has no names */
    bool guessed; /* no title says that `name` is a name, so it need not fit */
    guint index;  /* from a column such as `index` that has each number once, counted from 0 */
    double weight;
    unsigned line;
} Weighted;

/* Returns an array of Weighted.  No weight is negative, and one is above 0.  On failure, returns NULL.  `path` can
 * choose the columns name and weight (core/table/source.h). */
GArray *weights_load(const char *path, GError **error);

/* Reads the weight in a cell of any table: 0 or more, also in %. */
bool weight_parse(Sheet *table, guint row, guint column, double *out, GError **error);

/* Like weight_parse(), but an error also says how to choose another column. */
bool weight_read(Sheet *table, guint row, guint column, double *out, GError **error);

/* True if a column `peers`, which was taken for the weights by its title alone, lists nodes instead of counting them.
 * `names` can be SHEET_NONE. */
bool weights_are_lists(const Sheet *table, guint names, guint column);
