/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the nodes that get a lifeline in the chart: those that fail first, and those that exchange messages with
 * them.  If nothing fails, nodes that are late or slow take the place of those that fail. */
#include "figure/sequence/chart.h"

enum {
    MOST_COLUMNS = 4,           /* maximum number of lifelines in a chart */
    FIRST_FAILURE = 1 << 24,    /* importance of the node that fails first */
    LOST_PACKET = 1 << 8        /* importance that a node gains from each lost packet; other packets add 1 */
};

const ChartMark *chart_first_outage(const Chart *chart)
{
    const ChartMark *first = NULL;
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        if (mark->kind == CHART_OUTAGE && mark->begin > 0 && (!first || mark->begin < first->begin)) first = mark;
    }
    return first;
}

enum { NO_FAILURE = -1, ODD_NODES = -2 };       /* values of `first` if no node fails */

static bool fails_first(const Chart *chart, guint column, SimTime first)
{
    if (first == ODD_NODES) return chart_column_at(chart, column)->late || chart_column_at(chart, column)->slow;
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        if (mark->kind == CHART_OUTAGE && mark->column == column && mark->begin == first) return true;
    }
    return false;
}

/* Returns the importance of a node for the chart.  It grows most if the node is the first to fail, less with each lost
 * packet, and least with each packet to or from the node that fails first. */
static guint64 importance_of(const Chart *chart, guint column, SimTime first)
{
    guint64 importance = fails_first(chart, column, first) ? FIRST_FAILURE : 0;
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        if (row->tail || (row->from != column && row->to != column)) continue;
        guint peer = row->from == column ? row->to : row->from;
        bool counts = first == NO_FAILURE || fails_first(chart, peer, first);
        importance += row->fate == CHART_LOST ? LOST_PACKET : counts && !row->setup ? row->packets : 0;
    }
    return importance;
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

/* Removes columns with the importance 0, and then the least important ones until at most `most` are left.  Always keeps
 * two columns. */
static void remove_unimportant(Chart *chart, guint most)
{
    const ChartMark *outage = chart_first_outage(chart);
    SimTime first = outage ? outage->begin : NO_FAILURE;
    guint odd = 0;
    for (guint i = 0; i < chart->columns->len; i++) odd += fails_first(chart, i, ODD_NODES);
    bool fails = outage != NULL;
    for (guint i = 0; i < chart->marks->len; i++) fails = fails || chart_mark(chart, i)->kind == CHART_LINE;
    if (!fails && odd && odd < most && chart->columns->len > most) first = ODD_NODES;
    while (chart->columns->len > 2) {
        guint last = 0;
        guint64 least = G_MAXUINT64;
        for (guint i = 0; i < chart->columns->len; i++) {
            guint64 importance = importance_of(chart, i, first);
            if (importance <= least) least = importance, last = i;
        }
        if (least && chart->columns->len <= most) return;
        remove_column(chart, last);
    }
}

/* If the first of three nodes talks to both others and they do not talk, puts it between them. */
static void center_hub(Chart *chart)
{
    if (chart->columns->len != 3) return;
    for (guint i = 0; i < chart->rows->len; i++)
        if (chart_row(chart, i)->from * chart_row(chart, i)->to == 2) return;
    for (guint i = 0; i < chart->rows->len; i++) {
        ChartRow *row = chart_row(chart, i);
        if (row->from < 2) row->from ^= 1;
        if (row->to < 2) row->to ^= 1;
    }
    for (guint i = 0; i < chart->marks->len; i++)
        if (chart_mark(chart, i)->column < 2) chart_mark(chart, i)->column ^= 1;
    g_ptr_array_insert(chart->columns, 1, g_ptr_array_steal_index(chart->columns, 0));
}

void chart_focus(Chart *chart)
{
    /* If a node with a lifeline fails, do not show the failures of nodes without a lifeline. */
    if (chart_first_outage(chart))
        for (guint i = chart->marks->len; i-- > 0;)
            if (chart_mark(chart, i)->elsewhere) g_array_remove_index(chart->marks, i);
    remove_unimportant(chart, MOST_COLUMNS);
    center_hub(chart);
}

void chart_remove_idle(Chart *chart)
{
    remove_unimportant(chart, G_MAXUINT);
}
