/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/sweep_mean.h"

#include <string.h>

#include "core/intern.h"
#include "report/format/layout.h"
#include "scenario/cases.h"
#include "scenario/look.h"

/* Returns "10 min" for "exponential(10 min)"; NULL for any other value.  The text is never freed. */
static const char *exponential_mean(const SweepValue *value)
{
    return intern_taken(look_argument(value->raw, "exponential"));
}

bool sweep_has_means(const SweepKey *key)
{
    for (guint i = 0; i < key->count; i++)
        if (!exponential_mean(&key->values[i]))
            return false;
    return key->numeric;
}

const char *sweep_short_text(const SweepKey *key, const SweepValue *value)
{
    return sweep_has_means(key) ? exponential_mean(value) : value->text;
}

const char *sweep_cell_text(const Samples *samples, guint point, guint key)
{
    if (sweep_value_is_filler(samples, point, key))
        return SWEEP_NO_VALUE;
    return sweep_short_text(sweep_key(samples, key), sweep_value(samples, point, key));
}

const char *sweep_prose_text(const SweepKey *key, const SweepValue *value)
{
    const char *text = sweep_short_text(key, value);
    return intern_taken(key->numeric && !strchr(text, '(') ? layout_replace(text, " ", NO_BREAK) : g_strdup(text));
}

char *sweep_column_heading(const SweepKey *key)
{
    bool needs_word = sweep_has_means(key) && !g_str_has_prefix(key->heading, "mean ");
    return g_strconcat(needs_word ? "mean " : "", key->heading, NULL);
}

void sweep_column_add(Table *table, const SweepKey *key)
{
    g_autofree char *heading = sweep_column_heading(key);
    TableColumn column = { .align = key->numeric ? 'r' : 'l', .heads_rows = g_str_equal(key->key, CASE_KEY) };
    table_add_column(table, column, heading);
}
