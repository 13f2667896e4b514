/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/interruption_interval.h"

#include <math.h>

#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/stored/validity.h"

enum { WORST_RUN_FACTOR = 2 };

static double publications_due(const Samples *samples, RowId row)
{
    return samples_value(samples, row, "publications") + samples_value(samples, row, "publications_skipped");
}

double row_publication_interval(const Samples *samples, RowId row)
{
    DueTimes stream = row_facts(samples, row)->stream;
    double due = publications_due(samples, row);
    return due > 1 ? fmax(stream.last - stream.first, 0) / (due - 1) : 0;
}

/* The mean number in the runs that were hit.  If chance has spared all runs, the ratio covers the whole stream. */
static double publications_at_risk(const Samples *samples, RowId row)
{
    const RowFacts *facts = row_facts(samples, row);
    if (facts->due_during > 0)
        return facts->due_during / fmax(facts->recorded - facts->unharmed - facts->without_phase, 1);
    return validity_lacks_crashes(samples, row) ? publications_due(samples, row) : 0;
}

double interruption_unseen_cost(const Samples *samples, RowId row, Estimate ratio)
{
    if (!measure_is_built_in(HEADLINE_OF_FAILURE) || !(ratio.low < ratio.value))
        return 0;

    double period_ms = 1e3 * publications_at_risk(samples, row) * row_publication_interval(samples, row);
    return (ratio.value - ratio.low) * period_ms;
}

Estimate interruption_interval(Estimate mean, double unseen_cost)
{
    double high = mean.value + unseen_cost;

    /* The ratio can allow for damage that lasts to the end, but these runs have shown that it passes. */
    if (!mean.cut && mean.most > 0)
        high = fmin(high, WORST_RUN_FACTOR * mean.most);

    if (high > mean.high)
        mean.high = high;
    return mean;
}
