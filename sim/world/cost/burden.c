/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the events that periods cause.  Keys are found by their names, so that new kinds are included. */
#include "world/cost/burden.h"

#include <math.h>
#include <string.h>

#include "core/condition.h"
#include "scenario/effect/effects.h"

#define SHORT_NS 1000.0

/* Something that is repeated: a timer, or a cycle of failure and repair. */
typedef struct {
    const char *key;
    double period;              /* ns */
    double events;
    double changes;             /* how many of the events are planned before the run, and so need memory */
} Cycle;

static bool has(const Part *part, const char *key) { return params_find(part->variant->params, key) != NULL; }

/* ---- failures ---- */

static double set_size(const Nodes *set, double all)
{
    double listed = 0;
    for (uint32_t i = 0; set->kind == NODES_LISTED && i < set->count; i++)
        listed += set->ranges[i].last - set->ranges[i].first + 1.0;
    return set->kind == NODES_LISTED ? listed : set->kind == NODES_RANDOM ? set->count : all;
}

/* The number of nodes or links, out of `all`, that a failure selects. */
static double selected(const Part *part, double all)
{
    const Param *nodes = params_find(part->variant->params, "nodes");
    double fraction = estimate_value(part, "fraction"), count = estimate_value(part, "count");
    if (fraction > 0 || count > 0) return fraction * all + count;
    const Nodes *set = nodes && nodes->type == PARAM_NODES ? (const void *)((const char *)part->config + nodes->offset)
                                                           : NULL;
    return !set ? (has(part, "fraction") ? 0 : all) : set->kind == NODES_ABSENT ? 0 : set_size(set, all);
}

/* Each of `count` things alternates between two states. */
static Cycle alternation(const Part *part, const char *one, const char *other, double count, double span)
{
    double first = estimate_value(part, one), second = estimate_value(part, other);
    double events = first + second > 0 ? 2 * count * span / (first + second) : 0;
    return (Cycle){ first >= second ? one : other, fmax(first, second), events, events };
}

static Cycle failure_cycle(const Scenario *scenario, const Part *part, const RunSize *run)
{
    double until = estimate_value(part, "until"), end = run->seconds * SIM_S;
    double span = fmax(0, (until > 0 ? fmin(until, end) : end) - estimate_value(part, "at"));
    double rate = estimate_value(part, "rate") / SIM_S, interval = estimate_value(part, "interval");
    if (has(part, "session") && has(part, "downtime"))
        return alternation(part, "session", "downtime", selected(part, run->nodes), span);
    if (has(part, "up") && has(part, "down")) {
        bool planned = !scenario_overlay(scenario)->live && run->degree < run->nodes - 1;
        return alternation(part, "up", "down", planned ? selected(part, run->nodes * run->degree / 2) : 0, span);
    }
    if (has(part, "lasting") && estimate_value(part, "every") > 0)
        return alternation(part, "every", "lasting", 1, span);
    if (interval > 0 && has(part, "downtime")) {
        double events = 2 * run->nodes * span / interval;
        return (Cycle){ "interval", interval, events, events };
    }
    if (rate > 0 && has(part, "session")) {
        double joins = fmin(rate, selected(part, run->nodes) / estimate_value(part, "session"));
        return (Cycle){ "rate", 1 / rate, rate * span, 2 * joins * span };
    }
    if (rate > 0) return (Cycle){ "rate", 1 / rate, 2 * selected(part, run->nodes) * rate * span, 0 };
    return (Cycle){ 0 };
}

double burden_changes(const Scenario *scenario, const RunSize *run, Burden *largest)
{
    double sum = 0;
    for (guint i = 0; i < scenario->failures->len; i++) {
        const Part *part = scenario->failures->pdata[i];
        Cycle cycle = failure_cycle(scenario, part, run);
        sum += burden_keep(largest, (Burden){ cycle.changes, "failure", part->name, cycle.key,
                                              "use rarer failures, fewer nodes or a shorter run" });
    }
    return sum;
}

/* ---- timers ---- */

static bool applies(const Scenario *scenario, const Part *part, const Param *param)
{
    Subject subject = { .scenario = scenario, .part = part };
    if (part == &scenario->protocol) subject_unnamed(scenario, "protocol", &subject);
    if (part == &scenario->overlay) subject_unnamed(scenario, "overlay", &subject);
    const char *when;
    for (unsigned i = 0; (when = key_condition(param, i)); i++)
        if (!condition_holds(&subject, when)) return false;
    return true;
}

/* The shortest of the periodic timers of a section, which each of `count` nodes has. */
static Cycle timer_cycle(const Scenario *scenario, const Part *part, double count, const RunSize *run)
{
    static const char *const periodic[] = {
        "heartbeat", "period", "interval", "refresh", "epoch", "discover", "improve", "stabilise", "fix-fingers",
        "keep-alive", "shuffle-period", "refine", "ping", "repair", "lease", "hbint", NULL,
    };
    Cycle shortest = { 0 };
    for (const Param *param = part->variant->params; param && param->name; param++) {
        if (param->type != PARAM_DURATION && param->type != PARAM_DURATION_LAW) continue;
        double period = estimate_value(part, param->name), events = count * run->seconds * SIM_S / period;
        if (period <= 0 || events <= shortest.events || !g_strv_contains(periodic, param->name)) continue;
        if (applies(scenario, part, param)) shortest = (Cycle){ param->name, period, events, 0 };
    }
    return shortest;
}

/* A protocol that sends nothing while nothing is published has only timers that end, like the rounds of push gossip. */
static Cycle protocol_cycle(const Scenario *scenario, const RunSize *run)
{
    const Protocol *protocol = scenario_protocol(scenario);
    bool idles = protocol->idle ? protocol->idle(scenario->protocol.config, run) > 0 : protocol->routed;
    return idles ? timer_cycle(scenario, &scenario->protocol, run->nodes, run) : (Cycle){ 0 };
}

static Cycle detector_cycle(const Scenario *scenario, const RunSize *run)
{
    const DetectorSettings *settings = &scenario->overlay_settings.detector;
    const Detector *detector = detector_of((DetectorKind)settings->kind);
    if (!detector) return (Cycle){ 0 };
    double period = (double)settings->period, each = fmax(detector->rate(settings, run->degree), SIM_S / period);
    return (Cycle){ "detector-period", period, run->nodes * run->seconds * each, 0 };
}

/* Messages or calls whose number is given by the key `count`. */
static Cycle series_cycle(const Part *part, const char *key, const char *count, const RunSize *run)
{
    double period = estimate_value(part, key), span = fmax(0, run->seconds * SIM_S - estimate_value(part, "start"));
    return period > 0 ? (Cycle){ key, period, fmin(estimate_value(part, count), span / period), 0 } : (Cycle){ 0 };
}

/* Returns the events of all cycles, and keeps the short period with the most events in *shortest. */
static double cycles(const Scenario *scenario, const RunSize *run, Burden *shortest)
{
    double sum = 0;
#define ADD(section, name, made) \
    do { \
        Cycle cycle = made; \
        sum += cycle.events; \
        if (cycle.period < SHORT_NS) burden_keep(shortest, (Burden){ cycle.events, section, name, cycle.key, NULL }); \
    } while (0)
    ADD("protocol", NULL, protocol_cycle(scenario, run));
    ADD("overlay", NULL, detector_cycle(scenario, run));
    if (scenario_overlay(scenario)->live)
        ADD("overlay", NULL, timer_cycle(scenario, &scenario->overlay, run->nodes, run));
    for (guint i = 0; i < scenario->failures->len; i++) {
        const Part *part = scenario->failures->pdata[i];
        ADD("failure", part->name, failure_cycle(scenario, part, run));
    }
    for (guint i = 0; i < scenario->models->len; i++) {
        const Part *part = scenario->models->pdata[i];
        ADD(part->variant->name, part->name, timer_cycle(scenario, part, 1, run));
        const char *count = has(part, "calls") ? "calls" : "count";
        ADD(part->variant->name, part->name, series_cycle(part, "arrivals", count, run));
    }
#undef ADD
    return sum;
}

Burden burden_short_period(const Scenario *scenario)
{
    RunSize run = estimate_size(scenario);
    Burden shortest = { 0 };
    (void)cycles(scenario, &run, &shortest);
    return shortest;
}

double burden_other_events(const Scenario *scenario, const RunSize *run)
{
    return cycles(scenario, run, &(Burden){ 0 });
}
