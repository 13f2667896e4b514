/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table "Deliveries that arrive in time". */
#include <math.h>

#include "report/stored/headline.h"
#include "report/stored/late_copies.h"
#include "report/stored/latencies.h"
#include "report/summary/cell_text.h"
#include "report/summary/differences_private.h"
#include "scenario/quantity.h"

static bool has_star(const Samples *samples, RowId row, const char *metric)
{
    return cell_judge(samples, row, metric).marks & MARKS_STARRED;
}

/* A latency keeps its table if that explains why the values of `run` do not decide. */
static InTimeUse need_of_pair(const Samples *samples, const Finding *finding)
{
    Obstacle obstacle = finding->decision.obstacle;
    if (has_star(samples, finding->rows.base, finding->metric) ||
        has_star(samples, finding->rows.other, finding->metric))
        return IN_TIME_INSTEAD;
    if (finding->decision.winner != WINNER_NONE)
        return IN_TIME_NOT_NEEDED;

    bool is_overloaded = obstacle == OBSTACLE_UNFINISHED && !finding->is_void;
    return obstacle == OBSTACLE_MISSES || is_overloaded ? IN_TIME_BESIDE : IN_TIME_INSTEAD;
}

InTimeUse differences_need_in_time(const Samples *samples, const ComparedQuantity *quantity, bool is_named)
{
    InTimeUse use = IN_TIME_NOT_NEEDED;
    if (!quantity->findings || !metric_is_delivery_latency(measure_find(quantity->metric)))
        return use;

    bool is_main = !is_named && g_str_equal(quantity->metric, headline_latency(samples));
    for (guint i = 0; i < row_count(samples); i++) {
        const Finding *finding = &quantity->findings[i];
        if (row_pair_is_one_row(finding->rows) || !(is_main || finding->decision.obstacle == OBSTACLE_MISSES))
            continue;

        InTimeUse need = is_main ? need_of_pair(samples, finding) : IN_TIME_BESIDE;
        use = MAX(use, need);
    }
    return use;
}

char *differences_in_time_heading(const InTime *in_time)
{
    if (!g_str_equal(in_time->ratio, HEADLINE_WORST))
        return g_strdup("Deliveries that arrive in time (%)");
    return g_strdup_printf("Deliveries that arrive in time, %s (%%)", headline_window_words(in_time->samples));
}

static const InTimeRow *judged_row(const InTime *in_time, RowId row)
{
    return &in_time->rows[row_index(in_time->samples, row)];
}

/* ---- cells ---- */

static void add_shares(Table *table, const InTime *in_time, RowId row)
{
    const Samples *samples = in_time->samples;
    Scale percent = measure_scale(in_time->ratio, 0);
    g_auto(CellText) ratio = cell_text(samples, row, in_time->ratio, percent);
    g_autofree char *marks = g_strconcat(ratio.mark, summary_symbols(marks_of_row(samples, row)), NULL);

    if (ratio.is_empty || !in_time->limits->len) {
        table_add_marked(table, ratio.value, marks);
        for (guint i = 1; i < in_time->limits->len; i++)
            table_add(table, "");
        return;
    }

    bool is_lower_bound = cell_judge(samples, row, ratio_with_late(samples, in_time->ratio)).estimate.cut;
    for (guint i = 0; i < in_time->limits->len; i++) {
        double share = in_time_share(in_time, row, g_array_index(in_time->limits, SimTime, i));
        if (isnan(share)) {
            table_add(table, "");
            continue;
        }

        Estimate mean = { .value = share, .count = 1, .low = NAN, .high = NAN, .cut = is_lower_bound };
        g_auto(CellText) cell = value_cell(&mean, percent, marks);
        table_add_value(table, &cell, false);
    }
}

/* Adds rows.other, with the swept keys that concern the pair. */
static void add_row(Table *table, const DifferenceTable *content, const InTime *in_time, RowPair rows)
{
    differences_add_point(table, content, rows);
    table_take(table, differences_colored_name(content, rows.other));
    add_shares(table, in_time, rows.other);

    const InTimeRow *row = judged_row(in_time, rows.other);
    if (row_pair_is_one_row(row->rows))
        table_add(table, "(baseline)");
    else
        table_take(table, differences_verdict_text(content, row->rows, row->decision));
}

/* ---- the table ---- */

static void add_columns(Table *table, const DifferenceTable *content, const GArray *limits)
{
    differences_add_label_columns(table, content);
    for (guint i = 0; i < limits->len; i++) {
        g_autofree char *limit = decision_time_text(g_array_index(limits, SimTime, i));
        table_column(table, 'r', "within", limit);
    }
    if (!limits->len)
        table_column(table, 'r', "at any time", "");

    table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "better");
    table_join_last_columns(table, MAX(limits->len, 1) + 1);
}

Table *differences_make_in_time(const DifferenceTable *content, const InTime *in_time)
{
    Table *table = table_new("");
    add_columns(table, content, in_time->limits);

    for (guint i = 0; i < content->pairs->len; i++) {
        RowPair rows = differences_pair(content, i);
        if (i == 0 || differences_order(content->samples, differences_pair(content, i - 1), rows) != 0)
            add_row(table, content, in_time, (RowPair){ .other = rows.base, .base = rows.other });
        add_row(table, content, in_time, rows);
    }
    return table;
}

/* ---- notes ---- */

void differences_explain_in_time(const DifferenceTable *content, const InTime *in_time, Table *table)
{
    differences_explain_cells(content, in_time->ratio, table);

    bool has_test = false;
    for (guint i = 0; i < content->pairs->len; i++) {
        RowPair rows = differences_pair(content, i);
        const InTimeRow *row = judged_row(in_time, rows.other);
        has_test |= !row->is_exact;

        if (row->decision.obstacle == OBSTACLE_STAR || row->decision.obstacle == OBSTACLE_UNFINISHED)
            table_note(table, "", "A marked value cannot win a comparison.");
        if (row->decision.early == WINNER_UNCLEAR || row->decision.late == WINNER_UNCLEAR)
            table_note(table, "",
                       "Beside a name, \"unclear\" means that the other row is ahead there, perhaps by chance.");
    }

    table_note(table, "", "A missed delivery is never in time. The last column names %s at times between the columns.",
               has_test ? "only leads that are unlikely to be chance, also" : "the row that leads, also");
}
