/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The figure of `why`: one stacked bar for each set of deliveries, which divides their mean latency into its parts. */
#include <math.h>

#include "figure/canvas.h"
#include "figure/font.h"
#include "figure/plot_gnuplot.h"
#include "report/paint.h"
#include "analysis/why/why_late.h"

#define WIDTH (85 * CANVAS_MM)
#define LARGE 10.5 /* sizes of the texts, px */
#define SMALL 9.0
#define ROW 23.0 /* distance of the bars, px */
#define INK "#14181f"
#define SOFT "#59616e"
#define VISIBLE_DIVISOR 500 /* a part below 1/500 of the axis is thinner than half a pixel, and gets no legend entry */
#define AXIS_MARGIN 1.03

static const struct {
    const char *fill;
    bool dark;
} shades[TIME_PARTS] = {
    [TIME_TRAVELLING] = { "#1d2f4f", true }, [TIME_SENDING] = { "#5483c6", true },
    [TIME_UPLOAD] = { "#c3d3ec", false },    [TIME_DOWNLOAD] = { "#6b4f9e", true },
    [TIME_WINDOW] = { "#8fcfc6", false },    [TIME_PROCESSOR] = { "#f0c987", false },
    [TIME_PROTOCOL] = { "#7f8c1d", true },   [TIME_PAUSE] = { "#b5482a", true },
    [TIME_LINK] = { "#e3a6c4", false },      [TIME_SITE] = { "#2a7f76", true },
};

typedef struct {
    char *name;
    const Slowest *times;
    int variant; /* -1: it is no variant */
} Bar;

typedef struct {
    Canvas *canvas;
    GArray *bars;       /* array of Bar */
    double left, right; /* ends of the axis, px */
    double y;           /* how far down the drawing has come */
    double unit;        /* ns in one unit of the axis */
    double longest;     /* ns at the right end */
} Drawing;

static void bar_clear(gpointer bar)
{
    g_free(((Bar *)bar)->name);
}

static void bar_add(GArray *bars, Bar bar)
{
    g_array_append_val(bars, bar);
}

static GArray *bars_of(const Why *why, const WhyRun *run, const Slowest *variants, guint count)
{
    const Late *late = why->late;
    GArray *bars = g_array_new(FALSE, FALSE, sizeof(Bar));
    g_array_set_clear_func(bars, bar_clear);
    for (guint v = 0; v < count; v++)
        if (variants[v].all)
            bar_add(bars, (Bar){ font_printable(run->plan->variants[v]), &variants[v], (int)v });
    if (bars->len)
        return bars;

    g_autofree char *slow = why_count_text(late->slowest.count);
    bar_add(bars, (Bar){ g_strdup("all"), &late->mean, -1 });
    bar_add(bars, (Bar){ g_strconcat(slow, " slowest", NULL), &late->slowest, -1 });
    if (late->causes->len)
        bar_add(bars, (Bar){ g_strdup("without cause"), &g_array_index(late->causes, LateCause, 0).without, -1 });
    return bars;
}

static void box(Canvas *canvas, const char *fill, double left, double top, double right, double bottom)
{
    canvas_layer(canvas, &(CanvasLook){ .fill = fill });
    canvas_shape(canvas, (const double[]){ left, top, right, top, right, bottom, left, bottom }, 4);
}

static double x_of(const Drawing *drawing, double time)
{
    return drawing->left + time / drawing->longest * (drawing->right - drawing->left);
}

/* Rounds to an integer from 10 on, to one decimal from 1 on, and to two below. */
static char *value_text(const Drawing *drawing, double time)
{
    double value = time / drawing->unit, step = 100;
    if (value >= 10)
        step = 1;
    else if (value >= 1)
        step = 10;
    return format_number(round(value * step) / step);
}

static bool is_visible(const Drawing *drawing, TimePart part)
{
    for (guint i = 0; i < drawing->bars->len; i++)
        if (g_array_index(drawing->bars, Bar, i).times->parts[part] >= drawing->longest / VISIBLE_DIVISOR)
            return true;
    return false;
}

static void legend_draw(Drawing *drawing)
{
    const double side = 8;
    double x = 2;
    for (TimePart part = 0; part < TIME_PARTS; part++) {
        if (!is_visible(drawing, part))
            continue;

        const char *words = part == TIME_PROTOCOL || part == TIME_WINDOW ? time_part_name(part) : why_part_words(part);
        double width = side + 3 + font_width(words, SMALL, false);
        if (x + width > drawing->right) {
            x = 2;
            drawing->y += 13;
        }

        box(drawing->canvas, shades[part].fill, x, drawing->y - side + 0.5, x + side, drawing->y + 0.5);
        canvas_text(drawing->canvas, x + side + 3, drawing->y, &(CanvasFont){ .size = SMALL, .colour = INK }, words);
        x += width + 6;
    }

    canvas_text(drawing->canvas, WIDTH - 2, drawing->y,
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
        g_autofree char *label = format_number(round(i * step / drawing->unit * 1e6) / 1e6);
        canvas_text(drawing->canvas, x_of(drawing, i * step), bottom + 14, &font, label);
    }

    canvas_layer(drawing->canvas, &(CanvasLook){ .stroke = INK, .width = 1 });
    canvas_line(drawing->canvas, drawing->left, bottom, drawing->right, bottom);
    font.colour = INK;
    canvas_text(drawing->canvas, (drawing->left + drawing->right) / 2, bottom + 30, &font,
                drawing->unit == SIM_S ? "mean latency (s)" : "mean latency (ms)");
}

static void bar_draw(const Drawing *drawing, const Bar *bar, double middle)
{
    Paint paint = paint_of((guint)MAX(bar->variant, 0));
    CanvasFont font = { .size = LARGE,
                        .colour = bar->variant < 0 ? INK : g_intern_string(paint.name),
                        .anchor = CANVAS_RIGHT };
    g_autofree char *name = font_shorten(bar->name, drawing->left - 5, LARGE, false);
    g_autofree char *total = value_text(drawing, bar->times->latency);
    canvas_text(drawing->canvas, drawing->left - 4, middle + 3.5, &font, name);
    font.colour = INK;
    canvas_text(drawing->canvas, WIDTH - 2, middle + 3.5, &font, total);

    double before = 0;
    for (TimePart part = 0; part < TIME_PARTS; part++) {
        double left = x_of(drawing, before), right = x_of(drawing, before + bar->times->parts[part]);
        before += bar->times->parts[part];
        if (right <= left)
            continue;

        box(drawing->canvas, shades[part].fill, left, middle - 0.32 * ROW, right, middle + 0.32 * ROW);
        g_autofree char *value = value_text(drawing, bar->times->parts[part]);
        CanvasFont inside = { .size = SMALL, .colour = shades[part].dark ? "#ffffff" : INK, .anchor = CANVAS_CENTER };
        if (font_width(value, SMALL, false) + 1 < right - left)
            canvas_text(drawing->canvas, (left + right) / 2, middle + 3, &inside, value);
    }
}

static void caption_draw(Drawing *drawing, const Why *why, const WhyRun *run, bool of_variants)
{
    g_autofree char *causes = of_variants ? NULL : why_causes_text(why), *all = why_count_text(why->late->mean.all);
    g_autofree char *nodes = why_count_text(why->nodes);
    g_autoptr(GString) text =
        g_string_new("Mean latency of successful deliveries, divided along the path of each first copy.");
    if (!of_variants)
        g_string_append_printf(text, " The first bar has all %s deliveries.", all);
    if (causes)
        g_string_append_printf(text, " The last has the slowest of a repeated run. %s: %s.",
                               why->late->causes->len > 1 ? "Causes" : "Cause", causes);

    const char *point = run->plan->points[run->point].label;
    g_string_append_printf(text, " Run %u, with %s nodes%s%s.", run->replication, nodes, *point ? ", " : "", point);

    g_autofree char *printable = font_printable(text->str);
    g_auto(GStrv) lines = font_wrap(printable, WIDTH - 4, SMALL, false);
    for (char **line = lines; *line; line++)
        canvas_text(drawing->canvas, 2, drawing->y += 12, &(CanvasFont){ .size = SMALL, .colour = SOFT }, *line);
}

bool why_draw(const Why *why, const WhyRun *run, const Slowest *variants, guint count, const char *file, GError **error)
{
    g_autoptr(Canvas) canvas = canvas_new(WIDTH);
    g_autoptr(GArray) bars = bars_of(why, run, variants, count);
    Drawing drawing = { canvas, bars, .right = WIDTH - 36, .y = 29, .longest = 1 };
    for (guint i = 0; i < bars->len; i++) {
        const Bar *bar = &g_array_index(bars, Bar, i);
        drawing.left = fmax(drawing.left, fmin(font_width(bar->name, LARGE, false) + 6, WIDTH / 3));
        drawing.longest = fmax(drawing.longest, AXIS_MARGIN * bar->times->latency);
    }
    drawing.unit = drawing.longest >= 10.0 * SIM_S ? SIM_S : SIM_MS;

    canvas_text(canvas, 2, 13, &(CanvasFont){ .size = LARGE + 1, .colour = INK }, "where the time goes");
    legend_draw(&drawing);

    double bottom = drawing.y + ROW * bars->len;
    axis_draw(&drawing, bottom);
    for (guint i = 0; i < bars->len; i++)
        bar_draw(&drawing, &g_array_index(bars, Bar, i), drawing.y + ROW * (i + 0.5));

    drawing.y = bottom + 38;
    caption_draw(&drawing, why, run, g_array_index(bars, Bar, 0).variant >= 0);
    g_autoptr(PlotSheet) sheet = canvas_sheet(canvas, drawing.y + 6);
    return plot_gnuplot_save(sheet, file, error);
}
