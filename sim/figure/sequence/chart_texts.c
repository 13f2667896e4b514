/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places the texts of a sequence chart: labels of arrows, notes, boxes and failures. */
#include <math.h>
#include <string.h>

#include "core/duration.h"
#include "core/each.h"
#include "figure/font.h"
#include "figure/sequence/chart_place.h"

static const char ink[] = "#14181d", soft[] = "#59626d", line_ink[] = "#23528f", down_ink[] = "#bf230a";

static const CanvasFont note_font = { .size = CHART_SMALL, .colour = soft, .halo = true, .anchor = CANVAS_LEFT };
static const CanvasFont failure_font = { .size = CHART_SMALL, .colour = down_ink, .bold = true, .halo = true,
                                         .anchor = CANVAS_LEFT };

/* Keeps a rectangle free of other texts. */
static void reserve(ChartPlan *plan, SimTime time, double left, double right, double bottom, double height)
{
    ChartText area = { .time = time, .left = left, .right = right, .base = bottom, .height = height };
    g_array_append_val(plan->texts, area);
}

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
    FOR_ITEMS (const ChartMark, outage, plan->chart->marks) {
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
    reserve(plan, row->begin, left, right, y + 5 + CHART_BOX, CHART_BOX);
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

int chart_plan_crossing(const ChartPlan *plan, const ChartText *text, const ChartRow *own)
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
        if (chart_plan_crossing(plan, label, row) < 0 || i + 1 == G_N_ELEMENTS(shares)) break;
        g_array_set_size(plan->texts, plan->texts->len - 1);
    }
    if (row->fate == CHART_LOST) reserve(plan, row->begin, arrow.x1 - 5, arrow.x1 + 5, arrow.y1 + 4, 8);
}

static void add_notes(ChartPlan *plan, const ChartRow *row, bool flat, double end)
{
    guint columns = plan->chart->columns->len;
    double x = plan->x[row->to], room = row->to + 1 == columns ? plan->width - x - 13 : (plan->x[row->to + 1] - x) - 28;
    /* Notes are to the right of the lifeline.  If the arrow comes from the right, move them below the arrow. */
    double y = end + (row->from > row->to ? 11 : 3.5);
    for (guint i = 0; row->notes && i < row->notes->len; i++) {
        g_auto(GStrv) lines = font_wrap(row->notes->pdata[i], room, CHART_SMALL);
        for (guint k = 0; lines[k]; k++, y += CHART_LEAD) {
            g_autofree char *text = font_shorten(lines[k], room, CHART_SMALL, false);
            add_text(plan, flat ? row->begin : row->end, x + 11, y, text, &note_font);
        }
    }
}

static void add_outage(ChartPlan *plan, const ChartMark *outage)
{
    double y = chart_plan_y(plan, outage->begin) + 9, x = plan->x[outage->column] + 24;
    g_autofree char *time = duration_plain((double)outage->length / SIM_S);
    g_autofree char *length = outage->length < 0 ? g_strdup("until the end") : g_strconcat("for ", time, NULL);
    add_text(plan, outage->begin, x, y, outage->text, &failure_font);
    add_text(plan, outage->begin, x, y + CHART_LEAD, length, &note_font);
    if (!outage->lost) return;
    g_autofree char *lost = g_strdup_printf("%s: %u lost", outage->object ? outage->object : "messages", outage->lost);
    add_text(plan, outage->begin, x, y + 2 * CHART_LEAD, lost, &failure_font);
}

void chart_plan_texts(ChartPlan *plan)
{
    const Chart *chart = plan->chart;
    g_array_set_size(plan->texts, 0);
    for (guint i = 0; i < chart->marks->len; i++)
        if (chart_mark(chart, i)->kind == CHART_OUTAGE) add_outage(plan, chart_mark(chart, i));
    FOR_ITEMS (const ChartMark, line, chart->marks) {
        if (line->kind != CHART_LINE) continue;
        double width = font_width(line->text, CHART_SMALL, true), y = chart_plan_y(plan, line->begin);
        add_text(plan, line->begin, plan->width - width - 2, y - 3, line->text, &failure_font);
        reserve(plan, line->begin, plan->gutter, plan->width, y + 1, 2);
    }
    for (guint i = 0; i < chart->rows->len; i++) {
        const ChartRow *row = chart_row(chart, i);
        if (row->tail) add_box(plan, row);
        else if (row->from != row->to) add_label(plan, row, plan->arrows[i]);
        add_notes(plan, row, plan->flat[i], plan->flat[i] ? plan->arrows[i].y1 : chart_plan_y(plan, row->end));
    }
}
