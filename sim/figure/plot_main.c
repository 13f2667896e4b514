/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the main figure, which `plot` names first, and with which the results of a report begin. */
#include "figure/plot_messaging.h"
#include "report/answer/answer.h"
#include "report/stored/headline.h"
#include "report/stored/query.h"
#include "report/stored/work.h"

/* A figure over time explains these metrics better than a mark for each variant does. */
static const char *const explained_over_time[] = {
    "delivery_ratio",
    "delivery_ratio_at_send",
    "delivery_ratio_stayed",
    "delivery_ratio_all",
    HEADLINE_OF_FAILURE,
    HEADLINE_BEFORE,
    HEADLINE_DURING,
    HEADLINE_AFTER,
    HEADLINE_END,
    WORK_COMPLETED,
    WORK_RECEIVED,
    HEADLINE_INTERRUPTION,
    NULL,
};

static bool answer_needs_summary(Samples *samples)
{
    const char *first = choice_first_answer(samples);
    return first && !(measure_is_built_in(first) && g_strv_contains(explained_over_time, first));
}

/* Returns NULL if no figure has this name, or if it cannot be drawn. */
static PlotAsk *named(const GPtrArray *requests, const char *name)
{
    for (guint i = 0; i < requests->len; i++) {
        PlotAsk *ask = requests->pdata[i];
        if (ask->make && g_str_equal(ask->name, name))
            return ask;
    }
    return NULL;
}

/* Like named(), for a figure over time.  A [plot] section with the same curves stands in for a default figure. */
static PlotAsk *over_time(const GPtrArray *requests, const char *name)
{
    PlotAsk *usual = named(requests, name);
    if (!usual || usual->make != plot_time)
        return NULL;

    for (guint i = 0; !usual->x_is_written && i < requests->len; i++) {
        PlotAsk *own = requests->pdata[i];
        if (own->x_is_written && own->make == plot_time && g_str_equal(own->y, usual->y) && !own->variants &&
            !own->curves && !own->x_axis.range_key)
            return own;
    }
    return usual;
}

/* Without this, the rate over time has no level to fall from, as if a consumer empties its queue after the failure. */
static bool completes_before_failure(Samples *samples)
{
    g_autoptr(sqlite3_stmt) row = query_new(
        samples,
        "SELECT 1 FROM (SELECT run AS id, min(time_s) AS first FROM event WHERE time_s > 0 GROUP BY run) WHERE "
        "EXISTS (SELECT 1 FROM series WHERE run = id AND name = ? AND time_s <= first AND value > 0) LIMIT 1",
        "s", WORK_RATE);
    return query_next(samples, row);
}

/* Returns NULL unless a failure begins in mid-stream, and a figure shows its effect. */
static PlotAsk *course_of_failure(const GPtrArray *requests, Samples *samples)
{
    if (choice_of_models(samples)) {
        const PlotAsk *completed = named(requests, PLOT_COMPLETED_OVER_TIME);
        bool is_in_mid_stream = completed && !completed->unlisted && completes_before_failure(samples);
        return is_in_mid_stream ? over_time(requests, PLOT_COMPLETED_OVER_TIME) : NULL;
    }
    if (!headline_fails_in_mid_stream(samples))
        return NULL;

    PlotAsk *ratio = over_time(requests, "time");
    return ratio ? ratio : over_time(requests, "latency-over-time");
}

static PlotAsk *first_listed(const GPtrArray *requests)
{
    for (guint i = 0; i < requests->len; i++) {
        PlotAsk *ask = requests->pdata[i];
        if (ask->make && !ask->unlisted)
            return ask;
    }
    return NULL;
}

void plot_choice_main(GPtrArray *requests, Samples *samples)
{
    bool may_show_course = samples->points->len == 1 && !answer_needs_summary(samples);
    PlotAsk *course = may_show_course ? course_of_failure(requests, samples) : NULL;
    if (!course) {
        PlotAsk *summary = named(requests, "summary");
        PlotAsk *chosen = summary ? summary : first_listed(requests);
        if (chosen)
            chosen->rank = PLOT_MAIN;
        return;
    }

    PlotAsk *latency = over_time(requests, "latency-over-time");
    if (latency)
        latency->rank = PLOT_AFTER_MAIN;

    course->rank = PLOT_MAIN;
    if (course->width == 0)
        course->width = PLOT_TWO_COLUMNS;
}
