/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/released_order.h"

#include <math.h>
#include <string.h>

#include "core/units.h"
#include "registry.h"
#include "report/stored/failure_periods.h"
#include "report/stored/headline.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "scenario/columns.h"
#include "scenario/metrics.h"

#define RELEASE "1.1.0"
#define COMPLETED "completed_ratio"
#define RECEIVED "received_ratio"
#define TIME "due_to_done_mean_ms"
#define EARLIER_TIME "completion_mean_ms"

enum { MAX_KEY_METRICS = 12, LAST_RANK = 9 };

/* ---- the results, as that release saw them; a row is a variant at a sweep point ---- */

static Estimate mean_in(const Samples *samples, guint row, const char *metric)
{
    return samples_named(samples, row / samples->points->len, row % samples->points->len, metric);
}

static double value_in(const Samples *samples, guint row, const char *metric)
{
    return samples_value(samples, row / samples->points->len, row % samples->points->len, metric);
}

static bool has_built_in(const Samples *samples, guint row, const char *metric)
{
    return measure_is_built_in(metric) && mean_in(samples, row, metric).count;
}

/* Sockets had no ratio.  Nor had runs that copy messages, which are those that now count the unwanted ones. */
static bool had_completed(const Samples *samples, guint row)
{
    if (!has_built_in(samples, row, COMPLETED) || has_built_in(samples, row, "work_unwanted"))
        return false;

    return !has_built_in(samples, row, "work_planned") || value_in(samples, row, "producer_planned") > 0 ||
           value_in(samples, row, "rpc_planned") > 0;
}

static bool is_released(const char *metric)
{
    g_autofree char *base = measure_base(metric);
    return column_releases_compare(column_release(base), RELEASE) <= 0;
}

static bool is_ever_nonzero(const Samples *samples, const char *metric)
{
    for (guint row = 0; row < row_count(samples); row++) {
        Estimate mean = mean_in(samples, row, metric);
        if (mean.count && (mean.least != 0 || mean.most != 0))
            return true;
    }
    return false;
}

static bool is_messaging(const Samples *samples)
{
    if (samples_find(samples->metrics, "delivery_ratio") >= 0)
        return false;

    for (guint m = 0; m < samples->metrics->len; m++)
        if (metric_of_model(samples_metric(samples, m)) && is_released(samples_metric(samples, m)))
            return true;
    return false;
}

/* ---- lists of metrics ---- */

static bool contains(const GArray *chosen, guint metric)
{
    for (guint i = 0; i < chosen->len; i++)
        if (g_array_index(chosen, guint, i) == metric)
            return true;
    return false;
}

static void add_once(GArray *chosen, guint metric)
{
    if (!contains(chosen, metric))
        g_array_append_val(chosen, metric);
}

/* A metric without a total stands for those of its sections. */
static void add_named(const Samples *samples, const char *name, GArray *chosen)
{
    int total = samples_find(samples->metrics, name);
    if (total >= 0) {
        add_once(chosen, (guint)total);
        return;
    }

    g_autofree char *prefix = g_strconcat(name, "[", NULL);
    for (guint m = 0; m < samples->metrics->len; m++)
        if (g_str_has_prefix(samples_metric(samples, m), prefix))
            add_once(chosen, m);
}

static bool is_constant(const Samples *samples, guint metric)
{
    const double tolerance = 1e-9;
    double least, most;
    return row_count(samples) > 1 && samples_extremes(samples, metric, &least, &most) &&
           most - least <= tolerance * fabs(most);
}

static bool is_repetition(const Samples *samples, const char *one, const char *other)
{
    g_autofree char *label = measure_label(one);
    g_autofree char *other_label = measure_label(other);
    if (g_str_equal(label, other_label))
        return true;

    g_autofree char *base = measure_base(one);
    g_autofree char *other_base = measure_base(other);
    if (!g_str_has_suffix(base, other_base) && !g_str_has_suffix(other_base, base))
        return false;

    for (guint row = 0; row < row_count(samples); row++)
        if (mean_in(samples, row, one).count != mean_in(samples, row, other).count ||
            value_in(samples, row, one) != value_in(samples, row, other))
            return false;
    return true;
}

static void add_if_informative(const Samples *samples, guint metric, GArray *chosen)
{
    const char *name = samples_metric(samples, metric);
    if (!is_released(name) || samples_measures_machine(name) || (chosen->len && is_constant(samples, metric)))
        return;

    for (guint i = 0; i < chosen->len; i++)
        if (is_repetition(samples, name, samples_metric(samples, g_array_index(chosen, guint, i))))
            return;
    g_array_append_val(chosen, metric);
}

/* ---- messaging ---- */

/* Returns a bit for each model that the row has, or with `only_used`, through which it has sent something. */
static guint models_of_row(const Samples *samples, guint row, bool only_used)
{
    guint set = 0;
    for (guint i = 0; models[i]; i++) {
        if (!models[i]->books)
            continue;

        g_autofree char *published = g_strconcat(models[i]->books, "_published", NULL);
        bool is_present = mean_in(samples, row, published).count > 0;
        for (const MetricName *metric = models[i]->metrics; metric->name && !is_present; metric++)
            is_present = has_built_in(samples, row, metric->name) && is_released(metric->name);

        if (only_used ? value_in(samples, row, published) > 0 : is_present)
            set |= 1U << i;
    }
    return set;
}

static bool models_differ(const Samples *samples, bool only_used)
{
    guint earlier = 0;
    for (guint row = 0; row < row_count(samples); row++) {
        guint set = models_of_row(samples, row, only_used);
        if (set && earlier && set != earlier)
            return true;
        earlier |= set;
    }
    return false;
}

/* Each member says whether some row is like that. */
typedef struct {
    bool completed, only_completed, only_received;
    bool omits_work; /* it has sockets or calls that its ratio leaves out */
} WorkRatios;

static WorkRatios work_ratios(const Samples *samples)
{
    WorkRatios some = { 0 };
    for (guint row = 0; row < row_count(samples); row++) {
        bool completed = had_completed(samples, row);
        bool received = has_built_in(samples, row, RECEIVED);

        some.completed |= completed;
        some.only_completed |= completed && !received;
        some.only_received |= received && !completed;
        some.omits_work |= (completed || received) && value_in(samples, row, "socket_planned") > 0;
        some.omits_work |= received && !completed && value_in(samples, row, "rpc_planned") > 0;
    }
    return some;
}

static bool leads_with_work(const Samples *samples, WorkRatios some)
{
    bool is_measured = measure_is_built_in(TIME)
                           ? some.completed || (some.only_received && measure_is_built_in(COMPLETED))
                           : some.completed && measure_is_built_in(EARLIER_TIME);
    if (!is_measured || !is_messaging(samples))
        return false;

    if (settings_of_experiment(samples, "answer"))
        return models_differ(samples, false) || models_differ(samples, true);
    return !some.omits_work;
}

static void add_work(const Samples *samples, GArray *chosen)
{
    WorkRatios some = work_ratios(samples);
    if (!leads_with_work(samples, some))
        return;

    bool is_earlier =
        !measure_is_built_in(TIME) || (headline_has(samples, EARLIER_TIME) && samples_find(samples->metrics, TIME) < 0);
    if (is_earlier || !some.only_received || some.only_completed)
        add_named(samples, COMPLETED, chosen);
    if (!is_earlier && some.only_received)
        add_named(samples, RECEIVED, chosen);
    add_named(samples, is_earlier ? EARLIER_TIME : TIME, chosen);
}

static void add_connections(const Samples *samples, GArray *chosen)
{
    bool lacks_some = false;
    for (guint row = 0; row < row_count(samples); row++)
        lacks_some |= value_in(samples, row, "socket_completed") < value_in(samples, row, "socket_planned");

    if (lacks_some && measure_is_built_in("socket_planned")) {
        add_named(samples, "socket_completed", chosen);
        add_named(samples, "socket_planned", chosen);
    }
}

static bool time_varies(const Samples *samples, int metric)
{
    const double min_spread = 0.02;
    double least, most;
    return metric >= 0 && samples_extremes(samples, (guint)metric, &least, &most) && most > least &&
           most - least >= min_spread * most;
}

static void add_wait(const Samples *samples, GArray *chosen)
{
    const double max_loss = 0.01;
    int wait = samples_find(samples->metrics, "queue_wait_mean_ms");
    int latency = samples_find(samples->metrics, "consumer_latency_mean_ms");
    if (samples->points->len < 2 || !time_varies(samples, wait))
        return;

    for (guint row = 0; row < row_count(samples); row++) {
        double sent = value_in(samples, row, "producer_sent");
        if (fabs(value_in(samples, row, "consumer_taken") - sent) > max_loss * sent)
            return;
    }
    add_once(chosen, (guint)(time_varies(samples, latency) ? latency : wait));
}

/* Sockets and calls have no such rows. */
static void add_counters(const Samples *samples, const char *suffix, bool also_zero, GArray *chosen)
{
    g_autofree char *of_calls = g_strconcat("rpc", suffix, NULL);
    for (guint m = 0; m < samples->metrics->len; m++) {
        const char *name = samples_metric(samples, m);
        if (!g_str_has_suffix(name, suffix) || g_str_has_prefix(name, "socket_") || g_str_equal(name, of_calls))
            continue;
        if (metric_of_communication(name) && is_released(name) && (also_zero || is_ever_nonzero(samples, name)))
            add_once(chosen, m);
    }
}

static void add_balance(const Samples *samples, GArray *chosen)
{
    add_counters(samples, "rpc_success_ratio", true, chosen);
    add_counters(samples, "producer_sent", true, chosen);
    add_counters(samples, "consumer_taken", true, chosen);

    add_counters(samples, "consumer_duplicates", false, chosen);
    if (is_ever_nonzero(samples, "consumer_duplicates"))
        add_counters(samples, "_delivered", true, chosen);

    add_counters(samples, "_dropped", false, chosen);
    add_counters(samples, "_queued", false, chosen);
    add_counters(samples, "_in_flight", false, chosen);
}

/* ---- multicast ---- */

/* True if at some sweep point the variant with the fewest messages sends clearly more bytes than another. */
static bool needs_bytes(const Samples *samples)
{
    const double clearly = 1.1;
    for (guint p = 0; p < samples->points->len; p++) {
        guint fewest = 0;
        for (guint v = 1; v < samples->variants->len; v++)
            if (samples_value(samples, v, p, "all_messages_per_delivery") <
                samples_value(samples, fewest, p, "all_messages_per_delivery"))
                fewest = v;

        double bytes = samples_value(samples, fewest, p, "bytes_per_byte");
        for (guint v = 0; v < samples->variants->len; v++)
            if (clearly * samples_value(samples, v, p, "bytes_per_byte") < bytes)
                return true;
    }
    return false;
}

static void add_multicast(const Samples *samples, GArray *chosen)
{
    const char *ratio = "delivery_ratio";
    const char *latency = "latency_p99_ms";
    static const char *const time_keys[] = { "at", "until", "recover-after", "lasting", NULL };
    if (headline_fails_in_mid_stream(samples) && failure_periods_differ_by(samples, time_keys)) {
        latency = "latency_max_ms";
    } else if (headline_fails_in_mid_stream(samples)) {
        ratio = "delivery_ratio_failure";
        latency = headline_has_failure_latency(samples) ? "latency_failure_p99_ms" : latency;
    }

    add_named(samples, ratio, chosen);
    add_named(samples, latency, chosen);
    add_named(samples, "bytes_per_byte", chosen);
}

/* ---- metrics that have a rank, or that the scenario names ---- */

static bool fails_only_at_start(const Samples *samples)
{
    const char *sql = "SELECT max(time_s) = 0 FROM event WHERE run = (SELECT max(id) FROM run WHERE status = 'done')";
    g_autoptr(sqlite3_stmt) row = query_new((Samples *)samples, sql, "");
    return query_next((Samples *)samples, row) && sqlite3_column_int(row, 0);
}

static void add_rank(const Samples *samples, int rank, GArray *chosen)
{
    for (guint m = 0; m < samples->metrics->len; m++) {
        const char *name = samples_metric(samples, m);
        const MetricName *declared = strchr(name, '[') ? NULL : metric_find(name);
        if (!declared || declared->rank != rank)
            continue;
        if (g_str_equal(declared->name, "recovery_ms") && fails_only_at_start(samples))
            continue;

        if (!chosen->len || is_ever_nonzero(samples, name))
            add_if_informative(samples, m, chosen);
    }
}

/* Adds the metric that `key` names in each section whose title begins with `prefix`. */
static void add_from_sections(const Samples *samples, const char *prefix, const char *key, GArray *named)
{
    g_auto(GStrv) titles = settings_titles(settings_file(samples));
    for (char **title = titles; *title; title++) {
        const char *metric = settings_value(settings_file(samples), *title, key);
        const char *of = settings_value(settings_file(samples), *title, "of");
        if (!metric || !g_str_has_prefix(*title, prefix))
            continue;

        g_autofree char *of_section = of ? g_strdup_printf("%s[%s]", metric, of) : g_strdup(metric);
        int found = samples_find(samples->metrics, of_section);
        if (found < 0)
            found = samples_find(samples->metrics, metric);
        if (found >= 0)
            add_once(named, (guint)found);
    }
}

static void add_further(const Samples *samples, bool has_answer, GArray *chosen)
{
    g_autoptr(GArray) named = g_array_new(FALSE, FALSE, sizeof(guint));
    add_from_sections(samples, "plot ", "y", named);
    add_from_sections(samples, "expect ", "metric", named);

    guint next = 0;
    for (guint before = chosen->len; next < named->len && chosen->len == before; next++)
        add_if_informative(samples, g_array_index(named, guint, next), chosen);

    add_rank(samples, 2, chosen);
    if (!has_answer && needs_bytes(samples))
        add_named(samples, "bytes_per_byte", chosen);
    add_rank(samples, 3, chosen);

    for (; next < named->len; next++)
        add_if_informative(samples, g_array_index(named, guint, next), chosen);
    for (int rank = 4; rank <= LAST_RANK; rank++)
        add_rank(samples, rank, chosen);

    for (guint m = 0; m < samples->metrics->len && !chosen->len; m++)
        if (is_ever_nonzero(samples, samples_metric(samples, m)))
            add_if_informative(samples, m, chosen);
}

GArray *released_work_metrics(const Samples *samples)
{
    GArray *chosen = g_array_new(FALSE, FALSE, sizeof(guint));
    add_work(samples, chosen);
    return chosen;
}

GArray *released_key_metrics(const Samples *samples)
{
    GArray *chosen = g_array_new(FALSE, FALSE, sizeof(guint));
    const char *answer = settings_of_experiment(samples, "answer");
    g_auto(GStrv) names = parse_list(answer ? answer : "");
    for (char **name = names; *name; name++)
        add_named(samples, *name, chosen);
    guint asked = chosen->len;

    if (is_messaging(samples) && !asked) {
        add_work(samples, chosen);
        add_connections(samples, chosen);
        add_wait(samples, chosen);
    }
    if (is_messaging(samples))
        add_balance(samples, chosen);
    else
        add_rank(samples, 1, chosen);

    add_further(samples, asked > 0, chosen);
    guint limit = MAX(MAX_KEY_METRICS, asked);
    return g_array_set_size(chosen, MIN(chosen->len, limit));
}

GArray *released_compared_metrics(const Samples *samples)
{
    GArray *chosen = released_key_metrics(samples);
    if (samples_has_value(samples, "delivery_ratio"))
        add_multicast(samples, chosen);
    else
        add_work(samples, chosen);
    return chosen;
}

void released_append_rest(const Samples *samples, const GArray *all, GArray *chosen)
{
    g_autofree bool *is_chosen = g_new0(bool, samples->metrics->len + 1);
    for (guint i = 0; i < chosen->len; i++)
        is_chosen[g_array_index(chosen, guint, i)] = true;

    g_autoptr(GArray) newer = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < all->len; i++) {
        guint metric = g_array_index(all, guint, i);
        if (!is_chosen[metric])
            g_array_append_val(is_released(samples_metric(samples, metric)) ? chosen : newer, metric);
    }
    g_array_append_vals(chosen, newer->data, newer->len);
}
