/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/sequence/chart_place.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "core/each.h"
#include "figure/font.h"

#define TOP 44.0                /* distance from the names of the lifelines to the first event, px */
#define ASIDE 96.0              /* space to the right of the last lifeline if texts are placed there, px */
#define MARGIN 40.0             /* space to the right of the last lifeline if no texts are placed there, px */

enum {
    MOST_MOVES = 2000,          /* maximum number of steps that move overlapping texts apart */
    SIMULTANEOUS = 100          /* arrows that start less than this many ns apart count as simultaneous */
};

/* ---- vertical positions of the events ---- */

/* Returns the rightmost lifeline that a row needs.  A note without an arrow needs the space up to the next lifeline. */
static guint right_of(const ChartRow *row)
{
    return row->from == row->to ? row->to + 1 : MAX(row->from, row->to);
}

/* Arrows that start at the same time between the same lifelines would cover each other.  To separate them, this
 * function delays the second by 1 ns, the third by 2 ns, and so on.  Replies get the same delay. */
static void separate_arrows(Chart *chart)
{
    g_autofree SimTime *shift = g_new0(SimTime, chart->rows->len);
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        for (guint k = 0; k < chart->marks->len; k++) {         /* an arrow must not lie on the label of a failure */
            const ChartMark *mark = chart_mark(chart, k);
            bool is_beside = mark->kind == CHART_LINE || (mark->kind == CHART_OUTAGE && mark->column == row->from);
            if (is_beside && mark->begin == row->begin) shift[i] = 1;
        }
        for (guint k = 0; k < i; k++) {
            const ChartRow *other = chart_row(chart, k);
            bool noted = other->notes && MIN(row->from, row->to) <= other->to && right_of(row) > other->to;
            /* In the dense chart of a protocol, the label of a reply would lie on the arrow of the request. */
            bool turns_back = chart->selection && (other->from < other->to) != (row->from < row->to);
            if (other->end == row->begin && (other->to == row->from || noted))
                shift[i] = MAX(shift[i], shift[k] + (noted || turns_back));
        }
        for (guint k = 0; k < i; k++) {
            const ChartRow *other = chart_row(chart, k);
            bool apart = right_of(row) <= MIN(other->from, other->to) || MIN(row->from, row->to) >= right_of(other);
            if (other->begin + shift[k] == row->begin + shift[i] && !apart)
                shift[i] = shift[k] + 1 + other->begin - row->begin;
        }
    }
    for (guint i = 0; i < chart->rows->len; i++) {
        ChartRow *row = chart_row(chart, i);
        row->begin += shift[i];
        row->end = row->tail ? MAX(row->end, row->begin) : row->end + shift[i]; /* a box must not cover what follows */
    }
}

static bool inside_box(const Chart *chart, SimTime time)
{
    for (guint i = 0; i < chart->rows->len; i++)
        if (chart_row(chart, i)->tail && time > chart_row(chart, i)->begin && time < chart_row(chart, i)->end)
            return true;
    return false;
}

/* True if the arrow of a message would cross other arrows or texts, because other events happen while it is in
 * transit. */
static bool is_overtaken(const Chart *chart, const ChartRow *row)
{
    guint left = MIN(row->from, row->to), right = MAX(row->from, row->to);
    if (row->tail || left == right || row->fate == CHART_LOST) return false;
    FOR_ITEMS (const ChartRow, other, chart->rows) {
        bool apart = right_of(other) <= left || MIN(other->from, other->to) >= right;
        if (!apart && other->begin > row->begin && other->begin < row->end) return true;
    }
    FOR_ITEMS (const ChartMark, mark, chart->marks) {
        bool outage = mark->kind == CHART_OUTAGE && mark->column >= left && mark->column <= right;
        if ((outage || mark->kind == CHART_LINE) && mark->begin >= row->begin && mark->begin < row->end) return true;
    }
    return false;
}

static GArray *stops_of(const Chart *chart, const bool *flat)
{
    GArray *stops = g_array_new(FALSE, FALSE, sizeof(SimTime));
    SimTime first = chart_row(chart, 0)->begin - SIMULTANEOUS; /* a bar before it is the top of the chart */
    for (guint i = 0; i < chart->rows->len; i++) {
        g_array_append_val(stops, chart_row(chart, i)->begin);
        if (!flat[i]) g_array_append_val(stops, chart_row(chart, i)->end);
    }
    FOR_ITEMS (const ChartMark, mark, chart->marks) {
        if (mark->kind >= CHART_OUTAGE || mark->begin < first) g_array_append_val(stops, mark->begin);
        if (mark->kind >= CHART_OUTAGE && mark->end >= 0)
            g_array_append_val(stops, mark->end);
    }
    g_array_sort(stops, compare_u64);
    guint kept = 0;
    for (guint i = 0; i < stops->len; i++) {
        SimTime time = g_array_index(stops, SimTime, i);
        if ((kept && g_array_index(stops, SimTime, kept - 1) == time) || inside_box(chart, time)) continue;
        g_array_index(stops, SimTime, kept++) = time;
    }
    return g_array_set_size(stops, kept);
}

static guint stop_at(const ChartPlan *plan, SimTime time)
{
    guint i = 0;
    while (i + 1 < plan->stops->len && g_array_index(plan->stops, SimTime, i) < time) i++;
    return i;
}

double chart_plan_y(const ChartPlan *plan, SimTime time)
{
    guint i = stop_at(plan, time);
    SimTime stop = g_array_index(plan->stops, SimTime, i);
    if (time < 0 || time > stop) return plan->depth - 4;
    if (stop == time || i == 0) return plan->y[i];
    SimTime before = g_array_index(plan->stops, SimTime, i - 1);
    return plan->y[i - 1] + (plan->y[i] - plan->y[i - 1]) * (double)(time - before) / (double)(stop - before);
}

static ChartArrow arrow_of(const ChartPlan *plan, guint i)
{
    const ChartRow *row = chart_row(plan->chart, i);
    double side = row->to > row->from ? 1 : -1, a = plan->x[row->from] + 5 * side, b = plan->x[row->to] - 5 * side;
    double y = chart_plan_y(plan, row->begin);
    /* A lost message ends in the last gap, so that its receiver is clear. */
    double last_gap = (b - a) / MAX(abs((int)row->to - (int)row->from), 1);
    if (row->fate == CHART_LOST) return (ChartArrow){ a, y, b - 0.38 * last_gap, y + 6 };
    if (plan->flat[i]) return (ChartArrow){ a, y, b, y + 6 };
    return (ChartArrow){ a, y, b, chart_plan_y(plan, row->end) };
}

/* The median time that a message is in transit, ns.  It sets the scale, so that most arrows have about the same
 * slope. */
static double usual_flight(const Chart *chart)
{
    g_autoptr(GArray) flights = g_array_new(FALSE, FALSE, sizeof(SimTime));
    for (guint i = 0; i < chart->rows->len; i++) {
        SimTime flight = chart_row(chart, i)->end - chart_row(chart, i)->begin;
        if (!chart_row(chart, i)->tail && flight > 0) g_array_append_val(flights, flight);
    }
    g_array_sort(flights, compare_u64);
    return flights->len ? (double)g_array_index(flights, SimTime, flights->len / 2) : 1;
}

static double *first_gaps(ChartPlan *plan)
{
    double *gaps = g_new(double, plan->stops->len), usual = usual_flight(plan->chart);
    gaps[0] = 0;
    for (guint i = 1; i < plan->stops->len; i++) {
        SimTime begin = g_array_index(plan->stops, SimTime, i - 1), end = g_array_index(plan->stops, SimTime, i);
        bool box = false;
        guint calls = 0;                /* socket calls at `begin`; they end above the next time, so each has its own */
        FOR_ITEMS (const ChartRow, row, plan->chart->rows) {
            box = box || (row->tail && row->begin == begin && row->end == end);
            if (plan->chart->calls && row->notes && row->end == begin)
                calls = MAX(calls, row->notes->len + (row->from > row->to));
        }
        plan->cut[i] = !box && (double)(end - begin) > 2.5 * usual;
        /* Arrows that start together need a larger distance, so that there is room for their labels. */
        bool equal = end - begin < SIMULTANEOUS;
        gaps[i] = box ? CHART_BOX + 9 : plan->cut[i] ? 24
                  : CLAMP(15 * (double)(end - begin) / usual, equal ? 13 : 8, 20);
        if (calls) gaps[i] = fmax(gaps[i], CHART_LEAD * calls + (plan->cut[i] ? 14 : 3));
    }
    return gaps;
}

/* ---- moving events until no texts overlap ---- */

static int by_base(const void *a, const void *b)
{
    return compare_doubles(&(*(const ChartText *const *)a)->base, &(*(const ChartText *const *)b)->base);
}

/* Finds two texts that touch and belong to events at different times.  Moves the later event down, with all events
 * after it.  Returns false if it finds no such texts. */
static bool move_apart(const ChartPlan *plan, double *gaps)
{
    guint count = plan->texts->len;
    g_autofree const ChartText **order = g_new(const ChartText *, count);
    for (guint i = 0; i < count; i++) order[i] = &g_array_index(plan->texts, ChartText, i);
    qsort(order, count, sizeof *order, by_base);
    for (guint i = 0; i < count; i++)
        for (guint k = i + 1; k < count; k++) {
            double over = order[i]->base + 4 - (order[k]->base - order[k]->height);
            bool beside = order[i]->left >= order[k]->right || order[k]->left >= order[i]->right;
            guint a = stop_at(plan, order[i]->time), b = stop_at(plan, order[k]->time);
            if (beside || over <= 0.05 || a == b) continue;
            gaps[MAX(a, b)] += over;
            return true;
        }
    return false;
}

/* Finds an arrow that crosses the text of another event, and moves the later event down. moved[i] is how far event i
 * has moved so far; this distance is limited.  Returns false if nothing was moved. */
static bool move_off_arrows(const ChartPlan *plan, double *gaps, double *moved)
{
    enum { STEP = 3, FARTHEST = 30 };
    FOR_ITEMS (const ChartText, text, plan->texts) {
        int row = chart_plan_crossing(plan, text, NULL);
        if (row < 0) continue;
        guint later = stop_at(plan, MAX(text->time, chart_row(plan->chart, (guint)row)->begin));
        if (text->time == chart_row(plan->chart, (guint)row)->begin || moved[later] >= FARTHEST) continue;
        gaps[later] += STEP;
        moved[later] += STEP;
        return true;
    }
    return false;
}

static void set_places(ChartPlan *plan, const double *gaps)
{
    double y = plan->top + TOP;
    for (guint i = 0; i < plan->stops->len; i++) plan->y[i] = y += gaps[i];
    plan->depth = y + 16;
    for (guint i = 0; i < plan->chart->rows->len; i++) plan->arrows[i] = arrow_of(plan, i);
}

/* True if there are texts to the right of the lifeline. */
static bool has_notes(const Chart *chart, guint column)
{
    FOR_ITEMS (const ChartMark, mark, chart->marks)
        if (mark->kind == CHART_LINE || (mark->kind == CHART_OUTAGE && mark->column == column)) return true;
    FOR_ITEMS (const ChartRow, row, chart->rows)
        if (row->to == column && (row->notes || row->from == row->to)) return true;
    return false;
}

double chart_extra_margin(const Chart *chart)
{
    enum { PADDING = 9, MOST = 48 }; /* a long name of a failure must not crowd out the arrows */
    double margin = ASIDE;

    FOR_ITEMS (const ChartMark, mark, chart->marks)
        if (mark->kind == CHART_LINE)
            margin = fmax(margin, font_width(mark->text, CHART_SMALL, true) + PADDING);
    return fmin(margin - ASIDE, MOST);
}

static void clear_text(gpointer text) { g_free(((ChartText *)text)->text); }

ChartPlan *chart_plan_new(Chart *chart, double width, double top, double widest_time)
{
    Owner *owner = owner_new();
    ChartPlan *plan = owner_alloc(owner, ChartPlan, 1);
    *plan = (ChartPlan){ .chart = chart, .width = width, .top = top, .gutter = widest_time + 10, .owner = owner };
    guint columns = chart->columns->len;
    separate_arrows(chart);
    plan->x = owner_alloc(owner, double, columns);
    double aside = has_notes(chart, columns - 1) ? ASIDE + chart_extra_margin(chart) : MARGIN;
    double first = plan->gutter + 22;
    for (guint i = 0; i < columns; i++) plan->x[i] = first + (width - first - aside) * i / MAX(columns - 1, 1);
    plan->flat = owner_alloc(owner, bool, chart->rows->len);
    for (guint i = 0; i < chart->rows->len; i++) plan->flat[i] = is_overtaken(chart, chart_row(chart, i));
    plan->stops = owner_take(owner, stops_of(chart, plan->flat));
    plan->y = owner_alloc(owner, double, plan->stops->len);
    plan->cut = owner_alloc(owner, bool, plan->stops->len);
    plan->arrows = owner_alloc(owner, ChartArrow, chart->rows->len);
    plan->texts = owner_array(owner, ChartText);
    g_array_set_clear_func(plan->texts, clear_text);
    g_autofree double *gaps = first_gaps(plan), *moved = g_new0(double, plan->stops->len);
    for (int i = 0; i < MOST_MOVES; i++) {
        set_places(plan, gaps);
        chart_plan_texts(plan);
        if (!move_apart(plan, gaps) && !move_off_arrows(plan, gaps, moved)) break;
    }
    for (guint i = 0; i < plan->texts->len; i++)
        plan->depth = fmax(plan->depth, g_array_index(plan->texts, ChartText, i).base + 6);
    return plan;
}

void chart_plan_free(ChartPlan *plan)
{
    owner_free(plan->owner);
}
