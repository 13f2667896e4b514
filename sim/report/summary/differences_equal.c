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
    g_auto(CellText) first = cell_text(samples, (RowId){ 0, 0 }, quantity->metric, quantity->scale);
    FOR_ROWS (row, samples) {
        g_auto(CellText) cell = cell_text(samples, row, quantity->metric, quantity->scale);
        bool is_lower_bound = cell_judge(samples, row, quantity->metric).estimate.cut;
        if (cell.is_empty || *cell.mark || is_lower_bound || !g_str_equal(cell.value, first.value))
            return false;
    }
    return true;
}

bool differences_are_absent(const DifferenceTable *content, const ComparedQuantity *quantity)
{
    return quantity->findings && has_only_ties(content, quantity) && has_one_value(content->samples, quantity);
}

/* Where all runs of a row have the same value, `run` can print an interval, because others may well differ.  Returns
 * the widest of these, with its unit; or NULL.  Free the text. */
static char *widest_interval(const Samples *samples, const ComparedQuantity *quantity)
{
    RowId widest = { 0 };
    double width = 0;
    FOR_ROWS (row, samples) {
        JudgedCell judged = cell_judge(samples, row, quantity->metric);
        if (cell_has_equal_runs(&judged) && judged.estimate.high - judged.estimate.low > width) {
            widest = row;
            width = judged.estimate.high - judged.estimate.low;
        }
    }

    JudgedCell judged = cell_judge(samples, widest, quantity->metric);
    g_auto(CellText) cell = value_cell(&judged.estimate, quantity->scale, "");
    return width > 0 && cell.interval ? value_with_unit(cell.interval, quantity->scale) : NULL;
}

/* Such as "for both variants"; "" if there is only one row. */
static const char *all_rows_words(const Samples *samples)
{
    bool has_sweep = samples->points->len > 1;
    if (samples->variants->len == 1)
        return has_sweep ? "at all points of the sweep" : "";
    if (samples->variants->len == 2)
        return has_sweep ? "for both variants at all points of the sweep" : "for both variants";
    return has_sweep ? "for all variants at all points of the sweep" : "for all variants";
}

char *differences_equal_words(const Samples *samples, const ComparedQuantity *quantity)
{
    g_auto(CellText) cell = cell_text(samples, (RowId){ 0, 0 }, quantity->metric, quantity->scale);
    g_autofree char *name = column_heading(samples, quantity->metric);
    g_autofree char *value = value_with_unit(cell.value, quantity->scale);
    GString *words = g_string_new("");
    g_string_printf(words, "no difference in \"%s\": it is %s %s", name, value, all_rows_words(samples));

    g_autofree char *interval = widest_interval(samples, quantity);
    if (interval)
        g_string_append_printf(words, ". More runs may show one, because the widest %s is %s", INTERVAL_HEADING,
                               interval);
    return g_string_free(words, FALSE);
}
