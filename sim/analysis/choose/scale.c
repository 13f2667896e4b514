/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/choose/scale.h"

#include <gsl/gsl_statistics_double.h>
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "report/goal/time_goal.h"
#include "scenario/defaults/transport.h"
#include "scenario/own/time_metrics.h"

enum {
    SAMPLED_NODES = 64, /* the median round trip is that between so many nodes */
    IDLE_PERIODS = 2000,
    PERIODS_PER_PUBLICATION = 20, /* a run has at most so many periods P */
};

const LatencyMetric scale_latencies[SCALE_LATENCIES] = {
    { "latency_mean_ms", NAN }, { "latency_p50_ms", 0.5 }, { "latency_p90_ms", 0.9 },
    { "latency_p99_ms", 0.99 }, { "latency_max_ms", 1 },
};

const LatencyMetric *scale_latency_of(const Expect *goal)
{
    for (size_t i = 0; i < SCALE_LATENCIES && isfinite(goal_most(goal)); i++)
        if (strcmp(goal->metric, scale_latencies[i].metric) == 0)
            return &scale_latencies[i];
    return NULL;
}

bool scale_limits_time(const Expect *goal)
{
    return scale_latency_of(goal) || (time_metric_find(goal->metric) && goal_limits_percentile(goal));
}

static double time_allowed(const Question *question, const Preview *preview)
{
    const GArray *publications = preview_publications(preview);
    SimTime deadline = question->base->scenarios[0]->settings.deadline;
    SimTime drain = preview_end(preview) - g_array_index(publications, PreviewedPublication, publications->len - 1).at;
    double allowed = (double)(deadline >= 0 ? deadline : drain) / SIM_S;
    FOR_POINTERS (const Expect, goal, question->base->expects)
        if (scale_limits_time(goal))
            allowed = fmin(allowed, goal_most(goal) / 1e3);
    return fmax(allowed, 1e-6);
}

/* A utilization does not tell workloads apart, so it is judged only if it is mainly due to streams. */
static bool streams_dominate(const Question *question, const Preview *preview)
{
    const GArray *publications = preview_publications(preview);
    double of_streams = 0, of_batches = 0;
    FOR_ITEMS (const PreviewedPublication, one, publications) {
        if (question->is_stream[one->workload])
            of_streams += (double)one->bytes + 1; /* empty publications load processors */
        else
            of_batches += (double)one->bytes;
    }
    return of_streams > of_batches;
}

bool scale_needs_node_rows(const QuestionScale *scale)
{
    return scale->limited && scale->span_s > 0 &&
           (scale->span_s * scale->growth < STREAM_LENGTHENED_S || scale->bursts);
}

static void measure_workloads(QuestionScale *scale, const Preview *preview, guint count)
{
    const GArray *publications = preview_publications(preview);
    g_autofree uint32_t *counts = g_new0(uint32_t, count);
    double total = 0;
    scale->workloads = g_new0(WorkloadSize, count);

    FOR_ITEMS (const PreviewedPublication, one, publications) {
        scale->workloads[one->workload].bytes += (double)one->bytes;
        scale->workloads[one->workload].needed = one->needed;
        counts[one->workload]++;
        scale->packets += one->packets;
        total += (double)one->bytes;
    }

    for (guint w = 0; w < count; w++) {
        scale->workloads[w].bytes /= MAX(counts[w], 1);
        scale->bytes = fmax(scale->bytes, scale->workloads[w].bytes);
    }
    scale->rate = fmax(total, 1) / (scale->span_s > 0 ? scale->span_s : scale->allowed_s);
}

static double median_round_trip(const Preview *preview)
{
    uint32_t nodes = preview_nodes(preview), sampled = MIN(nodes, SAMPLED_NODES);
    g_autofree double *times = g_new(double, (size_t)sampled *sampled);
    size_t count = 0;
    for (uint64_t a = 0; a < sampled; a++) {
        for (uint64_t b = 0; b < a; b++) {
            NodeId v = (NodeId)(a * nodes / sampled), w = (NodeId)(b * nodes / sampled);
            times[count++] = (double)(preview_latency(preview, v, w) + preview_latency(preview, w, v)) / SIM_S;
        }
    }
    return gsl_stats_median(times, 1, count);
}

static void measure_network(QuestionScale *scale, const Preview *preview, const NetworkSettings *network)
{
    g_autofree double *uploads = g_new(double, scale->nodes), *slowest = g_new(double, scale->nodes);
    for (NodeId v = 0; v < scale->nodes; v++) {
        uploads[v] = preview_upload(preview, v);
        scale->limited |= isfinite(uploads[v]);
        scale->partly_unlimited |= isinf(uploads[v]);

        PreviewedSite site = preview_site(preview, v);
        slowest[v] = fmin(fmin(uploads[v], preview_download(preview, v)), fmin(site.upload, site.download));
    }
    scale->bottleneck = gsl_stats_select(slowest, 1, scale->nodes, scale->nodes / 2);
    scale->upload = gsl_stats_select(uploads, 1, scale->nodes, scale->nodes / 2);

    /* A random delay of messages lengthens a round trip, and timers that ignore it fire too early. */
    double delays = (distribution_quantile(&network->jitter, 0.5) + distribution_quantile(&network->processing, 0.5));
    double handover = median_round_trip(preview) + 2 * delays / SIM_S + scale->bytes / scale->bottleneck;
    scale->handover_s = fmax(handover, fmax(scale->allowed_s / 1e4, 1e-6));
}

bool scale_measure(QuestionScale *scale, const Question *question, uint64_t seed, GError **error)
{
    const Scenario *scenario = question->base->scenarios[0];
    g_autoptr(Preview) preview = preview_new(scenario, seed, error);
    if (!preview)
        return false;

    const GArray *publications = preview_publications(preview);
    if (!publications->len || preview_nodes(preview) < 2)
        return error_set(error, SIM_ERROR_RESULT,
                         "%s: there is nothing to deliver; use two or more nodes, and publish "
                         "between the warm-up and the end of the run",
                         question->base->path);

    *scale = (QuestionScale){ .nodes = preview_nodes(preview),
                              .publications = publications->len,
                              .first = g_array_index(publications, PreviewedPublication, 0).at,
                              .allowed_s = time_allowed(question, preview) };
    scale->span_s = streams_dominate(question, preview) ? stream_length(scenario, preview) : 0;
    scale->growth = fmax(question->measurable.factor, 1);
    scale->lossy = scenario_has_loss_rate(scenario);
    scale->bursts = stream_has_bursts(scenario);
    measure_workloads(scale, preview, scenario->workloads->len);
    measure_network(scale, preview, &scenario->network);

    double periods = IDLE_PERIODS + (double)PERIODS_PER_PUBLICATION * scale->publications;
    scale->period_s = fmax(scale->handover_s, (double)preview_end(preview) / SIM_S / periods);
    return true;
}
