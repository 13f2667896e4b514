/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/sweep_column.h"

void sweep_column_add(Table *table, const SweepKey *key)
{
    bool needs_word = sweep_has_means(key) && !g_str_has_prefix(key->heading, "mean ");
    g_autofree char *heading = g_strconcat(needs_word ? "mean " : "", key->heading, NULL);
    table_column(table, key->numeric ? 'r' : 'l', heading, "");
}
