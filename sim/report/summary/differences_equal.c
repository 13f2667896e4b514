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

/* A value with a mark or with `>` needs the note below a table. */
static bool has_one_value(const Samples *samples, const ComparedQuantity *quantity)
{
    g_auto(CellText) first = cell_text(samples, 0, 0, quantity->metric, quantity->scale);
    for (guint v = 0; v < samples->variants->len; v++) {
        for (guint p = 0; p < samples->points->len; p++) {
            g_auto(CellText) cell = cell_text(samples, v, p, quantity->metric, quantity->scale);
            bool is_lower_bound = cell_judge(samples, v, p, quantity->metric).estimate.cut;
            if (cell.is_empty || *cell.mark || is_lower_bound || !g_str_equal(cell.value, first.value))
                return false;
        }
    }
    return true;
}

bool differences_are_absent(const DifferenceTable *content, const ComparedQuantity *quantity)
{
    return quantity->findings && has_only_ties(content, quantity) && has_one_value(content->samples, quantity);
}

/* True if all runs of a row have the same value, but `run` prints an interval, because others may well differ. */
static bool row_may_vary(const Samples *samples, RowId row, const char *metric)
{
    JudgedCell cell = cell_judge(samples, row.variant, row.point, metric);
    return cell_has_equal_runs(&cell) && cell.estimate.low < cell.estimate.high;
}

/* Returns the widest interval of the rows that may vary, with its unit; or NULL.  Free the text. */
static char *widest_interval(const Samples *samples, const ComparedQuantity *quantity)
{
    RowId widest = { 0 };
    double width = 0;
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        RowId row = { i / samples->points->len, i % samples->points->len };
        Estimate mean = cell_judge(samples, row.variant, row.point, quantity->metric).estimate;
        if (row_may_vary(samples, row, quantity->metric) && mean.high - mean.low > width) {
            widest = row;
            width = mean.high - mean.low;
        }
    }

    g_auto(CellText) cell = cell_text(samples, widest.variant, widest.point, quantity->metric, quantity->scale);
    return width > 0 && cell.interval ? value_with_unit(cell.interval, quantity->scale) : NULL;
}

char *differences_equal_words(const Samples *samples, const ComparedQuantity *quantity)
{
    g_auto(CellText) cell = cell_text(samples, 0, 0, quantity->metric, quantity->scale);
    g_autofree char *name = column_heading(samples, quantity->metric);
    g_autofree char *value = value_with_unit(cell.value, quantity->scale);
    GString *words = g_string_new("");
    g_string_printf(words, "no difference in \"%s\": it is %s %s", name, value, summary_all_rows(samples));

    g_autofree char *interval = widest_interval(samples, quantity);
    if (interval)
        g_string_append_printf(words, ". More runs may show one, because the widest %s is %s", INTERVAL_HEADING,
                               interval);
    return g_string_free(words, FALSE);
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
