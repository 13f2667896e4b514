/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Puts the figures of `banyan plot` into a report, with their captions.  Also writes the CSS colours of variants. */
#include <string.h>

#include "analysis/sensitivity/sensitivity_picture.h"
#include "core/temporary.h"
#include "figure/plot.h"
#include "figure/plot_gnuplot.h"
#include "figure/plot_parts.h"
#include "web/page/page_private.h"
#include "web/page/page_why.h"
#include "report/paint.h"

/* Returns the name of a figure, such as "spread" for "plots/spread.svg".  Free it. */
static char *name_of(const char *file)
{
    char *name = g_path_get_basename(file);
    name[strcspn(name, ".")] = '\0';
    return name;
}

struct PageFigures {
    GPtrArray *files, *captions; /* char * and ReportCaption *, of the figures that are not yet written */
    GHashTable *metrics;         /* set of the names of those whose means the figures show */
    guint written;
    char *temporary; /* the directory to remove, or NULL */
    GError *missing; /* why a figure is missing, or NULL */
};

void page_figures_free(PageFigures *figures)
{
    temporary_directory_free(figures->temporary);
    g_ptr_array_unref(figures->files);
    g_ptr_array_unref(figures->captions);
    g_hash_table_unref(figures->metrics);
    g_clear_error(&figures->missing);
    g_free(figures);
}

static void draw_for_html(const Page *page, PageFigures *figures)
{
    figures->temporary = temporary_directory_new(&figures->missing);
    PlotOrder order = { .directory = figures->temporary,
                        .format = "svg",
                        .captions = figures->captions,
                        .metrics = figures->metrics,
                        .for_page = true,
                        .add_figures = plot_choice_sensitivity,
                        .draw_why = page_why_figure,
                        .why_data = page->why };

    if (figures->temporary)
        (void)plot_samples(&order, page->samples, figures->files, &figures->missing);
}

static bool draw_for_document(const Page *page, const PageOrder *report, PageFigures *figures, GError **error)
{
    PlotOrder order = { .results = report->results,
                        .scenario = report->scenario,
                        .beside = report->directory,
                        .format = page->format == TABLE_LATEX ? "pdf" : "svg",
                        .captions = figures->captions,
                        .add_figures = plot_choice_sensitivity,
                        .draw_why = page_why_figure,
                        .why_data = page->why };

    if (!plot_results(&order, figures->files, &figures->missing) && !figures->files->len) {
        g_propagate_error(error, g_steal_pointer(&figures->missing));
        return false;
    }
    if (figures->missing && figures->missing->code != SIM_ERROR_DISK)
        g_printerr("note: the report lacks a figure: %s\n", figures->missing->message);
    return true;
}

PageFigures *page_figures_new(const Page *page, const PageOrder *order, GError **error)
{
    g_autoptr(PageFigures) figures = g_new0(PageFigures, 1);
    figures->files = g_ptr_array_new_with_free_func(g_free);
    figures->captions = g_ptr_array_new_with_free_func((GDestroyNotify)report_caption_free);
    figures->metrics = g_hash_table_new(g_str_hash, g_str_equal);
    if (page->samples->error || !plot_gnuplot_ready(&figures->missing))
        return g_steal_pointer(&figures);

    if (page->format == TABLE_HTML)
        draw_for_html(page, figures);
    else if (!draw_for_document(page, order, figures, error))
        return NULL;

    /* A report without its figures must not replace a complete one. */
    if (g_error_matches(figures->missing, SIM_ERROR, SIM_ERROR_DISK)) {
        error_set(error, SIM_ERROR_DISK, "%s", figures->missing->message);
        return NULL;
    }
    return g_steal_pointer(&figures);
}

/* Returns the data of a figure in Base64, for save.js.  Free it. */
static char *data_of(const char *file, const char *name)
{
    g_autofree char *directory = g_path_get_dirname(file), *table = NULL;
    g_autofree char *path = g_strdup_printf("%s/data/%s.tsv", directory, name);
    gsize length = 0;
    return g_file_get_contents(path, &table, &length, NULL) ? g_base64_encode((guchar *)table, length) : g_strdup("");
}

/* Appends an image of gnuplot in an element of this class, and returns its width.  Leaves out its titles, which a
 * browser shows as tooltips, and makes the names of its marks unique. */
static double append_image(GString *out, const char *file, const char *class, guint number)
{
    g_autofree char *svg = NULL;
    const char *start = g_file_get_contents(file, &svg, NULL, NULL) ? strstr(svg, "<svg") : NULL;
    if (!start)
        return 0;

    g_autoptr(GRegex) titles = g_regex_new("<(title|desc)>[^<]*</\\1>|(?<=<g) id=\"[^\"]*\"", 0, 0, NULL);
    g_autoptr(GRegex) names = g_regex_new("(?: id=['\"]|href=['\"]#|url\\(#)(?=[^<>]*>)", 0, 0, NULL);
    g_autofree char *bare = g_regex_replace_literal(titles, start + strlen("<svg"), -1, 0, "", 0, NULL);
    g_autofree char *prefix = g_strdup_printf("\\g<0>figure-%u-", number);
    g_autofree char *plain = bare ? g_regex_replace(names, bare, -1, 0, prefix, 0, NULL) : NULL;

    const char *box = strstr(start, "viewBox=\"0 0 ");
    double width = box ? g_ascii_strtod(box + strlen("viewBox=\"0 0 "), NULL) : 0;
    g_string_append_printf(
        out, "<div class=\"%s\" style=\"--legible:%.0fpx\"><svg font-family=\"Arial\" role=\"img\"%s</div>", class,
        width, plain ? plain : "></svg>");
    return width;
}

/* Returns the index of the figure with this name, or -1. */
static int find_figure(const PageFigures *figures, const char *wanted)
{
    for (guint i = 0; i < figures->files->len; i++) {
        g_autofree char *name = name_of(figures->files->pdata[i]);
        if (strcmp(name, wanted) == 0)
            return (int)i;
    }
    return -1;
}

/* The whole caption replaces the brief one when the reader opens it. */
static void append_caption(Page *page, const ReportCaption *caption)
{
    g_string_append(page->out, "<figcaption>");
    if (!g_str_equal(caption->text, caption->brief)) {
        page_fold(page, "Caption");
        page_paragraph(page, caption->text);
        page_fold_end(page);
    }
    if (*caption->brief)
        page_paragraph(page, caption->brief);
    g_string_append(page->out, "</figcaption>");
}

/* The summary comes first, and takes its narrow copy from the list. */
static void append_figure(Page *page, PageFigures *figures, const char *file, const ReportCaption *caption)
{
    const double pixels_per_unit = 1.4;
    int narrow = find_figure(figures, PLOT_NARROW_SUMMARY);
    g_autoptr(GString) images = g_string_new("");
    double width = append_image(images, file, narrow < 0 ? "scroll" : "wide", figures->written);
    if (narrow >= 0) {
        append_image(images, figures->files->pdata[narrow], "narrow", ++figures->written);
        g_ptr_array_remove_index(figures->files, (guint)narrow);
        g_ptr_array_remove_index(figures->captions, (guint)narrow);
    }

    g_autofree char *name = name_of(file), *data = data_of(file, name);
    g_string_append_printf(page->out, "<figure style=\"width:%.0fpx\" data-name=\"%s\" data-table=\"%s\">%s",
                           pixels_per_unit * width, name, data, images->str);
    append_caption(page, caption);
    g_string_append(page->out, "</figure>\n");
}

/* Writes a figure, and removes it from the list. */
static void write_figure(Page *page, PageFigures *figures, guint index)
{
    g_autofree char *file = g_ptr_array_steal_index(figures->files, index);
    g_autoptr(ReportCaption) caption = g_ptr_array_steal_index(figures->captions, index);
    g_autofree char *name = name_of(file);
    guint number = figures->written++;

    if (page->format == TABLE_HTML) {
        append_figure(page, figures, file, caption);
    } else if (page->format == TABLE_LATEX) {
        page_latex_figure(page, name, caption->text);
    } else {
        g_autofree char *numbered = g_strdup_printf("Figure %u: %s", number + 1, caption->text);
        g_string_append_printf(page->out, "![%s.svg](plots/%s.svg)\n\n", name, name);
        page_paragraph(page, numbered);
    }
}

char *page_metrics_without_figure(const Page *page, const PageFigures *figures)
{
    GString *places = g_string_new("");
    for (guint i = 0; i < page->chosen->len; i++) {
        const char *metric = samples_metric(page->samples, g_array_index(page->chosen, guint, i));
        if (!g_hash_table_contains(figures->metrics, metric))
            g_string_append_printf(places, "%s%u", places->len ? " " : "", i);
    }
    return g_string_free(places, FALSE);
}

void page_named_figure(Page *page, PageFigures *figures, const char *name)
{
    int index = find_figure(figures, name);
    if (index >= 0)
        write_figure(page, figures, (guint)index);
}

void page_other_figures(Page *page, PageFigures *figures)
{
    g_autofree char *omissions = page_why_omissions(page->why);
    if (!figures->files->len && !figures->missing && !omissions)
        return;

    if (page->format == TABLE_HTML)
        g_string_append(page->out, "<section class=\"more\" id=\"figures\">\n<h2>Figures</h2>\n<div>\n");
    else
        page_section(page, "Figures", "");

    while (figures->files->len)
        write_figure(page, figures, 0);
    if (figures->missing)
        page_paragraph(page, figures->missing->message);
    if (omissions)
        page_paragraph(page, omissions);

    if (page->format == TABLE_HTML)
        g_string_append(page->out, "</div>\n</section>\n");
}

char *page_colours(const Samples *samples)
{
    GString *style = g_string_new("");
    for (guint v = 0; v < samples->variants->len; v++) {
        Paint paint = paint_of_variant(samples, v);
        if (paint.own)
            g_string_append_printf(style,
                                   ".v%u { --c: color-mix(in srgb, %s, #ffffff var(--lighter)); "
                                   "--t: color-mix(in srgb, %s, #ffffff var(--lighter)); }\n",
                                   v, paint.line, paint.name);
        else if (v >= PAINTS)
            g_string_append_printf(style, ".v%u { --c: var(--v%u); --t: var(--v%u-ink); }\n", v, v % PAINTS,
                                   v % PAINTS);
    }
    return g_string_free(style, FALSE);
}
