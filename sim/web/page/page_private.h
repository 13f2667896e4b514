/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Declarations that the files of the report page share. */
#pragma once
#include "figure/plot_figure.h"
#include "web/page/page.h"
#include "report/summary/summary.h"

typedef struct {
    TableStyle format;          /* HTML, Markdown or LaTeX */
    GString *out;
    bool in_section;            /* only for HTML: page_section() has opened an element that is not closed yet */
    Samples *samples;
    struct PageWhy *why;        /* repeats runs to explain their misses */
    struct PageGoals *goals;
    const GArray *chosen;       /* array of guint: indices of the metrics to show, the most important first */
    guint start;                /* index of the sweep point that the page shows first */
    const char *subject;        /* only for LaTeX: the last heading, which becomes the caption of a table */
    guint floats, tables;       /* only for LaTeX: number of figures and tables so far; of the tables alone */
} Page;

/* ---- elements of a report (page_write.c); all functions escape their texts ---- */

/* Ends the current section and begins a new one.  In HTML, readers can open and close it, and `about` describes its
 * content. */
void page_section(Page *page, const char *title, const char *about);
void page_section_end(Page *page);                                  /* ends the current section, if there is one */
void page_heading(Page *page, unsigned level, const char *text);    /* level: 1 to 3 */
void page_paragraph(Page *page, const char *text);
void page_code(Page *page, const char *text);                       /* keeps the line breaks */
void page_list(Page *page, const GPtrArray *texts);                 /* texts: array of char * */
void page_table(Page *page, Table *table);                          /* also frees the table */

/* Like page_table(), with a title of its own: a heading, or the caption in LaTeX. */
void page_titled_table(Page *page, Table *table, const char *title);

/* ---- the figures of `banyan plot` (page_figures.c) ---- */

typedef struct PageFigures PageFigures;

/* Draws the figures that `banyan plot` lists: for HTML into a temporary directory, otherwise into plots/.  Returns NULL
 * if a document would get none of them because of an error. */
PageFigures *page_figures_new(const Page *page, const PageOrder *order, GError **error);
void page_figures_free(PageFigures *figures);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PageFigures, page_figures_free)

/* Returns the places in Page.chosen of the metrics that no figure shows, such as "2 4".  Free the text. */
char *page_metrics_without_figure(const Page *page, const PageFigures *figures);

void page_named_figure(Page *page, PageFigures *figures, const char *name);     /* the results may have none */
void page_other_figures(Page *page, PageFigures *figures);      /* a section with all others */

/* Returns the style rules for the colours of the variants.  Free the text. */
char *page_colours(const Samples *samples);

/* ---- the verdicts on the [expect] sections, for the runs and the scenario that the report shows ---- */

typedef struct PageGoals PageGoals;
PageGoals *page_goals_new(Samples *samples);
void page_goals_free(PageGoals *goals);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PageGoals, page_goals_free)

/* ---- LaTeX (page_latex.c) ---- */

extern const char page_latex_begin[], page_latex_end[];
void page_latex_figure(Page *page, const char *name, const char *caption);
void page_latex_table(Page *page, Table *table, const char *caption);       /* also frees the table */

/* ---- sections of the report, in the order of the page ---- */

void page_setup(Page *page, const Summary *summary);            /* its set-up, number of runs and variants */
void page_summary_tables(Page *page, const Summary *summary);   /* its tables with their footnotes */
void page_notices(Page *page, const GPtrArray *notices);        /* a paragraph for each ResultNotice */
void page_failed(Page *page);           /* a sentence about expectations that fail, if there are any */
void page_numbers(Page *page);          /* the values of all metrics that are shown */
void page_differences(Page *page);      /* differences to the first variant */
void page_expectations(Page *page);     /* the comment of the scenario, and the results of [expect] */
void page_reading(Page *page);          /* HTML only: how to read the figures */
void page_setting(Page *page);          /* the scenario, section by section */
void page_failures(Page *page);         /* a table of the failures in the run that the figures show */
void page_repeat(Page *page);           /* how to repeat the experiment */

/* ---- the data of the figures, as JSON for report.js; page_data.c describes the format ---- */

/* Returns the data of all figures.  The text contains no "<", so that it can be part of an HTML script element.  Free
 * it. */
char *page_data(const Page *page, const Summary *summary);

/* Returns the first of the figures `asked` (an array of PlotAsk *) that draws the chosen metric number `i` as curves or
 * rows, or else an empty one.  The chart of this metric on the page follows it. */
const PlotAsk *page_plot_of(const Page *page, const GPtrArray *asked, guint i);

/* Adds the members "shown", "metrics", "runs" and "dots".  shown[p] is true if the charts show the sweep point p. */
void page_metrics(JsonBuilder *json, const Page *page, const GPtrArray *asked, const bool *shown);

/* Adds the overlays, and how one publication spread over each of them, as the members "worlds", "spreads" and "drawn"
 * of a JSON object. */
void page_spreads(JsonBuilder *json, const Page *page);

/* Returns the description that `banyan list` shows for a kind of overlay, protocol or failure; "" if it is unknown. */
const char *page_summary(const char *section, const char *kind);

/* Adds "rows": for each row in the tables of page_numbers(), the sweep points that it stands for. */
void page_number_rows(JsonBuilder *json, const Samples *samples);

/* Only in HTML: what is written between these calls appears when the reader clicks on the title, and in print. */
void page_fold(Page *page, const char *title);
void page_fold_end(Page *page);
