/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/interval/risks.h"

#include <math.h>

static void mean_add(double *mean, double value, double count)
{
    *mean += (value - *mean) / count;
}

void risks_add(Risks *risks, const RiskRow *row)
{
    risks->rows++;
    risks->source_was_hit |= row->source_loss == 0;
    risks->source_loss = fmax(risks->source_loss, row->source_loss);
    if (row->behind >= 0) {
        risks->shapes++;
        mean_add(&risks->behind, row->behind, risks->shapes);
    }
    if (!row->tries)
        return;

    risks->runs++;
    mean_add(&risks->cut_off, row->cut_off, risks->runs);
    mean_add(&risks->cuts, row->cut_off * (double)row->tries, risks->runs);
    mean_add(&risks->tries, (double)row->tries, risks->runs);
    if (isnan(row->second))
        return;

    risks->trees++;
    mean_add(&risks->second, row->second, risks->trees);
    mean_add(&risks->third, row->third, risks->trees);
}

RareFailure risks_rare_failure(const Risks *risks)
{
    if (!risks_see_tree(risks))
        return (RareFailure){ .rate = risks->cuts, .loss = risks->cut_off };
    if (!(risks->third > 0))
        return (RareFailure){ 0 };

    return (RareFailure){ .rate = pow(risks->second, 3) / (risks->third * risks->third),
                          .loss = risks->second * risks->second / risks->third };
}

double runs_to_sample(RareFailure failure, const Estimate *reached)
{
    const double wanted_events = 10;
    if (reached->count < 2 || !(failure.rate > 0) || unsampled_loss(failure, (double)reached->count) == 0)
        return 0;

    /* Round up to one significant digit. */
    double runs = wanted_events / failure.rate;
    double unit = pow(10, floor(log10(runs)));
    return ceil(runs / unit - 1e-9) * unit;
}

bool loss_is_negligible(double loss, const Estimate *reached)
{
    const double negligible_loss = 0.001;
    return loss < fmax(negligible_loss, (reached->value - reached->low) / 4);
}

/* A source that is cut off loses only what would have been delivered. */
double risks_possible_loss(const Risks *risks, const Estimate *reached)
{
    return risks_rare_failure(risks).loss * (risks_see_tree(risks) ? 1 : reached->value);
}

double risks_runs_needed(const Risks *risks, const Estimate *reached)
{
    if (!risks_see_tree(risks) && loss_is_negligible(risks_possible_loss(risks, reached), reached))
        return 0;
    return runs_to_sample(risks_rare_failure(risks), reached);
}
