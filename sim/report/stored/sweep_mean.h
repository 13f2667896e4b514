/* SPDX-License-Identifier: GPL-3.0-or-later */
/* If all values of a swept key are exponential distributions, tables and sentences give their means. */
#pragma once
#include "report/stored/sweep.h"
#include "report/format/table.h"

bool sweep_has_means(const SweepKey *key);

/* Returns the mean if the key has means, and else the text of the value.  The caller does not free it. */
const char *sweep_short_text(const SweepKey *key, const SweepValue *value);

/* The same for the cell of a sweep point in a table; SWEEP_NO_VALUE for a filler. */
const char *sweep_cell_text(const Samples *samples, guint point, guint key);

/* Like sweep_short_text() for a sentence, in which no line may end between a number and its unit. */
const char *sweep_prose_text(const SweepKey *key, const SweepValue *value);

/* Adds the column for the cells of a swept key. */
void sweep_column_add(Table *table, const SweepKey *key);

/* Returns its heading.  Free it. */
char *sweep_column_heading(const SweepKey *key);
