/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says what ran.  A value that differs between rows becomes a range, or "varies". */
#include "report/summary/setup.h"

#include <string.h>

#include "report/layout.h"
#include "report/summary/setup_private.h"

/* The ranges of the fields of Timeline. */
typedef struct {
    Range runs, nodes, settle, duration, first_publication, last_publication;
    bool is_estimate;
} Extents;

static Extents extents_of(const Description *setup, const Timeline *timelines)
{
    Extents all = { RANGE_EMPTY, RANGE_EMPTY, RANGE_EMPTY, RANGE_EMPTY, RANGE_EMPTY, RANGE_EMPTY, false };
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        const Timeline *timeline = &timelines[row_index(setup->samples, row->variant, row->point)];
        range_add(&all.runs, timeline->runs);
        range_add(&all.nodes, timeline->nodes);
        range_add(&all.settle, timeline->settle);
        range_add(&all.duration, timeline->duration);
        range_add(&all.first_publication, timeline->first_publication);
        range_add(&all.last_publication, timeline->last_publication);
        all.is_estimate |= timeline->is_estimate;
    }
    return all;
}

static bool varies_between_runs(const Description *setup, const char *metric)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        Estimate values = samples_named(setup->samples, row->variant, row->point, metric);
        if (values.count && values.least < values.most)
            return true;
    }
    return false;
}

static void add_publications(Description *setup, const Extents *all)
{
    Range count = description_means(setup, "publications");
    if (!(count.max > 0))
        return;
    phrase_count(setup, "; ", count, "publication");
    if (varies_between_runs(setup, "publications"))
        g_string_append(setup->text, " on average");

    Range first = all->first_publication, last = all->last_publication;
    if (first.min == last.min && first.max == last.max) {
        phrase_range(setup, " at ", first, "s");
    } else {
        phrase_range(setup, " from ", first, "s");
        phrase_range(setup, all->is_estimate ? " to about " : " to ", last, "s");
    }
}

/* Each caption needs the timelines, so they are read only once. */
static const Timeline *cached_timelines(const Samples *samples)
{
    if (!samples->timelines)
        ((Samples *)samples)->timelines = timelines_read(samples);
    return samples->timelines;
}

static void add_course(Description *setup)
{
    Extents all = extents_of(setup, cached_timelines(setup->samples));
    phrase_count(setup, "; ", all.nodes, "node");
    if (all.settle.max > 0) {
        phrase_range(setup, ", settled for ", all.settle, "s");
        g_string_append(setup->text, " before time" NO_BREAK "0");
    }
    add_publications(setup, &all);
    phrase_key(setup, "; warm-up ", "scenario", "warmup");
    phrase_range(setup, ", on average ", description_means(setup, "warmup_s"), "s");
    phrase_key(setup, "; deadline ", "scenario", "deadline");
    phrase_key(setup, "; loss ", "network", "loss");
    setup_add_failures(setup);
    phrase_range(setup, "; run" NO_BREAK "length" NO_BREAK, all.duration, "s");
}

/* Removes the phrases from the description and returns them; NULL if there are none. */
static char *take_phrases(Description *setup)
{
    char *phrases = setup->text->len ? g_strdup(setup->text->str + strlen("; ")) : NULL;
    g_string_truncate(setup->text, 0);
    return phrases;
}

char *setup_text(const Samples *samples)
{
    g_auto(Description) setup = description_new(samples, NULL, NULL);
    add_course(&setup);
    return take_phrases(&setup);
}

char *setup_caption(const Samples *samples, const GArray *variants, const GArray *points)
{
    g_auto(Description) setup = description_new(samples, variants, points);
    add_course(&setup);
    g_autofree char *course = take_phrases(&setup);

    setup_add_model(&setup);
    g_autofree char *model = take_phrases(&setup);
    return model ? g_strdup_printf("Set-up: %s. Model: %s.", course, model) : g_strdup_printf("Set-up: %s.", course);
}

char *setup_runs(const Samples *samples, const Timeline *timelines)
{
    g_auto(Description) setup = description_new(samples, NULL, NULL);
    Range runs = setup.rows->len ? extents_of(&setup, timelines).runs : (Range){ 0, 0 };
    phrase_count(&setup, "", runs, "run");
    return g_strconcat(setup.text->str, " per row", NULL);
}
