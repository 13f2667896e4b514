/* SPDX-License-Identifier: GPL-3.0-or-later */
/* If the runs have measured the damage, the unseen event costs at most twice the distance from the mean to the worst
 * run.  This bound does not apply if one of these holds:
 *
 * - All runs have the same ratio.  A limit on a percentile is exempt if the protocol recovers, and the runs have
 *   four repairs or, without failures, four losses.
 * - The failures have hit fewer than four runs, and not all runs.
 * - Random crashes hit a tree, and the runs may lack the rare crash of a large relay.
 * - One draw can harm a whole run, as with a crash without repair, bursts of loss, `classes` or a plug-in. */
#include "report/interval/delivery_interval.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_randist.h>
#include <math.h>

#include "core/declared.h"
#include "report/format/measure.h"

bool is_delivery_ratio(const char *metric)
{
    const MetricName *declared = measure_find(metric);
    return declared && metric_is(declared, METRIC_OF_RECEIVERS);
}

/* The share of its deliveries that one run misses. */
typedef struct {
    double mean, variance;
    double event; /* the share that the unseen event costs */
} MissedShare;

static double receivers_hit(const Risks *risks)
{
    return 2 * risks->shapes > risks->rows ? 1 + risks->behind : 1;
}

/* Returns the share of a run's deliveries that are lost with one copy, or with one receiver. */
static double local_event(const Exposure *exposure, double per_run, double receivers)
{
    const Risks *risks = &exposure->risks;
    double hit = receivers_hit(risks);

    /* A failure, a slow link or a loss with lasting effects costs a receiver in all publications. */
    if (exposure->has_failures || exposure->draw_decides_run)
        return hit / receivers;

    /* In a mesh, `behind` overlooks a bottleneck of several links. */
    if (risks->rows > 0 && exposure->may_have_bottleneck && !risks_see_tree(risks))
        return fmax(hit / per_run, 1 / receivers);
    return hit / per_run;
}

/* True if chance stops a noticeable share of the publications beside their source. */
static bool stops_publications(const Exposure *exposure, double missed)
{
    const Risks *risks = &exposure->risks;
    bool is_cut_off = risks->cut_off > RARELY_STOPPED;
    if (exposure->forwarding == FORWARDING_TO_FEW)
        return true;
    if (exposure->forwarding == FORWARDING_TO_SOME)
        return is_cut_off || risks_see_tree(risks);

    /* A publication stops if no neighbor of its source forwards it, which is as likely as at any receiver. */
    if (exposure->forwarding == FORWARDING_BY_CHANCE && missed > RARELY_STOPPED)
        return true;

    /* Crashed neighbors stop all publications or none; predicted_loss() allows for that. */
    return is_cut_off && (!exposure->has_failures || risks->cuts > risks->cut_off);
}

/* The cost of a repair is unknown until a run has needed one. */
static bool knows_cost_of_failures(const Exposure *exposure, double missed)
{
    return exposure->has_fixed_failures && (!exposure->repairs || missed > 0);
}

/* True if the crashes may have hit only minor nodes of a tree.  The misses of the runs then have other causes. */
static bool may_lack_relay(const Exposure *exposure, double runs)
{
    const Risks *risks = &exposure->risks;
    return exposure->may_hit_relay && risks_see_tree(risks) && unsampled_loss(risks_rare_failure(risks), runs) > 0;
}

/* Returns the share of a run's deliveries that the unseen event costs. */
static double unseen_event(const Exposure *exposure, double per_run, const Estimate *ratio)
{
    double missed = 1 - ratio->value;
    if (!(exposure->receivers > 0))
        return local_event(exposure, per_run, per_run);

    double receivers = fmin(exposure->receivers, per_run);
    double publication = receivers / per_run;
    double event = local_event(exposure, per_run, receivers);

    /* Timing can still let a fixed failure meet one more publication. */
    if (knows_cost_of_failures(exposure, missed))
        event = fmin(event, publication);

    /* If the runs show what the damage costs, assume one more run, twice as far below the mean as the worst. */
    bool shows_cost = !estimate_is_constant(ratio) || exposure->shows_recovery;
    if (exposure->is_sampled && shows_cost && !may_lack_relay(exposure, (double)ratio->count))
        event = fmin(event, fmax(2 * (ratio->value - ratio->least), receivers_hit(&exposure->risks) / per_run));
    return stops_publications(exposure, missed) ? fmax(event, publication * (1 - missed)) : event;
}

/* The table `risk` underrates this in a damaged mesh, which has as few duplicates as a tree.  But the source is cut off
 * as often as any receiver, and the runs have sampled many of those. */
RareFailure delivery_source_cut_off(const Estimate *ratio, double deliveries, const Exposure *exposure)
{
    double per_run = deliveries / (double)ratio->count;
    bool is_unseen = per_run > 0 && ratio->least > ratio->most / 2;
    double loss = is_unseen ? fmin(1 - ratio->value, exposure->cut_off_deliveries / per_run) : 0;

    /* If most receivers are cut off in every run, so is the source. */
    if (loss >= ratio->value)
        loss = 0;
    return (RareFailure){ .rate = loss * fmax(exposure->risks.tries, 1), .loss = loss };
}

static MissedShare missed_share(const Estimate *ratio, double deliveries, const Exposure *exposure)
{
    double per_run = deliveries / (double)ratio->count, mean = 1 - ratio->value;

    /* Equal runs do not make the variance smaller than that of independent misses, if there can be any. */
    bool has_only_outages =
        exposure->has_fixed_failures && exposure->forwarding == FORWARDING_CERTAIN && exposure->risks.rows == 0;
    double variance = fmax(ratio->variance, has_only_outages ? 0 : mean * (1 - mean) / per_run);

    return (MissedShare){ mean, variance, fmin(unseen_event(exposure, per_run, ratio), 1) };
}

/* Returns a quantile of the gamma distribution with scale 1: Wilson and Hilferty's formula, refined by Newton's method
 * within a bracket.  gsl_cdf_gamma_Pinv() aborts for some arguments. */
static double standard_gamma_quantile(double probability, double shape)
{
    enum { STEPS_MAX = 100 };
    const double large_shape = 1e4; /* from here on, the formula alone has seven correct digits */
    double x = shape * pow(fmax(1 - 1 / (9 * shape) + gsl_cdf_ugaussian_Pinv(probability) / sqrt(9 * shape), 0.1), 3);
    double low = 0, high = 2 * x + 10;

    for (int i = 0; i < STEPS_MAX && shape < large_shape; i++) {
        double excess = gsl_cdf_gamma_P(x, shape, 1) - probability;
        double step = excess / gsl_ran_gamma_pdf(x, shape, 1);
        if (fabs(step) < 1e-11 * x)
            break;

        if (excess > 0)
            high = x;
        else
            low = x;
        x -= step;
        if (!(x > low && x < high))
            x = (low + high) / 2;
    }
    return x;
}

static double gamma_quantile(double probability, double mean, double variance)
{
    /* Misses cannot be negative, so the shape is at least 1, apart from rounding and unequal runs that are pooled. */
    const double least_shape = 0.1;
    if (!(variance > 0 && mean > 0))
        return mean;
    return standard_gamma_quantile(probability, fmax(mean * mean / variance, least_shape)) * variance / mean;
}

/* Returns the mean loss by the rare failures that so few runs may not have sampled. */
static double predicted_loss(const Estimate *ratio, double deliveries, const Exposure *exposure)
{
    const Risks *risks = &exposure->risks;
    double runs = (double)ratio->count;
    double loss = unsampled_loss(risks_rare_failure(risks), runs);

    /* A protocol that repairs its tree loses far less than the prediction, and its runs show that. */
    if (risks_see_tree(risks))
        loss = fmin(loss, 1 - ratio->value);
    loss = fmax(loss, unsampled_loss(delivery_source_cut_off(ratio, deliveries, exposure), runs));

    RareFailure source_hit = { .rate = risks->source_loss, .loss = risks->source_loss };
    return loss + (risks->source_was_hit ? 0 : unsampled_loss(source_hit, runs));
}

Estimate delivery_interval(Estimate usual, double deliveries, const Exposure *exposure, double confidence)
{
    if (usual.count < 2 || !(deliveries > 0) || !(usual.value >= 0 && usual.value <= 1) || !isfinite(usual.variance))
        return usual;

    double runs = (double)usual.count;
    MissedShare missed = missed_share(&usual, deliveries, exposure);
    double weight = missed.event / runs;
    double least = gamma_quantile((1 - confidence) / 2, missed.mean, missed.variance / runs);
    double most = gamma_quantile((1 + confidence) / 2, missed.mean + weight, missed.variance / runs + weight * weight);
    most += predicted_loss(&usual, deliveries, exposure);

    usual.low = fmax(fmin(usual.low, 1 - most), 0);
    usual.high = fmax(usual.high, 1 - least);

    /* Without any delivery, the unseen event is a success. */
    if (usual.value == 0 && !exposure->loses_all)
        usual.high = fmin(gamma_quantile((1 + confidence) / 2, weight, weight * weight), 1);
    return usual;
}

/* The event is as large as a whole run, so further ones can only cost a share of what is left.  With this, runs without a
 * miss get exactly the limit of Clopper and Pearson. */
Estimate interval_with_lost_run(Estimate usual, double confidence)
{
    if (usual.count < 2 || !(usual.value > 0 && usual.value <= 1) || !isfinite(usual.variance))
        return usual;

    double runs = (double)usual.count;
    double missed = 1 - usual.value;
    double weight = usual.value / runs;
    double most = gamma_quantile((1 + confidence) / 2, missed + weight, usual.variance / runs + weight * weight);
    usual.low = fmin(usual.low, usual.value * exp((missed - most) / usual.value));
    return usual;
}

bool delivery_needs_interval(const char *metric, ExposedRatio ratio)
{
    const double one_point = 0.01;
    return is_delivery_ratio(metric) && ratio.exposure->has_random_damage &&
           ratio.estimate.high - ratio.estimate.low > one_point;
}

/* Returns how far the printed interval of a ratio reaches above or below its value; 0 unless its partner is constant. */
static double reach_of(const char *metric, ExposedRatio ratio, ExposedRatio partner, bool upwards)
{
    const Estimate *own = &ratio.estimate;
    bool is_printed = !estimate_is_constant(own) || delivery_needs_interval(metric, ratio);
    if (!is_printed || !estimate_is_constant(&partner.estimate))
        return 0;
    return upwards ? own->high - own->value : own->value - own->low;
}

Estimate delivery_difference(const char *metric, Estimate difference, ExposedRatio other, ExposedRatio base)
{
    if (!is_delivery_ratio(metric) || difference.count < 2 || difference.value == 0)
        return difference;

    bool is_positive = difference.value > 0;
    double gap = other.estimate.value - base.estimate.value;
    double reach = fmax(reach_of(metric, other, base, is_positive), reach_of(metric, base, other, !is_positive));
    if (reach > 0 && is_positive)
        difference.high = fmax(difference.high, gap + reach);
    else if (reach > 0)
        difference.low = fmin(difference.low, gap - reach);
    return difference;
}

char *delivery_support_text(const Estimate *ratio, double goal, double runs_needed)
{
    /* Two digits of the missed share, rounded up. */
    int places = (int)CLAMP(ceil(-log10(1 - ratio->low)) - 1, 0, 10);
    double unit = pow(10, places);
    g_autofree char *supported = digits_fixed(floor(100 * ratio->low * unit) / unit, places);
    g_autofree char *wanted = digits_format("%.10g", 100 * goal);

    g_autofree char *runs = measure_count((double)ratio->count), *needed = measure_count(runs_needed);
    if (runs_needed == 0)
        return g_strdup_printf("%s runs support %s %%, not %s %%", runs, supported, wanted);

    g_autofree char *need = isfinite(runs_needed) ? g_strconcat("at least ", needed, NULL) : g_strdup("many more");
    return g_strdup_printf("%s runs support %s %%; %s %% needs %s runs", runs, supported, wanted, need);
}
