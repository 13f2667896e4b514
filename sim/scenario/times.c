/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the end of a run, and checks that publications and warm-up end before it. */
#include "core/duration.h"
#include "core/fault.h"
#include "registry/plugins.h"
#include "scenario/effect/effects.h"
#include "scenario/make.h"

static bool is_timing(const Param *param)
{
    return param->type == PARAM_COUNT || param->type == PARAM_WHOLE || param->type == PARAM_NUMBER ||
           param->type == PARAM_RATE || param->type == PARAM_DURATION || param->type == PARAM_DURATION_LAW;
}

/* Returns the key to name in an error about the times of a workload: its last key that affects times, else `kind`. */
static const char *timing_key(const Keys *keys, const Part *workload)
{
    return making_last_key(keys, workload->variant, is_timing) ?: "kind";
}

static void check_last(const Making *making, const Part *part, SimTime last)
{
    SimTime duration = making->scenario->settings.duration;
    if (duration < 0 || last <= duration) return;
    g_autofree char *when = duration_instant(last), *end = duration_instant(duration);
    const Keys *keys = making_keys(making, "workload", part->name);
    keys_conflict(making_keys(making, "scenario", NULL), "duration", keys, timing_key(keys, part),
                  "the last publication of '%s' is at %s, after the end of the run (%s); use a longer duration or "
                  "fewer publications",
                  part->name, when, end);
}

/* Returns the end of the run, or -1 if it is random.  Sets *latest to the workload that publishes last. */
static SimTime end_of(const Making *making, const Part **latest)
{
    const Scenario *scenario = making->scenario;
    SimTime end = -1;
    bool drawn = false;
    FOR_PARTS (part, scenario->workloads) {
        const Workload *workload = (const Workload *)part->variant;
        /* Time of the last publication; -1 if it is random. */
        SimTime last = part->config && workload->last ? workload->last(part->config) : -1;
        drawn |= last < 0;
        if (last > end) end = last, *latest = part;
        if (last >= 0) check_last(making, part, last);
    }
    if (scenario->settings.duration >= 0) return scenario->settings.duration;
    if (drawn || end < 0) return -1;
    return end > SIM_NEVER - scenario->settings.drain ? SIM_NEVER : end + scenario->settings.drain;
}

static void check_warmup(const Making *making, const Part *latest)
{
    const Scenario *scenario = making->scenario;
    const Settings *settings = &scenario->settings;
    if (scenario->end < 0 || settings->warmup < scenario->end) return;
    g_autofree char *end = duration_instant(scenario->end), *warmup = duration_instant(settings->warmup);
    const Keys *keys = making_keys(making, "scenario", NULL), *other = keys;
    const char *key = settings->duration >= 0 ? "duration" : "drain";
    if (settings->duration < 0 && latest && !keys_given(keys, "drain")) {
        other = making_keys(making, "workload", latest->name);
        key = timing_key(other, latest);
    }
    keys_conflict(other, key, keys, "warmup",
                  "the run ends at %s, before the warm-up (%s) is over; use a shorter warmup", end, warmup);
}

/* Replaces drain = auto by the drain of its first try. */
static void resolve_drain(const Making *making)
{
    Settings *settings = &making->scenario->settings;
    if (settings->drain >= 0) return;

    if (settings->run_on == RUN_ON_SOCKETS)
        keys_fault(making_keys(making, "scenario", NULL), "drain",
                   "'auto' is not supported with run-on = sockets, because it repeats runs; use a duration");
    settings->drain_is_auto = settings->duration < 0;
    settings->drain = default_first_try(&making->basis);
}

/* Repeats the end of stored runs that cut off their calls.  Only beside a `duration`, drain = 0 keeps the length. */
static void end_abruptly(Scenario *scenario)
{
    Settings *settings = &scenario->settings;
    if (!scenario->models->len || settings->drain_is_auto || scenario->end < 0) return;
    settings->duration = scenario->end;
    settings->drain = 0;
}

/* Without publications, only a duration ends a run.  But unless it has communication models, it rather lacks them. */
static void demand_end(const Making *making, int line)
{
    if (making->scenario->models->len)
        faults_add(making->faults, line, "scenario", "duration",
                   "'duration' is missing; add the length of the run, because this scenario has no publications");
    else
        faults_add(making->faults, line, "workload", NULL, "section missing; add [workload NAME] with kind = publish, "
                   "or for a run without publications, 'duration' in [scenario]");
}

/* True if the scenario has nothing that would be worth measuring without publications. */
static bool is_idle(const Scenario *scenario)
{
    if (scenario->workloads->len || scenario->models->len || !scenario->overlay.config || !scenario->protocol.config)
        return false;
    return !scenario_overlay(scenario)->live && !scenario->overlay_settings.detector.kind &&
           !registry_has_own_code(scenario->protocol.variant) && !((const Protocol *)scenario->protocol.variant)->detects &&
           !part_has_trait(scenario, &scenario->protocol, TRAIT_TAKES_NO_WORKLOAD);
}

void fits_times(Making *making)
{
    Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "scenario", NULL);
    const Part *latest = NULL;
    resolve_drain(making);
    scenario->end = end_of(making, &latest);
    if (!scenario->workloads->len && scenario->settings.duration < 0 && !(keys && keys_given(keys, "duration")))
        demand_end(making, keys ? keys_line(keys, "duration") : 1);
    else if (keys && is_idle(scenario))
        keys_note(keys, NULL, "nothing is published; for a delivery ratio, add [workload NAME] with kind = publish");
    check_warmup(making, latest);
    if (stored_ends_abruptly(making->context.stored)) end_abruptly(scenario);

    /* With `join`, no node is up before time 0. */
    const Distribution *join = &scenario->overlay_settings.join;
    if (join->kind != LAW_CONSTANT || join->a != 0)
        scenario->settings.settle = 0;

    const Keys *overlay = making_keys(making, "overlay", NULL);
    bool has_join = overlay && keys_given(overlay, "join");
    scenario->joins_in_turn = scenario->settings.settle > 0 && !has_join && scenario->overlay.config &&
                              part_has_trait(scenario, &scenario->overlay, TRAIT_JOINS_IN_TURN);
}
