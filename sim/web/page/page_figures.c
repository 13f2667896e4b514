/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the figures of `banyan plot` for a report. */
#include "analysis/sensitivity/sensitivity_picture.h"
#include "core/temporary.h"
#include "figure/plot_gnuplot.h"
#include "figure/plot_parts.h"
#include "web/page/page_private.h"

void page_figures_free(PageFigures *figures)
{
    temporary_directory_free(figures->temporary);
    g_ptr_array_unref(figures->files);
    g_ptr_array_unref(figures->captions);
    g_array_unref(figures->entries);
    g_array_unref(figures->list);
    g_clear_error(&figures->missing);
    g_free(figures);
}

static void draw_for_html(const Page *page, PlotOrder order, PageFigures *figures)
{
    figures->temporary = temporary_directory_new(&figures->missing);
    order.directory = figures->temporary;
    order.format = "svg";
    order.for_page = true;

    if (figures->temporary)
        (void)plot_samples(&order, page->samples, figures->files, &figures->missing);
}

static bool draw_for_document(const PageOrder *report, PlotOrder order, PageFigures *figures, GError **error)
{
    order.results = report->results;
    order.scenario = report->scenario;
    order.without = report->without;
    order.beside = report->directory;
    order.format = report->format == TABLE_LATEX ? "pdf" : "svg";

    if (!plot_results(&order, figures->files, &figures->missing) && !figures->files->len) {
        g_propagate_error(error, g_steal_pointer(&figures->missing));
        return false;
    }
    if (figures->missing && figures->missing->code != SIM_ERROR_DISK)
        g_printerr("note: the report lacks a figure: %s\n", figures->missing->message);
    return true;
}

static void list_figures(PageFigures *figures)
{
    g_assert(figures->entries->len == figures->captions->len);
    for (guint i = 0; i < figures->entries->len; i++) {
        const ReportCaption *caption = figures->captions->pdata[i];
        ReportFigure figure = { &g_array_index(figures->entries, PlotEntry, i), caption->sheet, caption->text, false };
        g_array_append_val(figures->list, figure);
    }
}

PageFigures *page_figures_new(const Page *page, const PageOrder *order, GError **error)
{
    g_autoptr(PageFigures) figures = g_new0(PageFigures, 1);
    figures->files = g_ptr_array_new_with_free_func(g_free);
    figures->captions = g_ptr_array_new_with_free_func((GDestroyNotify)report_caption_free);
    figures->entries = g_array_new(FALSE, FALSE, sizeof(PlotEntry));
    figures->list = g_array_new(FALSE, FALSE, sizeof(ReportFigure));
    if (page->samples->error || !plot_gnuplot_ready(&figures->missing))
        return g_steal_pointer(&figures);

    PlotOrder plots = { .entries = figures->entries,
                        .captions = figures->captions,
                        .add_figures = plot_choice_sensitivity,
                        .draw_why = page_why_figure,
                        .why_data = page->why };
    if (order->format == TABLE_HTML)
        draw_for_html(page, plots, figures);
    else if (!draw_for_document(order, plots, figures, error))
        return NULL;

    /* A report without its figures must not replace a complete one. */
    if (g_error_matches(figures->missing, SIM_ERROR, SIM_ERROR_DISK)) {
        error_set(error, SIM_ERROR_DISK, "%s", figures->missing->message);
        return NULL;
    }

    list_figures(figures);
    return g_steal_pointer(&figures);
}
