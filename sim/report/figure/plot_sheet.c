/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot_sheet.h"

#include <math.h>
#include <stdarg.h>
#include <string.h>

#include "core/units.h"
#include "report/figure/font.h"
#include "report/table.h"

#define GAP 2.5                 /* smallest distance between the numbers of an axis, mm */
#define PANEL 37.0              /* width of a panel if two panels are next to each other, mm */
#define LONGEST 38.0            /* maximum width of the name of a curve or row, mm */

PlotSheet *plot_sheet_new(const char *script, unsigned columns, const char *header)
{
    PlotSheet *sheet = g_new0(PlotSheet, 1);
    sheet->script = script;
    sheet->columns = MAX(columns, 1);
    sheet->data = g_string_new(header);
    sheet->labels = g_string_new(NULL);
    sheet->key = g_string_new(NULL);
    g_string_append_c(sheet->data, '\n');
    return sheet;
}

void plot_sheet_free(PlotSheet *sheet)
{
    g_string_free(sheet->data, TRUE);
    g_string_free(sheet->labels, TRUE);
    g_string_free(sheet->key, TRUE);
    g_free(sheet->svg);
    g_free(sheet);
}

/* Appends `text` to `out`.  Quotes and backslashes have a special meaning for gnuplot, so this function writes them as
 * "&quot;" and "&#92;"; plots/style.gp converts them back.  It also replaces "]]>", which would end a CDATA section of
 * an SVG. */
void plot_sheet_append(GString *out, const char *text)
{
    g_autofree char *clean = font_printable(text);
    for (const char *c = clean; *c; c++) {
        if (*c == '&') g_string_append(out, "&amp;");
        else if (*c == '"') g_string_append(out, "&quot;");
        else if (*c == '\\') g_string_append(out, "&#92;");
        else if (g_str_has_prefix(c, "]]>")) g_string_append(out, "] ");
        else g_string_append_c(out, *c);
    }
}

static void append_number(GString *out, double number)
{
    g_autofree char *text = format_number(number);
    g_string_append(out, isnan(number) ? "NaN" : text);
}

void plot_sheet_block(PlotSheet *sheet)
{
    if (sheet->block_empty) g_string_append(sheet->data, "NaN\n");      /* gnuplot does not count an empty block */
    g_string_append(sheet->data, "\n\n");
    sheet->block_empty = true;
}

void plot_sheet_row(PlotSheet *sheet, const char *kinds, ...)
{
    va_list values;
    va_start(values, kinds);
    for (const char *kind = kinds; *kind; kind++) {
        if (kind != kinds) g_string_append_c(sheet->data, '\t');
        if (*kind == 's') plot_sheet_append(sheet->data, va_arg(values, const char *));
        else append_number(sheet->data, va_arg(values, double));
    }
    va_end(values);
    g_string_append_c(sheet->data, '\n');
    sheet->block_empty = false;
}

void plot_sheet_explain(PlotSheet *sheet, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    if (sheet->key->len) g_string_append_c(sheet->key, ' ');
    g_string_append_vprintf(sheet->key, format, values);
    va_end(values);
}

void plot_sheet_mark(PlotSheet *sheet, const char *key, const char *text, double at)
{
    bool is_name = strcmp(key, "curve") == 0 || strcmp(key, "ytick") == 0;
    bool is_panel = strcmp(sheet->script, "panels.gp") == 0;
    g_autofree char *clean = font_printable(text);
    double room = !is_name ? 1000 : is_panel ? PANEL : LONGEST * sheet->columns;
    g_autofree char *shown = font_shorten(clean, room, PLOT_FONT, false);
    g_autofree char *tex = table_escape(shown, TABLE_LATEX);
    g_string_append_printf(sheet->labels, "%s\t", key);
    plot_sheet_append(sheet->labels, shown);
    g_string_append_c(sheet->labels, '\t');
    plot_sheet_append(sheet->labels, tex);
    g_string_append_c(sheet->labels, '\t');
    append_number(sheet->labels, at);
    g_string_append_c(sheet->labels, '\t');
    double width = round(100 * font_width(shown, PLOT_FONT, false)) / 100;
    append_number(sheet->labels, width);
    g_string_append_c(sheet->labels, '\n');
    if (strcmp(key, "curve") == 0) sheet->names = fmax(sheet->names, width);
    if (strcmp(key, "ytick") == 0) sheet->left = fmax(sheet->left, width);
    if (strcmp(key, "mark") == 0) sheet->right = fmax(sheet->right, width);
}

void plot_sheet_text(PlotSheet *sheet, const char *key, const char *text)
{
    plot_sheet_mark(sheet, key, text, NAN);
}

void plot_sheet_number(PlotSheet *sheet, const char *key, double number)
{
    plot_sheet_mark(sheet, key, "", number);
}

/* ---- the x axis ---- */

/* The width of the x axis in mm, as the scripts of plots/ set it. */
static double x_room(const PlotSheet *sheet)
{
    double paper = sheet->columns == 2 ? 175 : 85;
    if (strcmp(sheet->script, "rows.gp") == 0) return paper - sheet->left - sheet->right - 9;
    if (strcmp(sheet->script, "panels.gp") == 0) return (paper - 14) / 3 - 4;
    return paper - 11 - (sheet->names > 0 ? sheet->names + 8.5 : 3);
}

void plot_sheet_axis(PlotSheet *sheet, char axis, double low, double high, double step)
{
    const struct { const char *key; double value; } rows[] = { { "min", low }, { "max", high },
                                                               { step > 0 ? "step" : "log", step > 0 ? step : 1 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *key = g_strdup_printf("%c%s", axis, rows[i].key);
        plot_sheet_number(sheet, key, rows[i].value);
    }
}

static double number_width(double number)
{
    char text[G_ASCII_DTOSTR_BUF_SIZE];
    return font_width(g_ascii_formatd(text, sizeof text, "%.6g", number), PLOT_FONT, false);
}

void plot_sheet_x(PlotSheet *sheet, double low, double high, bool whole)
{
    if (!(high > low)) high = low + 1;
    double room = x_room(sheet), step = 0, power = pow(10, floor(log10(high - low)) - 1);
    static const double factors[] = { 1, 2, 5, 10, 20, 50, 100 };
    for (size_t i = 0; i < G_N_ELEMENTS(factors); i++) {
        step = factors[i] * power;
        double count = (high - low) / step;
        double widest = fmax(number_width(low - fmod(low, step)), number_width(high - fmod(high, step)));
        if (count <= 6 && (widest + GAP) * count <= room && (!whole || step >= 1)) break;
    }
    plot_sheet_axis(sheet, 'x', low, high, step);
}

void plot_sheet_x_ticks(PlotSheet *sheet, const SweepKey *axis)
{
    double first = axis->values[0].at, last = axis->values[axis->count - 1].at, end = -GAP;
    for (guint i = 0; i < axis->count; i++) {
        double at = axis->values[i].at, share = 0;
        if (axis->logarithmic) share = log(at / first) / log(last / first);
        else if (last > first) share = (at - first) / (last - first);
        g_autofree char *text = sweep_tick(axis, &axis->values[i]);
        double middle = share * x_room(sheet), half = font_width(text, PLOT_FONT, false) / 2;
        bool fits = middle - half >= end + GAP / 2 || !i;
        plot_sheet_mark(sheet, "xtick", fits ? text : "", at);
        if (fits) end = middle + half;
    }
}
