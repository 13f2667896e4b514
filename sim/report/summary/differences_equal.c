/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentence that replaces a table of `compare` without any difference. */
#include "report/summary/differences_private.h"
#include "report/summary/summary_private.h"

static bool has_only_ties(const DifferenceTable *content, const ComparedQuantity *quantity)
{
    for (guint i = 0; i < content->pairs->len; i++) {
        const Finding *finding = differences_finding(content, quantity, i);
        if (finding->decision.winner != WINNER_NEITHER)
            return false;
    }
    return true;
}

/* A value with a mark needs the note below a table. */
static bool has_one_value(const Samples *samples, const ComparedQuantity *quantity)
{
    g_auto(CellText) first = cell_text(samples, 0, 0, quantity->metric, quantity->scale);
    for (guint v = 0; v < samples->variants->len; v++) {
        for (guint p = 0; p < samples->points->len; p++) {
            g_auto(CellText) cell = cell_text(samples, v, p, quantity->metric, quantity->scale);
            if (cell.is_empty || *cell.mark || !g_str_equal(cell.value, first.value))
                return false;
        }
    }
    return true;
}

bool differences_are_absent(const DifferenceTable *content, const ComparedQuantity *quantity)
{
    return quantity->findings && has_only_ties(content, quantity) && has_one_value(content->samples, quantity);
}

char *differences_equal_words(const Samples *samples, const ComparedQuantity *quantity)
{
    g_auto(CellText) cell = cell_text(samples, 0, 0, quantity->metric, quantity->scale);
    g_autofree char *name = column_heading(samples, quantity->metric);
    g_autofree char *value = value_with_unit(cell.value, quantity->scale);
    return g_strdup_printf("no difference in \"%s\": it is %s %s", name, value, summary_all_rows(samples));
}

void differences_explain_rows(const Samples *samples, Table *table)
{
    guint marks = 0;
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            marks |= marks_of_row(samples, v, p);

    g_autoptr(GPtrArray) notes = notices_new();
    marks_explain(samples, marks, notes);
    table_add_notes(table, notes);
}
