/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Estimates the costly failures per run from the table `risk`.
 *
 * The copies form a tree if the duplicates are fewer than half of the first copies.  `second` and `third` are then
 * the sums of the squares and cubes of the share of the nodes behind each node, times the chance that it fails.  A
 * run has second^3 / third^2 costly failures, each of which lowers the delivery ratio by second^2 / third.
 *
 * With redundant paths, `cut_off` is the chance that all copies of the source fail, and `tries` the number of
 * trials.  A run has cut_off * tries costly failures, and the loss is cut_off * delivery ratio.  They are ignored if
 * cut_off is below 0.1 %, or small relative to the interval.  So are losses that connections repair by
 * retransmission.
 *
 * `behind` is the mean number of nodes behind a relay of a tree, or behind a cut vertex of a mesh.
 * `tries` is 0 if a random crash, a loss or a missed deadline was possible, but no crash or loss happened.
 * `source_loss` is the mean loss by failures that may hit a source; 0 if one did.
 *
 * The estimate uses the paths of each run's last publication.  A costly failure lowers the delivery ratio by about
 * half a percentage point, could change the verdict of an [expect], or delays 1 % of the deliveries in a tree that
 * recovers its losses.  The runs are too few if together they can expect fewer than 4; enough for WANTED_EVENTS are
 * then suggested. */
#include "report/interval/validity.h"

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "failure/metric_names.h"
#include "report/interval/chance.h"
#include "report/stored/estimator.h"
#include "report/stored/lower_bound.h"
#include "report/stored/query.h"
#include "report/stored/row_facts.h"
#include "report/stored/settings.h"
#include "report/stored/sweep.h"
#include "scenario/ini.h"
#include "scenario/look.h"
#include "world/features/note_topics.h"

enum { WANTED_EVENTS = 10 }; /* costly failures that all runs of a setting can expect */

/* A smaller loss of the delivery ratio matters only to an [expect].  This is 0.5 points after rounding, because the
 * estimate for a tree is a lower bound. */
#define NOTICEABLE_LOSS 0.0045

static bool is_negligible(double loss, const Estimate *reached)
{
    const double negligible_loss = 0.001;
    return loss < fmax(negligible_loss, (reached->value - reached->low) / 4);
}

/* Returns how many costly failures one run can expect; infinity if none matters.  For a tree this is the number of
 * equal failures that would give the damage its skewness. */
static double events_per_run(const Risks *risks, const Estimate *reached)
{
    if (risks_see_tree(risks))
        return risks->third > 0 ? pow(risks->second, 3) / (risks->third * risks->third) : INFINITY;

    double lost = risks->cut_off * reached->value; /* a cut loses only what would have been delivered */
    return is_negligible(lost, reached) ? INFINITY : risks->cuts;
}

/* `events` is the number of costly failures per run. */
static double runs_to_sample(double events, const Estimate *reached)
{
    if (reached->count < 2 || !(events > 0) || (double)reached->count * events >= FEWEST_EVENTS)
        return 0;

    double runs = WANTED_EVENTS / events, unit = pow(10, floor(log10(runs)));
    return ceil(runs / unit - 1e-9) * unit;
}

double risks_runs_needed(const Risks *risks, const Estimate *reached)
{
    return runs_to_sample(events_per_run(risks, reached), reached);
}

double risks_possible_loss(const Risks *risks, const Estimate *reached)
{
    if (risks_see_tree(risks))
        return risks->third > 0 ? risks->second * risks->second / risks->third : 0;
    return risks->cut_off * reached->value;
}

/* The table of estimates depends on this file, so this file reads only the runs. */
static Estimate observed(const Samples *samples, guint variant, guint point, const char *metric)
{
    int index = samples_find(samples->metrics, metric);
    if (index < 0)
        return (Estimate){ .value = NAN, .low = NAN, .high = NAN };

    g_autoptr(GArray) runs = samples_runs(samples, variant, point, (guint)index);
    return runs_estimate(metric, runs, false, NULL, SAMPLES_CONFIDENCE);
}

/* False if a condition in the key `where` of an [expect] names another number than the sweep point has. */
static bool may_select_point(const Samples *samples, const char *where, guint point)
{
    g_auto(GStrv) conditions = parse_list(where ? where : "");
    for (char **condition = conditions; *condition; condition++) {
        g_auto(GStrv) sides = g_strsplit(*condition, "=", 2);
        int key = g_strv_length(sides) == 2 ? sweep_find(samples, g_strstrip(sides[0])) : -1;
        double number;
        Unit unit;
        if (key < 0 || !look_value(g_strstrip(sides[1]), &number, &unit))
            continue;
        if (fabs(sweep_value(samples, point, (guint)key)->value - number) > 1e-9 * fabs(number))
            return false;
    }
    return true;
}

/* True if an [expect] on a share of successes has a limit that a loss of this size would cross. */
static bool could_turn(const Samples *samples, const char *expect, guint variant, guint point, double loss)
{
    const Ini *file = settings_file(samples);
    const char *metric = settings_value(file, expect, "metric");
    const char *value = settings_value(file, expect, "value");
    const char *of = settings_value(file, expect, "of");
    if (!metric || !value || !metric_is(measure_find(metric), METRIC_OF_TRIALS))
        return false;
    if (of && strcmp(of, samples_variant(samples, variant)) != 0)
        return false;
    if (!may_select_point(samples, settings_value(file, expect, "where"), point))
        return false;

    double mean = observed(samples, variant, point, metric).value;
    g_auto(GStrv) limits = g_strsplit(value, "..", 2);
    for (char **text = limits; *text; text++) {
        double limit;
        Unit unit;
        if (look_value(g_strstrip(*text), &limit, &unit) && mean - loss < limit && limit <= mean)
            return true;
    }
    return false;
}

/* True if this drop in the delivery ratio is noticeable, or could change the verdict of an [expect]. */
static bool loss_matters(const Samples *samples, guint variant, guint point, double loss)
{
    if (loss >= NOTICEABLE_LOSS)
        return true;

    const GPtrArray *sections = settings_file(samples)->sections;
    for (guint i = 0; i < sections->len; i++) {
        const Section *section = sections->pdata[i];
        if (strcmp(section->kind, "expect") == 0 && could_turn(samples, section->title, variant, point, loss))
            return true;
    }
    return false;
}

/* True if the protocol seems to repair the losses of a tree, and one failure delays enough deliveries to move the p99
 * latency of its run. */
static bool delay_matters(const Samples *samples, guint variant, guint point, const Risks *risks)
{
    const double tail_share = 0.01;
    Estimate reached = observed(samples, variant, point, "delivery_ratio");
    bool repairs = observed(samples, variant, point, "control_messages").value > 0 &&
                   1 - reached.value < risks_possible_loss(risks, &reached);
    return repairs && risks_see_tree(risks) && risks->third >= tail_share * risks->second;
}

/* Returns the validity of the variant and sweep point in the first two columns of a row, or NULL. */
static Validity *validity_in_row(const Samples *samples, sqlite3_stmt *row, guint *variant, guint *point)
{
    int v = samples_find(samples->variants, query_text(row, 0)), p = samples_find(samples->points, query_text(row, 1));
    if (v < 0 || p < 0)
        return NULL;
    *variant = (guint)v;
    *point = (guint)p;
    return &samples->doubts[*variant * samples->points->len + *point];
}

typedef struct {
    const Samples *samples;
    guint variant, point;
} RowRuns;

static double row_mean(const void *runs, const char *metric)
{
    const RowRuns *row = runs;
    return observed(row->samples, row->variant, row->point, metric).value;
}

static void find_exposures(const Samples *samples)
{
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        guint variant = i / samples->points->len, point = i % samples->points->len;
        const Ini *setting = settings_of(samples, variant, point);
        Exposure *exposure = &samples->doubts[i].exposure;

        const RowFacts *facts = row_facts(samples, variant, point);
        RunEvidence runs = evidence_of_means(row_mean, &(RowRuns){ samples, variant, point });
        runs.count = facts->runs;
        runs.harmed = facts->recorded - facts->unharmed;
        runs.unharmed = facts->unharmed;
        *exposure = exposure_of_setting(setting, runs);
        exposure->is_deterministic = row_is_deterministic(samples, variant, point);
    }

    g_autoptr(sqlite3_stmt) row =
        query_of_runs(samples,
                      "SELECT variant, point, second, third, cut_off, tries, behind, source_loss FROM risk "
                      "JOIN run ON run.id = risk.run WHERE " QUERY_RUNS " ORDER BY run.id",
                      NULL);
    while (sql_next(row)) {
        guint variant, point;
        Validity *validity = validity_in_row(samples, row, &variant, &point);
        RiskRow risk = { query_number(row, 2), query_number(row, 3),
                         query_number(row, 4), (uint64_t)MAX(sqlite3_column_int64(row, 5), 0),
                         query_number(row, 6), query_number(row, 7) };
        if (validity)
            risks_add(&validity->exposure.risks, &risk);
    }
}

/* The rule for too few runs does not depend on the allowance for unseen events. */
static Estimate observed_delivery_ratio(const Samples *samples, guint variant, guint point)
{
    int metric = samples_find(samples->metrics, "delivery_ratio");
    if (metric < 0)
        return (Estimate){ .value = NAN, .low = NAN, .high = NAN };

    g_autoptr(GArray) runs = samples_runs(samples, variant, point, (guint)metric);
    Estimate reached = runs_estimate("delivery_ratio", runs, false, NULL, SAMPLES_CONFIDENCE);
    if (reached.low == 1)
        reached.low = statistics_without_miss(runs_trials("delivery_ratio", runs), SAMPLES_CONFIDENCE);
    return reached;
}

/* If the failure leaves no receiver in any run, no other draw can be worse. */
static bool loses_all_receivers(const RowFacts *facts)
{
    return facts->without_headline == facts->runs && facts->without_receiver_during > facts->skipped_during;
}

static void find_risks(const Samples *samples)
{
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        guint variant = i / samples->points->len, point = i % samples->points->len;
        Validity *validity = &samples->doubts[i];
        const Risks *risks = &validity->exposure.risks;
        if (risks->runs == 0 || loses_all_receivers(row_facts(samples, variant, point)))
            continue;

        Estimate reached = observed_delivery_ratio(samples, variant, point);
        double needed = risks_runs_needed(risks, &reached);
        if (needed > 0 && (loss_matters(samples, variant, point, risks_possible_loss(risks, &reached)) ||
                           delay_matters(samples, variant, point, risks)))
            validity->runs_needed = needed;
    }
}

/* Asks for enough runs to see the source of a mesh cut off. */
static void find_isolations(const Samples *samples)
{
    int metric = samples_find(samples->metrics, "delivery_ratio");
    for (guint i = 0; metric >= 0 && i < samples->variants->len * samples->points->len; i++) {
        guint variant = i / samples->points->len, point = i % samples->points->len;
        Validity *validity = &samples->doubts[i];
        if (validity->runs_needed > 0 || validity->exposure.cut_off_deliveries == 0)
            continue;

        g_autoptr(GArray) runs = samples_runs(samples, variant, point, (guint)metric);
        Estimate reached = observed_delivery_ratio(samples, variant, point);
        double events;
        double loss =
            delivery_isolation_loss(&reached, runs_trials("delivery_ratio", runs), &validity->exposure, &events);
        if (!is_negligible(loss, &reached) && loss_matters(samples, variant, point, loss))
            validity->runs_needed = runs_to_sample(events, &reached);
    }
}

static void find_remarks(const Samples *samples)
{
    g_autoptr(sqlite3_stmt) row = query_of_runs(samples,
                                                "SELECT variant, point, topic, count(DISTINCT run) FROM remark "
                                                "JOIN run ON run.id = remark.run WHERE " QUERY_RUNS " GROUP BY 1, 2, 3",
                                                NULL);
    while (sql_next(row)) {
        guint variant, point;
        Validity *validity = validity_in_row(samples, row, &variant, &point);
        if (!validity)
            continue;

        const char *topic = query_text(row, 2);
        validity->ended_early |= strcmp(topic, REMARK_END) == 0 || strcmp(topic, REMARK_END_OVERLOADED) == 0;
        validity->lacks_rounds |= strcmp(topic, REMARK_ROUNDS_LEFT) == 0 || strcmp(topic, REMARK_ENDLESS_ROUNDS) == 0;
        validity->restart_cuts_cost |= strcmp(topic, REMARK_RESTART_CUTS_COST) == 0;
        validity->load_unchecked |= g_str_has_prefix(topic, REMARK_UNCHECKED);

        if (2 * query_number(row, 3) <= (double)observed(samples, variant, point, "events").count)
            continue;
        validity->load_exceeds_briefly |= strcmp(topic, REMARK_UNCHECKED_EXCESS) == 0;
        validity->starts_with_crash |= strcmp(topic, REMARK_START) == 0;
        validity->starts_unformed |= strcmp(topic, REMARK_FORMING) == 0;
        validity->repairs_too_late |= strcmp(topic, REMARK_LATE_REPAIR) == 0;
    }
}

static bool has_crashes(const Samples *samples, guint variant, guint point)
{
    for (guint m = 0; m < samples->metrics->len; m++)
        if (failure_metric_counts_crashes(samples_metric(samples, m)) &&
            samples_mean(samples, variant, point, m).value > 0)
            return true;
    return false;
}

const Validity *validity_of(const Samples *samples, guint variant, guint point)
{
    static const Validity none = { 0 };
    if (variant >= samples->variants->len || point >= samples->points->len)
        return &none;

    if (!samples->doubts) {
        ((Samples *)samples)->doubts = g_new0(Validity, (size_t)samples->variants->len * samples->points->len);
        find_exposures(samples);
        find_risks(samples);
        find_isolations(samples);
        find_remarks(samples);
    }
    return &samples->doubts[variant * samples->points->len + point];
}

double validity_runs_needed(const Samples *samples)
{
    double needed = 0;
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            needed = fmax(needed, validity_of(samples, v, p)->runs_needed);
    return needed;
}

bool validity_has_failures(const Samples *samples)
{
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            if (validity_of(samples, v, p)->exposure.has_failures)
                return true;
    return false;
}

bool validity_lacks_crashes(const Samples *samples, guint variant, guint point)
{
    const Validity *validity = validity_of(samples, variant, point);
    const Risks *risks = &validity->exposure.risks;
    if (has_crashes(samples, variant, point))
        return validity->runs_needed > 0;

    /* A run without a failure has a row of risks only if chance has spared it. */
    return validity->exposure.has_failures && risks->rows > risks->runs && risks->source_loss == 0 &&
           !risks->source_was_hit;
}
