/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Adds to a picture of the page why its nodes were missed.  The results do not hold this, so the run is repeated. */
#pragma once
#include "figure/plot_figure.h"
#include "figure/plot_picture.h"
#include "analysis/replay.h"

/* What page_why() keeps between the pictures of a page.  All but `trials` are zero at first. */
typedef struct {
    Trials *trials;
    Plan *plan;     /* the plan of the results; NULL if it cannot be run here */
    bool tried;     /* `plan` is set */
    double seconds; /* estimated time of the runs so far */
    guint reasons;
} PageWhy;

/* Adds the member "why" (analysis/why/why_text.h) for the picture of the run `id`.  Adds nothing if no node was
 * missed, if the run cannot be repeated here, or if that would take long. */
void page_why(JsonBuilder *json, PageWhy *state, Samples *samples, gint64 id, const Picture *picture);
void page_why_clear(PageWhy *why);

/* Draws the misses by mechanism, as `banyan why` does.  Returns NULL without an error if the results have no miss, or if
 * their runs cannot be repeated here, or are too large for that.  PlotAsk.data is the Trials. */
PlotMaker page_why_figure;
