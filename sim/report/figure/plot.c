/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot.h"

#include <string.h>

#include "core/error.h"
#include "core/units.h"
#include "report/comment.h"
#include "report/figure/font.h"
#include "report/figure/plot_private.h"
#include "report/figure/plot_gnuplot.h"

/* ---- captions ---- */

#define SMALL 9.333             /* font size in px: 7 pt */
#define LEAD 12.0               /* distance between two lines of text, px */

/* Breaks `text` into lines and adds them to `lines`.  Adds a full stop at the end if it is missing. */
static void add(GStrvBuilder *lines, const char *text, double room, double size)
{
    if (!*text) return;
    g_autofree char *ended = g_strconcat(text, strchr(".?!", text[strlen(text) - 1]) ? "" : ".", NULL);
    g_auto(GStrv) wrapped = font_wrap(ended, room, size, false);
    g_strv_builder_addv(lines, (const char **)wrapped);
}

/* Returns the lines of the caption, if the figure has one: comments from the scenario file, and then `key`, which
 * explains how to read the figure.  `room` is the maximum width of a line, and `size` is the font size. */
static char **caption_lines(Samples *samples, const PlotAsk *ask, const char *key, double room, double size)
{
    g_autoptr(GStrvBuilder) lines = g_strv_builder_new();
    if (!ask->caption) return g_strv_builder_end(lines);
    g_autofree char *question = comment_question(samples->text);
    g_autofree char *title = g_key_file_get_value(samples->scenario, "scenario", "title", NULL);
    add(lines, *question || !title ? question : g_strstrip(title), room, size);
    bool has_own = ask->about && *ask->about;
    if (has_own) add(lines, ask->about, room, size);
    for (guint i = 0; i < samples->variants->len && !has_own; i++) {
        const char *name = samples_variant(samples, i);
        g_autofree char *section = g_strconcat("variant ", name, NULL), *about = comment_above(samples->text, section);
        g_autofree char *text = g_strdup_printf("%s: %s", name, about);
        if (!*about || (ask->of && strcmp(ask->of, name) != 0)) continue;
        add(lines, ask->of ? about : text, room, size);
    }
    add(lines, key, room, size);
    return g_strv_builder_end(lines);
}

double plot_caption_draw(Canvas *canvas, Samples *samples, const PlotAsk *ask, const char *key, double width,
                         double top)
{
    g_auto(GStrv) lines = caption_lines(samples, ask, key, width - 4, SMALL);
    if (!*lines) return top;
    double y = top + 6;
    CanvasFont font = { .size = SMALL, .colour = "#59626d" };
    for (guint i = 0; lines[i]; i++) canvas_text(canvas, 2, y += LEAD, &font, lines[i]);
    return y + 6;
}

/* ---- drawing ---- */

/* Returns the image formats of a figure.  If one is unknown, returns NULL and sets *error. */
static char **formats_of(const PlotOrder *order, const PlotAsk *ask, GError **error)
{
    static const char *const images[] = { "svg", "pdf", "png", "tex", NULL };
    static const char *const films[] = { "gif", "svg", "png", NULL };
    const char *const *known = order->animate ? films : images;
    g_auto(GStrv) formats = parse_list(order->format ? order->format : ask->format ? ask->format : known[0]);
    for (guint i = 0; formats[i]; i++)
        if (!g_strv_contains(known, formats[i]))
            return error_set(error, SIM_ERROR_UNKNOWN, "unknown format '%s'; use %s", formats[i],
                             order->animate ? "gif, svg or png" : "svg, pdf, png or tex"), NULL;
    return g_steal_pointer(&formats);
}

/* Returns the directory for the figures.  The default, plots/ next to the results, must not be a symbolic link: in
 * untrusted results, such a link could point to any directory. */
static char *directory_of(const PlotOrder *order, GError **error)
{
    if (order->directory) return g_strdup(order->directory);
    bool is_directory = g_file_test(order->results, G_FILE_TEST_IS_DIR);
    g_autofree char *base = is_directory ? g_strdup(order->results) : g_path_get_dirname(order->results);
    g_autofree char *plots = g_build_filename(base, "plots", NULL);
    if (!g_file_test(plots, G_FILE_TEST_IS_SYMLINK)) return g_steal_pointer(&plots);
    return error_set(error, SIM_ERROR_FILE, "%s is a symbolic link; remove it, or use -o DIR", plots), NULL;
}

/* Makes the sheet for one format.  PDF and TeX have no caption, because papers have their own. */
static PlotSheet *sheet_for(const char *format, Samples *samples, PlotAsk *ask, GError **error)
{
    ask->caption = ask->make != plot_film && (strcmp(format, "svg") == 0 || strcmp(format, "png") == 0);
    g_autoptr(PlotSheet) sheet = ask->make(samples, ask);
    if (samples->error) {
        g_propagate_prefixed_error(error, g_steal_pointer(&samples->error), "%s: ", ask->name);
        return NULL;
    }
    if (sheet->svg) return g_steal_pointer(&sheet);     /* this drawing already contains title and caption */
    double room = sheet->columns == 2 ? 172 : 82;       /* width of the text, mm */
    g_auto(GStrv) title = font_wrap(ask->title ? ask->title : "", room, PLOT_FONT, false);
    g_auto(GStrv) caption = caption_lines(samples, ask, sheet->key->str, room, 2.469);
    for (guint i = 0; title[i]; i++) plot_sheet_text(sheet, "title", title[i]);
    for (guint i = 0; caption[i]; i++) plot_sheet_text(sheet, "caption", caption[i]);
    return g_steal_pointer(&sheet);
}

static bool draw(const PlotOrder *order, Samples *samples, PlotAsk *ask, GPtrArray *drawn, GError **error)
{
    g_auto(GStrv) formats = formats_of(order, ask, error);
    g_autofree char *directory = formats ? directory_of(order, error) : NULL;
    if (!directory) return false;
    if (order->columns) ask->columns = order->columns;
    for (guint i = 0; formats[i]; i++) {
        g_autoptr(PlotSheet) sheet = sheet_for(formats[i], samples, ask, error);
        if (!sheet || !plot_gnuplot_draw(sheet, directory, order->style, ask->name, formats[i], drawn, error))
            return false;
    }
    return true;
}

bool plot_results(const PlotOrder *order, GPtrArray *drawn, GError **error)
{
    SampleRange range = SAMPLES_ALL;
    range.finished = true;
    g_autoptr(Samples) samples = samples_read(order->results, range, error);
    if (!samples) return false;
    if (!samples->variants->len)
        return error_set(error, SIM_ERROR_RESULT, "%s: contains no finished run; start 'banyan run' first",
                         sqlite3_db_filename(samples->db, "main"));
    g_autoptr(GPtrArray) requests = g_ptr_array_new_with_free_func(g_free);
    if (order->animate) plot_choice_add(requests, "film", plot_film, "", "");
    else plot_choice_asked(requests, samples);
    if (!requests->len && !samples->error) plot_choice_default(requests, samples);
    if (samples->error) return g_propagate_error(error, g_steal_pointer(&samples->error)), false;
    for (guint i = 0; i < requests->len; i++)
        if (!draw(order, samples, requests->pdata[i], drawn, error)) return false;
    return true;
}
