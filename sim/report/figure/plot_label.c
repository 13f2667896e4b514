/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The caption of a figure. */
#include <string.h>

#include "report/comment.h"
#include "report/figure/font.h"
#include "report/caveat.h"
#include "report/figure/plot_parts.h"

#define SMALL 9.333             /* font size in px: 7 pt */
#define LEAD 12.0               /* distance between two lines of text, px */

/* Adds a paragraph, with a full stop at the end if it is missing. */
static void add(GStrvBuilder *paragraphs, const char *text)
{
    if (!*text) return;
    g_autofree char *ended = g_strconcat(text, strchr(".?!", text[strlen(text) - 1]) ? "" : ".", NULL);
    g_autofree char *clean = font_printable(ended);
    g_strv_builder_add(paragraphs, clean);
}

char **plot_caption(Samples *samples, const PlotAsk *ask, const char *key)
{
    g_autoptr(GStrvBuilder) paragraphs = g_strv_builder_new();
    g_autofree char *question = comment_question(samples->text);
    g_autofree char *title = g_key_file_get_value(samples->scenario, "scenario", "title", NULL);
    bool has_own = ask->about && *ask->about;
    add(paragraphs, has_own ? ask->about : ask->brief ? "" : *question || !title ? question : g_strstrip(title));
    add(paragraphs, key);
    g_autoptr(GArray) variants = has_own || (ask->brief && !ask->of) ? NULL : plot_variants_of(samples, ask);
    for (guint i = 0; variants && i < variants->len && (ask->of || i < PLOT_MOST_CURVES); i++) {
        guint v = g_array_index(variants, guint, i);
        if (ask->of && strcmp(ask->of, samples_variant(samples, v)) != 0) continue;
        g_autofree char *section = g_strconcat("variant ", samples_variant(samples, v), NULL);
        g_autofree char *about = comment_above(samples->text, section);
        g_autofree char *text = g_strdup_printf("%s: %s", samples_label(samples, v), about);
        if (*about) add(paragraphs, text);
    }
    return g_strv_builder_end(paragraphs);
}

char **plot_caption_lines(Samples *samples, const PlotAsk *ask, const char *key, double room, double size)
{
    g_autoptr(GStrvBuilder) lines = g_strv_builder_new();
    g_auto(GStrv) paragraphs = ask->caption ? plot_caption(samples, ask, key) : NULL;
    for (guint i = 0; paragraphs && paragraphs[i]; i++) {
        g_auto(GStrv) wrapped = font_wrap(paragraphs[i], room, size, false);
        g_strv_builder_addv(lines, (const char **)wrapped);
    }
    return g_strv_builder_end(lines);
}

PlotSheet *plot_caption_sheet(Canvas *canvas, Samples *samples, const PlotAsk *ask, const char *key, double width,
                              double height)
{
    g_auto(GStrv) lines = plot_caption_lines(samples, ask, key, width - 4, SMALL);
    CanvasFont font = { .size = SMALL, .colour = "#59626d" };
    for (guint i = 0; lines[i]; i++) canvas_text(canvas, 2, height + 6 + LEAD * (i + 1), &font, lines[i]);
    if (ask->width > 0) canvas_paper(canvas, ask->width, ask->height);
    PlotSheet *sheet = canvas_sheet(canvas, *lines ? height + 12 + LEAD * g_strv_length(lines) : height);
    plot_sheet_explain(sheet, "%s", key);
    return sheet;
}

void plot_describe(PlotSheet *sheet, const char *what, const char *against, const PlotRoles *roles)
{
    g_autoptr(GString) text = g_string_new(what);
    if (against) g_string_append_printf(text, " against %s", against);
    if (*roles->by) g_string_append_printf(text, ", by %s", roles->by);
    if (*roles->where) g_string_append_printf(text, "; %s", roles->where);
    *text->str = g_ascii_toupper(*text->str);
    g_string_append(text, sheet->key->len ? ". " : ".");
    g_string_prepend(sheet->key, text->str);
    plot_roles_tell(roles, sheet);
}

void plot_explain(PlotSheet *sheet, Samples *samples, const char *metric, const char *mean, const char *interval)
{
    const MetricName *known = metric ? measure_find(metric) : NULL;
    if (known && *known->label) {
        const char *advice = strstr(known->help, "; needs [");      /* is for the writer of the scenario */
        g_autofree char *help = advice ? g_strndup(known->help, (gsize)(advice - known->help)) : g_strdup(known->help);
        plot_sheet_explain(sheet, "%c%s: %s.", g_ascii_toupper(*known->label), known->label + 1, help);
    }
    const char *caveat = metric ? caveat_of(samples, metric) : NULL;
    if (caveat) {
        plot_sheet_explain(sheet, "%s", caveat);
        g_string_append_printf(sheet->omitted, "%s%s", sheet->omitted->len ? " " : "", caveat);
    }
    guint least = G_MAXUINT, most = 0, points = samples->points->len;
    int index = metric ? samples_find(samples->metrics, metric) : -1;
    for (guint i = 0, count; index >= 0 && i < samples->variants->len * points; i++)
        if (samples_of(samples, i / points, i % points, (guint)index, &count))
            least = MIN(least, count), most = MAX(most, count);
    if (!most) least = most = samples->replications;
    g_autofree char *runs = least < most ? g_strdup_printf("%u to %u", least, most) : g_strdup_printf("%u", most);
    if (most < 2) plot_sheet_explain(sheet, "One run.");
    else plot_sheet_explain(sheet, "%s: mean of %s runs%s%s%s.", mean, runs, interval ? "; " : "",
                            interval ? interval : "", interval ? ": 95\u00a0% confidence interval" : "");
}
