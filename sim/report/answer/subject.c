/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The subject of the answer is what the scenario cares about.
 *
 * It is the metrics of `answer`, of the goals or of the first plot.  A plot over time puts the interruption and the
 * longest gap first, if a failure begins in mid-stream.  If the share changes by less than a point over a sweep, the
 * subject is the last time that all rows reach, or else a column that changes.
 *
 * The table has a column for each subject, and for the duplicates of calls and messages if the rows differ in them.
 * A percentile replaces the time to the same share.  Differences that are all 0 get no column.  For one of two
 * senders, and in results without a histogram, the table has the time of `run` in place of the times to 50 and 99 %. */
#include "report/answer/answer.h"
#include "report/answer/quote.h"
#include "report/goal/goals.h"
#include "report/stored/headline.h"
#include "report/stored/look_up.h"
#include "scenario/look.h"
#include "scenario/quantity.h"

enum { MAX_PLOTTED = 4 }; /* a name can stand for a metric of each of many sections */

static void add_recovery(const Samples *samples, GArray *found)
{
    static const char *const measures[] = { HEADLINE_INTERRUPTION, HEADLINE_GAP };
    for (size_t i = 0; i < G_N_ELEMENTS(measures); i++)
        if (headline_has(samples, measures[i]))
            (void)look_up_stored(samples, measures[i], found);
}

/* A plot of values over the nodes, such as their load, asks for the largest. */
static void add_plotted(const Samples *samples, GArray *found)
{
    const char *x = study_plot_value(samples, "x");
    const char *y = study_plot_value(samples, "y");
    g_auto(GStrv) names = look_metrics(y ? y : "", &(bool){ false });
    if (g_strcmp0(x, "time") == 0)
        add_recovery(samples, found);

    /* The measures of recovery sum up a curve of the delivery ratio. */
    bool has_recovery = found->len > 0;
    for (char **name = names; *name; name++) {
        if (!g_str_equal(*name, "delivery_ratio"))
            (void)look_up_stored(samples, *name, found);
        else if (!has_recovery)
            (void)look_up_stored(samples, headline_metric(samples), found);
    }

    g_autofree char *argument = NULL;
    g_autofree char *function = x ? parse_call(x, &argument) : NULL;
    const Quantity *quantity = function ? quantity_find(argument) : NULL;
    if (quantity && quantity->most && quantity->per == PER_NODE)
        (void)look_up_stored(samples, quantity->most, found);
    g_array_set_size(found, MIN(found->len, MAX_PLOTTED));
}

GArray *subject_metrics(const Samples *samples, const Goals *goals)
{
    GArray *found = choice_answer(samples);
    if (found->len)
        return found;

    for (guint i = 0; goals && i < goals->shown->len; i++)
        if (goal_shown(goals, i)->is_criterion)
            (void)look_up_stored(samples, goal_shown(goals, i)->expect->metric, found);
    if (!found->len)
        add_plotted(samples, found);
    return found;
}
