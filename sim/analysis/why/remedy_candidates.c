/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The changes that may prevent misses: lifted limits, the keys that protocols and overlays declare (core/facts.h), and the
 * settings that are suspected of delays.
 *
 * - An overloaded link or processor is made unlimited.  Without an overload, each bandwidth limit and processing
 *   time is removed in turn.
 * - Limits such as `hop-limit` are lifted.  So are the queues of [network], unless an overload has filled them.
 * - `over = connection` is tried if copies were lost.
 * - The protocol's timers are shortened if a quarter of the misses are late or wait for a repair.
 * - For recovery, a store grows until it outlasts the longest failure.
 * - A value that `why` names as a cause is tried too.
 *
 * A limit that node sets also set gets a line for each of them.  A remedy derives its defaults anew, whereas a trial
 * for a cause keeps the `settle` and `drain` of the real run, so that both cover the same time. */
#include "analysis/why/remedies.h"
#include "analysis/why/why_text.h"
#include "core/intern.h"
#include "report/judge/round_times.h"
#include "scenario/effect/effects.h"
#include "scenario/effect/timers.h"
#include "scenario/extra_links.h"
#include "scenario/groups.h"
#include "scenario/parents.h"
#include "scenario/sets/sets.h"
#include "workload/publish.h"
#include "world/why/capacity.h"

enum { LIMITS_MOST = 8 };

static const Edit over_connections = { .section = "protocol", .key = "over", .value = "connection" };

static void candidate_add(GArray *candidates, const char *verb, KeyFactKind fact, Edit edit, const char *effect)
{
    edit.value = g_intern_string(edit.value);
    FOR_ITEMS (const RemedyCandidate, known, candidates)
        if (known->edit.value == edit.value && edits_have_same_key(&known->edit, &edit))
            return;

    g_array_append_vals(candidates, &(RemedyCandidate){ edit, verb, fact, effect, false }, 1);
}

/* Says what core/facts.h promises of a key with this fact. */
static const char *effect_of(KeyFactKind fact, const char *section)
{
    switch (fact) {
    case KEY_REPAIRS:
        return "a node replaces a failed route";
    case KEY_RECOVERS:
        return "a node requests what it missed";
    case KEY_DETECTS:
        return "a failure is noticed sooner";
    case KEY_PARENTS:
        return "a node has one more parent";
    default:
        return g_str_equal(section, "overlay") ? "a node has more neighbors" : "the nodes send more copies";
    }
}

static bool is_set(const Subject *subject, const char *key)
{
    g_autofree char *condition = g_strconcat(key, " is set", NULL);
    return condition_holds(subject, condition);
}

static void add_fact(GArray *candidates, const char *section, const Subject *subject, const Param *param,
                     const KeyFact *fact)
{
    const void *field = subject_setting(subject, param->name).field;
    Edit edit = { .section = section, .key = param->name, .value = fact->value };
    const char *effect = effect_of(fact->fact, section);
    if (fact->value) {
        if (!is_set(subject, param->name))
            candidate_add(candidates, NULL, fact->fact, edit, effect);
        return;
    }

    /* A timer that is off cannot be shortened. */
    if (fact->fact == KEY_DETECTS && *(const SimTime *)field < 0) {
        edit.value = key_fact_value(param, KEY_REMEDY);
        if (edit.value)
            candidate_add(candidates, NULL, fact->fact, edit, effect);
        return;
    }

    g_autofree char *value = NULL;
    if (fact->fact == KEY_DETECTS)
        value = format_duration(*(const SimTime *)field / 2);
    else if (fact->fact == KEY_PARENTS)
        value = format_number(*(const uint32_t *)field + 1.0);
    else if (param->type == PARAM_SHARE)
        value = *(const double *)field < 1 ? g_strdup("100 %") : NULL;
    else if (param->type != PARAM_COUNT)
        value = format_number(2 * *(const double *)field);
    else if (*(const uint32_t *)field != 0 && *(const uint32_t *)field != PARAM_NO_COUNT)
        value = format_number(2.0 * *(const uint32_t *)field);

    edit.value = value;
    if (value)
        candidate_add(candidates, fact->fact == KEY_DETECTS ? "shorten" : "raise", fact->fact, edit, effect);
}

/* Adds the keys of [protocol] that restrict its choices, and that their KEY_REMEDY turns off. */
static void add_restrictions(GArray *candidates, const Subject *protocol)
{
    for (const Param *param = protocol->part->variant->params; param && param->type; param++) {
        if (g_strcmp0(key_fact_value(param, KEY_REMEDY), "off") != 0 || !setting_applies(protocol, param))
            continue;

        g_autofree char *value = setting_text(subject_setting(protocol, param->name));
        if (value)
            candidate_add(candidates, NULL, KEY_REMEDY,
                          (Edit){ .section = "protocol", .key = param->name, .value = "off" },
                          "a node chooses among all its neighbors");
    }
}

/* Adds the keys of [protocol] or [overlay]. */
static void add_section(GArray *candidates, const Scenario *scenario, const char *section)
{
    Subject subject = subject_unnamed(scenario, section);

    const KeyFact *fact;
    for (const Param *param = subject.part->variant->params; param && param->type; param++)
        for (unsigned i = 0; setting_applies(&subject, param) && (fact = key_fact(param, i)); i++) {
            bool answers_failures = fact->fact == KEY_REPAIRS || fact->fact == KEY_DETECTS;
            if (answers_failures
                    ? scenario->failures->len > 0
                    : fact->fact == KEY_RECOVERS || fact->fact == KEY_REDUNDANCY || fact->fact == KEY_PARENTS)
                add_fact(candidates, section, &subject, param, fact);
        }

    if (subject.part == &scenario->protocol)
        add_restrictions(candidates, &subject);
}

/* Doubles the extra links, or adds some to a tree whose protocol would use them. */
static void add_extra_links(GArray *candidates, const Scenario *scenario)
{
    Subject overlay = subject_unnamed(scenario, "overlay");
    const Param *key = params_find(overlay_params, EXTRA_LINKS_KEY);
    if (!condition_holds(&overlay, key_fact_value(key, KEY_MATTERS_IF)))
        return;

    g_autofree char *value = NULL;
    if (scenario_has_extra_links(scenario))
        value = format_number(2 * scenario_extra_links(scenario, scenario->nodes));
    else if (scenario_overlay(scenario)->parent && !scenario_is_directed(scenario))
        value = format_number(scenario->nodes);

    Edit edit = { .section = "overlay", .key = key->name, .value = value };
    if (value)
        candidate_add(candidates, "raise", KEY_REDUNDANCY, edit, effect_of(KEY_REDUNDANCY, edit.section));
}

/* Lifts the limit that a stream overloads.  Without one, a burst may have met any limit that is set. */
static void add_capacities(GArray *candidates, const Scenario *scenario, const MissColumn *column)
{
    /* A token bucket keeps a rate, because `burst` and `shaped` need one. */
    static const struct {
        Bottleneck bottleneck;
        const char *verb, *key, *value, *effect;
    } lifts[] = {
        { BOTTLENECK_UPLINK, "raise", "upload", "unlimited", "no message waits for an uplink" },
        { BOTTLENECK_DOWNLINK, "raise", "download", "unlimited", "no message waits for a downlink" },
        { BOTTLENECK_BUCKET, "raise", "rate", "1000 Gbit/s", "no message waits for tokens" },
        { BOTTLENECK_SITE_UPLINK, "raise", "site-upload", "unlimited", "no message waits to leave a site" },
        { BOTTLENECK_SITE_DOWNLINK, "raise", "site-download", "unlimited", "no message waits to enter a site" },
        { BOTTLENECK_PROCESSOR, "shorten", "processing", "0 s", "receiving takes no CPU time" },
        { BOTTLENECK_PROCESSOR, "shorten", "send-processing", "0 s", "sending takes no CPU time" },
    };

    Bottleneck bottleneck = column->overall.bottleneck;
    Subject network = subject_unnamed(scenario, "network");
    bool may_queue = column->shares[MISS_LATE] + column->shares[MISS_DROPPED] + column->shares[MISS_RUN_ENDED] > 0;
    for (size_t i = 0; i < G_N_ELEMENTS(lifts); i++) {
        bool is_suspect =
            bottleneck == BOTTLENECK_OTHER && is_set(&network, lifts[i].key) &&
            (may_queue || (lifts[i].bottleneck == BOTTLENECK_UPLINK && column->shares[MISS_NEVER_SENT] > 0));
        if (lifts[i].bottleneck == bottleneck || is_suspect)
            candidate_add(candidates, lifts[i].verb, 0, (Edit){ "network", NULL, lifts[i].key, lifts[i].value, true },
                          lifts[i].effect);
    }

    for (uint32_t i = 0; may_queue && bottleneck == BOTTLENECK_OTHER && i < scenario->network.link_count; i++) {
        const LinkRule *rule = &scenario->network.links[i];
        Edit lift = suspect_unlimited(&scenario->network, rule);
        if (rule->bandwidth.kind != LAW_ABSENT && candidates->len < LIMITS_MOST)
            candidate_add(candidates, "raise", 0, lift,
                          lift.name ? "no message waits for this link" : "no message waits for a link");
    }
}

/* A node set may have a store of its own.  No node gets a smaller store than it has. */
static Edit store_edit(const Scenario *scenario, const Param *store, const char *advised)
{
    Edit edit = { .section = "protocol", .key = store->name, .value = g_intern_string(advised) };
    const Part *protocol;
    for (guint i = 0; (protocol = scenario_protocol_part(scenario, i)); i++) {
        edit.in_sets |= scenario_set_of_key(scenario, i, store) >= 0;
        if (store_size_of(protocol, store) <= store_size_read(edit.value))
            continue;

        g_autofree char *larger = setting_text((Setting){ store, (const char *)protocol->config + store->offset });
        edit.value = larger ? g_intern_string(larger) : edit.value;
    }
    return edit;
}

static void add_stores(GArray *candidates, const Scenario *scenario, const MissColumn *column)
{
    Subject protocol = subject_unnamed(scenario, "protocol");
    for (const Param *param = protocol.part->variant->params; param && param->type; param++) {
        g_autofree char *value = store_size_advise(scenario, param, column->overall.store);
        if (value && key_is(param, KEY_CAPACITY) && setting_applies(&protocol, param))
            candidate_add(candidates, "raise", KEY_CAPACITY, store_edit(scenario, param, value),
                          "a node stores publications for longer");
    }
}

static void add_connections(GArray *candidates, const Scenario *scenario, const MissColumn *column)
{
    bool may_outlast =
        column->overall.store.outage > 0 && column->shares[MISS_PARTITION] + column->shares[MISS_NO_PATH] > 0;
    bool is_realistic = part_has_trait(scenario, &scenario->protocol, TRAIT_REAL_ONE_CONNECTS);
    Subject protocol = subject_unnamed(scenario, "protocol");
    if (!(column->shares[MISS_LOST] > 0) &&
        !(may_outlast && is_realistic && condition_holds(&protocol, "over = datagram")))
        return;

    const char *effect = "lost data is sent again";
    if (scenario->failures->len && part_has_trait(scenario, &scenario->protocol, TRAIT_OWN_LINKS))
        effect = "lost data is sent again, and a broken connection reveals a crash before the timeout";
    candidate_add(candidates, NULL, 0, over_connections, effect);
}

bool remedy_real_timeout(const Scenario *scenario, bool is_required, const Edit *edit, RemedyCandidate *timeout)
{
    SimTime real = timers_connection_timeout(scenario);
    bool is_shorter = real != scenario->network.connection_timeout;
    if ((!is_shorter && !is_required) || !edits_have_same_key(edit, &over_connections) ||
        !g_str_equal(edit->value, over_connections.value))
        return false;

    *timeout =
        (RemedyCandidate){ .edit = { "network", NULL, "connection-timeout", intern_taken(format_duration(real)),
                                     false },
                           .effect = is_shorter ? "a silent connection breaks about as soon as in the real system"
                                                : "required, because other rows have another default" };
    return true;
}

static bool waits_for_timers(const MissColumn *column)
{
    return column->shares[MISS_LATE] + column->shares[MISS_REPAIRING] >= REMEDY_HELPS * column->missed;
}

static void add_shorter_waits(GArray *candidates, const Scenario *scenario)
{
    g_autoptr(GArray) waits = why_shorter_waits(scenario);
    for (guint i = 0; i < waits->len; i++)
        candidate_add(candidates, "shorten", KEY_WAIT, g_array_index(waits, Edit, i), NULL);
}

/* `causes` is an array of LateCause. */
static void add_blamed(GArray *candidates, const GArray *causes)
{
    FOR_ITEMS (const LateCause, cause, causes)
        if (cause->edit.value)
            candidate_add(candidates, NULL, 0, cause->edit, NULL);
}

/* Lifts the capacities of [network] or [protocol].  Stores get only the size that they need, from add_stores(). */
static void add_limits(GArray *candidates, const Scenario *scenario, const char *section)
{
    Subject subject = subject_unnamed(scenario, section);

    const Param *const tables[] = { subject.params, subject.part ? subject.part->variant->params : NULL };
    for (size_t t = 0; t < G_N_ELEMENTS(tables); t++)
        for (const Param *param = tables[t]; param && param->type; param++) {
            Edit lift = { section, NULL, param->name, key_fact_value(param, KEY_CAPACITY), true };
            bool is_store = (param->type == PARAM_COUNT || param->type == PARAM_DURATION) &&
                            g_strcmp0(lift.value, "unlimited") != 0;
            Subject somewhere = subject;
            if (lift.value && !is_store && capacity_can_be_lifted(&somewhere, param, lift.value))
                candidate_add(candidates, "raise", KEY_CAPACITY, lift, NULL);
        }
}

/* Tries a standby for each workload with one fixed source, or else an earlier takeover. */
static void add_standbys(GArray *candidates, const Scenario *scenario)
{
    enum { FACTOR = 4 };
    FOR_PARTS (workload, scenario->workloads) {
        PublishSchedule schedule;
        if (!publish_schedule(workload->variant, workload->config, &schedule))
            continue;

        const Nodes *source = schedule.sources;
        if (schedule.standby) {
            g_autofree char *sooner = format_duration(schedule.takeover_after / FACTOR);
            candidate_add(candidates, NULL, 0, (Edit){ "workload", workload->name, "takeover-after", sooner, false },
                          "the standby takes over sooner");
        } else if (source->kind == NODES_LISTED && source->count == 1 &&
                   source->ranges->first == source->ranges->last) {
            const char *other = source->ranges->first == 1 ? "0" : "1";
            candidate_add(candidates, NULL, 0, (Edit){ "workload", workload->name, "standby", other, false },
                          "another node continues the stream");
        }
    }
}

GArray *remedy_candidates(const Scenario *scenario, const MissColumn *column, const Why *why)
{
    GArray *candidates = g_array_new(FALSE, FALSE, sizeof(RemedyCandidate));
    if (column->shares[MISS_SOURCE_DOWN] > 0)
        add_standbys(candidates, scenario);
    if (column->shares[MISS_SOURCE_DOWN] > 0.99 * column->missed)
        return candidates; /* no protocol can deliver what was not sent */

    add_capacities(candidates, scenario, column);

    /* A longer queue takes a burst, but would only hide an overload. */
    if (column->shares[MISS_DROPPED] > 0 && !column->overall.overloaded)
        add_limits(candidates, scenario, "network");
    if (why && why_is_about_latency(why))
        add_blamed(candidates, why->late->causes);

    /* If only members relay, they need links among themselves. */
    const Group *group = group_without_own_links(scenario);
    if (group && column->shares[MISS_NO_PATH] > 0)
        candidate_add(candidates, NULL, 0, (Edit){ "group", group->name, "overlay", "members", false },
                      "the members link to each other");

    add_section(candidates, scenario, "protocol");
    add_section(candidates, scenario, "overlay");
    if (column->shares[MISS_NO_PATH] > 0)
        add_extra_links(candidates, scenario);
    add_connections(candidates, scenario, column);

    Edit restoring;
    if (restoring_remedy(scenario, &restoring))
        candidate_add(candidates, NULL, KEY_RESTORES, restoring, "a node returns to its initial route");

    /* Against other misses, a timer would help only by chance. */
    if (waits_for_timers(column))
        add_shorter_waits(candidates, scenario);
    if (why && why->late)
        add_blamed(candidates, why->late->causes);
    if (why && !why_is_about_latency(why))
        add_blamed(candidates, why->miss_causes);
    add_stores(candidates, scenario, column);
    add_limits(candidates, scenario, "protocol");
    return candidates;
}

static RemedyCandidate timer_candidate(const char *key, SimTime time, const char *effect)
{
    return (RemedyCandidate){
        .edit = { .section = "protocol", .key = key, .value = intern_taken(format_duration(time)) }, .effect = effect
    };
}

bool remedy_faster_timers(const Scenario *scenario, const MissColumn *column, RemedyCandidate *timeout,
                          RemedyCandidate *heartbeat)
{
    enum { FACTOR = 4 };
    const SimTime longest_timeout = 2 * SIM_S; /* the usual stream lasts only a few times as long */
    HeartbeatTimers timers;
    if (!scenario->failures->len || !waits_for_timers(column) || !heartbeat_timers_find(scenario, &timers))
        return false;

    SimTime shorter = MIN(timers.timeout / FACTOR, longest_timeout);
    *timeout = timer_candidate(TIMEOUT_KEY, shorter, "a failure is noticed sooner");
    *heartbeat = timer_candidate(HEARTBEAT_KEY, MIN(timers.heartbeat, shorter / FACTOR), NULL);
    return true;
}

guint remedy_longer_stores(const Scenario *scenario, const MissColumn *column, RemedyCandidate pair[2])
{
    Subject protocol = subject_unnamed(scenario, "protocol");

    guint count = 0;
    for (const Param *param = protocol.part->variant->params; param && param->type && count < 2; param++) {
        g_autofree char *value = store_size_advise(scenario, param, column->overall.store);
        if (!value || !key_is(param, KEY_COUNTS_PERIODS))
            continue;

        pair[count++] = (RemedyCandidate){ .edit = store_edit(scenario, param, value), .fact = KEY_COUNTS_PERIODS };
    }
    return count;
}

guint remedy_end_of_stream(const Scenario *scenario, const MissColumn *column, RemedyCandidate pair[2])
{
    static const KeyFactKind needed[] = { KEY_REPAIRS, KEY_RECOVERS_LAST };
    Subject protocol = subject_unnamed(scenario, "protocol");
    const Param *recovers = kind_key_with(scenario->protocol.variant, KEY_RECOVERS);
    if (miss_column_main_kind(column) != MISS_LOST || !recovers || !is_set(&protocol, recovers->name))
        return 0;

    guint count = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(needed); i++) {
        const Param *param = kind_key_with(scenario->protocol.variant, needed[i]);
        if (!param)
            return 0;

        const char *value = g_intern_string(key_fact_value(param, needed[i]));
        if (!is_set(&protocol, param->name))
            pair[count++] =
                (RemedyCandidate){ .edit = { "protocol", NULL, param->name, value, false }, .fact = needed[i] };
    }

    if (count)
        pair[0].effect = "heartbeats reveal losses at the end of the stream, which otherwise go unnoticed";
    return count;
}

bool remedy_longer_run(const Scenario *scenario, const MissColumn *column, RemedyCandidate *candidate)
{
    if (!(column->shares[MISS_RUN_ENDED] > 0) || column->overall.overloaded)
        return false;

    SimTime twice = 2 * MIN(column->overall.length, SIM_NEVER / 2);
    const char *value = intern_taken(format_duration(round_time_after(twice - 1)));
    const char *key = scenario->settings.duration >= 0 ? "duration" : "drain";
    *candidate = (RemedyCandidate){ { .section = "scenario", .key = key, .value = value },
                                    "raise",
                                    .effect = "the run lasts longer" };
    return true;
}
