/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_parts.h"

#include "core/strv.h"
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/query.h"
#include "report/stored/work.h"

#define CALLS_AT_SERVERS "rpc_line_mean"

/* False if failures begin and end only at time 0, or when all work is completed. */
static bool failure_meets_work(Samples *samples)
{
    g_autoptr(GPtrArray) states = account_states(samples);
    g_autoptr(sqlite3_stmt) row = query_new(
        samples,
        "SELECT 1 FROM (SELECT run AS id, min(time_s) AS first FROM event WHERE time_s > 0 GROUP BY run) WHERE ? OR "
        "EXISTS (SELECT 1 FROM series WHERE run = id AND name = ? AND time_s > first AND value > 0) LIMIT 1",
        "is", (gint64)(states->len > 1), WORK_RATE);
    return query_next(samples, row);
}

void plot_choice_completed(GPtrArray *requests, Samples *samples)
{
    g_auto(GStrv) series = plot_names(samples, "series");
    if (!plot_has(series, WORK_RATE) || !measure_is_built_in(WORK_RATE) || !account_occurs(samples, ACCOUNT_PLANNED) ||
        plot_is_requested(requests, PLOT_COMPLETED_OVER_TIME))
        return;

    PlotAsk *ask = plot_choice_add(requests, PLOT_COMPLETED_OVER_TIME, plot_time, WORK_RATE, "time");
    ask->optional = true;
    ask->unlisted = !failure_meets_work(samples);
}

int plot_series_values(Samples *samples, const char *series)
{
    g_autoptr(sqlite3_stmt) row =
        query_new(samples,
                  "SELECT max(n) FROM (SELECT count(DISTINCT value) AS n FROM series WHERE name = ? AND run IN "
                  "  (SELECT id FROM run WHERE replication = (SELECT min(replication) FROM run)) GROUP BY run)",
                  "s", series);
    return query_next(samples, row) ? sqlite3_column_int(row, 0) : 0;
}

void plot_choice_waiting_calls(GPtrArray *requests, Samples *samples, bool is_listed)
{
    bool has_line = plot_series_values(samples, CALLS_AT_SERVERS) > 1;
    int values = plot_series_values(samples, PLOT_OPEN_CALLS);
    if (!has_line && values < 2)
        return;

    PlotAsk *ask = plot_choice_add(requests, PLOT_WAITING_OVER_TIME, plot_time, PLOT_OPEN_CALLS, "time");
    ask->optional = true;
    ask->unlisted = !is_listed || (!has_line && values <= PLOT_STEADY_VALUES);
    if (!has_line)
        return;

    ask->y = PLOT_OPEN_CALLS ", " CALLS_AT_SERVERS;
    if (samples->variants->len > 1)
        ask->curves = "variant";
    else if (samples->keys->len == 1 && samples->points->len > 1)
        ask->curves = sweep_key(samples, 0)->key;
}

/* Returns the metric ACCOUNT_PROCESSED of each consumer that some row has. */
static GPtrArray *metrics_of_consumers(const Samples *samples)
{
    GPtrArray *metrics = g_ptr_array_new();
    FOR_ROWS (row, samples) {
        g_autoptr(GPtrArray) consumers = account_consumers(samples, row);
        for (guint i = 0; consumers->len > 1 && i < consumers->len; i++)
            intern_add_once(metrics, account_metric(ACCOUNT_PROCESSED, consumers->pdata[i]));
    }
    return metrics;
}

void plot_choice_subscribers(GPtrArray *requests, Samples *samples)
{
    static const char name[] = "subscribers";
    bool has_copies = headline_has(samples, ACCOUNT_UNWANTED);
    if (!has_copies || plot_is_requested(requests, name))
        return;

    g_autoptr(GPtrArray) metrics = metrics_of_consumers(samples);
    if (metrics->len < 2 || metrics->len > PLOT_MOST_CURVES)
        return;

    g_autofree char *list = strings_join(metrics, ", ", ", ");
    int key = samples->points->len > 1 ? plot_default_x(samples, &(PlotAsk){ 0 }) : -1;
    PlotAsk *ask = key < 0 ? plot_choice_add(requests, name, plot_sections, ACCOUNT_PROCESSED, "variant")
                           : plot_choice_add(requests, name, plot_sweep, list, sweep_key(samples, (guint)key)->key);
    ask->y_axis.label = key < 0 ? NULL : "messages processed";
    ask->optional = true;
}
