/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The column of a swept key in a table.  Its cells are those of sweep_short_text(). */
#pragma once
#include "report/format/table.h"
#include "report/stored/sweep_mean.h"

void sweep_column_add(Table *table, const SweepKey *key);

/* Returns its heading.  Free it. */
char *sweep_column_heading(const SweepKey *key);
