/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/own/time_metrics.h"

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "core/units.h"
#include "metric/built_in.h"
#include "metric/window.h"
#include "scenario/metrics.h"

#define PERCENTILE "percentile"
#define WITHIN "within"

typedef struct {
    MetricName declared;
    char *argument; /* as written */
    double level;   /* NaN for within() */
    double limit;   /* ms; NaN for percentile() */
    bool is_bound;
} TimeMetric;

static bool read_argument(const char *function, const char *argument, TimeMetric *metric)
{
    if (g_strcmp0(function, PERCENTILE) == 0)
        return parse_quantity(argument, UNIT_SHARE, &metric->level, NULL) && metric->level > 0 && metric->level <= 1;

    SimTime limit;
    if (g_strcmp0(function, WITHIN) != 0 || !parse_duration(argument, &limit, NULL) || limit < 0)
        return false;

    metric->limit = (double)limit / SIM_MS;
    return true;
}

static void declare_text(TimeMetric *metric, MetricTextKind kind, const char *text)
{
    MetricText row = { metric->declared.name, kind, text };
    declared_add(DECLARED_METRIC_TEXT, &metric->declared, g_memdup2(&row, sizeof row));
}

static void set_label(TimeMetric *metric, bool is_of_work)
{
    const char *time = is_of_work ? "time per call or message" : "latency";
    const char *verb = is_of_work ? "completed" : "delivered";
    g_autofree char *label = isnan(metric->level)
                                 ? g_strdup_printf("%s within %s", verb, metric->argument)
                                 : g_strdup_printf("%s p%s", time, metric_text(&metric->declared, METRIC_PERCENTILE));
    metric->declared.label = g_intern_string(label);
}

static TimeMetric *time_metric_new(const char *name)
{
    g_autofree char *call = g_strndup(name, strcspn(name, "["));
    g_autofree char *argument = NULL;
    g_autofree char *function = parse_call(call, &argument);
    TimeMetric read = { .level = NAN, .limit = NAN };
    if (!read_argument(function, argument, &read))
        return NULL;

    TimeMetric *metric = g_memdup2(&read, sizeof read);
    metric->argument = g_steal_pointer(&argument);
    metric->declared.name = g_intern_string(call);
    if (isnan(metric->level)) {
        metric->declared.unit = "%";
        metric->declared.better = BETTER_HIGHER;
        metric->declared.help = "share of the expected deliveries, calls or messages that arrive in this time";
    } else {
        char percent[G_ASCII_DTOSTR_BUF_SIZE];
        metric->declared.unit = "ms";
        metric->declared.better = BETTER_LOWER;
        metric->declared.help = "this percentile of the latency, or of the time per call or message";
        g_ascii_formatd(percent, sizeof percent, "%.12g", 100 * metric->level);
        declare_text(metric, METRIC_PERCENTILE, g_intern_string(percent));
    }

    set_label(metric, false);
    return metric;
}

static TimeMetric *time_metric_of(const char *name)
{
    static GHashTable *known;
    if (!g_str_has_prefix(name, PERCENTILE) && !g_str_has_prefix(name, WITHIN))
        return NULL;
    if (!known)
        known = g_hash_table_new(g_str_hash, g_str_equal);

    TimeMetric *metric = g_hash_table_lookup(known, name);
    if (!metric && (metric = time_metric_new(name)))
        g_hash_table_insert(known, g_strdup(name), metric);
    return metric;
}

const MetricName *time_metric_find(const char *name)
{
    const TimeMetric *metric = time_metric_of(name);
    return metric ? &metric->declared : NULL;
}

/* The built-in metric that is most like it. */
static const char *closest_metric(const TimeMetric *metric, bool is_of_work)
{
    if (isnan(metric->level))
        return is_of_work ? "completed_ratio" : "delivery_ratio";
    if (metric->level >= 0.99)
        return is_of_work ? "completion_p99_ms" : "latency_p99_ms";
    return is_of_work ? "completion_p50_ms" : "latency_p50_ms";
}

void time_metric_bind(const char *name, bool is_of_work)
{
    TimeMetric *metric = time_metric_of(name);
    if (!metric || metric->is_bound)
        return;

    /* These come first, and so hide the words of that metric. */
    declare_text(metric, METRIC_HEADING, NULL);
    declare_text(metric, METRIC_FILE_NAME, NULL);
    declare_text(metric, METRIC_MISSES, NULL);
    declare_text(metric, METRIC_SUMMARY, NULL);

    declared_copy(&metric->declared, metric_find(closest_metric(metric, is_of_work)));
    set_label(metric, is_of_work);
    metric->is_bound = true;
}

double time_metric_limit(const char *name)
{
    const TimeMetric *metric = time_metric_of(name);
    return metric ? metric->limit : NAN;
}

double percentile_level(const MetricName *metric)
{
    const char *percent = metric_text(metric, METRIC_PERCENTILE);
    return percent ? g_ascii_strtod(percent, NULL) / 100 : NAN;
}

bool histogram_has_times(const char *name)
{
    static GHashTable *histograms;
    if (!histograms) {
        g_autoptr(GPtrArray) declared = metrics_declared(true);
        for (const MetricName *retired = retired_metrics; retired->name; retired++)
            g_ptr_array_add(declared, (gpointer)retired);

        histograms = g_hash_table_new(g_str_hash, g_str_equal);
        g_hash_table_add(histograms, (gpointer)HISTOGRAM_CURVE);
        g_hash_table_add(histograms, (gpointer)HISTOGRAM_CURVE_OF_STAYING);
        g_hash_table_add(histograms, (gpointer)HISTOGRAM_DEPARTURE);
        for (guint i = 0; i < declared->len; i++) {
            const char *histogram = metric_text(declared->pdata[i], METRIC_HISTOGRAM);
            if (histogram)
                g_hash_table_add(histograms, (gpointer)histogram);
        }
    }

    g_autofree char *base = g_strndup(name, strcspn(name, "["));
    return g_hash_table_contains(histograms, base);
}

const char *time_metric_hint(const char *word)
{
    if (time_metric_of(word))
        return strchr(word, '[') ? "; name a part that the runs have, such as [nodes.NAME] or [workload.NAME]" : NULL;
    if (g_str_has_prefix(word, PERCENTILE "("))
        return "; write a share above 0 and up to 100 %, as in " PERCENTILE "(99.9 %)";
    return g_str_has_prefix(word, WITHIN "(") ? "; write a time with its unit, as in " WITHIN "(500 ms)" : NULL;
}
