/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The caption of a figure. */
#include <string.h>

#include "figure/font.h"
#include "figure/plot_parts.h"
#include "figure/view/view.h"
#include "report/setup/setup.h"

#define SMALL 9.333             /* font size in px: 7 pt */
#define LEAD 12.0               /* distance between two lines of text, px */

/* Appends sentences, with a full stop at the end if it is missing. */
static void add(GString *caption, const char *text)
{
    if (!text || !*text)
        return;

    g_autofree char *clean = font_printable(text);
    bool has_stop = strchr(".?!", text[strlen(text) - 1]) != NULL;
    g_string_append_printf(caption, "%s%s%s", caption->len ? " " : "", clean, has_stop ? "" : ".");
}

static GString *subject_of(const PlotAsk *ask, const PlotSheet *sheet)
{
    GString *caption = g_string_new("");
    add(caption, ask->about);
    add(caption, sheet->key->str);
    return caption;
}

static void add_statistics(GString *caption, const PlotSheet *sheet)
{
    add(caption, sheet->statistics->str);
    add(caption, sheet->caveats->str);
}

static GArray *shown_variants(Samples *samples, const PlotAsk *ask)
{
    PlotAsk selection = { .variants = ask->of && *ask->of ? ask->of : ask->variants };
    return plot_variants_of(samples, &selection);
}

PlotCaption *plot_caption(Samples *samples, const PlotAsk *ask, const PlotSheet *sheet)
{
    g_autoptr(GArray) shown = shown_variants(samples, ask);
    g_autofree char *setup = setup_caption(samples, shown, sheet->points);

    PlotCaption *caption = g_new(PlotCaption, 1);
    caption->subject = subject_of(ask, sheet);
    caption->conditions = g_string_new("");
    add_statistics(caption->conditions, sheet);
    add(caption->conditions, setup);
    add(caption->conditions, sheet->warnings->str);
    return caption;
}

void plot_caption_free(PlotCaption *caption)
{
    g_string_free(caption->subject, TRUE);
    g_string_free(caption->conditions, TRUE);
    g_free(caption);
}

char *plot_caption_text(const PlotCaption *caption, TableStyle style)
{
    g_autofree char *text =
        g_strconcat(caption->subject->str, caption->subject->len ? " " : "", caption->conditions->str, NULL);
    if (style == TABLE_PLAIN)
        return g_steal_pointer(&text);
    return style == TABLE_LATEX ? table_markup(text, style) : table_escape(text, style);
}

ReportCaption *plot_caption_in_report(const PlotAsk *ask, PlotSheet *sheet)
{
    GString *text = subject_of(ask, sheet);
    add_statistics(text, sheet);

    ReportCaption *caption = g_new(ReportCaption, 1);
    caption->text = g_string_free(text, FALSE);
    caption->sheet = g_rc_box_acquire(sheet);
    return caption;
}

void report_caption_free(ReportCaption *caption)
{
    g_free(caption->text);
    plot_sheet_free(caption->sheet);
    g_free(caption);
}

char **plot_caption_lines(Samples *samples, const PlotAsk *ask, const PlotSheet *sheet, double room, double size)
{
    if (!ask->caption)
        return g_new0(char *, 1);

    g_autoptr(PlotCaption) caption = plot_caption(samples, ask, sheet);
    g_autofree char *text = plot_caption_text(caption, TABLE_PLAIN);
    return font_wrap(text, room, size);
}

static void describe_drawing(PlotSheet *sheet, Samples *samples, const PlotAsk *ask, DrawnRows rows, const char *key)
{
    plot_sheet_explain(sheet, "%s", key);
    if (rows.roles) {
        plot_roles_tell(rows.roles, sheet);
        view_row_caveats(sheet, rows.roles, (const char *const *)rows.roles->metrics);
        return;
    }

    if (rows.point >= 0)
        g_array_append_vals(sheet->points, &(guint){ (guint)rows.point }, 1);

    g_autoptr(GArray) shown = shown_variants(samples, ask);
    if (shown)
        view_row_warnings(sheet, samples, shown);
}

PlotSheet *plot_caption_sheet(Canvas *canvas, Samples *samples, const PlotAsk *ask, DrawnRows rows, const char *key,
                              double width, double height)
{
    g_autoptr(PlotSheet) words = plot_sheet_new("", width, height, "");
    describe_drawing(words, samples, ask, rows, key);
    g_auto(GStrv) lines = plot_caption_lines(samples, ask, words, width - 4, SMALL);
    CanvasFont font = { .size = SMALL, .colour = "#59626d" };
    for (guint i = 0; lines[i]; i++) canvas_text(canvas, 2, height + 6 + LEAD * (i + 1), &font, lines[i]);
    if (ask->width > 0) canvas_paper(canvas, ask->width, ask->height);
    PlotSheet *sheet = canvas_sheet(canvas, *lines ? height + 12 + LEAD * g_strv_length(lines) : height);
    describe_drawing(sheet, samples, ask, rows, key);
    return sheet;
}
