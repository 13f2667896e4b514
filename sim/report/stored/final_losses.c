/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/final_losses.h"

#include <math.h>

#include "metric/final_loss.h"
#include "report/stored/headline.h"

enum { ROW_ERRORS = 3 }; /* a mean final loss within so many standard errors counts as recovered */

bool is_interruption(const char *metric)
{
    return g_str_equal(metric, HEADLINE_INTERRUPTION) && measure_is_built_in(metric);
}

static double built_in_value(MetricLookup *value_of, const void *run, const char *metric)
{
    return measure_is_built_in(metric) ? value_of(run, metric) : NAN;
}

void final_losses_add(FinalLosses *losses, MetricLookup *value_of, const void *run)
{
    if (isnan(value_of(run, HEADLINE_INTERRUPTION)))
        return;

    losses->runs++;
    losses->open += built_in_value(value_of, run, INTERRUPTION_OPEN) > 0;

    double loss = built_in_value(value_of, run, INTERRUPTION_FINAL_LOSS);
    double error = built_in_value(value_of, run, INTERRUPTION_FINAL_ERROR);
    if (isnan(loss) || isnan(error))
        return;

    losses->recorded++;
    losses->lasting += loss_exceeds(loss, LASTING_LOSS);
    losses->sum += loss;
    losses->squared_errors += error * error;
}

FinalLosses final_losses_of_runs(const Samples *samples, RowId row, const GArray *runs)
{
    FinalLosses losses = { 0 };
    for (guint i = 0; i < runs->len; i++) {
        RunOfRow run = { samples, row, g_array_index(runs, Sample, i).replication };
        final_losses_add(&losses, metric_in_stored_run, &run);
    }
    return losses;
}

FinalLosses final_losses_of_row(const Samples *samples, RowId row)
{
    int metric = samples_find(samples->metrics, HEADLINE_INTERRUPTION);
    if (metric < 0)
        return (FinalLosses){ 0 };

    g_autoptr(GArray) runs = samples_runs(samples, row.variant, row.point, (guint)metric);
    return final_losses_of_runs(samples, row, runs);
}

bool final_losses_persist(FinalLosses losses)
{
    if (losses.recorded < losses.runs)
        return losses.open > 0;
    if (!losses.lasting)
        return false;

    /* The bound stops at the error of one run.  Otherwise, many runs would mark any slight shift of the level. */
    double error = sqrt(losses.squared_errors / losses.runs);
    return loss_exceeds(losses.sum / losses.runs, error * fmax(1, ROW_ERRORS / sqrt(losses.runs)));
}
