/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/why/stacked_bars.h"

#include <math.h>

#include "core/each.h"
#include "core/units.h"
#include "figure/font.h"
#include "report/format/value.h"

#define LARGE 10.5 /* sizes of the texts, px */
#define SMALL 9.0
#define ROW 23.0 /* distance of the bars, px */
#define INK "#14181f"
#define SOFT "#59616e"
#define VISIBLE_DIVISOR 500 /* a part below 1/500 of the axis is thinner than half a pixel, and gets no legend entry */
#define AXIS_MARGIN 1.03

typedef struct {
    Canvas *canvas;
    const StackedBars *chart;
    double left, right; /* ends of the axis, px */
    double y;           /* how far down the drawing has come */
    double longest;     /* the value at the right end */
} Drawing;

static double total_of(const StackedBars *chart, const StackedBar *bar)
{
    double total = 0;
    for (guint part = 0; part < chart->part_count; part++)
        total += bar->parts[part];
    return total;
}

static void box(Canvas *canvas, const char *fill, double left, double top, double right, double bottom)
{
    canvas_layer(canvas, &(CanvasLook){ .fill = fill });
    canvas_shape(canvas, (const double[]){ left, top, right, top, right, bottom, left, bottom }, 4);
}

static double x_of(const Drawing *drawing, double value)
{
    return drawing->left + value / drawing->longest * (drawing->right - drawing->left);
}

static char *number_of(const StackedBars *chart, double value)
{
    return value_text(value, (Scale){ .factor = 1 / chart->unit, .unit = chart->has_shares ? "%" : "" });
}

static bool is_visible(const Drawing *drawing, guint part)
{
    FOR_ITEMS (const StackedBar, bar, drawing->chart->bars)
        if (bar->parts[part] >= drawing->longest / VISIBLE_DIVISOR)
            return true;
    return false;
}

static void legend_draw(Drawing *drawing)
{
    const double side = 8;
    double x = 2;
    for (guint i = 0; i < drawing->chart->part_count; i++) {
        const BarPart *part = &drawing->chart->parts[i];
        if (!is_visible(drawing, i))
            continue;

        double width = side + 3 + font_width(part->name, SMALL, false);
        if (x + width > drawing->right) {
            x = 2;
            drawing->y += 13;
        }

        box(drawing->canvas, part->fill, x, drawing->y - side + 0.5, x + side, drawing->y + 0.5);
        canvas_text(drawing->canvas, x + side + 3, drawing->y, &(CanvasFont){ .size = SMALL, .colour = INK },
                    part->name);
        x += width + 6;
    }

    canvas_text(drawing->canvas, BARS_WIDTH - 2, drawing->y,
                &(CanvasFont){ .size = SMALL, .colour = SOFT, .anchor = CANVAS_RIGHT }, "total");
    drawing->y += 8;
}

static void axis_draw(const Drawing *drawing, double bottom)
{
    enum { INTERVALS_MAX = 6 }; /* more labels would touch */
    double step = pow(10, floor(log10(drawing->longest / 2)));
    double intervals = drawing->longest / step;
    if (intervals > 2 * INTERVALS_MAX)
        step *= 5;
    else if (intervals > INTERVALS_MAX)
        step *= 2;

    CanvasFont font = { .size = LARGE, .colour = SOFT, .anchor = CANVAS_CENTER };
    canvas_layer(drawing->canvas, &(CanvasLook){ .stroke = "#dfe2e7", .width = 0.8 });
    for (int i = 0; i * step <= drawing->longest; i++)
        canvas_line(drawing->canvas, x_of(drawing, i * step), drawing->y, x_of(drawing, i * step), bottom);
    for (int i = 0; i * step <= drawing->longest; i++) {
        g_autofree char *label = format_number(round(i * step / drawing->chart->unit * 1e9) / 1e9);
        canvas_text(drawing->canvas, x_of(drawing, i * step), bottom + 14, &font, label);
    }

    canvas_layer(drawing->canvas, &(CanvasLook){ .stroke = INK, .width = 1 });
    canvas_line(drawing->canvas, drawing->left, bottom, drawing->right, bottom);
    font.colour = INK;
    canvas_text(drawing->canvas, (drawing->left + drawing->right) / 2, bottom + 30, &font, drawing->chart->axis);
}

static void bar_draw(const Drawing *drawing, const StackedBar *bar, double middle)
{
    const StackedBars *chart = drawing->chart;
    CanvasFont font = { .size = LARGE, .colour = bar->colour ? bar->colour : INK, .anchor = CANVAS_RIGHT };
    g_autofree char *name = font_shorten(bar->name, drawing->left - 5, LARGE, false);
    g_autofree char *total = number_of(chart, total_of(chart, bar));
    canvas_text(drawing->canvas, drawing->left - 4, middle + 3.5, &font, name);
    font.colour = INK;
    canvas_text(drawing->canvas, BARS_WIDTH - 2, middle + 3.5, &font, total);

    double before = 0;
    for (guint i = 0; i < chart->part_count; i++) {
        const BarPart *part = &chart->parts[i];
        double left = x_of(drawing, before), right = x_of(drawing, before + bar->parts[i]);
        before += bar->parts[i];
        if (right <= left)
            continue;

        box(drawing->canvas, part->fill, left, middle - 0.32 * ROW, right, middle + 0.32 * ROW);
        g_autofree char *value = number_of(chart, bar->parts[i]);
        CanvasFont inside = { .size = SMALL, .colour = part->dark ? "#ffffff" : INK, .anchor = CANVAS_CENTER };
        if (font_width(value, SMALL, false) + 1 < right - left)
            canvas_text(drawing->canvas, (left + right) / 2, middle + 3, &inside, value);
    }
}

double stacked_bars_draw(Canvas *canvas, const StackedBars *chart, double y)
{
    Drawing drawing = { canvas, chart, .right = BARS_WIDTH - 36, .y = y + 13, .longest = 1e-9 * chart->unit };
    FOR_ITEMS (const StackedBar, bar, chart->bars) {
        drawing.left = fmax(drawing.left, fmin(font_width(bar->name, LARGE, false) + 6, BARS_WIDTH / 3));
        drawing.longest = fmax(drawing.longest, AXIS_MARGIN * total_of(chart, bar));
    }

    if (chart->title) {
        canvas_text(canvas, 2, drawing.y, &(CanvasFont){ .size = LARGE + 1, .colour = INK }, chart->title);
        drawing.y += 16;
    }
    legend_draw(&drawing);

    double bottom = drawing.y + ROW * chart->bars->len;
    axis_draw(&drawing, bottom);
    for (guint i = 0; i < chart->bars->len; i++)
        bar_draw(&drawing, &g_array_index(chart->bars, StackedBar, i), drawing.y + ROW * (i + 0.5));
    return bottom + 38;
}

double stacked_bars_caption(Canvas *canvas, const char *text, double y)
{
    g_autofree char *printable = font_printable(text);
    g_auto(GStrv) lines = font_wrap(printable, BARS_WIDTH - 4, SMALL);
    for (char **line = lines; *line; line++) {
        y += 12;
        canvas_text(canvas, 2, y, &(CanvasFont){ .size = SMALL, .colour = SOFT }, *line);
    }
    return y + 6;
}
