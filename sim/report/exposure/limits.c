/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Judges whether the runs came near a limit.  For calls and messages, this says whether one draw can decide a run:
 *
 * - Service times, arrivals and the choice of a server can if a queue may fill: the p99 of some run exceeds a
 *   quarter of a timeout or of the `duration`, and over a third of its calls wait.  They also can if the median
 *   exceeds half of a timeout, if the times keep growing, and with `pareto`.
 * - The latency of a link can if the p99 of some run exceeds half of a timeout, or with `route = overlay`.  With
 *   loss or a failure and idle servers, the median counts instead.
 * - A lost packet, in a closed loop or on a connection, can if all runs together have lost fewer than four, if a
 *   queue may fill, and with ZeroMQ.
 * - The time of a reconnection can after any failure. */
#include "report/exposure/limits.h"

#include <math.h>

#include "report/format/measure.h"
#include "report/exposure/chance.h"
#include "report/exposure/drawn_values.h"
#include "scenario/own/time_metrics.h"

#define SAFETY_FACTOR 2

/* The longest wait in a busy queue differs much between the runs. */
#define QUEUE_SAFETY_FACTOR 4

/* With exponential times, this is also the utilization of one server.  Above it, retransmissions can keep a queue full
 * once chance has filled it. */
#define FEW_CALLS_WAIT (1.0 / 3)

/* At 80 % load, the interval alone proves a limit 5 % below the p99 in 30 % of the samples of 4,000 calls. */
#define CALLS_FOR_BUSY_TAIL 20000.0

bool deadline_is_far(const RunSet *runs)
{
    double deadline = value_constant(settings_value(runs->setting, "scenario", "deadline"));
    if (!isfinite(deadline) || runs->counts_late)
        return true;

    /* A copy after a restart has no latency.  Without late_ratio, surplus first copies show that some may be late. */
    SampleSums late = runs_total(runs, "late_ratio");
    bool has_surplus = runs_total(runs, "redundancy").denominator > runs_total(runs, "deliveries").value;
    bool has_late = runs_total(runs, "delivery_ratio").mean < 1 && (late.count ? late.max > 0 : has_surplus);
    return !has_late && deadline >= SAFETY_FACTOR * runs_total(runs, "latency_max_ms").max * SIM_MS;
}

/* A mean or a percentile can rise to the time of the slowest delivery or call, if a failure hits more of them. */
bool time_limit_is_far(const RunSet *runs, const char *metric, double limit)
{
    double slowest = runs_total(runs, metric).max;
    if (g_str_equal(measure_find(metric)->unit, "ms"))
        slowest =
            fmax(slowest, fmax(runs_total(runs, "latency_max_ms").max, runs_total(runs, "completion_p99_ms").max));
    return limit >= SAFETY_FACTOR * slowest;
}

bool end_is_far(const RunSet *runs)
{
    if (settings_value(runs->setting, "scenario", "duration"))
        return false;

    /* With drain = auto, a run waits for its deliveries. */
    const Section *scenario = settings_section(runs->setting, "scenario");
    double drain = value_constant(written_or_default(scenario, "drain"));
    bool is_far = drain >= SAFETY_FACTOR * runs_total(runs, "latency_max_ms").max * SIM_MS;
    const char *ratio = runs->counts_late ? "arrival_ratio" : "delivery_ratio";
    return has_value(scenario, "drain", "auto") || (is_far && runs_total(runs, ratio).mean == 1);
}

/* ---- calls and messages ---- */

/* The times after which a call or message is given up or repeated. */
static const struct {
    const char *section, *key;
    bool only_repeats;
} timeouts[] = {
    { "amqp-queue", "message-ttl", false },
    { "broker", "ack-timeout", false },
    { "producer", "ttl", false },
    { "queue", "visibility-timeout", false },
    { "rpc-client", "attempt-timeout", false },
    { "rpc-client", "deadline", false },
    { "rpc-client", "hedge-after", true },
    { "rpc-client", "retry-interval", true },
    { "scenario", "duration", false },
    { "socket-client", "receive-timeout", false },
    { "zmq", "timeout", false },
};

/* Returns ns; infinity if there is none. */
static double shortest_timeout(const Ini *setting, bool with_repetitions)
{
    double shortest = INFINITY;
    FOR_SECTIONS (section, setting->sections) {
        for (size_t k = 0; k < G_N_ELEMENTS(timeouts); k++) {
            if (!is_section(section, timeouts[k].section) || (timeouts[k].only_repeats && !with_repetitions))
                continue;

            double timeout = value_constant(written_or_default(section, timeouts[k].key));
            if (timeout > 0)
                shortest = fmin(shortest, timeout);
        }
    }
    return shortest;
}

static bool completes_within(const RunSet *runs, const char *percentile, double timeout)
{
    return !ini_has_kind(runs->setting, "workload") && runs_total(runs, "completion_growing").max == 0 &&
           SAFETY_FACTOR * runs_total(runs, percentile).max * SIM_MS <= timeout;
}

bool timeouts_are_far(const RunSet *runs)
{
    return completes_within(runs, "completion_p99_ms", shortest_timeout(runs->setting, true));
}

bool servers_are_idle(const RunSet *runs)
{
    return runs_total(runs, "rpc_waited_share").max <= FEW_CALLS_WAIT &&
           completes_within(runs, "completion_p50_ms", shortest_timeout(runs->setting, false));
}

bool queues_have_room(const RunSet *runs)
{
    double timeout = shortest_timeout(runs->setting, true) * SAFETY_FACTOR / QUEUE_SAFETY_FACTOR;
    return completes_within(runs, "completion_p99_ms", timeout) || servers_are_idle(runs);
}

double runs_for_busy_tail(const RunSet *runs, const char *metric, double limit)
{
    const double lowest_level = 0.9;
    SampleSums waited = runs_total(runs, "rpc_waited_share");
    bool is_near = limit < SAFETY_FACTOR * runs_total(runs, metric).max;
    if (!(percentile_level(measure_find(metric)) >= lowest_level && is_near && waited.max > FEW_CALLS_WAIT))
        return 0;
    return ceil(CALLS_FOR_BUSY_TAIL * waited.count / fmax(waited.denominator, 1));
}

/* ---- upper bounds of the demand, in the unit of the limit ---- */

/* There are more first copies than deliveries if they were late, went to relays, or were parts of a publication. */
static double stored_publications(const RunSet *runs)
{
    double per_delivery = runs_total(runs, "redundancy").denominator / runs_total(runs, "deliveries").value;
    return runs_total(runs, "publications").max * fmax(per_delivery, 1);
}

static double send_queue(const RunSet *runs)
{
    return runs_total(runs, "queue_longest").max + 1;
}

/* At this bandwidth, all bytes that a node sends in a run take a tenth of the median latency. */
static double noticeable_bandwidth(const RunSet *runs)
{
    return 8 * runs_total(runs, "load_bytes_max").max / (0.1 * runs_total(runs, "latency_p50_ms").mean / 1e3);
}

/* A limit without a row is always a hazard. */
static const struct {
    const char *key;
    ParamType type;
    const char *metric;                   /* its maximum is the demand */
    double (*demand)(const RunSet *runs); /* in place of a metric */
} limits[] = {
    { "hop-limit", PARAM_COUNT, .metric = "hops_max" },
    { "availability", PARAM_COUNT, .demand = stored_publications },
    { "buffer", PARAM_COUNT, .demand = stored_publications },
    { "keep", PARAM_COUNT, .demand = stored_publications },
    { "window", PARAM_COUNT, .demand = stored_publications },
    { "queue", PARAM_SIZE, .metric = "load_bytes_max" },
    { "round-bytes", PARAM_SIZE, .metric = "load_bytes_max" },
    { "site-queue", PARAM_SIZE, .metric = "bytes" },
    { "cancel-after", PARAM_COUNT, .metric = "messages" },
    { "processing-queue", PARAM_COUNT, .metric = "messages" },
    { "over-queue", PARAM_COUNT, .demand = send_queue },
    { "download", PARAM_BANDWIDTH_LAW, .demand = noticeable_bandwidth },
    { "upload", PARAM_BANDWIDTH_LAW, .demand = noticeable_bandwidth },
};

bool limit_is_far(const RunSet *runs, const Section *section, const Param *param, const char *text)
{
    if (is_section(section, "scenario"))
        return g_str_equal(param->name, "deadline") && deadline_is_far(runs);
    if (!key_is(param, KEY_CAPACITY) && param->type != PARAM_BANDWIDTH_LAW)
        return false;

    for (size_t i = 0; i < G_N_ELEMENTS(limits); i++) {
        if (param->type != limits[i].type || !g_str_equal(param->name, limits[i].key))
            continue;

        double demand = limits[i].metric ? runs_total(runs, limits[i].metric).max : limits[i].demand(runs);
        bool has_overflowed = runs_total(runs, "dropped_queue_full").max > 0;
        return demand > 0 && value_constant(text) >= SAFETY_FACTOR * demand && !has_overflowed;
    }
    return false;
}
