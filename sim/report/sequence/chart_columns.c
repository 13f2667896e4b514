/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the nodes that get a lifeline in the chart: those that fail first, and those that exchange messages with
 * them. */
#include "report/sequence/chart.h"

enum {
    MOST_COLUMNS = 4,           /* maximum number of lifelines in a chart */
    FAILS = 1 << 24,            /* importance of the node that fails first */
    LOSES = 1 << 8              /* importance that a node gains from each lost packet; other packets add 1 */
};

/* The time when the first outage begins; -1 if there is none.  Nodes that are down from the start do not count. */
static SimTime first_outage(const Chart *chart)
{
    SimTime first = -1;
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        bool outage = mark->kind == CHART_OUTAGE && mark->begin > 0;
        if (outage && (first < 0 || mark->begin < first)) first = mark->begin;
    }
    return first;
}

static bool fails_first(const Chart *chart, guint column, SimTime first)
{
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        if (mark->kind == CHART_OUTAGE && mark->column == column && mark->begin == first) return true;
    }
    return false;
}

/* Returns the importance of a node.  Nodes that fail first are the most important.  Then come the nodes with the most
 * lost packets, then the nodes that exchange the most packets with a node that fails first. */
static guint64 weight_of(const Chart *chart, guint column, SimTime first)
{
    guint64 weight = fails_first(chart, column, first) ? FAILS : 0;
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        if (row->tail || (row->from != column && row->to != column)) continue;
        guint peer = row->from == column ? row->to : row->from;
        bool counts = first < 0 || fails_first(chart, peer, first);
        weight += row->fate == CHART_LOST ? LOSES : counts && !row->setup ? row->packets : 0;
    }
    return weight;
}

static void remove_column(Chart *chart, guint column)
{
    for (guint i = chart->rows->len; i-- > 0;) {
        ChartRow *row = chart_row(chart, i);
        if (!row->tail && (row->from == column || row->to == column)) {
            g_array_remove_index(chart->rows, i);
            continue;
        }
        row->from -= row->from > column;
        row->to -= row->to > column || (row->to == column && row->to > row->from);
    }
    for (guint i = chart->marks->len; i-- > 0;) {
        ChartMark *mark = chart_mark(chart, i);
        if (mark->column == column) g_array_remove_index(chart->marks, i);
        else if (mark->kind != CHART_LINE) mark->column -= mark->column > column;
    }
    g_ptr_array_remove_index(chart->columns, column);
}

/* Removes the least important columns, until at most `most` are left and none has the importance 0.  Keeps at least two
 * columns. */
static void remove_lightest(Chart *chart, guint most)
{
    SimTime first = first_outage(chart);
    while (chart->columns->len > 2) {
        guint lightest = 0;
        guint64 least = G_MAXUINT64;
        for (guint i = 0; i < chart->columns->len; i++) {
            guint64 weight = weight_of(chart, i, first);
            if (weight <= least) least = weight, lightest = i;
        }
        if (least && chart->columns->len <= most) return;
        remove_column(chart, lightest);
    }
}

/* Removes the marks for failures of nodes that have no lifeline.  Call it only if a node with a lifeline fails, too. */
static void remove_lines_elsewhere(Chart *chart)
{
    for (guint i = chart->marks->len; i-- > 0;)
        if (chart_mark(chart, i)->elsewhere) g_array_remove_index(chart->marks, i);
}

void chart_focus(Chart *chart)
{
    if (first_outage(chart) >= 0) remove_lines_elsewhere(chart);
    remove_lightest(chart, MOST_COLUMNS);
}

void chart_remove_idle(Chart *chart)
{
    remove_lightest(chart, G_MAXUINT);
}
