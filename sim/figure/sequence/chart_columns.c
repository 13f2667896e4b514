/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the nodes that get a lifeline in the chart: those that fail first, and those that exchange messages with
 * them.  If nothing fails, nodes that are late or slow take the place of those that fail. */
#include "core/each.h"
#include "figure/sequence/chart.h"

enum {
    MOST_COLUMNS = 4,           /* maximum number of lifelines in a chart */
    FIRST_FAILURE = 1 << 24,    /* importance of the node that fails first */
    SENDER = 1 << 26,           /* that of the sender, as soon as one of its peers has a lifeline */
    LOST_PACKET = 1 << 8        /* importance that a node gains from each lost packet; other packets add 1 */
};

const ChartMark *chart_first_outage(const Chart *chart)
{
    const ChartMark *first = NULL;
    FOR_ITEMS (const ChartMark, mark, chart->marks)
        if (mark->kind == CHART_OUTAGE && mark->begin > 0 && (!first || mark->begin < first->begin)) first = mark;
    return first;
}

typedef struct {
    bool is_subject;            /* it fails first or, if nothing fails, is late or slow */
    bool is_kept;
    bool is_linked;             /* it exchanges messages with a kept column */
    guint64 importance;
} Rating;

/* Returns a Rating for each column.  Free the array. */
static Rating *ratings_new(const Chart *chart, bool *has_subjects)
{
    Rating *ratings = g_new0(Rating, chart->columns->len + 1);
    const ChartMark *first = chart_first_outage(chart);
    bool fails = first != NULL;
    FOR_ITEMS (const ChartMark, mark, chart->marks) {
        fails |= mark->kind == CHART_LINE;
        if (first && mark->kind == CHART_OUTAGE && mark->begin == first->begin) ratings[mark->column].is_subject = true;
    }

    guint odd = 0;
    for (guint i = 0; i < chart->columns->len; i++)
        odd += chart_column_at(chart, i)->late || chart_column_at(chart, i)->slow;
    bool shows_odd = !fails && odd && odd < MOST_COLUMNS && chart->columns->len > MOST_COLUMNS;
    for (guint i = 0; shows_odd && i < chart->columns->len; i++)
        ratings[i].is_subject = chart_column_at(chart, i)->late || chart_column_at(chart, i)->slow;

    *has_subjects = first || shows_odd;
    return ratings;
}

/* The importance of a node grows most if it is a subject, less with each lost packet, and least with each packet to or
 * from a subject.  Once a column is kept, only the packets to and from kept columns count. */
static void rate(const Chart *chart, Rating *ratings, bool has_subjects, bool has_kept)
{
    for (guint i = 0; i < chart->columns->len; i++) {
        ratings[i].is_linked = false;
        ratings[i].importance = ratings[i].is_subject ? FIRST_FAILURE : 0;
        if (has_kept && chart_column_at(chart, i)->sends_first) ratings[i].importance += SENDER;
    }

    for (guint i = 0; i < 2 * chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i / 2);
        Rating *own = &ratings[i % 2 ? row->to : row->from];
        const Rating *peer = &ratings[i % 2 ? row->from : row->to];
        if (own == peer || (has_kept && !peer->is_kept)) continue;

        own->is_linked = true;
        if (row->fate == CHART_LOST) own->importance += LOST_PACKET;
        else if (!row->setup && (peer->is_subject || !has_subjects)) own->importance += row->packets;
    }
}

/* Returns the most important column that is linked but not kept, or NULL. */
static Rating *best_of(const Chart *chart, Rating *ratings)
{
    Rating *best = NULL;
    for (Rating *rating = ratings; rating < ratings + chart->columns->len; rating++)
        if (rating->is_linked && !rating->is_kept && (!best || rating->importance > best->importance)) best = rating;
    return best;
}

/* Removes the other columns with their arrows and marks.  A box shrinks to the kept columns. */
static void keep_columns(Chart *chart, const Rating *ratings)
{
    guint count = chart->columns->len, kept = 0;
    g_autofree guint *before = g_new0(guint, count + 1);        /* the number of kept columns to the left */
    for (guint i = 0; i < count; i++) before[i + 1] = before[i] + ratings[i].is_kept;

    for (guint i = 0; i < chart->rows->len; i++) {
        ChartRow row = *chart_row(chart, i);
        if (!row.tail && !(ratings[row.from].is_kept && ratings[row.to].is_kept)) continue;
        row.from = MIN(before[row.from], before[count] - 1);
        row.to = ratings[row.to].is_kept ? before[row.to] : MAX(before[row.to], row.from + 1) - 1;
        *chart_row(chart, kept++) = row;
    }
    g_array_set_size(chart->rows, kept);

    kept = 0;
    for (guint i = 0; i < chart->marks->len; i++) {
        ChartMark mark = *chart_mark(chart, i);
        if (mark.kind != CHART_LINE && !ratings[mark.column].is_kept) continue;
        if (mark.kind != CHART_LINE) mark.column = before[mark.column];
        *chart_mark(chart, kept++) = mark;
    }
    g_array_set_size(chart->marks, kept);

    for (guint i = count; i-- > 0;)
        if (!ratings[i].is_kept) g_ptr_array_remove_index(chart->columns, i);
}

/* Grows the chart greedily from its most important node, so that each lifeline has a peer. */
static void keep_important(Chart *chart)
{
    bool has_subjects;
    g_autofree Rating *ratings = ratings_new(chart, &has_subjects);
    for (guint kept = 0; kept < MOST_COLUMNS; kept++) {
        rate(chart, ratings, has_subjects, kept > 0);
        Rating *best = best_of(chart, ratings);
        if (!best || (!best->importance && kept >= 2)) break;
        best->is_kept = true;
    }
    keep_columns(chart, ratings);
}

/* If the first of three nodes talks to both others and they do not talk, puts it between them. */
static void center_hub(Chart *chart)
{
    if (chart->columns->len != 3) return;
    for (guint i = 0; i < chart->rows->len; i++)
        if (chart_row(chart, i)->from * chart_row(chart, i)->to == 2) return;
    FOR_ITEMS (ChartRow, row, chart->rows) {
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
    if (chart->columns->len > MOST_COLUMNS) keep_important(chart);
    center_hub(chart);
}

void chart_remove_idle(Chart *chart)
{
    bool has_subjects;
    g_autofree Rating *ratings = ratings_new(chart, &has_subjects);
    FOR_ITEMS (const ChartRow, row, chart->rows)
        if (!row->tail && row->from != row->to) ratings[row->from].is_kept = ratings[row->to].is_kept = true;

    guint kept = 0;
    for (guint i = 0; i < chart->columns->len; i++) {
        ratings[i].is_kept |= ratings[i].is_subject || chart_column_at(chart, i)->sends_first;
        kept += ratings[i].is_kept;
    }
    if (kept >= 2) keep_columns(chart, ratings);
}
