/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_sheet.h"

#include <math.h>
#include <stdarg.h>
#include <string.h>

#include "core/formatted.h"
#include "core/formula.h"
#include "core/units.h"
#include "figure/font.h"
#include "figure/plot_roles.h"
#include "report/format/table.h"

#define HOLLOW_FORMAT "Hollow: %s."

PlotSheet *plot_sheet_new(const char *script, double width, double height, const char *header)
{
    PlotSheet *sheet = g_rc_box_new0(PlotSheet);
    Owner *owner = sheet->owner = owner_new();
    sheet->script = script;
    sheet->width = width;
    sheet->height = height;
    sheet->layout = owner_string(owner, NULL);
    sheet->omitted = owner_string(owner, NULL);
    sheet->advice = owner_pointers_with(owner, g_free);
    sheet->points = owner_array(owner, guint);
    sheet->cells = owner_array(owner, PlotCell);
    sheet->metrics = owner_pointers(owner);
    sheet->extremes = owner_array(owner, PlotExtreme);
    sheet->data = owner_string(owner, header);
    sheet->labels = owner_string(owner, NULL);
    sheet->key = owner_string(owner, NULL);
    sheet->statistics = owner_string(owner, NULL);
    sheet->caveats = owner_string(owner, NULL);
    sheet->warnings = owner_string(owner, NULL);
    g_string_append_c(sheet->data, '\n');
    return sheet;
}

static void sheet_clear(gpointer data)
{
    PlotSheet *sheet = data;
    owner_free(sheet->owner);
    g_free(sheet->svg);
}

void plot_sheet_free(PlotSheet *sheet) { g_rc_box_release_full(sheet, sheet_clear); }

PlotSheet *plot_sheet_continue(PlotSheet *sheet)
{
    g_string_truncate(sheet->labels, sheet->size_start);
    g_string_truncate(sheet->omitted, 0);
    sheet->hollow = NULL;
    sheet->key_start = sheet->key->len;
    plot_sheet_number(sheet, "parts", 1);
    return g_rc_box_acquire(sheet);
}

/* Appends `text` to `out`.  Quotes and backslashes have a special meaning for gnuplot, so this function writes them as
 * "&quot;" and "&#92;"; plots/style.gp converts them back.  It also replaces "]]>", which would end a CDATA section of
 * an SVG.  A text that a spreadsheet would calculate begins with "&zwnj;", which stands for nothing. */
void plot_sheet_append(GString *out, const char *text)
{
    g_autofree char *clean = font_printable(text);
    if (text_is_formula(clean) && clean[1]) g_string_append(out, "&zwnj;");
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

void plot_sheet_end_block(PlotSheet *sheet)
{
    if (sheet->block_empty)
        g_string_append(sheet->data, "NaN\n");
    sheet->block_empty = false;
}

void plot_sheet_block(PlotSheet *sheet)
{
    plot_sheet_end_block(sheet);
    g_string_append(sheet->data, "\n\n");
    sheet->block_empty = true;
    sheet->blocks++;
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

static void append_once(GString *text, const char *sentence)
{
    if (!strstr(text->str, sentence))
        g_string_append_printf(text, "%s%s", text->len ? " " : "", sentence);
}

static void remove_sentence(GString *text, const char *sentence)
{
    const char *found = strstr(text->str, sentence);
    if (!found)
        return;

    gsize start = (gsize)(found - text->str);
    gsize with_blank = MIN(strlen(sentence) + 1, text->len);
    g_string_erase(text, (gssize)(start ? start - 1 : 0), (gssize)with_blank);
}

void plot_sheet_remark(PlotSheet *sheet, const char *format, ...)
{
    g_autofree char *sentence = formatted_arguments(format);

    append_once(sheet->omitted, sentence);
    remove_sentence(sheet->caveats, sentence);
}

void plot_sheet_remark_hollow(PlotSheet *sheet, const char *meaning)
{
    if (!sheet->hollow) {
        sheet->hollow = g_intern_string(meaning);
        plot_sheet_remark(sheet, HOLLOW_FORMAT, meaning);
        return;
    }
    if (strstr(sheet->hollow, meaning))
        return;

    g_autofree char *all = g_strconcat(sheet->hollow, ", or ", meaning, NULL);
    g_autofree char *before = g_strdup_printf(HOLLOW_FORMAT, sheet->hollow);
    g_autofree char *after = g_strdup_printf(HOLLOW_FORMAT, all);
    g_string_replace(sheet->omitted, before, after, 1);
    sheet->hollow = g_intern_string(all);
}

void plot_sheet_explain(PlotSheet *sheet, const char *format, ...)
{
    g_autofree char *sentence = formatted_arguments(format);
    append_once(sheet->key, sentence);
}

void plot_sheet_caveat(PlotSheet *sheet, const char *format, ...)
{
    g_autofree char *sentence = formatted_arguments(format);

    if (!strstr(sheet->omitted->str, sentence))
        append_once(sheet->caveats, sentence);
}

void plot_sheet_warn(PlotSheet *sheet, const char *format, ...)
{
    g_autofree char *sentence = formatted_arguments(format);
    append_once(sheet->warnings, sentence);
}

void plot_sheet_advise(PlotSheet *sheet, const char *format, ...)
{
    g_ptr_array_add(sheet->advice, formatted_arguments(format));
}

void plot_sheet_note(PlotSheet *sheet, const char *format, ...)
{
    char *text = formatted_arguments(format);
    plot_sheet_explain(sheet, "%s", text);
    g_ptr_array_add(sheet->advice, text);
}

void plot_sheet_mark(PlotSheet *sheet, const char *key, const char *text, double at)
{
    g_autofree char *shown = font_printable(text);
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
}

void plot_sheet_text(PlotSheet *sheet, const char *key, const char *text)
{
    plot_sheet_mark(sheet, key, text, NAN);
}

void plot_sheet_number(PlotSheet *sheet, const char *key, double number)
{
    plot_sheet_mark(sheet, key, "", number);
}
