/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/late_copies.h"

#include "core/metric_text.h"
#include "report/format/measure.h"
#include "report/stored/settings.h"
#include "report/stored/vintage.h"
#include "scenario/own/time_metrics.h"

SimTime row_deadline(const Samples *samples, RowId row)
{
    const char *text = settings_value(settings_of(samples, row), "scenario", "deadline");
    SimTime deadline;
    return text && parse_duration(text, &deadline, NULL) ? deadline : SIM_NEVER;
}

const char *ratio_with_late(const Samples *samples, const char *ratio)
{
    const char *base = metric_text(measure_find(ratio), METRIC_WITH_LATE);
    const char *name = base && *base && measure_is_built_in(base) ? measure_of_same_part(base, ratio) : NULL;
    return name && samples_find(samples->metrics, name) >= 0 ? name : ratio;
}

bool counts_late_copies(const char *ratio)
{
    return time_metric_find(ratio) || g_strcmp0(metric_text(measure_find(ratio), METRIC_WITH_LATE), "") == 0;
}

void late_copies_complete(Samples *samples)
{
    for (guint m = 0; samples_find(samples->metrics, "late_ratio") >= 0 && m < samples->metrics->len; m++) {
        const char *ratio = samples_metric(samples, m), *name = ratio_with_late(samples, ratio);
        if (name == ratio)
            continue;

        FOR_ROWS (row, samples) {
            g_autoptr(GArray) runs = samples_runs(samples, row, ratio);
            if (row_deadline(samples, row) == SIM_NEVER)
                samples_add_values(samples, row, name, runs);
        }
    }
}

bool late_copies_are_omitted(const Samples *samples)
{
    FOR_ROWS (row, samples)
        if (row_deadline(samples, row) != SIM_NEVER && samples_value(samples, row, "delivery_ratio") < 1)
            return results_lack(samples, SINCE_LATE_COPIES);
    return false;
}
