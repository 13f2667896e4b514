/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The latency is at least the shortest-path delay plus the transmission time of one copy on the source's uplink or
 * the receiver's downlink, whichever is slower.  These links, the site links and all uplinks together must also carry
 * all publications by the last deadline, and keep up with a stream. */
#include "analysis/choose/limit.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "analysis/choose/goals.h"
#include "report/format/measure.h"
#include "scenario/groups.h"

/* The shortest paths of all runs may look at so many pairs of nodes.  Further sources get paths of length 0, which is a
 * weaker bound. */
#define PAIRS_MOST 4e8

/* A goal lies beyond the limit only by this factor, because percentiles have an error of up to 1 %. */
#define BEYOND 1.01

/* The bounds of one run. */
typedef struct {
    Histogram times; /* of all deliveries, ns */
    double timely;   /* the number of those that can be in time */
} Bounds;

void limit_paths(const Preview *preview, NodeId source, SimTime *times)
{
    uint32_t open = preview_nodes(preview);
    g_autofree NodeId *waiting = g_new(NodeId, open);
    for (NodeId v = 0; v < open; v++) {
        waiting[v] = v;
        times[v] = v == source ? 0 : SIM_NEVER;
    }

    for (uint32_t nearest = source; open;) { /* Dijkstra's algorithm on a complete graph */
        NodeId from = waiting[nearest];
        waiting[nearest] = waiting[--open];
        nearest = 0;
        for (uint32_t i = 0; i < open; i++) {
            NodeId to = waiting[i];
            SimTime latency = preview_latency(preview, from, to);
            if (latency < times[to] - times[from])
                times[to] = times[from] + latency;
            if (times[to] < times[waiting[nearest]])
                nearest = i;
        }
    }
}

double limit_all_uploads(const Preview *preview)
{
    double sum = 0;
    for (NodeId v = 0; v < preview_nodes(preview); v++)
        sum += preview_upload(preview, v);
    return sum;
}

SimTime limit_arrival(const Preview *preview, const PreviewedPublication *publication, NodeId receiver, SimTime path)
{
    double byte_ns = (double)publication->bytes * SIM_S;
    double rate = fmin(preview_upload(preview, publication->source), preview_download(preview, receiver));
    double time = byte_ns / rate + (double)path;

    PreviewedSite from = preview_site(preview, publication->source), to = preview_site(preview, receiver);
    if (from.index != to.index)
        time = fmax(time, byte_ns / fmin(from.upload, to.download));
    return (SimTime)fmin(time, 0x1p62);
}

SimTime limit_copies(const PreviewedPublication *publication, uint32_t m, double all_uploads)
{
    return (SimTime)fmin(m * (double)publication->bytes * SIM_S / all_uploads, 0x1p62);
}

static int by_source(const void *a, const void *b)
{
    const PreviewedPublication *x = a, *y = b;
    return COMPARE(x->source, y->source) ?: COMPARE(x->group, y->group);
}

/* Fills `sorted` with bound 1 for the receivers of a publication, in ascending order.  Returns their number. */
static uint32_t receivers_sort(const Preview *preview, const PreviewedPublication *publication, const SimTime *paths,
                               uint64_t *sorted)
{
    uint32_t count = 0;
    for (NodeId v = 0; v < preview_nodes(preview); v++)
        if (preview_is_receiver(preview, publication, v))
            sorted[count++] = (uint64_t)limit_arrival(preview, publication, v, paths[v]);
    qsort(sorted, count, sizeof *sorted, compare_u64);
    return count;
}

/* Returns the time in which a publication made at `at` must arrive.  With drain = auto, the run waits for it. */
static SimTime time_allowed(const Settings *settings, const Preview *preview, SimTime at)
{
    SimTime until_end = settings->drain_is_auto ? SIM_NEVER : preview_end(preview) - at;
    return settings->deadline >= 0 ? MIN(settings->deadline, until_end) : until_end;
}

/* Applies bounds 1 and 2 to all deliveries of a run.  `pairs` is this run's share of PAIRS_MOST. */
static void bounds_find(Bounds *bounds, const Preview *preview, const Settings *settings, double pairs)
{
    uint32_t nodes = preview_nodes(preview), receivers = 0;
    g_autoptr(GArray) list = g_array_copy((GArray *)preview_publications(preview));
    g_array_sort(list, by_source);
    g_autofree SimTime *paths = g_new0(SimTime, nodes);
    g_autofree uint64_t *sorted = g_new(uint64_t, nodes);
    double all_uploads = limit_all_uploads(preview);

    for (guint i = 0; i < list->len; i++) {
        const PreviewedPublication *one = &g_array_index(list, PreviewedPublication, i);
        if (!i || one[-1].source != one->source) {
            pairs -= (double)nodes * nodes / 2;
            if (pairs >= 0)
                limit_paths(preview, one->source, paths);
            else
                memset(paths, 0, nodes * sizeof *paths);
        }
        if (!i || by_source(one - 1, one) || one[-1].bytes != one->bytes || preview_group_changes(preview, one->group))
            receivers = receivers_sort(preview, one, paths, sorted);

        SimTime allowed = time_allowed(settings, preview, one->at);
        for (uint32_t m = 1; m <= receivers; m++) {
            SimTime time = MAX((SimTime)sorted[m - 1], limit_copies(one, m, all_uploads));
            histogram_add(&bounds->times, (uint64_t)time);
            bounds->timely += time <= allowed;
        }
    }
}

/* Applies bound 3 to the time from the first publication to the last deadline. */
static void bound_volume(Bounds *bounds, const Preview *preview, const Settings *settings)
{
    if (!bounds->times.count)
        return;

    const GArray *publications = preview_publications(preview);
    SimTime last = g_array_index(publications, PreviewedPublication, publications->len - 1).at;
    double seconds = stream_span(preview) + (double)time_allowed(settings, preview, last) / SIM_S;

    CutBounds cuts = capacity_bounds(preview, NULL, seconds);
    double fitting = (double)bounds->times.count - cuts.lost[capacity_bottleneck(&cuts)];
    bounds->timely = CLAMP(fitting, 0, bounds->timely);
}

/* Adds bound 3 for the streams of one of `runs` runs to the means. */
static void bound_streams(Limit *limit, const Question *question, const Preview *preview, double deliveries,
                          uint32_t runs)
{
    double length_s = stream_length(question->base->scenarios[0], preview);
    if (length_s == 0 || deliveries == 0)
        return;

    CutBounds cuts = capacity_bounds(preview, question->is_stream, length_s * BEYOND);
    for (int kind = 0; kind < CUT_KINDS; kind++) {
        limit->stream.utilization[kind] += cuts.utilization[kind] * BEYOND / runs;
        limit->stream.lost[kind] += cuts.lost[kind] / deliveries / runs;
    }
    limit->upload_use += fmax(cuts.utilization[CUT_SOURCE], cuts.utilization[CUT_ALL_UPLINKS]) * BEYOND / runs;
}

/* ---- goals beyond the limit ---- */

/* True if the goal is about the overall delivery ratio, not that of one group, workload or set. */
static bool is_reach_of_all(const Expect *goal)
{
    g_autofree char *part = measure_object(goal->metric);
    return goal_is_reach(goal) && !part && !goal_is_of_failure(goal);
}

/* Returns the share of all deliveries that the goals require on average. */
static double reach_required(const GPtrArray *goals)
{
    double reach = 0;
    for (guint i = 0; i < goals->len; i++)
        if (is_reach_of_all(goals->pdata[i]))
            reach = fmax(reach, goal_least(goals->pdata[i]));
    return fmin(reach, 1);
}

/* Returns the least value of a latency in ms, in a run that makes only the fastest share `reach` of the deliveries. */
static double least_latency_ms(const Bounds *bounds, double quantile, double reach)
{
    const Histogram *times = &bounds->times;
    if (isnan(quantile) && reach >= 1)
        return histogram_mean(times) / SIM_MS;
    if (isnan(quantile) || reach <= 0)
        return (double)times->least / SIM_MS;
    return histogram_quantile(times, quantile * reach) / SIM_MS;
}

double limit_of(const Limit *limit, const char *metric)
{
    for (size_t i = 0; i < SCALE_LATENCIES; i++)
        if (strcmp(metric, scale_latencies[i].metric) == 0)
            return limit->latency_ms[i];
    if (strcmp(metric, "upload_use_max") == 0)
        return limit->upload_use;
    if (strcmp(metric, "site_upload_use_max") == 0 && limit->stream.utilization[CUT_SITE_UPLINK] > 0)
        return limit->stream.utilization[CUT_SITE_UPLINK];
    if (strcmp(metric, "bytes_per_byte") == 0)
        return 1;
    return is_reach_of_all(&(Expect){ .metric = (char *)metric, .op = EXPECT_GE }) ? limit->reach : NAN;
}

/* Returns the reason why no protocol with the delivery ratio `reach` can meet the goal's upper bound, or NULL.  Free
 * it. */
static char *goal_beyond(const Expect *goal, const Limit *limit, const Bounds *bounds, uint32_t runs, double reach)
{
    const LatencyMetric *latency = scale_latency_of(goal);
    double least = latency || goal_is_reach(goal) ? 0 : limit_of(limit, goal->metric) * reach;
    double reach_of_one = 1 - runs * (1 - reach); /* one run may have all the misses that the goal allows */
    for (uint32_t r = 0; latency && r < runs; r++)
        least += least_latency_ms(&bounds[r], latency->quantile, reach_of_one) / runs;
    if (!(least > goal_most(goal) * BEYOND))
        return NULL;

    g_autofree char *label = measure_label(goal->metric), *value = measure_value(goal->metric, least);
    return g_strdup_printf("no protocol can bring its %s below %s", label, value);
}

/* The bounds count every receiver.  Returns words for what they assume if a goal may count fewer; else "". */
static const char *assumption_of(const Plan *plan)
{
    const Scenario *scenario = plan->scenarios[0];
    if (scenario->failures->len)
        return " of the network without failures";

    for (guint i = 0; scenario_has_leavers(scenario) && i < plan->expects->len; i++)
        if (strcmp(((const Expect *)plan->expects->pdata[i])->metric, "delivery_ratio_stayed") == 0)
            return " if the members that unsubscribe count too";
    return "";
}

static void find_beyond(Limit *limit, const Question *question, const Bounds *bounds, uint32_t runs)
{
    const GPtrArray *goals = question->base->expects;
    double reach = reach_required(goals);
    g_autofree char *why = NULL;
    if (limit->reach < reach - 1e-9) {
        g_autofree char *share = measure_value("delivery_ratio", limit->reach);
        why = g_strdup_printf("no protocol can have a delivery ratio above %s", share);
    }

    CutKind bottleneck = capacity_bottleneck(&limit->stream);
    bool overloaded = 1 - limit->stream.lost[bottleneck] < reach - 1e-9 && limit->reach > 0;
    if (overloaded) {
        g_autofree char *use = digits_format("%.0f", 100 * limit->stream.utilization[bottleneck]);
        g_free(why);
        why = g_strdup_printf("as a continuous stream, the workload needs at least %s %% of some %s with any protocol",
                              use, capacity_link_name(bottleneck));
    }

    for (guint i = 0; !why && i < goals->len; i++)
        why = goal_beyond(goals->pdata[i], limit, bounds, runs, reach);
    if (!why)
        return;

    const char *assumption = assumption_of(question->base);
    limit->proved = !*assumption && !question->has_own;
    limit->beyond = g_strdup_printf("The goal lies beyond the physical limit%s: %s.%s", assumption, why,
                                    overloaded ? "  " STREAM_ADVICE : "");
}

bool limit_find(Limit *limit, const Question *question, const QuestionScale *scale, uint32_t runs, GError **error)
{
    const Plan *plan = question->base;
    const Scenario *scenario = plan->scenarios[0];
    g_autofree Bounds *bounds = g_new0(Bounds, runs);
    uint32_t done = 0;
    *limit = (Limit){ .upload_use = scale->limited && scale->span_s > 0 ? 0 : NAN };

    for (; done < runs; done++) {
        uint64_t seed = random_replication_seed(plan->seed, (uint64_t)plan->first_replication + done);
        g_autoptr(Preview) preview = preview_new(scenario, seed, error);
        if (!preview)
            break;
        Bounds *one = &bounds[done];
        bounds_find(one, preview, &scenario->settings, PAIRS_MOST / runs);
        bound_volume(one, preview, &scenario->settings);
        if (scale->span_s > 0)
            bound_streams(limit, question, preview, (double)one->times.count, runs);

        limit->reach += one->times.count ? one->timely / (double)one->times.count : 1;
        for (size_t i = 0; i < SCALE_LATENCIES; i++)
            limit->latency_ms[i] += least_latency_ms(one, scale_latencies[i].quantile, 1) / runs;
    }

    limit->reach /= runs;
    if (done == runs)
        find_beyond(limit, question, bounds, runs);

    for (uint32_t r = 0; r < runs; r++)
        histogram_clear(&bounds[r].times);
    return done == runs;
}
