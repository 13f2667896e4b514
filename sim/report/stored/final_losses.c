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

bool is_any_interruption(const char *metric)
{
    return measure_find(metric) == measure_find(HEADLINE_INTERRUPTION) && measure_is_built_in(HEADLINE_INTERRUPTION);
}

static double built_in_value(const RunsOfRow *run, const char *metric, const char *part)
{
    const char *name = measure_of_same_part(metric, part);
    return measure_is_built_in(metric) ? samples_named_at(run->samples, run->row, name, run->replication) : NAN;
}

/* `part` is the interruption, of all nodes or of a set. */
static void final_losses_add(FinalLosses *losses, const RunsOfRow *run, const char *part)
{
    if (isnan(built_in_value(run, HEADLINE_INTERRUPTION, part)))
        return;

    losses->runs++;
    losses->open += built_in_value(run, INTERRUPTION_OPEN, part) > 0;

    double loss = built_in_value(run, INTERRUPTION_FINAL_LOSS, part);
    double error = built_in_value(run, INTERRUPTION_FINAL_ERROR, part);
    if (isnan(loss) || isnan(error))
        return;

    losses->recorded++;
    losses->lasting += loss_exceeds(loss, LASTING_LOSS);
    losses->sum += loss;
    losses->squared_errors += error * error;
}

Unended unended_of_row(const Samples *samples, RowId row, const char *metric)
{
    Unended unended = { 0 };
    guint count;
    const Sample *runs = samples_of_named(samples, row, "events", &count); /* every run has this metric */

    for (guint i = 0; i < count; i++) {
        RunsOfRow run = { samples, row, runs[i].replication };
        unended.runs += time_lacks_end(metric, run);
        if (is_any_interruption(metric))
            final_losses_add(&unended.losses, &run, metric);
    }
    return unended;
}

FinalLosses final_losses_of_row(const Samples *samples, RowId row)
{
    return unended_of_row(samples, row, HEADLINE_INTERRUPTION).losses;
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
