/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/more_runs.h"

#include <math.h>

#include "experiment/affordable.h"
#include "report/format/layout.h"
#include "report/stored/validity.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"

#define TAIL_SHARE 0.99

/* True if no other variant delivers more, or if the variant is the fastest of those that reach nearly all receivers. */
static bool is_leader(const Samples *samples, RowId row)
{
    const char *ratio = headline_metric(samples), *latency = headline_latency(samples);
    double own_ratio = samples_value(samples, row, ratio);
    double own_latency = samples_value(samples, row, latency);

    bool leads_delivery = true, leads_tail = own_ratio >= TAIL_SHARE;
    for (guint other = 0; other < samples->variants->len; other++) {
        double other_ratio = samples_value(samples, (RowId){ other, row.point }, ratio);
        if (other_ratio > own_ratio)
            leads_delivery = false;
        if (other_ratio >= TAIL_SHARE && samples_value(samples, (RowId){ other, row.point }, latency) < own_latency)
            leads_tail = false;
    }
    return leads_delivery || leads_tail;
}

void more_runs_ask(Samples *samples, RowId row, bool lacks_runs, double runs)
{
    Validity *validity = (Validity *)validity_of(samples, row);
    validity->is_relied_on = true;
    validity->is_doubted |= lacks_runs;
    if (lacks_runs && isfinite(runs))
        validity->runs_for_proof = fmax(validity->runs_for_proof, runs);
}

bool outage_matters(const Samples *samples, RowId row)
{
    const Validity *validity = validity_of(samples, row);
    return validity->runs_needed > 0 && (validity->is_relied_on || is_leader(samples, row));
}

double outage_runs_needed(const Samples *samples)
{
    double needed = 0;
    FOR_ROWS (row, samples)
        if (outage_matters(samples, row))
            needed = fmax(needed, validity_of(samples, row)->runs_needed);
    return needed;
}

bool goals_lack_runs(const Samples *samples)
{
    FOR_ROWS (row, samples)
        if (validity_of(samples, row)->is_doubted)
            return true;
    return false;
}

static bool auto_adds_runs(const Samples *samples, uint64_t most)
{
    if (samples_have_sockets(samples) || settings_of_experiment(samples, "first-replication"))
        return false;
    return MIN(affordable_estimate(samples->db, row_count(samples)), most) > samples->replications;
}

char *more_runs_request(const Samples *samples, double needed)
{
    uint64_t most = REPLICATIONS_MAX_DEFAULT;
    const char *written_most = settings_of_experiment(samples, "replications-max");
    if ((!written_most || parse_count(written_most, &most, NULL)) && auto_adds_runs(samples, most))
        return g_strdup("use --replications auto");

    needed = fmax(needed, outage_runs_needed(samples));
    FOR_ROWS (row, samples)
        needed = fmax(needed, validity_of(samples, row)->runs_for_proof);

    if (needed > most && samples_have_precision(samples))
        return g_strdup_printf("use --replications %.0f --set scenario.replications-max=%.0f", needed, needed);
    return needed > 0 ? g_strdup_printf("use --replications %.0f", needed) : g_strdup("use more replications");
}

char *more_runs_advice(const Samples *samples, double needed)
{
    g_autofree char *request = more_runs_request(samples, needed);
    GString *advice = g_string_new(request);
    g_string_replace(advice, "--replications ", "--replications" NO_BREAK, 1);
    g_string_replace(advice, " --set ", NO_BREAK "--set" NO_BREAK, 1);
    return g_string_free(g_string_append_c(g_string_prepend(advice, "; "), '.'), FALSE);
}
