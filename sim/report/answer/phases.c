/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>

/* Selects the mean delivery ratio of each run before, during and after its failure.  Leaves out runs in which less than
 * 10 % or more than 90 % of the time is before the first failure.  This excludes runs in which nodes fail all the time
 * (churn).  Also leaves out runs in which failures begin at different times after the start, because they have no
 * single "during". */
static const char query[] =
    "WITH section AS (SELECT run, min(time_s) AS start,"
    "   min(time_s) FILTER (WHERE kind IN ('down', 'cut', 'part')) AS first,"
    "   max(time_s) FILTER (WHERE kind NOT IN ('down', 'cut', 'part')) AS last FROM event"
    "   WHERE kind <> 'takeover' GROUP BY run, failure),"
    " span AS (SELECT run, min(first) AS first, max(last) FILTER (WHERE first IS NOT NULL) AS last FROM section"
    "   GROUP BY run HAVING count(DISTINCT nullif(start, 0)) <= 1),"
    " value AS (SELECT run, value,"
    "   CASE WHEN time_s <= first THEN 0 WHEN last IS NULL OR time_s > last THEN 2 ELSE 1 END AS phase"
    "   FROM series JOIN span USING (run) WHERE name = 'delivery_ratio' AND first IS NOT NULL),"
    " use AS (SELECT run FROM value GROUP BY run HAVING avg(phase = 0) BETWEEN 0.1 AND 0.9)"
    "SELECT run.id, variant, point, replication,"
    "   CASE phase WHEN 0 THEN '" PHASE_BEFORE "' WHEN 1 THEN '" PHASE_DURING "' ELSE '" PHASE_AFTER "' END,"
    "   avg(value), NULL, NULL FROM run JOIN value ON value.run = run.id"
    " WHERE status = 'done' AND replication BETWEEN ?1 AND ?2 AND (?3 = 0 OR run.id = ?3)"
    " AND run.id IN (SELECT run FROM use) GROUP BY run.id, phase ORDER BY run.id, phase";

/* True if the lowest and the highest delivery ratio of all variants and phases differ by at least 1 percentage
 * point. */
static bool makes_difference(const Samples *samples, guint first)
{
    double low, high, least = NAN, most = NAN;
    for (guint m = first; m < samples->metrics->len; m++) {
        samples_extremes(samples, m, &low, &high);
        least = fmin(least, low);
        most = fmax(most, high);
    }
    return most - least >= 0.01;
}

void phases_add(Samples *samples)
{
    guint first = samples->metrics->len;
    if (samples->points->len != 1 || samples_find(samples->metrics, "delivery_ratio") < 0) return;
    if (samples_add(samples, query) && makes_difference(samples, first)) return;
    g_ptr_array_set_size(samples->metrics, (gint)first);
}
