/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Adds to a picture of the page why its nodes were missed.  The results do not hold this, so the run is repeated. */
#pragma once
#include "figure/plot_figure.h"
#include "figure/plot_picture.h"
#include "analysis/replay.h"

/* What the repeated runs of one report share. */
typedef struct PageWhy PageWhy;

PageWhy *page_why_new(bool shows_progress);
void page_why_free(PageWhy *state);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PageWhy, page_why_free)

/* Adds the member "why" (analysis/why/why_text.h) for the picture of the run `id`.  Adds nothing if no node was
 * missed, if the run cannot be repeated here, or if that would take long. */
void page_why(JsonBuilder *json, PageWhy *state, Samples *samples, gint64 id, const Picture *picture);

/* Draws the misses by mechanism, as `banyan why` does.  Returns NULL without an error if the results have no miss, or if
 * their runs cannot be repeated here, or are too large for that.  PlotAsk.data is the PageWhy.  Call it after
 * page_why(), whose runs it need not repeat. */
PlotMaker page_why_figure;

/* Says what these two have left out because of their budgets; NULL if nothing.  Free the text. */
char *page_why_omissions(const PageWhy *state);
