/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/sensitivity/sensitivity_picture.h"

#include <math.h>
#include <string.h>

#include "core/intern.h"
#include "figure/font.h"
#include "figure/plot_parts.h"
#include "report/stored/query.h"
#include "analysis/sensitivity/sensitivity.h"

#define SIZE (PLOT_FONT * CANVAS_MM) /* of the letters, px */
#define LINE 14.0                    /* distance between rows, px */
#define SPACE 6.0
#define INK "#1f2429"
#define SOFT "#59626d"
#define RULE "#dde1e5"

#define SHARE_ZOOM_FROM 60 /* percent; if all shares are higher, an axis from 0 would hide their differences */
#define LOG_SCALE_RATIO 20 /* with a wider range, a linear axis would squeeze the small values */

enum { ARROWS_MOST = 8, ROWS_MOST = 100 }; /* in one group, and in all */

/* One variant in a group of rows.  The group 0 is the scenario as written. */
typedef struct {
    int group;
    const char *title, *order, *metric, *variant;
    double before, after;
    bool before_is_bound, after_is_bound;
} Row;

static const char rows_sql[] =
    "WITH answer(body) AS (SELECT value FROM meta WHERE key = '" SENSITIVITY_META "') "
    "SELECT 0, 'as written', '', json_extract(body, '$.metric'), json_extract(v.value, '$.variant'),"
    "  json_extract(v.value, '$.value'), json_extract(v.value, '$.value'), v.key,"
    "  json_extract(v.value, '$.value_is_bound'), json_extract(v.value, '$.value_is_bound') "
    "FROM answer, json_each(body, '$.variants') v UNION ALL "
    "SELECT k.key + 1, printf('%s%s: %s', CASE WHEN json_extract(k.value, '$.written') THEN '' ELSE '* ' END,"
    "    json_extract(k.value, '$.key'), CASE WHEN length(json_extract(k.value, '$.from')) > 16"
    "    THEN json_extract(k.value, '$.change')"
    "    ELSE json_extract(k.value, '$.from') || ' → ' || json_extract(k.value, '$.to') END),"
    "  json_extract(k.value, '$.order'), json_extract(k.value, '$.metric'), json_extract(v.value, '$.variant'),"
    "  json_extract(v.value, '$.before'), json_extract(v.value, '$.after'), v.key,"
    "  json_extract(v.value, '$.before_is_bound'), json_extract(v.value, '$.after_is_bound') "
    "FROM answer, json_each(body, '$.keys') k, json_each(k.value, '$.variants') v ORDER BY 1, 8";

typedef struct {
    Samples *samples;
    Canvas *canvas;
    GArray *rows;              /* array of Row */
    guint omitted;             /* number of rows that are not drawn */
    double width, left, right; /* of the drawing, and the ends of the axes, px */
    double y;                  /* top of the next row */
} Chart;

static void read_rows(Chart *chart)
{
    g_autoptr(sqlite3_stmt) row = query_new(chart->samples, rows_sql, "");
    while (query_next(chart->samples, row)) {
        bool fits = sqlite3_column_int(row, 7) < ARROWS_MOST && chart->rows->len < ROWS_MOST;
        chart->omitted += !fits;
        if (!fits)
            continue;

        Row read = { sqlite3_column_int(row, 0),
                     intern_taken(font_printable(query_text(row, 1))),
                     intern_taken(font_printable(query_text(row, 2))),
                     intern_taken(font_printable(query_text(row, 3))),
                     intern_taken(font_printable(query_text(row, 4))),
                     query_number(row, 5),
                     query_number(row, 6),
                     sqlite3_column_int(row, 8),
                     sqlite3_column_int(row, 9) };
        g_array_append_val(chart->rows, read);
    }
}

static void write_text(const Chart *chart, double x, const CanvasFont *font, double room, const char *text)
{
    g_autofree char *fitting = font_shorten(text, room, font->size, font->bold);
    canvas_text(chart->canvas, x, chart->y + 0.75 * LINE, font, fitting);
}

/* ---- the axis of one metric ---- */

static PlotAxis axis_for(const Chart *chart, const char *metric)
{
    Extent raw = EXTENT_EMPTY, extent = EXTENT_EMPTY;
    FOR_ITEMS (const Row, row, chart->rows)
        if (strcmp(row->metric, metric) == 0) {
            extent_add(&raw, row->before);
            extent_add(&raw, row->after);
        }

    PlotAxis axis = axis_of_metric(metric, fmax(fabs(raw.least), fabs(raw.most)), &(AxisWish){ 0 });
    extent_add(&extent, raw.least * axis.scale.factor);
    extent_add(&extent, raw.most * axis.scale.factor);

    if (axis.is_share && extent.least > SHARE_ZOOM_FROM && extent.most <= 100)
        axis_span(&axis, 10 * ceil(extent.least / 10 - 1), 100, false, &extent, NULL, chart->samples);
    else
        axis_fit(&axis, &extent, extent.most > LOG_SCALE_RATIO * extent.least, NULL, chart->samples);
    axis_name_scale(&axis);
    return axis;
}

static double x_of(const Chart *chart, const PlotAxis *axis, double at)
{
    return chart->left + (chart->right - chart->left) * CLAMP(axis_share(axis, at), 0, 1);
}

static void draw_axis(Chart *chart, const PlotAxis *axis, const GArray *ticks)
{
    CanvasFont font = { .size = SIZE, .colour = SOFT, .anchor = CANVAS_CENTER };
    FOR_ITEMS (const AxisTick, tick, ticks)
        write_text(chart, x_of(chart, axis, tick->at), &font, chart->width, tick->text);
    chart->y += LINE;

    font.colour = INK;
    g_autofree char *title = font_printable(axis->title);
    double middle = (chart->left + chart->right) / 2;
    write_text(chart, middle, &font, 2 * fmin(middle, chart->width - middle), title);
    chart->y += LINE + SPACE;
}

/* ---- the rows ---- */

static char *value_words(const Row *row)
{
    g_autofree char *before =
        sensitivity_value(row->metric, (Reading){ .value = row->before, .is_bound = row->before_is_bound });
    g_autofree char *after =
        sensitivity_value(row->metric, (Reading){ .value = row->after, .is_bound = row->after_is_bound });
    return strcmp(before, after) == 0 ? g_strdup(after) : g_strconcat(before, " → ", after, NULL);
}

static const char *label_of(const Chart *chart, const Row *row)
{
    int variant = samples_find(chart->samples->variants, row->variant);
    if (chart->samples->variants->len < 2)
        return "";
    return variant < 0 ? row->variant : samples_label(chart->samples, (guint)variant);
}

/* A value that is missing lies beyond the axis; the arrow is then dashed. */
static void draw_arrow(const Chart *chart, const PlotAxis *axis, const Row *row, const char *colour)
{
    double y = chart->y + LINE / 2, factor = axis->scale.factor;
    double from = isnan(row->before) ? chart->right + SPACE : x_of(chart, axis, row->before * factor);
    double to = isnan(row->after) ? chart->right + SPACE : x_of(chart, axis, row->after * factor);
    double head = copysign(fmin(7, fabs(to - from)), to - from);
    bool beyond = isnan(row->after - row->before);

    canvas_layer(chart->canvas, &(CanvasLook){ .stroke = colour, .width = 1.8, .dashed = beyond });
    if (to != from)
        canvas_line(chart->canvas, from, y, to - head, y);

    canvas_layer(chart->canvas, &(CanvasLook){ .fill = colour });
    if (!isnan(row->before))
        canvas_disc(chart->canvas, from, y, 2.6);
    if (fabs(to - from) > 1)
        canvas_shape(chart->canvas, (double[]){ to, y, to - head, y - 3.6, to - head, y + 3.6 }, 3);
}

static void draw_row(Chart *chart, const PlotAxis *axis, const GArray *ticks, const Row *row)
{
    canvas_layer(chart->canvas, &(CanvasLook){ .stroke = RULE, .width = 0.8 });
    FOR_ITEMS (const AxisTick, tick, ticks) {
        double x = x_of(chart, axis, tick->at);
        canvas_line(chart->canvas, x, chart->y, x, chart->y + LINE);
    }

    int variant = samples_find(chart->samples->variants, row->variant);
    Paint paint = variant < 0 ? paint_of(0) : paint_of_variant(chart->samples, (guint)variant);
    draw_arrow(chart, axis, row, g_intern_string(paint.line));

    g_autofree char *name = font_printable(label_of(chart, row)), *words = value_words(row);
    CanvasFont font = { .size = SIZE, .colour = g_intern_string(paint.name), .anchor = CANVAS_RIGHT };
    if (*name)
        write_text(chart, chart->left - 2 * SPACE, &font, chart->left - 2 * SPACE, name);
    write_text(chart, chart->width - 2, &(CanvasFont){ .size = SIZE, .colour = INK, .anchor = CANVAS_RIGHT },
               chart->width - chart->right, words);
    chart->y += LINE;
}

static void draw_title(Chart *chart, const Row *row)
{
    const char *order = "";
    if (strcmp(row->order, "reversed") == 0)
        order = "reverses the order";
    else if (strcmp(row->order, "erased") == 0)
        order = "erases a difference";

    chart->y += SPACE / 2;
    write_text(chart, 2, &(CanvasFont){ .size = SIZE, .colour = INK },
               chart->width - font_width(order, SIZE, true) - SPACE, row->title);
    if (*order)
        write_text(chart, chart->width - 2,
                   &(CanvasFont){ .size = SIZE, .colour = INK, .bold = true, .anchor = CANVAS_RIGHT }, chart->width,
                   order);
    chart->y += LINE;
}

static void draw_metric(Chart *chart, const char *metric)
{
    PlotAxis axis = axis_for(chart, metric);
    g_autoptr(GArray) ticks = axis_ticks(&axis, (chart->right - chart->left) / CANVAS_MM, true);
    for (guint i = 0; i < chart->rows->len; i++) {
        const Row *row = &g_array_index(chart->rows, Row, i);
        if (strcmp(row->metric, metric) != 0)
            continue;
        if (!i || row[-1].group != row->group)
            draw_title(chart, row);
        draw_row(chart, &axis, ticks, row);
    }

    draw_axis(chart, &axis, ticks);
}

static void draw_note(Chart *chart, const char *text)
{
    g_auto(GStrv) lines = font_wrap(text, chart->width - 4, SIZE);
    for (char **line = lines; *line; line++) {
        write_text(chart, 2, &(CanvasFont){ .size = SIZE, .colour = SOFT }, chart->width, *line);
        chart->y += LINE;
    }
}

static void draw_notes(Chart *chart)
{
    g_autoptr(sqlite3_stmt) row = query_new(chart->samples,
                                            "SELECT json_extract(value, '$.point_label') FROM meta "
                                            "WHERE key = ?",
                                            "s", SENSITIVITY_META);
    g_autofree char *point = font_printable(query_next(chart->samples, row) ? query_text(row, 0) : "");
    g_autoptr(GString) text = g_string_new(NULL);
    bool unwritten = false;
    FOR_ITEMS (const Row, drawn, chart->rows)
        unwritten |= *drawn->title == '*';

    if (*point)
        g_string_append_printf(text, "With %s.  ", point);
    if (!g_array_index(chart->rows, Row, chart->rows->len - 1).group)
        g_string_append(text, "Keys that decide: none found.  ");
    if (chart->omitted)
        g_string_append_printf(text, "%u rows of further variants are not shown.  ", chart->omitted);
    if (unwritten)
        g_string_append(text, "* not written in the scenario.");
    draw_note(chart, g_strchomp(text->str));
}

PlotSheet *plot_sensitivity(Samples *samples, const PlotAsk *ask)
{
    double paper = ask->width > 0 ? ask->width : 120, width = paper * CANVAS_MM, names = 0, words = 0;
    g_autoptr(Canvas) canvas = canvas_new(width);
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(Row));
    Chart chart = { .samples = samples, .canvas = canvas, .rows = rows, .width = width };

    read_rows(&chart);
    if (!rows->len) {
        query_fail(samples, SIM_ERROR_RESULT, "the stored answer is damaged; repeat the command");
        return NULL;
    }

    const char *first = g_array_index(rows, Row, 0).metric, *second = NULL;
    FOR_ITEMS (const Row, row, rows) {
        g_autofree char *value = value_words(row);
        names = fmax(names, font_width(label_of(&chart, row), SIZE, false));
        words = fmax(words, font_width(value, SIZE, false));
        if (strcmp(row->metric, first) != 0)
            second = row->metric;
    }

    chart.left = fmin(names, 0.25 * width) + 3 * SPACE;
    chart.right = width - fmin(words, 0.4 * width) - 3 * SPACE;

    canvas_paper(canvas, paper, 0);
    draw_metric(&chart, first);
    if (second)
        draw_metric(&chart, second);
    draw_notes(&chart);

    PlotSheet *sheet =
        plot_caption_sheet(canvas, samples, ask, (DrawnRows){ .point = -1 },
                           "Effect of changing one parameter at a time. An arrow leads from the result of the "
                           "scenario (dot) to that after the change. Means of 5 or 20 runs with new seeds.",
                           width, chart.y + 2);
    sheet->topic = "effect of changing one parameter at a time";
    return sheet;
}

void plot_choice_sensitivity(GPtrArray *requests, Samples *samples)
{
    g_autofree char *stored = database_meta(samples->db, SENSITIVITY_META);
    if (stored)
        plot_choice_add(requests, "sensitivity", plot_sensitivity, "", "");
}
