/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Declarations that the files of the report share. */
#pragma once
#include "figure/plot.h"
#include "report/document/document.h"
#include "report/summary/summary.h"
#include "web/page/page.h"

typedef struct PageFigures PageFigures;

typedef struct {
    Document *document;
    Samples *samples;
    const Summary *summary;
    const GArray *verdicts; /* on the [expect] sections, or NULL */
    const GArray *chosen;   /* the indices (guint) of the metrics to show, the most important first */
    guint start;            /* the sweep point that the replay shows first */
    struct PageWhy *why;    /* repeats runs to explain their misses */
    PageFigures *figures;
    const char *replay; /* its HTML, or NULL */
} Page;

/* ---- the content, which is the same in all formats ---- */

/* Returns Page.chosen, and sets Page.start; NULL if no run has a result. */
GArray *page_choose_metrics(Samples *samples, guint *start);

/* Free the title. */
char *page_title(const Samples *samples);
void page_add_question(const Page *page);

/* Adds all sections to the document. */
void page_add_sections(const Page *page);

enum { MAX_STATED_VARIANTS = 4 }; /* more make a sentence hard to read */

/* Restates the leading cells of the summary, whose tables must be the first of the document.  Returns the number up to
 * which it cites all of them, or 0. */
guint page_state_findings(Document *document, const Summary *summary);
void page_state_median_latency(Passage *passage, const Summary *summary);

/* Returns the first column with this metric, or NULL.  Sets *table to the index of its table, unless that is NULL. */
const SummaryColumn *page_find_column(const Summary *summary, const char *metric, guint *table);

void page_add_definitions(const Page *page);
void page_add_method(const Page *page, bool has_comparison);
void page_add_appendix(const Page *page);

/* ---- the figures of `banyan plot` (page_figures.c) ---- */

typedef enum {
    SUBJECT_SUMMARY,
    SUBJECT_RESULTS, /* the user's figures, and those of further metrics */
    SUBJECT_MISSES,
    SUBJECT_LATENCY,
    SUBJECT_LOAD,
    SUBJECT_STATES,
    SUBJECT_EXAMPLE,
} FigureSubject;

/* Draws the figures that `banyan plot` lists: for HTML into a temporary directory, otherwise into plots/.  Returns NULL
 * if a document would get none of them because of an error. */
PageFigures *page_figures_new(const Page *page, const PageOrder *order, GError **error);
void page_figures_free(PageFigures *figures);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PageFigures, page_figures_free)

/* Adds the figures on a subject, and a sentence on each to `introduction`. */
void page_add_figures(const Page *page, FigureSubject subject, Passage *introduction);

/* Says why a figure is missing; NULL if none is. */
const char *page_figures_fault(const PageFigures *figures);

/* ---- only in HTML; free the texts ---- */

/* Returns the image of the figure with this number, and its data.  `narrow` is its copy for phones, or NULL. */
char *page_image(const PlotEntry *figure, const PlotEntry *narrow, guint number);

/* Returns the style rules for the colours of the variants. */
char *page_colours(const Samples *samples);

/* Returns the data of the replay as JSON (page_data.c), without any "<", so that a script element can contain it.  Sets
 * *has_run if the results have recorded a run to replay. */
char *page_data(const Page *page, bool *has_run);

/* Adds the members "shown", "metric", "runs" and "dots".  The chart follows the figure `ask`.  shown[p] is true if it has
 * the sweep point p. */
void page_metric(JsonBuilder *json, const Page *page, const PlotAsk *ask, const bool *shown);

/* Adds the overlays, and how one publication spread over each of them, as the members "worlds", "spreads" and "drawn".
 * Returns false if there is none. */
bool page_spreads(JsonBuilder *json, const Page *page);
