/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/sweep_column.h"

char *sweep_column_heading(const SweepKey *key)
{
    bool needs_word = sweep_has_means(key) && !g_str_has_prefix(key->heading, "mean ");
    return g_strconcat(needs_word ? "mean " : "", key->heading, NULL);
}

void sweep_column_add(Table *table, const SweepKey *key)
{
    g_autofree char *heading = sweep_column_heading(key);
    table_column(table, key->numeric ? 'r' : 'l', heading, "");
}
