/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The caption of a figure. */
#include <string.h>

#include "core/strv.h"
#include "figure/font.h"
#include "figure/plot_parts.h"
#include "report/setup/setup.h"

#define SMALL 9.333             /* font size in px: 7 pt */
#define LEAD 12.0               /* distance between two lines of text, px */

static char *with_full_stop(const char *text)
{
    return g_strconcat(text, *text && !strchr(".?!", text[strlen(text) - 1]) ? "." : "", NULL);
}

/* Adds a paragraph, with a full stop at the end if it is missing. */
static void add(GStrvBuilder *paragraphs, const char *text)
{
    if (!*text) return;
    g_autofree char *ended = with_full_stop(text);
    g_autofree char *clean = font_printable(ended);
    g_strv_builder_add(paragraphs, clean);
}

static void add_own_paragraphs(GStrvBuilder *paragraphs, const PlotAsk *ask, const PlotSheet *sheet)
{
    add(paragraphs, ask->about ? ask->about : "");
    add(paragraphs, sheet->key->str);
    add(paragraphs, sheet->statistics->str);
    add(paragraphs, sheet->caveats->str);
}

char **plot_caption(Samples *samples, const PlotAsk *ask, const PlotSheet *sheet)
{
    g_autoptr(GStrvBuilder) paragraphs = g_strv_builder_new();
    PlotAsk selection = { .variants = ask->of && *ask->of ? ask->of : ask->variants };
    g_autoptr(GArray) shown = plot_variants_of(samples, &selection);
    g_autofree char *setup = setup_caption(samples, shown, sheet->points);
    add_own_paragraphs(paragraphs, ask, sheet);
    add(paragraphs, setup);
    add(paragraphs, sheet->warnings->str);
    return g_strv_builder_end(paragraphs);
}

ReportCaption *plot_caption_in_report(const PlotAsk *ask, PlotSheet *sheet)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    add_own_paragraphs(builder, ask, sheet);
    g_auto(GStrv) paragraphs = g_strv_builder_end(builder);

    ReportCaption *caption = g_new(ReportCaption, 1);
    caption->text = g_strjoinv(" ", paragraphs);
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
    g_autoptr(GStrvBuilder) lines = g_strv_builder_new();
    g_auto(GStrv) paragraphs = ask->caption ? plot_caption(samples, ask, sheet) : NULL;
    for (guint i = 0; paragraphs && paragraphs[i]; i++) {
        g_auto(GStrv) wrapped = font_wrap(paragraphs[i], room, size, false);
        strv_builder_add_all(lines, wrapped);
    }
    return g_strv_builder_end(lines);
}

PlotSheet *plot_caption_sheet(Canvas *canvas, Samples *samples, const PlotAsk *ask, const char *key, double width,
                              double height)
{
    g_autoptr(PlotSheet) words = plot_sheet_new("", width, height, "");
    plot_sheet_explain(words, "%s", key);
    g_auto(GStrv) lines = plot_caption_lines(samples, ask, words, width - 4, SMALL);
    CanvasFont font = { .size = SMALL, .colour = "#59626d" };
    for (guint i = 0; lines[i]; i++) canvas_text(canvas, 2, height + 6 + LEAD * (i + 1), &font, lines[i]);
    if (ask->width > 0) canvas_paper(canvas, ask->width, ask->height);
    PlotSheet *sheet = canvas_sheet(canvas, *lines ? height + 12 + LEAD * g_strv_length(lines) : height);
    plot_sheet_explain(sheet, "%s", key);
    return sheet;
}
