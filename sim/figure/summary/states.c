/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the final states of the calls and messages (report/stored/account.h) as stacked bars. */
#include "figure/plot.h"
#include "figure/summary/chart.h"
#include "figure/view/rows.h"
#include "report/stored/account.h"
#include "report/stored/work.h"

enum { MAX_ROWS = 48 };

static void add_bar(Rows *rows, guint i, const GPtrArray *states)
{
    const PlotCell *cell = plot_cell(rows->roles, i);
    FrameRow row = rows_start(rows, i);
    double total = 0;
    for (guint k = 0; k < states->len; k++) {
        row.parts[k] = samples_value(rows->samples, cell->row, plot_cell_name(cell, states->pdata[k]));
        total += row.parts[k];
    }

    for (guint k = 0; total > 0 && k < states->len; k++)
        row.parts[k] *= 100 / total;

    row.value = total > 0 ? 100 : 0;
    row.low = NAN;
    row.high = NAN;
    row.words = rows_keep(rows, measure_count(total));
    rows_add(rows, row);
}

static PlotSheet *plot_states(Samples *samples, const PlotAsk *ask)
{
    g_auto(Rows) rows = { 0 };
    if (!rows_begin(&rows, samples, ask, (RoleRules){ .of_metrics = true, .all = true }))
        return NULL;
    roles_split_by_sender(rows.roles, rows.sheet, MAX_ROWS, MAX_ROWS);

    g_autoptr(GPtrArray) states = account_states(samples);
    g_assert(states->len <= ROWS_PARTS);
    for (guint k = 0; k < states->len; k++)
        rows.frame.parts[k] = rows_keep(&rows, measure_label(states->pdata[k]));
    for (guint i = 0; i < rows.roles->cells->len; i++)
        add_bar(&rows, i, states);
    rows.frame.heads[1] = "total";

    const char *items = account_words(samples, "calls or messages");
    AxisWish wish = rows_axis_options(&rows, false);
    rows.frame.axis = axis_of_metric(WORK_COMPLETED, 1, &wish);
    axis_rename(&rows.frame.axis, rows_keep(&rows, g_strconcat("share of the ", items, NULL)));
    axis_fit(&rows.frame.axis, &rows.extent, false, rows.sheet, samples);

    g_autofree char *subject = g_strconcat("final states of the ", items, NULL);
    view_describe(rows.sheet, subject, NULL, rows.roles, NULL);
    plot_sheet_explain(
        rows.sheet,
        "A bar divides them by their state at the end of the run; a message counts once for each receiver.");
    if (account_occurs(samples, ACCOUNT_EXTRA))
        plot_sheet_explain(rows.sheet, "The total includes the attempts beyond the plan.");
    view_statistics(rows.sheet, view_runs(rows.roles, ACCOUNT_PLANNED), NULL);
    return rows_end(&rows);
}

void plot_choice_states(GPtrArray *requests, const Samples *samples)
{
    if (!account_is_recorded(samples) || !account_occurs(samples, ACCOUNT_PLANNED))
        return;

    PlotAsk *ask = plot_choice_add(requests, PLOT_STATES, plot_states, ACCOUNT_PLANNED, "variant");
    ask->bars = true;
    ask->marks = "no";
    ask->width = PLOT_TWO_COLUMNS;

    g_autoptr(GPtrArray) states = account_states(samples);
    ask->unlisted = states->len == 1; /* all bars are equal */
}
