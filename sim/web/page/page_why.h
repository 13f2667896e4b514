/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Adds to a picture of the page why its nodes were missed.  The results do not hold this, so the run is repeated. */
#pragma once
#include "figure/plot_figure.h"
#include "figure/plot_picture.h"
#include "analysis/replay.h"
#include "report/document/document.h"

/* What the repeated runs of one report share. */
typedef struct PageWhy PageWhy;

/* `samples` must outlive the state. */
PageWhy *page_why_new(Samples *samples, bool shows_progress);
void page_why_free(PageWhy *state);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PageWhy, page_why_free)

/* Adds the member "why" (analysis/why/why_text.h) for the picture of the run `id`.  Adds nothing if no node was
 * missed, if the run cannot be repeated here, or if that would take long. */
void page_why(JsonBuilder *json, PageWhy *state, Samples *samples, gint64 id, const Picture *picture);

/* Draws the misses by mechanism, as `banyan why` does.  Returns NULL without an error if the results have no miss, or if
 * their runs cannot be repeated here, or are too large for that.  PlotAsk.data is the PageWhy.  Call it after
 * page_why(), whose runs it need not repeat. */
PlotMaker page_why_figure;

/* Adds the table of that figure, and an example, under the same conditions. */
void page_why_add_causes(PageWhy *state, Document *document);

/* Names the most frequent cause of each variant in that table. */
void page_why_state_causes(PageWhy *state, Passage *passage);

/* Says what these have left out because of their budgets; NULL if nothing.  Free the text. */
char *page_why_omissions(const PageWhy *state);
