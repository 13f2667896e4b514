/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/frame/frame.h"

#include "core/each.h"
#include "figure/font.h"
#include "report/format/table.h"

enum { STYLE_COLOURS = 8 }; /* number of colours in plots/style.gp */

/* Layout; lengths are in mm. */
#define HEADING_GAP 4     /* between the left and the right heading */
#define X_TICK_OFFSET 2.9 /* from the x axis to the middle of its tick labels */

/* Adds a row to the layout; plots/frame.gp describes the columns. */
static void put_row(PlotSheet *sheet, const char *kind, const char *format, const double numbers[6], const char *text)
{
    g_string_append(sheet->layout, kind);
    for (int i = 0; i < 6; i++) {
        char digits[G_ASCII_DTOSTR_BUF_SIZE];
        g_string_append_printf(sheet->layout, "\t%s", g_ascii_formatd(digits, sizeof digits, format, numbers[i]));
    }

    g_autofree char *tex = table_escape(text, TABLE_LATEX);
    g_string_append_c(sheet->layout, '\t');
    plot_sheet_append(sheet->layout, *text ? text : "-");
    g_string_append_c(sheet->layout, '\t');
    plot_sheet_append(sheet->layout, *text ? tex : "-");
    g_string_append_c(sheet->layout, '\n');
}

static void put(PlotSheet *sheet, const char *kind, const double numbers[6], const char *text)
{
    put_row(sheet, kind, "%.6g", numbers, text);
}

/* Values on an axis, such as 99.99999 %, need more digits than positions on the paper. */
static void put_axis_values(PlotSheet *sheet, const char *kind, const double numbers[6])
{
    put_row(sheet, kind, "%.10g", numbers, "");
}

/* ---- texts ---- */

double frame_width(const char *text)
{
    g_autofree char *clean = font_printable(text);
    return font_width(clean, PLOT_FONT, false);
}

static char **lines_of(const char *text, double room)
{
    g_autofree char *clean = font_printable(text);
    return font_wrap(clean, room + 1e-6, PLOT_FONT);
}

double frame_wrapped_width(const char *text, double room)
{
    g_auto(GStrv) lines = lines_of(text, room);
    double widest = 0;
    for (char **line = lines; *line; line++)
        widest = fmax(widest, frame_width(*line));
    return widest;
}

double frame_height(const char *text, double room)
{
    g_auto(GStrv) lines = lines_of(text, room);
    return FRAME_LINE * g_strv_length(lines);
}

void frame_word(PlotSheet *sheet, double x, double y, FrameAnchor anchor, int colour, const char *text)
{
    if (*text)
        put(sheet, "text", (double[6]){ x, y, anchor, colour }, text);
}

void frame_small(PlotSheet *sheet, double x, double y, FrameAnchor anchor, int colour, const char *text)
{
    if (*text)
        put(sheet, "text", (double[6]){ x, y, anchor, colour, 1 }, text);
}

void frame_upright(PlotSheet *sheet, double x, double y, const char *text)
{
    if (*text)
        put(sheet, "text", (double[6]){ x, y, FRAME_CENTER, FRAME_INK, 0, 90 }, text);
}

double frame_text(PlotSheet *sheet, double x, double top, double room, FrameAnchor anchor, int colour, const char *text)
{
    g_auto(GStrv) lines = lines_of(text, room);
    guint count = 0;
    for (; lines[count]; count++)
        frame_word(sheet, x, top + FRAME_LINE * (count + 0.5), anchor, colour, lines[count]);
    return FRAME_LINE * count;
}

static double text_room(const PlotSheet *sheet)
{
    return sheet->width - 2 * FRAME_EDGE;
}

double frame_head(PlotSheet *sheet, const char *left, const char *right)
{
    double top = sheet->top + FRAME_EDGE, room = text_room(sheet);
    double height = frame_text(sheet, FRAME_EDGE, top, room, FRAME_LEFT, FRAME_INK, left);
    if (frame_width(left) + HEADING_GAP + frame_width(right) <= room)
        return top + fmax(height, frame_text(sheet, room + FRAME_EDGE, top, room, FRAME_RIGHT, FRAME_SOFT, right));
    return top + height + frame_text(sheet, FRAME_EDGE, top + height, room, FRAME_LEFT, FRAME_SOFT, right);
}

double frame_foot_height(const PlotSheet *sheet, const char *title)
{
    double omitted = sheet->omitted->len ? 1 + frame_height(sheet->omitted->str, text_room(sheet)) : 0;
    return frame_height(title, text_room(sheet)) + omitted + FRAME_EDGE;
}

void frame_foot(PlotSheet *sheet, const char *title, double center, double top)
{
    double room = text_room(sheet), half = fmin(frame_width(title), room) / 2;
    center = CLAMP(center, FRAME_EDGE + half, sheet->width - FRAME_EDGE - half);
    top += frame_text(sheet, center, top, room, FRAME_CENTER, FRAME_INK, title);
    if (sheet->omitted->len)
        top += 1 + frame_text(sheet, FRAME_EDGE, top + 1, room, FRAME_LEFT, FRAME_SOFT, sheet->omitted->str);

    sheet->top = top + 2 * FRAME_EDGE;
    sheet->size_start = sheet->labels->len;
    plot_sheet_number(sheet, "width", sheet->width);
    plot_sheet_number(sheet, "height", round(100 * (top + FRAME_EDGE)) / 100);
}

double frame_share_height(PlotSheet *sheet, double rest, guint count, double usual, double least)
{
    if (sheet->width <= PLOT_ONE_COLUMN)
        usual = fmin(usual, (FRAME_HIGHEST - rest) / count);
    double each = sheet->height > 0 ? (sheet->height - rest) / count : fmax(usual, least);
    if (each >= least)
        return each;

    plot_sheet_advise(sheet, "size: the texts need a height of %.0f mm, so the figure is higher than %.0f mm",
                      ceil(rest + least * count), sheet->height);
    return least;
}

/* ---- lines, marks and panels ---- */

double frame_x(const FrameBox *box, const PlotAxis *axis, double value)
{
    return box->left + box->width * axis_share(axis, value);
}

double frame_y(const FrameBox *box, const PlotAxis *axis, double value)
{
    return box->top + box->height * (1 - axis_share(axis, value));
}

int frame_look(PlotSheet *sheet, const Paint *paint, double width)
{
    bool styled = !paint->own && paint->number < STYLE_COLOURS; /* then --style may change the colour */
    g_autofree char *colours = g_strdup_printf("0x%s 0x%s", paint->line + 1, paint->name + 1);
    put(sheet, "look", (double[6]){ paint->number, width, paint->is_reference }, styled ? "" : colours);
    return ++sheet->looks;
}

int frame_thin_look(PlotSheet *sheet, guint number)
{
    const double width = 0.9; /* pt */
    put(sheet, "look", (double[6]){ number, 0, true, width }, "0x14181d 0x14181d");
    return ++sheet->looks;
}

void frame_formula(PlotSheet *sheet, int look, guint panels)
{
    put(sheet, "formula", (double[6]){ look, panels }, "");
}

void frame_line(PlotSheet *sheet, double x0, double y0, double x1, double y1, int colour)
{
    put(sheet, "line", (double[6]){ x0, y0, x1, y1, colour }, "");
}

void frame_mark(PlotSheet *sheet, double x, double y, int look)
{
    put(sheet, "mark", (double[6]){ x, y, look }, "");
}

void frame_ring(PlotSheet *sheet, double x, double y)
{
    put(sheet, "ring", (double[6]){ x, y }, "");
}

void frame_bound_on(PlotSheet *sheet, const PlotAxis *axis, double x, double y, bool vertical, int colour)
{
    const double radius = 0.7; /* of the mark, which may be hollow */
    double start = axis->missed ? -radius : radius;
    double end = axis->missed ? -FRAME_BOUND : FRAME_BOUND;
    if (vertical)
        put(sheet, "arrow", (double[6]){ x, y - start, x, y - end, colour }, "");
    else
        put(sheet, "arrow", (double[6]){ x + start, y, x + end, y, colour }, "");

    plot_sheet_explain(sheet, axis->missed ? "A share of misses with an arrow is an upper bound."
                                           : "A mark with an arrow is a lower bound.");
}

void frame_fill(PlotSheet *sheet, const FrameBox *box, uint32_t rgb)
{
    g_autofree char *colour = g_strdup_printf("0x%06x", rgb);
    put(sheet, "fill", (double[6]){ box->left, box->top, box->width, box->height, rgb == 0xffffff }, colour);
}

void frame_error_bar(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, double x, Extent interval, int look)
{
    double low = fmax(axis_share(axis, interval.least), 0), high = fmin(axis_share(axis, interval.most), 1);
    if (low < high && x >= box->left && x <= box->left + box->width + 1e-6)
        frame_line(sheet, x, box->top + box->height * (1 - low), x, box->top + box->height * (1 - high), look);
}

void frame_guide(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const FrameGuide *guide)
{
    double share = axis_share(axis, guide->at), right = box->left + box->width, bottom = box->top + box->height;
    double x = box->left + share * box->width, y = bottom - share * box->height;
    FrameBox below = guide->vertical ? (FrameBox){ box->left, box->top, x - box->left, box->height }
                                     : (FrameBox){ box->left, y, box->width, bottom - y };

    int colour = guide->floor ? FRAME_SOFT : FRAME_DASHED;
    if (guide->floor)
        frame_fill(sheet, &below, 0xe9ebef);
    if (guide->vertical)
        frame_line(sheet, x, box->top, x, bottom, colour);
    else
        frame_line(sheet, box->left, y, right, y, colour);
}

void frame_guides(PlotSheet *sheet, const FrameBox *box, const PlotAxis *x, const PlotAxis *y, const GArray *guides)
{
    FOR_ITEMS (const FrameGuide, guide, guides)
        frame_guide(sheet, box, guide->vertical ? x : y, guide);
}

void frame_block(PlotSheet *sheet, int look, bool hollow)
{
    plot_sheet_block(sheet);
    put(sheet, "block", (double[6]){ look, hollow }, "");
}

void frame_panel(PlotSheet *sheet, const FrameBox *box, guint first, guint last)
{
    put(sheet, "panel", (double[6]){ box->left, box->top, box->width, box->height, first, last }, "");
}

void frame_axis(PlotSheet *sheet, char name, const PlotAxis *axis, const GArray *ticks)
{
    g_assert(name == 'x' || name == 'y');
    g_autofree char *least = g_strdup_printf("%cmin", name), *most = g_strdup_printf("%cmax", name);
    plot_sheet_number(sheet, least, axis->low);
    plot_sheet_number(sheet, most, axis->high);
    if (axis->log)
        plot_sheet_number(sheet, name == 'x' ? "xlog" : "ylog", 1);
    if (axis->zero)
        plot_sheet_number(sheet, "zero", axis->low);

    put_axis_values(sheet, name == 'x' ? "xaxis" : "yaxis",
                    (double[6]){ axis->low, axis->high, axis->log, axis->zero });
    for (guint i = 0; ticks && i < ticks->len; i++)
        put_axis_values(sheet, name == 'x' ? "xtick" : "ytick", (double[6]){ g_array_index(ticks, AxisTick, i).at });
}

void frame_x_ticks(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const GArray *ticks)
{
    FOR_ITEMS (const AxisTick, tick, ticks)
        frame_word(sheet, frame_x(box, axis, tick->at), box->top + box->height + X_TICK_OFFSET, FRAME_CENTER,
                   FRAME_SOFT, tick->text);
}

void frame_y_ticks(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const GArray *ticks)
{
    FOR_ITEMS (const AxisTick, tick, ticks)
        frame_word(sheet, box->left - FRAME_TICK_GAP, frame_y(box, axis, tick->at), FRAME_RIGHT, FRAME_SOFT,
                   tick->text);
}
