/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Declarations that the files of the report share. */
#pragma once
#include "figure/plot.h"
#include "figure/plot_picture.h"
#include "report/document/document.h"
#include "report/summary/summary.h"
#include "web/page/page.h"

typedef struct {
    GPtrArray *files;    /* char * */
    GArray *entries;     /* a PlotEntry for each file */
    GPtrArray *captions; /* and a ReportCaption * */
    GArray *list;        /* the ReportFigure that joins these two, in the order of `plot` */
    char *temporary;     /* the directory of the images that HTML embeds; else NULL */
    GError *missing;     /* why a figure is missing, or NULL */
    guint latency_cdf;   /* the number of the figure with the distribution of the latency; 0: none so far */
} PageFigures;

/* What the repeated runs of one report share. */
typedef struct PageWhy PageWhy;

typedef struct {
    Document *document;
    Samples *samples;
    const Summary *summary;
    const struct Goals *goals; /* on the [expect] sections, or NULL */
    const GArray *chosen;      /* the indices (guint) of the metrics to show, the most important first */
    guint start;               /* the sweep point that the replay shows first */
    PageWhy *why;
    PageFigures *figures;
    const char *replay; /* its HTML, or NULL */
} Page;

/* ---- the content, which is the same in all formats ---- */

/* Returns Page.chosen; NULL if no run has a result. */
GArray *page_choose_metrics(Samples *samples);

/* Free the title. */
char *page_title(const Samples *samples);
void page_add_question(const Page *page);

/* Appends labels (const char *) as a list with emphasis: "a, b and c". */
void page_list_labels(Passage *passage, const GPtrArray *labels);

/* Adds all sections to the document. */
void page_add_sections(const Page *page);

enum { MAX_STATED_VARIANTS = 4 }; /* more make a sentence hard to read */

typedef struct {
    const PlotEntry *entry;
    const PlotSheet *sheet;
    const char *caption;
    bool is_added; /* by page_add_first_figure() */
} ReportFigure;

/* Returns the first column with this metric, or NULL. */
const SummaryColumn *page_find_column(const Summary *summary, const char *metric);

void page_add_definitions(const Page *page);
void page_add_method(const Page *page, bool has_comparison);
void page_add_appendix(const Page *page);

/* ---- the figures of `banyan plot` (page_figures.c) ---- */

/* Draws the figures that `banyan plot` lists: for HTML into a temporary directory, otherwise into plots/.  Returns NULL
 * if a document would get none of them because of an error. */
PageFigures *page_figures_new(const Page *page, const PageOrder *order, GError **error);
void page_figures_free(PageFigures *figures);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PageFigures, page_figures_free)

/* Adds a sentence on the worst steps of a figure over time, if it has any. */
void page_state_extremes(Passage *passage, const ReportFigure *figure);

/* ---- their places in the report (page_subjects.c) ---- */

typedef enum {
    SUBJECT_OWN, /* the figures of the scenario's [plot] sections */
    SUBJECT_MAIN,
    SUBJECT_AFTER_MAIN,
    SUBJECT_SUMMARY, /* unless it is the main figure */
    SUBJECT_RESULTS, /* further metrics */
    SUBJECT_MISSES,
    SUBJECT_LATENCY,
    SUBJECT_LOAD,
    SUBJECT_STATES,
    SUBJECT_EXAMPLE,
} FigureSubject;

/* Adds the figure that would come first, and sentences on it.  page_add_figures() then leaves it out. */
void page_add_first_figure(const Page *page);

/* Adds the figures on a subject, and sentences on each to `introduction`.  Leaves out those that add nothing. */
void page_add_figures(const Page *page, FigureSubject subject, Passage *introduction);

/* ---- the causes of misses (page_why.c) ---- */

/* `samples` must outlive the state. */
PageWhy *page_why_new(Samples *samples, bool shows_progress);
void page_why_free(PageWhy *state);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PageWhy, page_why_free)

/* Adds the member "why" (analysis/why/why_text.h) for the picture of the run `id`.  Adds nothing if no node was
 * missed, if the run cannot be repeated here, or if that would take long. */
void page_why(JsonBuilder *json, PageWhy *state, gint64 id, const Picture *picture);

/* Draws the misses by mechanism, as `banyan why` does.  Returns NULL without an error if the results have no miss, or if
 * their runs cannot be repeated here, or are too large for that.  PlotAsk.data is the PageWhy.  Call it after
 * page_why(), whose runs it need not repeat. */
PlotMaker page_why_figure;

/* Adds the table of that figure, that on restarted nodes, and an example, if the runs can be repeated. */
void page_why_add_causes(PageWhy *state, Document *document);

/* Names the most frequent cause of each variant in that table. */
void page_why_state_causes(PageWhy *state, Passage *passage);

/* Says what these have left out because of their budgets; NULL if nothing.  Free the text. */
char *page_why_omissions(const PageWhy *state);

/* ---- only in HTML; free the texts ---- */

/* Returns the image of the figure with this number, and its data.  `narrow` is its copy for phones, or NULL. */
char *page_image(const ReportFigure *figure, const ReportFigure *narrow, guint number);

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
