/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/sweep_column.h"

/* Returns "10 min" for "exponential(10 min)"; NULL for any other value.  The text is never freed. */
static const char *exponential_mean(const SweepValue *value)
{
    g_autofree char *mean = NULL;
    g_autofree char *function = parse_call(value->raw, &mean);
    return g_strcmp0(function, "exponential") == 0 ? g_intern_string(mean) : NULL;
}

static bool has_means(const SweepKey *key)
{
    for (guint i = 0; i < key->count; i++)
        if (!exponential_mean(&key->values[i]))
            return false;
    return key->numeric;
}

void sweep_column_add(Table *table, const SweepKey *key)
{
    bool needs_word = has_means(key) && !g_str_has_prefix(key->heading, "mean ");
    g_autofree char *heading = g_strconcat(needs_word ? "mean " : "", key->heading, NULL);
    table_column(table, key->numeric ? 'r' : 'l', heading, "");
}

const char *sweep_column_text(const SweepKey *key, const SweepValue *value)
{
    return has_means(key) ? exponential_mean(value) : value->text;
}
