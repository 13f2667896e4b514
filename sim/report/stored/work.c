/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/work.h"

#include <string.h>

#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/model_use.h"

#define EARLIER_TIME "completion_mean_ms" /* takes the place of WORK_TIME in results before 1.1.0 */

/* Returns the runs of a row that have a built-in metric, and sets *count. */
static const Sample *runs_with(const Samples *samples, guint variant, guint point, const char *metric, guint *count)
{
    int index = measure_is_built_in(metric) ? samples_find(samples->metrics, metric) : -1;
    *count = 0;
    return index < 0 ? NULL : samples_of(samples, variant, point, (guint)index, count);
}

static bool row_has(const Samples *samples, guint variant, guint point, const char *metric)
{
    guint count;
    (void)runs_with(samples, variant, point, metric, &count);
    return count > 0;
}

static bool some_row_has_only(const Samples *samples, const char *ratio, const char *other)
{
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            if (row_has(samples, v, p, ratio) && !row_has(samples, v, p, other))
                return true;
    return false;
}

bool work_is_measured(const Samples *samples)
{
    bool has_completed = headline_has(samples, WORK_COMPLETED);
    if (!measure_is_built_in(WORK_TIME))
        return has_completed && measure_is_built_in(EARLIER_TIME);

    /* WORK_TIME describes WORK_RECEIVED only where the built-in WORK_COMPLETED has no value. */
    return has_completed || (headline_has(samples, WORK_RECEIVED) && measure_is_built_in(WORK_COMPLETED));
}

bool work_predates_plan(const Samples *samples)
{
    return headline_has(samples, EARLIER_TIME) && samples_find(samples->metrics, WORK_TIME) < 0;
}

const char *const *work_metrics(const Samples *samples)
{
    static const char *const present[] = { WORK_COMPLETED, WORK_RATE, WORK_TIME, NULL };
    static const char *const earlier[] = { WORK_COMPLETED, EARLIER_TIME, NULL };
    static const char *const completed[] = { WORK_COMPLETED, WORK_TIME, NULL };
    static const char *const received[] = { WORK_RECEIVED, WORK_TIME, NULL };
    static const char *const both[] = { WORK_COMPLETED, WORK_RECEIVED, WORK_TIME, NULL };

    if (work_predates_plan(samples) || !measure_is_built_in(WORK_TIME))
        return earlier;
    if (!some_row_has_only(samples, WORK_RECEIVED, WORK_COMPLETED))
        return headline_has(samples, WORK_RATE) ? present : completed;
    return some_row_has_only(samples, WORK_COMPLETED, WORK_RECEIVED) ? both : received;
}

bool work_lacks_ratio(const Samples *samples, guint variant, guint point, const char *metric)
{
    return work_is_measured(samples) && g_strv_contains(work_metrics(samples), metric) &&
           !row_has(samples, variant, point, WORK_COMPLETED) && !row_has(samples, variant, point, WORK_RECEIVED);
}

/* ---- counts ---- */

typedef struct {
    double done, planned; /* means over the runs; both are 0 if the row has no ratio */
} Counts;

static Counts counts_of(const Samples *samples, guint variant, guint point, const char *ratio)
{
    guint count;
    const Sample *runs = runs_with(samples, variant, point, ratio, &count);

    Counts counts = { 0 };
    for (guint i = 0; i < count; i++) {
        counts.done += runs[i].numerator;
        counts.planned += runs[i].denominator;
    }
    return count ? (Counts){ counts.done / count, counts.planned / count } : counts;
}

double work_planned(const Samples *samples, guint variant, guint point, const char *sender)
{
    if (account_is_recorded(samples))
        return account_count(samples, variant, point, ACCOUNT_PLANNED, sender);

    double planned = counts_of(samples, variant, point, account_metric(WORK_COMPLETED, sender)).planned;
    return planned > 0 ? planned : counts_of(samples, variant, point, account_metric(WORK_RECEIVED, sender)).planned;
}

bool work_plans_differ(const Samples *samples, const char *ratio)
{
    g_autofree char *base = measure_base(ratio);
    if (!g_str_equal(base, WORK_COMPLETED) && !g_str_equal(base, WORK_RECEIVED))
        return false;

    g_autofree char *first = NULL;
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        Counts counts = counts_of(samples, i / samples->points->len, i % samples->points->len, ratio);
        if (!(counts.planned > 0))
            continue;

        g_autofree char *planned = measure_count(counts.planned);
        if (!first)
            first = g_steal_pointer(&planned);
        else if (strcmp(first, planned) != 0)
            return true;
    }
    return false;
}

char *work_counts(const Samples *samples, guint variant, guint point, const char *ratio)
{
    Counts counts = counts_of(samples, variant, point, ratio);
    if (!(counts.planned > 0))
        return NULL;

    g_autofree char *done = measure_count(counts.done);
    g_autofree char *planned = measure_count(counts.planned);
    return g_strdup_printf("%s of %s", done, planned);
}

typedef struct {
    int planned, completed, rate; /* indices of metrics; -1: not measured */
} RateMetrics;

typedef struct {
    double planned, completed, rate;
} Throughput;

static RateMetrics rate_metrics(const Samples *samples, const char *sender)
{
    return (RateMetrics){ samples_find(samples->metrics, account_metric(ACCOUNT_PLANNED, sender)),
                          samples_find(samples->metrics, account_metric(ACCOUNT_COMPLETED, sender)),
                          samples_find(samples->metrics, account_metric(WORK_RATE, sender)) };
}

/* All members are 0 if the row has no rate. */
static Throughput throughput_of(const Samples *samples, guint variant, guint point, RateMetrics metrics)
{
    if (metrics.planned < 0 || metrics.completed < 0 || metrics.rate < 0 ||
        !samples_mean(samples, variant, point, (guint)metrics.rate).count)
        return (Throughput){ 0 };

    return (Throughput){ samples_mean(samples, variant, point, (guint)metrics.planned).value,
                         samples_mean(samples, variant, point, (guint)metrics.completed).value,
                         samples_mean(samples, variant, point, (guint)metrics.rate).value };
}

static bool clearly_exceeds(double value, double other)
{
    const double margin = 1.01;
    return value > other * margin;
}

bool work_rate_misleads(const Samples *samples, guint variant, guint point, const char *rate)
{
    g_autofree char *sender = measure_object(rate);
    RateMetrics of_sender = rate_metrics(samples, sender), of_run = rate_metrics(samples, NULL);
    Throughput own = throughput_of(samples, variant, point, of_sender);
    if (!clearly_exceeds(own.planned, own.completed))
        return false;

    const Ini *settings = settings_of(samples, variant, point);
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++) {
            Throughput other = throughput_of(samples, v, p, of_sender);
            if (other.planned == 0)
                other = throughput_of(samples, v, p, of_run); /* that variant has other senders */

            if (!clearly_exceeds(other.planned, own.planned) && clearly_exceeds(other.completed, own.completed) &&
                clearly_exceeds(own.rate, other.rate) &&
                !model_paces_differ(samples, settings, settings_of(samples, v, p), sender))
                return true;
        }
    return false;
}
