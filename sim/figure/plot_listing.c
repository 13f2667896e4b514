/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses which default figures are listed, and their order.  The others are only written. */
#include <string.h>

#include "figure/plot_parts.h"

enum {
    MAX_LISTED = 6, /* without publications, where no summary says most of it */
};

typedef struct {
    GPtrArray *requests; /* the listed ones come first */
    guint listed;
    Samples *samples;
} Listing;

typedef bool Selector(Samples *samples, const PlotAsk *ask);

/* Moves the unlisted figures that `selects` accepts to the end of the listed ones. */
static void list(Listing *listing, Selector *selects)
{
    GPtrArray *requests = listing->requests;
    for (guint i = listing->listed; i < requests->len; i++)
        if (selects(listing->samples, requests->pdata[i]))
            g_ptr_array_insert(requests, (gint)listing->listed++, g_ptr_array_steal_index(requests, i));
}

/* True for a figure of one metric, or of several with one unit, by variant, section or swept key. */
static bool plot_shows_means(const PlotAsk *ask)
{
    return ask->make == plot_sweep || ask->make == plot_variants || ask->make == plot_sections ||
           ask->make == plot_heat;
}

/* False for a figure in which all variants and sweep points have the same mean. */
static bool is_informative(Samples *samples, const PlotAsk *ask)
{
    bool compares = samples->variants->len * samples->points->len > 1;
    bool has_parts = ask->curves || ask->make == plot_sections || strchr(ask->y, ',');
    return !plot_shows_means(ask) || !compares || has_parts || plot_metric_varies(samples, ask->y);
}

static bool is_summary(Samples *samples, const PlotAsk *ask)
{
    return ask->make == plot_summary;
}

static bool is_latency_cdf(Samples *samples, const PlotAsk *ask)
{
    return ask->make == plot_distribution && strcmp(ask->x, "latency") == 0 && !ask->curves;
}

/* True for a figure of a metric in `answer`, unless the summary shows all its values; and for a figure of the sweep
 * points that the summary leaves out. */
static bool adds_to_summary(Samples *samples, const PlotAsk *ask)
{
    if (!plot_shows_means(ask) || ask->alternative || !is_informative(samples, ask))
        return false;
    if (plot_summary_shows(samples, ask->y) && !ask->curves && ask->make != plot_sections)
        return plot_summary_points(samples) < samples->points->len;

    g_auto(GStrv) asked = plot_answer(samples);
    g_auto(GStrv) shown = parse_list(ask->y);
    bool has_parts = ask->curves || ask->make == plot_sections;
    for (char **metric = asked; *metric; metric++) {
        g_autofree char *whole = measure_base(*metric);
        if (plot_has(shown, *metric) || (has_parts && plot_has(shown, whole)))
            return true;
    }
    return false;
}

/* True for the figures of failures, node sets, measures, limited links and processes. */
static bool shows_declared(Samples *samples, const PlotAsk *ask)
{
    bool is_distribution = ask->make == plot_distribution || ask->make == plot_rank;
    return !ask->alternative && (is_distribution || ask->make == plot_time || ask->make == plot_sequence);
}

static bool is_overlay(Samples *samples, const PlotAsk *ask)
{
    return ask->make == plot_overlay;
}

static bool is_main_figure(Samples *samples, const PlotAsk *ask)
{
    return !ask->alternative && is_informative(samples, ask);
}

void plot_choice_list(GPtrArray *requests, Samples *samples)
{
    Listing listing = { requests, 0, samples };
    list(&listing, is_summary);

    if (listing.listed) {
        list(&listing, is_latency_cdf);
        list(&listing, adds_to_summary);
        list(&listing, shows_declared);
        list(&listing, is_overlay);
    } else {
        list(&listing, is_main_figure);
        listing.listed = CLAMP(listing.listed, 1, MAX_LISTED);
    }

    for (guint i = 0; i < requests->len; i++) {
        PlotAsk *ask = requests->pdata[i];
        ask->unlisted = i >= listing.listed;
        ask->listed_if_map = i > 0 && ask->make == plot_overlay;
    }
}
