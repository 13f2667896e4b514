/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a message-sequence chart: lifelines next to each other, time downwards, messages as arrows. */
#include <math.h>

#include "core/compare.h"
#include "core/duration.h"
#include "core/each.h"
#include "core/strv.h"
#include "figure/font.h"
#include "figure/plot_parts.h"
#include "figure/sequence/chart_place.h"
#include "report/format/layout.h"

#define BIG 10.667              /* font size in px: 8 pt */

static const char ink[] = "#14181d", soft[] = "#59626d", faint[] = "#a3abb5", blue[] = "#2b5fae", red[] = "#d4260a";

enum { WIDEST = 260 };          /* greatest width before a chart is scaled to the paper, mm */
enum { NARROW = 2 };            /* greatest number of lifelines that fit one column of a paper */

/* ---- times ---- */

/* Chooses the unit of the times and the number of decimals so that most rows show different times. */
static DurationUnit clock_of(const Chart *chart)
{
    SimTime last = 0, least = INT64_MAX;
    FOR_ITEMS (const ChartRow, row, chart->rows) {
        last = MAX(last, row->end);
        if (row->end > row->begin && !row->tail) least = MIN(least, row->end - row->begin);
    }
    return duration_unit(last, least < INT64_MAX ? least : 0);
}

static double widest_time(const Chart *chart, const DurationUnit *clock)
{
    double widest = 0;
    FOR_ITEMS (const ChartRow, row, chart->rows) {
        g_autofree char *text = duration_in_unit(row->end, clock);
        widest = fmax(widest, font_width(text, CHART_SMALL, false));
    }
    for (guint i = 0; i < chart->marks->len; i++) {
        if (chart_mark(chart, i)->kind != CHART_OUTAGE) continue;
        g_autofree char *text = duration_in_unit(chart_mark(chart, i)->begin, clock);
        widest = fmax(widest, font_width(text, CHART_SMALL, false));
    }
    return widest;
}

static void add_times(Canvas *canvas, const ChartPlan *plan, const DurationUnit *clock)
{
    double before = 0;
    g_autofree char *shown = NULL;
    CanvasFont font = { .size = CHART_SMALL, .colour = soft, .anchor = CANVAS_RIGHT };
    for (guint i = 0; i < plan->stops->len; i++) {
        g_autofree char *text = duration_in_unit(g_array_index(plan->stops, SimTime, i), clock);
        if (plan->y[i] - before < CHART_LEAD || g_strcmp0(text, shown) == 0) continue;
        canvas_text(canvas, plan->gutter - 8, plan->y[i] + 3.3, &font, text);
        before = plan->y[i];
        string_reset(&shown, g_steal_pointer(&text));
    }
}

/* ---- lifelines ---- */

/* Names that have no room are added to `key`, the caption. */
static void add_heads(Canvas *canvas, const ChartPlan *plan, double top, GString *key)
{
    const Chart *chart = plan->chart;
    double room = chart->columns->len > 1 ? plan->x[1] - plan->x[0] - 6 : plan->width / 2;
    CanvasFont bold = { .size = BIG, .colour = ink, .bold = true, .anchor = CANVAS_CENTER };
    CanvasFont small = { .size = CHART_SMALL, .colour = soft, .anchor = CANVAS_CENTER };
    for (guint i = 0; i < chart->columns->len; i++) {
        const ChartColumn *column = chart_column_at(chart, i);
        g_autofree char *node = g_strdup_printf("node %lu", chart_number(chart, column->node));
        g_autofree char *names = column->names->len ? strings_join(column->names, ", ", ", ") : g_strdup(node);
        double half = fmin(room, 2 * fmin(plan->x[i], plan->width - plan->x[i]));
        if (font_width(names, BIG, true) > half) {
            g_string_append_printf(key, "  Node %lu: %s.", chart_number(chart, column->node), names);
            if (column->names->len > 1)
                string_reset(&names,
                             g_strdup_printf("%s +%u", (char *)column->names->pdata[0], column->names->len - 1));
        }
        g_autofree char *text = font_shorten(names, half, BIG, true);
        canvas_text(canvas, plan->x[i], top + 11, &bold, text);
        if (column->names->len) canvas_text(canvas, plan->x[i], top + 22, &small, node);
    }
}

/* Draws a light red band with diagonal lines, which make it visible in a grey print as well. */
static void add_band(Canvas *canvas, double x, double y0, double y1)
{
    double left = x - 17, right = x + 17;
    canvas_layer(canvas, &(CanvasLook){ .fill = "#fbe9e6" });
    canvas_shape(canvas, (double[]){ left, y0, right, y0, right, y1, left, y1 }, 4);
    canvas_layer(canvas, &(CanvasLook){ .stroke = "#eeb4aa", .width = 1.6 });
    for (double sum = left + y0 + 7; sum < right + y1; sum += 7) {         /* on each diagonal line, x + y = sum */
        double x0 = fmax(left, sum - y1), x1 = fmin(right, sum - y0);
        if (x1 > x0) canvas_line(canvas, x0, sum - x0, x1, sum - x1);
    }
}

static void add_outages(Canvas *canvas, const ChartPlan *plan)
{
    FOR_ITEMS (const ChartMark, outage, plan->chart->marks) {
        if (outage->kind != CHART_OUTAGE) continue;
        double x = plan->x[outage->column], y0 = chart_plan_y(plan, outage->begin);
        double y1 = chart_plan_y(plan, outage->end);
        add_band(canvas, x, y0, y1);
        canvas_layer(canvas, &(CanvasLook){ .stroke = red, .width = 1.6 });
        canvas_line(canvas, x - 17, y0, x + 17, y0);
        if (outage->end >= 0) canvas_line(canvas, x - 17, y1, x + 17, y1);
    }
}

static void add_lifelines(Canvas *canvas, const ChartPlan *plan, double top)
{
    canvas_layer(canvas, &(CanvasLook){ .stroke = faint, .width = 1 });
    for (guint i = 0; i < plan->chart->columns->len; i++)
        canvas_line(canvas, plan->x[i], top + 28, plan->x[i], plan->depth - 4);
}

typedef struct {
    double top, bottom;
} Bar;

/* Returns the bars (Bar) of one kind on a lifeline, from the top.  Bars that overlap or are too small to tell apart
 * become one: beside a box there can be thousands, whose edges would make a white bar dark. */
static GArray *merged_bars(const ChartPlan *plan, guint column, guint kind)
{
    const double least_height = 3, least_gap = 2;
    g_autoptr(GArray) bars = g_array_new(FALSE, FALSE, sizeof(Bar));
    FOR_ITEMS (const ChartMark, mark, plan->chart->marks) {
        if (mark->kind != kind || mark->column != column)
            continue;

        Bar bar = { chart_plan_y(plan, mark->begin), chart_plan_y(plan, mark->end) };
        g_array_append_val(bars, bar);
    }
    g_array_sort(bars, compare_doubles); /* by `top`, the first member */

    GArray *merged = g_array_new(FALSE, FALSE, sizeof(Bar));
    for (guint i = 0; i < bars->len; i++) {
        Bar bar = g_array_index(bars, Bar, i);
        bool is_small = bar.bottom < bar.top + 2 * least_height;
        bar.bottom = fmax(bar.bottom, bar.top + least_height);

        Bar *above = merged->len ? &g_array_index(merged, Bar, merged->len - 1) : NULL;
        if (above && bar.top < above->bottom + (is_small ? least_gap : 0))
            above->bottom = fmax(above->bottom, bar.bottom);
        else
            g_array_append_val(merged, bar);
    }
    return merged;
}

static void add_bars(Canvas *canvas, const ChartPlan *plan, guint kind, const char *fill)
{
    canvas_layer(canvas, &(CanvasLook){ .fill = fill, .stroke = soft, .width = 1 });
    for (guint column = 0; column < plan->chart->columns->len; column++) {
        double left = plan->x[column] - 3.5, right = plan->x[column] + 3.5;
        g_autoptr(GArray) bars = merged_bars(plan, column, kind);
        FOR_ITEMS (const Bar, bar, bars)
            canvas_shape(canvas, (double[]){ left, bar->top, right, bar->top, right, bar->bottom, left, bar->bottom },
                         4);
    }
}

/* Draws two short lines across each lifeline where idle time was left out, or else the white gap between them. */
static void add_cuts(Canvas *canvas, const ChartPlan *plan, bool as_gap)
{
    canvas_layer(canvas, as_gap ? &(CanvasLook){ .fill = "#ffffff" } : &(CanvasLook){ .stroke = faint, .width = 1 });
    for (guint i = 0; i < plan->stops->len; i++)
        for (guint c = 0; plan->cut[i] && c < plan->chart->columns->len; c++) {
            double x = plan->x[c], y = plan->y[i] - 11;
            if (as_gap) {
                canvas_shape(canvas, (double[]){ x - 7, y + 2, x + 7, y - 2, x + 7, y + 2, x - 7, y + 6 }, 4);
            } else {
                canvas_line(canvas, x - 7, y + 2, x + 7, y - 2);
                canvas_line(canvas, x - 7, y + 6, x + 7, y + 2);
            }
        }
}

/* ---- messages and texts ---- */

static void add_box(Canvas *canvas, const ChartPlan *plan, const ChartRow *row)
{
    double left, right, y = chart_plan_y(plan, row->begin) + 5;
    chart_plan_box(plan, row, &left, &right);
    canvas_layer(canvas, &(CanvasLook){ .fill = "#f5f7f9", .stroke = "#dfe3e8", .width = 1 });
    canvas_shape(canvas, (double[]){ left, y, right, y, right, y + CHART_BOX, left, y + CHART_BOX }, 4);
}

/* Draws the arrow of a message.  If the message was lost, the arrow ends in a cross between the lifelines.  If it was
 * still in transit at the end of the run, the arrow has no head. */
static void add_arrow(Canvas *canvas, const ChartRow *row, ChartArrow arrow)
{
    double side = row->to > row->from ? 1 : -1, a = arrow.x0, b = arrow.x1, y0 = arrow.y0, y1 = arrow.y1;
    if (row->fate == CHART_LOST) {
        canvas_layer(canvas, &(CanvasLook){ .stroke = red, .width = 1.3, .dashed = true });
        canvas_line(canvas, a, y0, b, y1);
        canvas_layer(canvas, &(CanvasLook){ .stroke = red, .width = 2.2 });
        canvas_line(canvas, b - 3.5, y0 + 2.5, b + 3.5, y0 + 9.5);
        canvas_line(canvas, b - 3.5, y0 + 9.5, b + 3.5, y0 + 2.5);
        return;
    }
    double slope = (y1 - y0) / (b - a);
    canvas_layer(canvas, &(CanvasLook){ .stroke = blue, .width = 1.3, .dashed = row->fate == CHART_IN_FLIGHT });
    canvas_line(canvas, a, y0, b - 5 * side, y1 - 5 * side * slope);
    if (row->fate == CHART_IN_FLIGHT) return;
    double back = b - 7 * side, level = y1 - 7 * side * slope;
    canvas_layer(canvas, &(CanvasLook){ .fill = blue });
    canvas_shape(canvas, (double[]){ b, y1, back + 2.7 * slope, level - 2.7, back - 2.7 * slope, level + 2.7 }, 3);
}

static void add_lines(Canvas *canvas, const ChartPlan *plan)
{
    canvas_layer(canvas, &(CanvasLook){ .stroke = red, .width = 1, .dashed = true });
    for (guint i = 0; i < plan->chart->marks->len; i++) {
        double y = chart_plan_y(plan, chart_mark(plan->chart, i)->begin);
        if (chart_mark(plan->chart, i)->kind == CHART_LINE) canvas_line(canvas, plan->gutter, y, plan->width - 2, y);
    }
}

static void add_rows(Canvas *canvas, const ChartPlan *plan)
{
    for (guint i = 0; i < plan->chart->rows->len; i++) {
        const ChartRow *row = chart_row(plan->chart, i);
        if (row->tail) add_box(canvas, plan, row);
        else if (row->from != row->to) add_arrow(canvas, row, plan->arrows[i]);
    }
    FOR_ITEMS (const ChartText, text, plan->texts) {
        double x = text->font.anchor == CANVAS_CENTER ? (text->left + text->right) / 2 : text->left;
        if (text->text) canvas_text(canvas, x, text->base, &text->font, text->text);
    }
}

/* Returns the part of the caption that explains the marks in this chart. */
static GString *key_of(const ChartPlan *plan, const char *run)
{
    GString *key = g_string_new("");
    g_string_printf(key, "The messages of %s.  Each vertical line is a node, and each arrow a message.  Time runs "
                    "downwards, not to scale.", run);
    bool has_loss = false, has_discard = false, has_tcp = false;
    FOR_ITEMS (const ChartRow, row, plan->chart->rows) {
        has_loss |= row->fate == CHART_LOST && !row->tail && row->from != row->to;
        has_discard |= row->discarded > 0;
        has_tcp |= row->is_tcp;
    }
    if (has_loss)
        g_string_append_printf(key, "  A cross marks a lost message%s.",
                               has_discard ? ", or one whose connection no longer exists" : "");
    if (has_tcp)
        g_string_append(key, "  Names such as SYN, ACK and FIN are packets of TCP.");
    if (plan->chart->calls)
        g_string_append(key, "  receive() is shown when it returns.");

    bool cut = false, has[CHART_LINE + 1] = { false };
    for (guint i = 0; i < plan->stops->len; i++) cut = cut || plan->cut[i];
    for (guint i = 0; i < plan->chart->marks->len; i++) has[chart_mark(plan->chart, i)->kind] = true;
    if (plan->chart->selection) g_string_append(key, plan->chart->selection);
    else if (has[CHART_OUTAGE] || has[CHART_LINE]) g_string_append(key, "  Only the time around the failure is shown.");
    else if (plan->chart->shortened) g_string_append(key, "  Only a part of the run is shown.");
    if (plan->chart->columns->len < plan->chart->nodes)
        g_string_append_printf(key, "  The chart shows %u of the %u nodes that exchange messages.",
                               plan->chart->columns->len, plan->chart->nodes);
    if (plan->chart->calls_omitted) g_string_append(key, "  Each process shows only its first socket calls of a kind.");
    if (cut) g_string_append(key, "  Two short lines mark where idle time is left out.");
    if (has[CHART_WAITS]) g_string_append(key, "  During a white bar, a process waits.");
    if (has[CHART_WORKS]) g_string_append(key, "  During a dark bar, a server executes a call.");
    return key;
}

/* The distance between two lifelines at which the texts of a box need not be shortened, px.  The first line can lose
 * what stands before or after its comma. */
static double gap_for_box(const ChartRow *box)
{
    const double padding = 24, beside_outage = 13;
    double widest = font_width(box->tail, CHART_SMALL, false);
    g_auto(GStrv) parts = g_strsplit(box->text, ", ", 2);
    for (char **part = parts; *part; part++)
        widest = fmax(widest, font_width(*part, CHART_SMALL, true));

    return (widest + padding + (box->bad ? beside_outage : 0)) / MAX(box->to - box->from, 1);
}

/* The width at which no label of an arrow and no name of a process must be shortened, px. */
static double needed_width(const Chart *chart)
{
    double gap = 0, first = 0;
    FOR_ITEMS (const ChartRow, row, chart->rows)
        gap = fmax(gap, row->tail ? gap_for_box(row) : font_width(row->text, CHART_SMALL, true) + 12);
    for (guint i = 0; i < chart->columns->len; i++) {
        const GPtrArray *names = chart_column_at(chart, i)->names;
        if (names->len) gap = fmax(gap, font_width(names->pdata[0], BIG, true) + 6);
        if (!i) first = gap;
    }
    double margin = 96 + chart_extra_margin(chart);
    return fmin(fmax(first / 2, 80) + gap * (chart->columns->len - 1) + margin, WIDEST * CANVAS_MM);
}

static void fail_empty(Samples *samples, gint64 run)
{
    g_autoptr(sqlite3_stmt) row = query_new(
        samples, "SELECT min(sent_s), max(sent_s) FROM packet WHERE run = ? GROUP BY run", "i", run);
    if (!query_next(samples, row)) {
        query_fail(samples, SIM_ERROR_RESULT, "the run recorded no messages; a sequence chart needs nodes that send "
                   "some, sequence = yes in [record], and run-on = simulator");
        return;
    }

    query_fail(samples, SIM_ERROR_RESULT, "no recorded message between the chart's nodes in that time; the recording "
               "lasts from %.5g s to %.5g s; change 'nodes', 'from' or 'until'", query_number(row, 0),
               query_number(row, 1));
}

PlotSheet *plot_sequence(Samples *samples, const PlotAsk *ask)
{
    PlotAsk one = *ask;
    one.variants = ask->of ? ask->of : samples_variant(samples, 0);
    g_autoptr(PlotRoles) roles = ask->at ? plot_roles(samples, &one, &(RoleRules){ .most_curves = G_MAXUINT,
        .most_panels = 1, .most_parts = G_MAXUINT }) : NULL;
    if (samples->error) return NULL;
    guint point = roles ? plot_cell(roles, roles->cells->len - 1)->row.point : samples->points->len - 1;
    return plot_sequence_of(samples, ask, ask->of ? (guint)samples_find(samples->variants, ask->of) : 0, point);
}

/* Returns, for example, `one run of "tcp" with 5 % of the messages lost`.  Free the text. */
static char *run_words(const Samples *samples, guint variant, guint point)
{
    GString *text = g_string_new("one run");
    if (samples->variants->len > 1)
        g_string_append_printf(text, " of \"%s\"", samples_label(samples, variant));

    g_autofree char *setting = sweep_phrase(samples, point);
    if (*setting)
        g_string_append_printf(text, " with %s", setting);
    return g_string_free(text, FALSE);
}

PlotSheet *plot_sequence_of(Samples *samples, const PlotAsk *ask, guint variant, guint point)
{
    gint64 run = plot_recorded_run(samples, variant, point, "packet");
    g_autoptr(Chart) chart = chart_read(samples, run, &(ChartPart){ ask->from, ask->until, ask->transport, ask->nodes });
    if (!chart || !chart->rows->len || !chart->columns->len) return fail_empty(samples, run), NULL;
    double needed = needed_width(chart);
    bool wide = ask->width > 0 ? ask->width > 100 : chart->columns->len > NARROW || needed > 100 * CANVAS_MM;
    DurationUnit clock = clock_of(chart);
    double width = fmax((!wide ? 85 : chart->columns->len < 4 ? 135 : 175) * CANVAS_MM, needed), top = 0;
    g_autoptr(Canvas) canvas = canvas_new(width);
    canvas_paper(canvas, wide ? PLOT_TWO_COLUMNS : PLOT_ONE_COLUMN, 0);
    g_auto(GStrv) title = font_wrap(ask->title ? ask->title : "", width, BIG);
    CanvasFont font = { .size = BIG, .colour = ink, .anchor = CANVAS_CENTER };
    for (guint i = 0; title[i]; i++, top += 13) canvas_text(canvas, width / 2, top + 11, &font, title[i]);
    g_autoptr(ChartPlan) plan = chart_plan_new(chart, width, top, widest_time(chart, &clock));
    g_autofree char *which = run_words(samples, variant, point);
    g_autoptr(GString) key = key_of(plan, which);
    add_heads(canvas, plan, top, key);
    add_outages(canvas, plan);
    add_lifelines(canvas, plan, top);
    add_lines(canvas, plan);
    add_bars(canvas, plan, CHART_WAITS, "#ffffff");
    add_bars(canvas, plan, CHART_WORKS, soft);
    add_cuts(canvas, plan, true);
    add_cuts(canvas, plan, false);
    add_times(canvas, plan, &clock);
    add_rows(canvas, plan);
    PlotAsk own = *ask;
    own.of = samples_variant(samples, variant);
    DrawnRows drawn = { .point = (int)point };
    PlotSheet *sheet = plot_caption_sheet(canvas, samples, &own, drawn, key->str, width, plan->depth);
    sheet->topic = intern_taken(g_strconcat("sequence chart of the messages in ", which, NULL));
    return sheet;
}
