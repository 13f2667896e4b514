/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Puts the figures of `banyan plot` into a report, by subject. */
#include "analysis/sensitivity/sensitivity_picture.h"
#include "core/temporary.h"
#include "figure/plot_gnuplot.h"
#include "figure/plot_parts.h"
#include "figure/view/empirical.h"
#include "report/answer/answer.h"
#include "web/page/page_private.h"
#include "web/page/page_why.h"

struct PageFigures {
    GPtrArray *files;    /* char * */
    GArray *entries;     /* a PlotEntry for each file */
    GPtrArray *captions; /* and a ReportCaption * */
    char *temporary;     /* the directory of the images that HTML embeds; else NULL */
    GError *missing;     /* why a figure is missing, or NULL */
};

void page_figures_free(PageFigures *figures)
{
    temporary_directory_free(figures->temporary);
    g_ptr_array_unref(figures->files);
    g_ptr_array_unref(figures->captions);
    g_array_unref(figures->entries);
    g_clear_error(&figures->missing);
    g_free(figures);
}

static void draw_for_html(const Page *page, PageFigures *figures)
{
    figures->temporary = temporary_directory_new(&figures->missing);
    PlotOrder order = { .directory = figures->temporary,
                        .format = "svg",
                        .captions = figures->captions,
                        .entries = figures->entries,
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
                        .format = report->format == TABLE_LATEX ? "pdf" : "svg",
                        .entries = figures->entries,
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
    figures->entries = g_array_new(FALSE, FALSE, sizeof(PlotEntry));
    if (page->samples->error || !plot_gnuplot_ready(&figures->missing))
        return g_steal_pointer(&figures);

    if (order->format == TABLE_HTML)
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

const char *page_figures_fault(const PageFigures *figures)
{
    return figures->missing ? figures->missing->message : NULL;
}

/* ---- their places in the report ---- */

static FigureSubject subject_of_series(const Samples *samples, const char *list)
{
    g_auto(GStrv) series = parse_list(list);
    const MetricName *metric = *series ? measure_find(*series) : NULL;
    if (metric && metric_is_reach(metric))
        return SUBJECT_MISSES;
    if (metric && metric_is_delivery_latency(metric))
        return SUBJECT_LATENCY;
    return choice_of_models(samples) ? SUBJECT_LOAD : SUBJECT_RESULTS;
}

static FigureSubject subject_of(const Samples *samples, const PlotEntry *figure)
{
    if (g_str_equal(figure->name, "summary"))
        return SUBJECT_SUMMARY;
    if (!figure->is_default)
        return SUBJECT_RESULTS;

    if (figure->make == page_why_figure)
        return SUBJECT_MISSES;
    if (figure->make == plot_time)
        return subject_of_series(samples, figure->y);
    if (figure->make == plot_rank)
        return SUBJECT_LOAD;
    if (figure->make == plot_overlay || figure->make == plot_sequence)
        return SUBJECT_EXAMPLE;
    if (g_str_equal(figure->name, PLOT_STATES))
        return SUBJECT_STATES;
    return g_strcmp0(figure->x, "latency") == 0 ? SUBJECT_LATENCY : SUBJECT_RESULTS;
}

/* The figures from number `first` to `last` have the same topic. */
static void introduce(Passage *passage, const PlotEntry *figure, guint first, guint last)
{
    passage_next_sentence(passage);
    passage_cite(passage, FLOAT_FIGURE, first, last);
    passage_text(passage, first == last ? " shows " : " each show ");

    if (figure->has_table)
        passage_text(passage, "an overview.");
    else if (figure->make == page_why_figure)
        passage_text(passage, "the missed deliveries by cause.");
    else if (figure->make == plot_overlay)
        passage_text(passage, "the overlay in one run.");
    else if (figure->topic == figure->name)
        passage_text(passage, "the results of \"%s\".", figure->name);
    else
        passage_text(passage, "the %s.", figure->topic);
}

static const PlotEntry *narrow_summary(const PageFigures *figures)
{
    for (guint i = 0; i < figures->entries->len; i++)
        if (g_str_equal(g_array_index(figures->entries, PlotEntry, i).name, PLOT_NARROW_SUMMARY))
            return &g_array_index(figures->entries, PlotEntry, i);
    return NULL;
}

static void add_figure(const Page *page, guint index, const PlotEntry *narrow)
{
    const double widest_in_column = 1.15 * PLOT_ONE_COLUMN; /* its labels of 8 pt then shrink to about 7 pt */
    const PlotEntry *figure = &g_array_index(page->figures->entries, PlotEntry, index);
    const ReportCaption *caption = page->figures->captions->pdata[index];

    guint number = document_count(page->document, FLOAT_FIGURE) + 1;
    g_autofree char *html = page->figures->temporary ? page_image(figure, narrow, number) : NULL;
    document_figure(page->document,
                    (DocumentFigure){ figure->name, caption->text, html, figure->width > widest_in_column });
}

void page_add_figures(const Page *page, FigureSubject subject, Passage *introduction)
{
    const PageFigures *figures = page->figures;
    const PlotEntry *narrow = narrow_summary(figures);
    g_assert(figures->entries->len == figures->captions->len);

    const PlotEntry *previous = NULL;
    guint last = document_count(page->document, FLOAT_FIGURE);
    guint uncited = last + 1;
    for (guint i = 0; i < figures->entries->len; i++) {
        const PlotEntry *figure = &g_array_index(figures->entries, PlotEntry, i);
        if (figure == narrow || subject_of(page->samples, figure) != subject)
            continue;

        if (previous && !g_str_equal(previous->topic, figure->topic)) {
            introduce(introduction, previous, uncited, last);
            uncited = last + 1;
        }
        add_figure(page, i, subject == SUBJECT_SUMMARY ? narrow : NULL);
        previous = figure;
        last++;
    }

    if (previous)
        introduce(introduction, previous, uncited, last);
}
