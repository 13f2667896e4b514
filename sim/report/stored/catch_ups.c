/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/catch_ups.h"

#include <string.h>

#include "report/stored/query.h"

#define INCLUDED_SINCE "1.1.0"

static bool has_earlier_runs(const Samples *samples)
{
    static const char sql[] = "SELECT DISTINCT ifnull(version, (SELECT value FROM meta WHERE key = 'version')) "
                              "FROM run LEFT JOIN origin ON origin.run = run.id WHERE " QUERY_RUNS;
    g_autoptr(sqlite3_stmt) row = query_of_runs(samples, sql, NULL);
    while (sql_next(row))
        if (strverscmp(query_text(row, 0), INCLUDED_SINCE) < 0)
            return true;
    return false;
}

/* The metric caught_up also counts members that were down at the publication, which the delivery ratio does not. */
static bool ratio_counts_catch_ups(const Samples *samples)
{
    int ratio = samples_find(samples->metrics, "delivery_ratio");
    int deliveries = samples_find(samples->metrics, "deliveries");
    int caught_up = samples_find(samples->metrics, "caught_up");
    if (ratio < 0 || deliveries < 0 || caught_up < 0)
        return false;

    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        guint v = i / samples->points->len, p = i % samples->points->len, count;
        const Sample *runs = samples_of(samples, v, p, (guint)ratio, &count);
        for (guint r = 0; r < count; r++) {
            double uninterrupted = samples_at(samples, v, p, (guint)deliveries, runs[r].replication) -
                                   samples_at(samples, v, p, (guint)caught_up, runs[r].replication);
            if (runs[r].numerator > uninterrupted)
                return true;
        }
    }
    return false;
}

bool catch_ups_are_omitted(const Samples *samples)
{
    return ratio_counts_catch_ups(samples) && has_earlier_runs(samples);
}
