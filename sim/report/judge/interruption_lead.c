/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/interruption_lead.h"

#include <math.h>

#include "metric/final_loss.h"
#include "report/judge/comparison.h"
#include "report/stored/absence.h"
#include "report/stored/failure_periods.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/interval/interruption_interval.h"
#include "report/stored/latencies.h"
#include "report/stored/row_facts.h"

static bool is_growing(const Samples *samples, RowId row)
{
    return samples_named(samples, row.variant, row.point, HEADLINE_INTERRUPTION).cut;
}

/* The results must have the metric. */
static Difference difference_in(const Samples *samples, RowPair rows, const char *metric)
{
    return row_pair_difference(samples, DIFFERENCE_OF_MEANS, rows, (guint)samples_find(samples->metrics, metric));
}

/* ---- streams ---- */

/* Returns how much later the winner's failure begins, in seconds.  Drawn times differ anyway, so they do not count. */
static double failure_delay(const Samples *samples, const RowFacts *winner, const RowFacts *rival)
{
    static const char *const start[] = { "at", NULL };
    double delay = winner->during.first - rival->during.first;
    return fabs(delay) > 0 && failure_periods_differ_by(samples, start) ? delay : 0;
}

bool lead_has_shorter_stream(const Samples *samples, RowId winner, RowId rival)
{
    if (!is_growing(samples, winner))
        return false;

    const RowFacts *own = row_facts(samples, winner.variant, winner.point);
    const RowFacts *other = row_facts(samples, rival.variant, rival.point);
    double shortfall = other->stream.last - own->stream.last + failure_delay(samples, own, other);

    /* The last publication stands for the time until the next one would be due. */
    const double almost_one = 1 - 1e-6;
    return shortfall > almost_one * row_publication_interval(samples, winner);
}

/* ---- limits of lateness ---- */

static bool lacks_source(const Samples *samples, RowId row)
{
    return g_strcmp0(absence_reason(samples, row.variant, row.point, HEADLINE_OF_FAILURE), ABSENCE_SOURCE) == 0;
}

static bool delivers_more(const Samples *samples, RowId winner, RowId rival, SimTime limit)
{
    if (lacks_source(samples, rival))
        return !lacks_source(samples, winner);

    /* The results of 1.4.0 have only the latencies of all publications. */
    const char *ratio = latencies_are_stored(samples, HEADLINE_OF_FAILURE) ? HEADLINE_OF_FAILURE : "delivery_ratio";
    if (!latencies_are_stored(samples, ratio))
        return false;

    RowPair rows = { .other = winner, .base = rival };
    Finding finding = finding_of_difference(samples, rows, ratio, latencies_difference(samples, ratio, rows, limit));
    return finding.paired.difference.value > 0 && (finding.exact || finding_kind(&finding) == FINDING_DIFFERENT);
}

/* A deadline that the user has written is not questioned. */
bool lead_has_lenient_limit(const Samples *samples, RowId winner, RowId rival)
{
    if (row_deadline(samples, winner) != SIM_NEVER || !headline_has(samples, INTERRUPTION_LIMIT))
        return false;

    Difference limits = difference_in(samples, (RowPair){ .other = winner, .base = rival }, INTERRUPTION_LIMIT);
    if (!(1e6 * limits.paired.difference.value > 0.5)) /* less than a nanosecond is a rounding error */
        return false;

    SimTime limit = llround(1e6 * limits.other.value);
    SimTime deadline = row_deadline(samples, rival);
    return !delivers_more(samples, winner, rival, MIN(limit, deadline));
}

/* ---- final losses ---- */

static bool has_final_losses(const Samples *samples, RowId row)
{
    FinalLosses losses = final_losses_of_row(samples, row);
    return losses.recorded == losses.runs;
}

bool lead_is_shrinking(const Samples *samples, RowId winner, RowId rival)
{
    if (!is_growing(samples, winner))
        return false;
    if (!has_final_losses(samples, winner) || !has_final_losses(samples, rival))
        return true;

    Difference losses = difference_in(samples, (RowPair){ .other = winner, .base = rival }, INTERRUPTION_FINAL_LOSS);
    return loss_exceeds(losses.paired.difference.value, 0);
}
