/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/sequence/chart_place.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "report/figure/font.h"

#define TOP 44.0                /* distance from the names of the lifelines to the first event, px */
#define ASIDE 96.0              /* space to the right of the last lifeline if texts are placed there, px */
#define MARGIN 40.0             /* space to the right of the last lifeline if no texts are placed there, px */

enum {
    MOST_MOVES = 2000,          /* maximum number of steps that move overlapping texts apart */
    MOST_EQUAL = 100            /* arrows that start less than this many ns apart count as simultaneous */
};

static const char ink[] = "#14181d", soft[] = "#59626d", line_ink[] = "#23528f", down_ink[] = "#bf230a";

/* ---- vertical positions of the events ---- */

/* Returns the rightmost lifeline that a row needs.  A note without an arrow needs the space up to the next lifeline. */
static guint right_of(const ChartRow *row)
{
    return row->from == row->to ? row->to + 1 : MAX(row->from, row->to);
}

/* Separates arrows that would cover each other, because they start at the same time between the same lifelines.  Delays
 * each such arrow, and its reply, by 1 ns more than the previous one. */
static void part_equal(Chart *chart)
{
    g_autofree SimTime *shift = g_new0(SimTime, chart->rows->len);
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        for (guint k = 0; k < i; k++) {
            const ChartRow *other = chart_row(chart, k);
            bool noted = other->notes && MIN(row->from, row->to) <= other->to && right_of(row) > other->to;
            if (other->end == row->begin && (other->to == row->from || noted))
                shift[i] = MAX(shift[i], shift[k] + noted);
        }
        for (guint k = 0; k < i; k++) {
            const ChartRow *other = chart_row(chart, k);
            bool apart = right_of(row) <= MIN(other->from, other->to) || MIN(row->from, row->to) >= right_of(other);
            if (other->begin + shift[k] == row->begin + shift[i] && !apart)
                shift[i] = shift[k] + 1 + other->begin - row->begin;
        }
    }
    for (guint i = 0; i < chart->rows->len; i++) {
        chart_row(chart, i)->begin += shift[i];
        chart_row(chart, i)->end += shift[i];
    }
}

static void add_stop(GArray *stops, SimTime time)
{
    if (time >= 0) g_array_append_val(stops, time);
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
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *other = chart_row(chart, i);
        bool apart = right_of(other) <= left || MIN(other->from, other->to) >= right;
        if (!apart && other->begin > row->begin && other->begin < row->end) return true;
    }
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        bool outage = mark->kind == CHART_OUTAGE && mark->column >= left && mark->column <= right;
        if ((outage || mark->kind == CHART_LINE) && mark->begin >= row->begin && mark->begin < row->end) return true;
    }
    return false;
}

static GArray *stops_of(const Chart *chart, const bool *flat)
{
    GArray *stops = g_array_new(FALSE, FALSE, sizeof(SimTime));
    for (guint i = 0; i < chart->rows->len; i++) {
        add_stop(stops, chart_row(chart, i)->begin);
        if (!flat[i]) add_stop(stops, chart_row(chart, i)->end);
    }
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        if (mark->kind < CHART_OUTAGE) continue;
        add_stop(stops, mark->begin);
        add_stop(stops, mark->end);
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
    if (row->fate == CHART_LOST) return (ChartArrow){ a, y, a + 0.62 * (b - a), y + 6 };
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
        for (guint r = 0; r < plan->chart->rows->len; r++) {
            const ChartRow *row = chart_row(plan->chart, r);
            box = box || (row->tail && row->begin == begin && row->end == end);
        }
        plan->cut[i] = !box && (double)(end - begin) > 2.5 * usual;
        /* Arrows that start together need a larger distance, so that there is room for their labels. */
        bool equal = end - begin < MOST_EQUAL;
        gaps[i] = box ? CHART_BOX + 9 : plan->cut[i] ? 24
                  : CLAMP(15 * (double)(end - begin) / usual, equal ? 13 : 8, 20);
    }
    return gaps;
}

/* ---- texts ---- */

static ChartText *add_text(ChartPlan *plan, SimTime time, double at, double base, const char *text,
                           const CanvasFont *font)
{
    double width = font_width(text, font->size, font->bold);
    double left = at - (font->anchor == CANVAS_CENTER ? width / 2 : 0);
    ChartText place = { time, left, left + width, base, 0.76 * font->size, g_strdup(text), *font };
    g_array_append_val(plan->texts, place);
    return &g_array_index(plan->texts, ChartText, plan->texts->len - 1);
}

void chart_plan_box(const ChartPlan *plan, const ChartRow *row, double *left, double *right)
{
    bool last = row->to + 1 == plan->chart->columns->len;
    *left = plan->x[row->from] + 9;
    *right = row->to > row->from ? plan->x[row->to] - 9 : last ? plan->width - 2 : plan->x[row->to + 1] - 9;
    for (guint i = 0; i < plan->chart->marks->len; i++) {
        const ChartMark *outage = chart_mark(plan->chart, i);
        bool now = outage->kind == CHART_OUTAGE && outage->begin <= row->begin &&
                   (outage->end < 0 || row->begin < outage->end);
        if (now && outage->column == row->from) *left = plan->x[row->from] + 22;
        if (now && outage->column == row->to && row->to > row->from) *right = plan->x[row->to] - 22;
    }
}

static void add_box(ChartPlan *plan, const ChartRow *row)
{
    double left, right, y = chart_plan_y(plan, row->begin);
    chart_plan_box(plan, row, &left, &right);
    ChartText frame = { .time = row->begin, .left = left, .right = right, .base = y + 5 + CHART_BOX,
                        .height = CHART_BOX };
    g_array_append_val(plan->texts, frame);
    CanvasFont head = { .size = CHART_SMALL, .colour = row->bad ? down_ink : ink, .bold = true,
                        .anchor = CANVAS_CENTER };
    CanvasFont tail = { .size = CHART_SMALL, .colour = soft, .anchor = CANVAS_CENTER };
    double room = right - left - 4;
    const char *comma = font_width(row->text, CHART_SMALL, true) > room ? strstr(row->text, ", ") : NULL;
    /* If the text is too wide and ends with "all lost", split it into two lines. */
    bool lost = comma && strcmp(comma, ", all lost") == 0;
    g_autofree char *text = lost ? g_strndup(row->text, (gsize)(comma - row->text))
                            : g_strdup(comma ? comma + 2 : row->text);
    g_autofree char *first = font_shorten(text, room, CHART_SMALL, true);
    g_autofree char *second = font_shorten(lost ? comma + 2 : row->tail, room, CHART_SMALL, false);
    add_text(plan, row->begin, (left + right) / 2, y + 16, first, &head);
    add_text(plan, row->begin, (left + right) / 2, y + 16 + CHART_LEAD, second, &tail);
}

/* True if the arrow passes through the text, with a margin of 1 px. */
static bool crosses(const ChartArrow *arrow, const ChartText *text)
{
    double slope = (arrow->y1 - arrow->y0) / (arrow->x1 - arrow->x0);
    double left = fmax(text->left - 1, fmin(arrow->x0, arrow->x1));
    double right = fmin(text->right + 1, fmax(arrow->x0, arrow->x1));
    double a = arrow->y0 + slope * (left - arrow->x0), b = arrow->y0 + slope * (right - arrow->x0);
    return left < right && fmax(a, b) > text->base - text->height - 1 && fmin(a, b) < text->base + 1;
}

/* The index of a row other than `own` whose arrow passes through the text; -1 if there is none. */
static int crossing(const ChartPlan *plan, const ChartText *text, const ChartRow *own)
{
    for (guint i = 0; text->text && i < plan->chart->rows->len; i++) {
        const ChartRow *row = chart_row(plan->chart, i);
        if (row == own || row->tail || row->from == row->to) continue;
        if (crosses(&plan->arrows[i], text)) return (int)i;
    }
    return -1;
}

/* Places the label above its arrow, between the lifeline of the sender and the next one.  Tries several positions to
 * find one that no other arrow crosses. */
static void add_label(ChartPlan *plan, const ChartRow *row, ChartArrow arrow)
{
    static const double shares[] = { 0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.5 };
    double a = plan->x[row->from], side = row->to > row->from ? 1 : -1;
    guint next = side > 0 ? row->from + 1 : row->from - 1;
    double gap = fabs(plan->x[next] - a);
    CanvasFont font = { .size = CHART_SMALL, .colour = row->fate == CHART_LOST ? down_ink : line_ink, .bold = true,
                        .halo = true, .anchor = CANVAS_CENTER };
    g_autofree char *text = font_shorten(row->text, gap - 12, CHART_SMALL, true);
    double width = font_width(text, CHART_SMALL, true);
    double slope = (arrow.y1 - arrow.y0) / fabs(arrow.x1 - arrow.x0);
    for (size_t i = 0; i < G_N_ELEMENTS(shares); i++) {
        double share = row->fate == CHART_LOST ? 0.45 : shares[i];
        double middle = CLAMP(share * gap, width / 2 + 6, fmax(gap - width / 2 - 6, width / 2 + 6));
        double rise = slope * fmax(middle - width / 2 - 5, 0);
        const ChartText *label = add_text(plan, row->begin, a + side * middle, arrow.y0 + rise - 2.8, text, &font);
        if (crossing(plan, label, row) < 0 || i + 1 == G_N_ELEMENTS(shares)) break;
        g_array_set_size(plan->texts, plan->texts->len - 1);
    }
    ChartText cross = { .time = row->begin, .left = arrow.x1 - 5, .right = arrow.x1 + 5, .base = arrow.y1 + 4,
                        .height = 8 };
    if (row->fate == CHART_LOST) g_array_append_val(plan->texts, cross);
}

static void add_notes(ChartPlan *plan, const ChartRow *row, bool flat, double end)
{
    guint columns = plan->chart->columns->len;
    double x = plan->x[row->to], room = row->to + 1 == columns ? plan->width - x - 13 : (plan->x[row->to + 1] - x) - 28;
    /* Notes are to the right of the lifeline.  If the arrow comes from the right, move them below the arrow. */
    double y = end + (row->from > row->to ? 11 : 3.5);
    CanvasFont font = { .size = CHART_SMALL, .colour = soft, .halo = true, .anchor = CANVAS_LEFT };
    for (guint i = 0; row->notes && i < row->notes->len; i++) {
        g_auto(GStrv) lines = font_wrap(row->notes->pdata[i], room, CHART_SMALL, false);
        for (guint k = 0; lines[k]; k++, y += CHART_LEAD) {
            g_autofree char *text = font_shorten(lines[k], room, CHART_SMALL, false);
            add_text(plan, flat ? row->begin : row->end, x + 11, y, text, &font);
        }
    }
}

static void add_outage(ChartPlan *plan, const ChartMark *outage)
{
    double y = chart_plan_y(plan, outage->begin) + 9, x = plan->x[outage->column] + 24;
    CanvasFont bold = { .size = CHART_SMALL, .colour = down_ink, .bold = true, .halo = true, .anchor = CANVAS_LEFT };
    CanvasFont plain = { .size = CHART_SMALL, .colour = soft, .halo = true, .anchor = CANVAS_LEFT };
    g_autofree char *time = chart_duration(outage->end - outage->begin);
    g_autofree char *length = outage->end < 0 ? g_strdup("until the end") : g_strconcat("for ", time, NULL);
    add_text(plan, outage->begin, x, y, outage->text, &bold);
    add_text(plan, outage->begin, x, y + CHART_LEAD, length, &plain);
    if (!outage->lost) return;
    g_autofree char *lost = g_strdup_printf("%s: %u lost", outage->of ? outage->of : "messages", outage->lost);
    add_text(plan, outage->begin, x, y + 2 * CHART_LEAD, lost, &bold);
}

static void clear_text(gpointer data)
{
    g_free(((ChartText *)data)->text);
}

static void add_texts(ChartPlan *plan)
{
    const Chart *chart = plan->chart;
    g_array_set_size(plan->texts, 0);
    for (guint i = 0; i < chart->marks->len; i++)
        if (chart_mark(chart, i)->kind == CHART_OUTAGE) add_outage(plan, chart_mark(chart, i));
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *line = chart_mark(chart, i);
        if (line->kind != CHART_LINE) continue;
        CanvasFont font = { .size = CHART_SMALL, .colour = down_ink, .bold = true, .halo = true,
                            .anchor = CANVAS_LEFT };
        double width = font_width(line->text, CHART_SMALL, true), y = chart_plan_y(plan, line->begin);
        add_text(plan, line->begin, plan->width - width - 2, y - 3, line->text, &font);
        ChartText stroke = { .time = line->begin, .left = plan->gutter, .right = plan->width, .base = y + 1,
                             .height = 2 };
        g_array_append_val(plan->texts, stroke);
    }
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        if (row->tail) add_box(plan, row);
        else if (row->from != row->to) add_label(plan, row, plan->arrows[i]);
        add_notes(plan, row, plan->flat[i], plan->flat[i] ? plan->arrows[i].y1 : chart_plan_y(plan, row->end));
    }
}

/* ---- moving events until no texts overlap ---- */

static int by_base(const void *a, const void *b)
{
    double x = (*(const ChartText *const *)a)->base, y = (*(const ChartText *const *)b)->base;
    return (x > y) - (x < y);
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

/* If an arrow crosses the text of another event, moves the later of the two events down, with all events after it.
 * `moved` sums these moves for each event, to limit them.  Returns false if nothing was moved. */
static bool move_off_arrows(const ChartPlan *plan, double *gaps, double *moved)
{
    enum { STEP = 3, FARTHEST = 30 };
    for (guint i = 0; i < plan->texts->len; i++) {
        const ChartText *text = &g_array_index(plan->texts, ChartText, i);
        int row = crossing(plan, text, NULL);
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
    for (guint i = 0; i < chart->marks->len; i++) {
        const ChartMark *mark = chart_mark(chart, i);
        if (mark->kind == CHART_LINE || (mark->kind == CHART_OUTAGE && mark->column == column)) return true;
    }
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        if (row->to == column && (row->notes || row->from == row->to)) return true;
    }
    return false;
}

ChartPlan *chart_plan_new(Chart *chart, double width, double top, double widest_time)
{
    ChartPlan *plan = g_new0(ChartPlan, 1);
    guint columns = chart->columns->len;
    part_equal(chart);
    plan->chart = chart;
    plan->width = width;
    plan->top = top;
    plan->gutter = widest_time + 8;
    plan->x = g_new(double, columns);
    double aside = has_notes(chart, columns - 1) ? ASIDE : MARGIN, first = plan->gutter + 22;
    for (guint i = 0; i < columns; i++) plan->x[i] = first + (width - first - aside) * i / MAX(columns - 1, 1);
    plan->flat = g_new(bool, chart->rows->len);
    for (guint i = 0; i < chart->rows->len; i++) plan->flat[i] = is_overtaken(chart, chart_row(chart, i));
    plan->stops = stops_of(chart, plan->flat);
    plan->y = g_new(double, plan->stops->len);
    plan->cut = g_new0(bool, plan->stops->len);
    plan->arrows = g_new(ChartArrow, chart->rows->len);
    plan->texts = g_array_new(FALSE, FALSE, sizeof(ChartText));
    g_array_set_clear_func(plan->texts, clear_text);
    g_autofree double *gaps = first_gaps(plan), *moved = g_new0(double, plan->stops->len);
    for (int i = 0; i < MOST_MOVES; i++) {
        set_places(plan, gaps);
        add_texts(plan);
        if (!move_apart(plan, gaps) && !move_off_arrows(plan, gaps, moved)) break;
    }
    for (guint i = 0; i < plan->texts->len; i++)
        plan->depth = fmax(plan->depth, g_array_index(plan->texts, ChartText, i).base + 6);
    return plan;
}

void chart_plan_free(ChartPlan *plan)
{
    g_free(plan->x);
    g_free(plan->y);
    g_free(plan->cut);
    g_free(plan->arrows);
    g_free(plan->flat);
    g_array_unref(plan->stops);
    g_array_unref(plan->texts);
    g_free(plan);
}
