/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The column of a swept key in a table.  If all its values are exponential distributions, it has their means. */
#pragma once
#include "report/format/table.h"
#include "report/stored/sweep.h"

void sweep_column_add(Table *table, const SweepKey *key);

/* Returns the cell of a value.  The text is never freed. */
const char *sweep_column_text(const SweepKey *key, const SweepValue *value);
