/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Puts the figures into the sections of a report, and introduces them. */
#include "core/each.h"
#include "figure/plot_parts.h"
#include "report/answer/answer.h"
#include "scenario/quantity.h"
#include "web/page/page_private.h"

/* ---- subjects ---- */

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
    if (!figure->is_default)
        return SUBJECT_OWN;
    if (figure->rank != PLOT_FURTHER)
        return figure->rank == PLOT_MAIN ? SUBJECT_MAIN : SUBJECT_AFTER_MAIN;
    if (g_str_equal(figure->name, "summary"))
        return SUBJECT_SUMMARY;

    if (figure->make == page_why_figure || figure->make == plot_interruption)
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

/* Returns NULL if there is none. */
static const ReportFigure *figure_named(const Page *page, const char *name)
{
    FOR_ITEMS (const ReportFigure, figure, page->figures->list)
        if (g_str_equal(figure->entry->name, name))
            return figure;
    return NULL;
}

/* ---- figures that add nothing ---- */

static bool has_cell(const PlotSheet *sheet, const PlotCell *wanted)
{
    FOR_ITEMS (const PlotCell, cell, sheet->cells)
        if (cell->row.variant == wanted->row.variant && cell->row.point == wanted->row.point &&
            g_str_equal(cell->set, wanted->set))
            return true;
    return false;
}

static bool is_panel_of(const PlotSheet *sheet, const PlotSheet *summary)
{
    if (sheet->metrics->len != 1 || !g_ptr_array_find(summary->metrics, sheet->metrics->pdata[0], NULL))
        return false;

    for (guint i = 0; i < sheet->cells->len; i++)
        if (!has_cell(summary, &g_array_index(sheet->cells, PlotCell, i)))
            return false;
    return true;
}

/* A summary of one row has a single mark in each panel. */
static bool has_one_mark(const ReportFigure *figure)
{
    return figure->entry->make == plot_summary && figure->sheet->cells->len == 1;
}

static bool adds_nothing(const Page *page, const ReportFigure *figure)
{
    const PlotEntry *entry = figure->entry;
    if (!entry->is_default || entry->rank != PLOT_FURTHER)
        return false;

    const ReportFigure *summary = figure_named(page, "summary");
    bool may_repeat = summary && !has_one_mark(summary) && (entry->make == plot_sweep || entry->make == plot_variants);
    return has_one_mark(figure) || (may_repeat && is_panel_of(figure->sheet, summary->sheet));
}

/* ---- the document ---- */

/* The figures from number `first` to `last` have the same topic. */
static void introduce(Passage *passage, const ReportFigure *figure, guint first, guint last)
{
    passage_next_sentence(passage);
    passage_cite(passage, FLOAT_FIGURE, first, last);
    passage_text(passage, first == last ? " shows " : " each show ");

    const char *topic = figure->sheet->topic;
    if (figure->entry->make == page_why_figure)
        passage_text(passage, "the missed deliveries by cause.");
    else if (figure->entry->make == plot_overlay)
        passage_text(passage, "the overlay in one run.");
    else if (topic && *topic)
        passage_text(passage, "the %s.", topic);
    else
        passage_text(passage, "further results.");
}

static void add_figure(const Page *page, const ReportFigure *figure)
{
    const double widest_in_column = 1.15 * PLOT_ONE_COLUMN; /* its labels of 8 pt then shrink to about 7 pt */
    const PlotEntry *entry = figure->entry;
    g_autofree char *narrow_name = g_strconcat(entry->name, PLOT_NARROW, NULL);
    const ReportFigure *narrow = figure_named(page, narrow_name);
    guint number = document_count(page->document, FLOAT_FIGURE) + 1;

    bool is_embedded = page->figures->temporary != NULL;
    g_autofree char *html = is_embedded ? page_image(figure, narrow, number) : NULL;
    bool is_wide = entry->rank == PLOT_MAIN || entry->width > widest_in_column;
    document_figure(page->document, (DocumentFigure){ entry->name, figure->caption, html, is_wide });

    if (entry->is_default && entry->make == plot_distribution && g_str_equal(entry->name, "spread"))
        page->figures->latency_cdf = number;
}

/* Adds consecutive figures (const ReportFigure *) with one topic, and empties the array. */
static void add_group(const Page *page, GPtrArray *group, Passage *introduction)
{
    if (!group->len)
        return;

    guint first = document_count(page->document, FLOAT_FIGURE) + 1;
    introduce(introduction, group->pdata[0], first, first + group->len - 1);
    for (guint i = 0; i < group->len; i++) {
        page_state_extremes(introduction, group->pdata[i]);
        add_figure(page, group->pdata[i]);
    }
    g_ptr_array_set_size(group, 0);
}

static bool is_due(const Page *page, const ReportFigure *figure, FigureSubject subject)
{
    return !figure->is_added && !g_str_has_suffix(figure->entry->name, PLOT_NARROW) &&
           subject_of(page->samples, figure->entry) == subject;
}

void page_add_first_figure(const Page *page)
{
    const GArray *figures = page->figures->list;
    g_autoptr(GPtrArray) group = g_ptr_array_new();
    for (FigureSubject subject = SUBJECT_OWN; subject <= SUBJECT_RESULTS; subject++) {
        for (guint i = 0; i < figures->len && !group->len; i++) {
            ReportFigure *figure = &g_array_index(figures, ReportFigure, i);
            figure->is_added = is_due(page, figure, subject) && !adds_nothing(page, figure);
            if (figure->is_added)
                g_ptr_array_add(group, figure);
        }
    }
    add_group(page, group, document_passage(page->document));
}

void page_add_figures(const Page *page, FigureSubject subject, Passage *introduction)
{
    g_autoptr(GPtrArray) group = g_ptr_array_new();
    FOR_ITEMS (ReportFigure, figure, page->figures->list) {
        if (!is_due(page, figure, subject))
            continue;
        if (adds_nothing(page, figure)) {
            document_keep_label(page->document, FLOAT_FIGURE, figure->entry->name);
            continue;
        }

        if (group->len && !g_str_equal(((const ReportFigure *)group->pdata[0])->entry->topic, figure->entry->topic))
            add_group(page, group, introduction);
        g_ptr_array_add(group, figure);
    }
    add_group(page, group, introduction);
}
