/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Every random draw may decide a whole run, unless this file knows a reason why it cannot.  There are two reasons:
 *
 * - Independent loss costs single publications or calls, if it changes no state.
 * - Some draws, such as latencies, only change the paths and times.  They cost nothing unless they meet a hazard: a
 *   failure, a deadline or a limit.
 *
 * A failure that names its nodes or links cuts off the same receivers in every run, unless the layout is drawn.
 *
 * Some draws can decide a run, but recur within it, or are repaired.  The runs then sample what they cost. */
#include "report/interval/chance.h"

#include <math.h>

#include "registry.h"
#include "registry/plugins.h"
#include "report/stored/drawn_values.h"
#include "report/interval/forwarding.h"
#include "report/stored/settings.h"
#include "report/stored/written.h"

typedef enum {
    CHANCE_NONE = 0,
    CHANCE_DECIDES = 1 << 0,    /* a draw that may decide a run */
    CHANCE_PATHS = 1 << 1,      /* one that does so only together with a hazard */
    CHANCE_LOSS = 1 << 2,       /* independent loss */
    CHANCE_HAZARD = 1 << 3,     /* no draw, but it can keep all publications or calls from one receiver */
    CHANCE_FAILURE = 1 << 4,    /* a hazard too */
    CHANCE_LATE_START = 1 << 5, /* a port may still be closed when its peer connects */
    CHANCE_LAYOUT = 1 << 6,     /* like CHANCE_PATHS, but it decides which receivers are behind a failure */
    CHANCE_REPAIR = 1 << 7,     /* like CHANCE_PATHS, in a tree that replaces its failed paths */
    CHANCE_STATE = 1 << 8,      /* like CHANCE_DECIDES, through the state of a protocol */
    CHANCE_CHURN = 1 << 9,      /* like CHANCE_DECIDES, but it strikes all through a run */
    CHANCE_VICTIMS = 1 << 10,   /* like CHANCE_DECIDES: nodes crash once, so a repair ends the damage */
    CHANCE_JITTER = 1 << 11,    /* like CHANCE_PATHS, but each message has its own draw */
} Chance;

typedef struct {
    const char *section, *key;
    Chance chance;
} KeyChance;

/* The keys whose random values are known to be harmless alone. */
static const KeyChance harmless_draws[] = {
    { "network", "access", CHANCE_PATHS },
    { "network", "jitter", CHANCE_JITTER },
    { "workload", "source", CHANCE_LAYOUT },
    { "workload", "interval", CHANCE_PATHS },
    { "workload", "size", CHANCE_PATHS },
    { "group", "members", CHANCE_LAYOUT },
    { NULL, NULL, CHANCE_NONE },
};

/* What a value other than the default adds, where neither its type nor KEY_CAPACITY tells. */
static const KeyChance implied[] = {
    { "scenario", "deadline", CHANCE_HAZARD },
    { "scenario", "run-on", CHANCE_DECIDES },
    { "network", "classes", CHANCE_DECIDES },
    { "overlay", "join", CHANCE_HAZARD },
    { "overlay", "directed", CHANCE_HAZARD },
    { "overlay", "by-site", CHANCE_LAYOUT },
    { "group", "topics-per-node", CHANCE_LAYOUT },
    { "group", "downtime", CHANCE_DECIDES },
    { "workload", "to-topics", CHANCE_LAYOUT },
    { "producer", "topics", CHANCE_DECIDES },
    { "producer", "keys", CHANCE_DECIDES },
    { "process", "start", CHANCE_LATE_START },
    { "zmq", "at", CHANCE_LATE_START },
    { NULL, NULL, CHANCE_NONE },
};

/* ---- kinds and keys ---- */

static bool is_built_in(const Variant *kind)
{
    return kind && !registry_is_added(kind);
}

static bool is_section(const Section *section, const char *kind)
{
    return g_str_equal(section->kind, kind);
}

/* Returns the written value, or else the default; "" if there is neither. */
static const char *effective(const Section *section, const char *key)
{
    const char *text = written_value(section, key);
    if (text || !section || !section->type)
        return text ? text : "";

    Vocabulary words = section_vocabulary(section);
    const Param *param = vocabulary_find(&words, key);
    return param && param->fallback ? param->fallback : "";
}

static bool has_value(const Section *section, const char *key, const char *value)
{
    return g_ascii_strcasecmp(effective(section, key), value) == 0;
}

static Chance listed(const KeyChance *table, const Section *section, const Param *param, Chance otherwise)
{
    for (const KeyChance *row = table; row->section; row++)
        if (is_section(section, row->section) && g_str_equal(param->name, row->key))
            return row->chance;
    return otherwise;
}

/* True if a file has the latencies between places, and each node has a given place. */
static bool has_given_latencies(const Section *network)
{
    g_autofree char *arguments = NULL;
    g_autofree char *name = parse_call(effective(network, "latency"), &arguments);
    const Variant *kind = name ? category_find(category_of("network"), name, NULL) : NULL;
    bool is_placed = has_value(network, "placement", "in-order") || has_value(network, "placement", "by-name") ||
                     value_is_looked_up(effective(network, "placement"));
    return is_placed && kind && is_built_in(kind) && params_find(kind->params, "file");
}

/* A kind of network needs no parentheses. */
static Chance chance_of_latency(const Section *network, const char *text)
{
    bool is_given = isfinite(value_constant(text)) || value_is_looked_up(text) || has_given_latencies(network);
    return is_given ? CHANCE_NONE : CHANCE_PATHS;
}

static Chance chance_of_draw(const Section *section, const Param *param, const char *text)
{
    if (is_section(section, "network") && g_str_equal(param->name, "latency"))
        return chance_of_latency(section, text);
    if (!value_is_drawn(param, text) || is_section(section, "scenario"))
        return CHANCE_NONE;
    if (param->type == PARAM_LOSS && (isfinite(value_constant(text)) || value_is_looked_up(text)))
        return CHANCE_LOSS;
    return listed(harmless_draws, section, param, CHANCE_DECIDES);
}

/* A capacity is a hazard if it is below its default, which may be unlimited. */
static bool is_tight_limit(const Param *param, const char *text)
{
    double limit = value_constant(text);
    return key_is(param, KEY_CAPACITY) && isfinite(limit) && !(limit >= value_constant(param->fallback));
}

/* What the defaults do is judged with the kind of the section. */
static unsigned chance_of_keys(const Section *section)
{
    Vocabulary words = section_vocabulary(section);
    unsigned chance = CHANCE_NONE;
    for (guint i = 0; i < section->entries->len; i++) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        const Param *param = vocabulary_find(&words, entry->key);
        if (!param || value_is_default(param, entry->value))
            continue;

        chance |= chance_of_draw(section, param, entry->value) | listed(implied, section, param, CHANCE_NONE);
        if (is_tight_limit(param, entry->value))
            chance |= CHANCE_HAZARD;
    }
    return chance;
}

/* ---- failures ---- */

static bool is_amount(const Param *param)
{
    return key_is(param, KEY_AMOUNT) || key_is(param, KEY_ROUGH_AMOUNT);
}

static bool is_switched_off(const Ini *setting, const Section *failure)
{
    const Variant *kind = written_kind(failure);
    for (const Param *param = kind ? kind->params : NULL; param && param->type; param++) {
        bool is_strength = param->type == PARAM_LOSS && is_built_in(kind);
        if ((is_amount(param) || is_strength) && value_constant(effective(failure, param->name)) == 0)
            return true;
    }

    double end = value_constant(settings_value(setting, "scenario", "duration"));
    return is_built_in(kind) && value_constant(effective(failure, "at")) > end;
}

/* True if a failure that has hit nothing in some runs hits nothing in any.  A region can be empty by chance. */
static bool hits_always_or_never(const Section *failure)
{
    const Variant *kind = written_kind(failure);
    if (!is_built_in(kind) || kind_always_has(kind, TRAIT_KEEPS_STRIKING) || kind_always_has(kind, TRAIT_NOT_RANDOM))
        return false;

    for (const Param *param = kind->params; param && param->type; param++) {
        const char *text = effective(failure, param->name);
        bool is_exact = key_is(param, KEY_AMOUNT) || param->type == PARAM_LOSS;
        if (*text && !is_exact && value_is_drawn(param, text))
            return false;
    }
    return true;
}

/* Even an attack draws among nodes of equal rank. */
static bool has_given_victims(const Section *failure)
{
    const Variant *kind = written_kind(failure);
    if (!is_built_in(kind) || kind_always_has(kind, TRAIT_KEEPS_STRIKING))
        return false;

    for (const Param *param = kind->params; param && param->type; param++)
        if (is_amount(param) && param->type != PARAM_SHARE && *effective(failure, param->name))
            return false;

    /* A kind that is aimed only with some keys, such as a partition, draws its nodes by default. */
    const KindTrait *aimed = kind_trait_row(kind, TRAIT_NOT_RANDOM);
    return !aimed || !aimed->when || *effective(failure, "nodes");
}

static unsigned chance_of_failure(const Ini *setting, const Section *failure, RunEvidence runs)
{
    bool nothing_was_hit = runs.count > 0 && runs.unharmed == runs.count;
    if (is_switched_off(setting, failure) || (nothing_was_hit && hits_always_or_never(failure)))
        return CHANCE_NONE;

    unsigned chance = has_given_victims(failure) ? chance_of_keys(failure) : CHANCE_DECIDES;
    const Variant *kind = written_kind(failure);
    if (!(chance & CHANCE_DECIDES) || !is_built_in(kind))
        return CHANCE_FAILURE | chance;
    if (kind_always_has(kind, TRAIT_OWN_SESSIONS))
        return CHANCE_FAILURE | CHANCE_CHURN;

    bool crashes_once = kind_always_has(kind, TRAIT_STOPS_VICTIMS) && !kind_always_has(kind, TRAIT_HITS_LINKS);
    return CHANCE_FAILURE | (crashes_once ? CHANCE_VICTIMS : CHANCE_DECIDES);
}

/* ---- the overlay and the protocol ---- */

static const Variant *overlay_kind(const Ini *setting)
{
    const char *name = settings_value(setting, "overlay", "kind");
    return category_find(category_of("overlay"), name ? name : "complete", NULL);
}

static bool has_several_parents(const Ini *setting)
{
    const Variant *kind = overlay_kind(setting);
    for (const Param *param = kind ? kind->params : NULL; param && param->type; param++)
        if (key_is(param, KEY_PARENTS))
            return value_constant(effective(settings_section(setting, "overlay"), param->name)) > 1;
    return false;
}

static bool overlay_is_one_tree(const Ini *setting)
{
    return kind_always_has(overlay_kind(setting), TRAIT_NO_CHOICE_OF_TREE) && !has_several_parents(setting);
}

static bool is_connected(const Section *overlay, const Variant *kind)
{
    if (((const Overlay *)kind)->live)
        return false;
    if (has_value(overlay, "disconnected", "refuse") || has_value(overlay, "disconnected", "largest"))
        return true;

    const Variant *graph = ((const Overlay *)kind)->from_mesh ? section_vocabulary(overlay).mesh : kind;
    if (kind_always_has(graph, TRAIT_ONE_COMPONENT))
        return true;
    if (kind_always_has(graph, TRAIT_NOT_RANDOM))
        return is_built_in(graph) && !has_value(overlay, "disconnected", "keep");

    /* From degree 3 on, nearly all regular graphs are connected. */
    return is_built_in(graph) && g_str_equal(graph->name, "random-regular") &&
           value_constant(effective(overlay, "degree")) >= 3;
}

static unsigned chance_of_overlay(const Section *overlay, const Variant *kind)
{
    if (!is_built_in(kind))
        return CHANCE_DECIDES;

    unsigned chance = kind_always_has(kind, TRAIT_NOT_RANDOM) ? CHANCE_NONE : CHANCE_LAYOUT;
    return is_connected(overlay, kind) ? chance : chance | CHANCE_HAZARD;
}

static bool repairs_given_tree(const Section *protocol)
{
    return kind_trait_row(written_kind(protocol), TRAIT_STARTS_FORMED) && !has_value(protocol, "repair", "none") &&
           has_value(protocol, "join", "given");
}

/* In a mesh, ties or latencies decide which of several paths a protocol takes, unless it takes them all. */
static Chance chance_of_routes(const Ini *setting, const Section *protocol)
{
    const Variant *kind = written_kind(protocol);
    if (repairs_given_tree(protocol))
        return CHANCE_REPAIR;

    bool uses_all_links = kind_always_has(kind, TRAIT_LEARNS_NOTHING) && kind_always_has(kind, TRAIT_KEEPS_TO_LINKS);
    bool has_one_route = kind_trait_row(kind, TRAIT_KEEPS_TO_LINKS) && !has_value(protocol, "join", "latency") &&
                         overlay_is_one_tree(setting);
    return uses_all_links || has_one_route ? CHANCE_PATHS : CHANCE_LAYOUT;
}

static bool follows_overlay(const Variant *protocol)
{
    return kind_always_has(protocol, TRAIT_LEARNS_NOTHING) || kind_trait_row(protocol, TRAIT_FLOODS_FIRST);
}

/* A protocol that builds a structure of its own may leave a node out for the whole run. */
static unsigned chance_of_protocol(const Ini *setting, const Section *protocol, RunEvidence runs)
{
    const Variant *kind = written_kind(protocol);
    if (!is_built_in(kind))
        return CHANCE_DECIDES;
    if (runs.sends_control && !follows_overlay(kind))
        return CHANCE_STATE | CHANCE_LAYOUT | CHANCE_HAZARD;

    /* Even in a tree, gossip draws the phases of its rounds once for the whole run. */
    bool has_no_choice =
        kind_trait_row(kind, TRAIT_ANY_ARRIVAL_ORDER) && !runs.sends_control && overlay_is_one_tree(setting);
    unsigned chance = has_no_choice ? CHANCE_NONE : chance_of_routes(setting, protocol);

    /* The other carriers have limits and timeouts. */
    bool is_direct = has_value(protocol, "over", "datagram") || has_value(protocol, "over", "connection");
    return is_direct ? chance : chance | CHANCE_HAZARD;
}

/* ---- ties ---- */

/* The setting of a search lacks the values that `defaults` supplies. */
static bool has_random_ties(const Ini *setting)
{
    const Section *scenario = settings_section(setting, "scenario");
    if (written_value(scenario, "ties"))
        return has_value(scenario, "ties", "random");
    return value_constant(effective(scenario, "defaults")) >= 3;
}

static bool has_queues(const Section *section)
{
    static const char *const processor_keys[] = { "processing", "send-processing", NULL };
    Vocabulary words = section_vocabulary(section);
    for (guint i = 0; i < section->entries->len; i++) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        const Param *param = vocabulary_find(&words, entry->key);
        bool takes_time = param && (param->type == PARAM_BANDWIDTH_LAW || g_strv_contains(processor_keys, param->name));
        if (takes_time && !value_is_default(param, entry->value))
            return true;
    }
    return false;
}

/* One order of the nodes holds for the whole run, so the same node can be the last in every queue.  Two processes have
 * only two orders, which the runs sample. */
static Chance chance_of_ties(const Ini *setting)
{
    if (!has_random_ties(setting))
        return CHANCE_NONE;

    bool has_protocol = settings_section(setting, "protocol") != NULL;
    double processes = 0;
    for (guint i = 0; i < setting->sections->len; i++) {
        const Section *section = setting->sections->pdata[i];
        if (has_protocol && section->type && has_queues(section))
            return CHANCE_PATHS;
        if (is_section(section, "process"))
            processes += value_constant(effective(section, "count"));
    }

    bool has_one_route =
        kind_trait_row(overlay_kind(setting), TRAIT_NO_CHOICE_OF_TREE) && !has_several_parents(setting);
    return processes <= 2 && has_one_route ? CHANCE_NONE : CHANCE_PATHS;
}

/* ---- the whole setting ---- */

/* In a closed loop, one backoff delays all later calls. */
static bool blocks_at_random(const Section *client)
{
    return has_value(client, "loop", "closed") && value_constant(effective(client, "max-attempts")) != 1 &&
           !has_value(client, "jitter", "none");
}

static unsigned chance_of_kind(const Ini *setting, const Section *section, RunEvidence runs)
{
    if (is_section(section, "protocol"))
        return chance_of_protocol(setting, section, runs);
    if (is_section(section, "overlay"))
        return chance_of_overlay(section, overlay_kind(setting));
    if (is_section(section, "workload"))
        return is_built_in(written_kind(section)) ? CHANCE_NONE : CHANCE_DECIDES;
    if (is_section(section, "link"))
        return kind_always_has(overlay_kind(setting), TRAIT_NOT_RANDOM) ? CHANCE_NONE : CHANCE_HAZARD;
    if (is_section(section, "rpc-client") && blocks_at_random(section))
        return CHANCE_DECIDES;

    static const char *const without_hazard[] = { "scenario", "network", "group", NULL };
    return g_strv_contains(without_hazard, section->kind) ? CHANCE_NONE : CHANCE_HAZARD;
}

static unsigned chance_of_section(const Ini *setting, const Section *section, RunEvidence runs)
{
    if (!section->type)
        return CHANCE_DECIDES;
    if (!section->type->affects_runs || is_section(section, "record") || is_section(section, "metric"))
        return CHANCE_NONE;
    if (is_section(section, "failure"))
        return chance_of_failure(setting, section, runs);
    return chance_of_kind(setting, section, runs) | chance_of_keys(section);
}

/* What one lost packet can do besides its own damage.  In a closed loop, it can block all later calls. */
static Chance chance_after_loss(const Section *section, RunEvidence runs)
{
    if (is_section(section, "protocol") && has_value(section, "over", "connection"))
        return CHANCE_PATHS;
    if (is_section(section, "protocol"))
        return has_value(section, "over", "datagram") && !runs.sends_control ? CHANCE_NONE : CHANCE_STATE;

    bool is_stateless = !section->type || !section->type->model || is_section(section, "process") ||
                        (is_section(section, "rpc") && has_value(section, "transport", "datagram")) ||
                        (is_section(section, "rpc-client") && has_value(section, "loop", "open"));
    return is_stateless ? CHANCE_NONE : CHANCE_DECIDES;
}

static bool reconnects_at_random(const Section *section)
{
    return is_section(section, "zmq") || (is_section(section, "rpc") && !has_value(section, "transport", "datagram"));
}

static unsigned chance_of_setting(const Ini *setting, RunEvidence runs)
{
    unsigned chance = chance_of_ties(setting);
    for (guint i = 0; i < setting->sections->len; i++)
        chance |= chance_of_section(setting, setting->sections->pdata[i], runs);

    for (guint i = 0; i < setting->sections->len; i++) {
        if (chance & CHANCE_LOSS)
            chance |= chance_after_loss(setting->sections->pdata[i], runs);
        if (chance & (CHANCE_FAILURE | CHANCE_LATE_START) && reconnects_at_random(setting->sections->pdata[i]))
            chance |= CHANCE_DECIDES;
    }
    return chance;
}

/* True if one draw at the start of a run can harm a receiver until its end. */
static bool can_last(unsigned chance, RunEvidence runs)
{
    if (chance & CHANCE_DECIDES || (chance & CHANCE_VICTIMS && !(chance & CHANCE_REPAIR)))
        return true;

    bool keeps_changing_paths = chance & CHANCE_CHURN && runs.sends_control;
    if (chance & CHANCE_HAZARD && chance & (CHANCE_PATHS | CHANCE_LAYOUT | CHANCE_REPAIR))
        return !keeps_changing_paths;
    return chance & CHANCE_FAILURE && chance & CHANCE_LAYOUT && !(chance & CHANCE_CHURN);
}

static bool is_sampled(unsigned chance, RunEvidence runs)
{
    bool few_were_hit = chance & CHANCE_FAILURE && runs.harmed < MIN(runs.count, FEWEST_EVENTS);
    return !few_were_hit && !can_last(chance, runs);
}

static bool loses_all(const Ini *setting)
{
    for (guint i = 0; i < setting->sections->len; i++) {
        const Section *section = setting->sections->pdata[i];
        if (is_section(section, "link") && section_entry(section, "loss"))
            return false;
    }
    return value_constant(settings_value(setting, "network", "loss")) == 1;
}

/* ---- a source that is cut off ---- */

/* True for a generated, static mesh in which no node has a special place. */
static bool is_uniform_mesh(const Ini *setting)
{
    const Variant *kind = overlay_kind(setting);
    if (!is_built_in(kind) || kind_trait_row(kind, TRAIT_NO_CHOICE_OF_TREE))
        return false;

    const Overlay *overlay = (const Overlay *)kind;
    bool favors_first_node = kind_always_has(kind, TRAIT_GROWS_BY_NUMBER) && !has_random_ties(setting);
    return !overlay->live && !overlay->from_file && !overlay->from_mesh && !favors_first_node;
}

/* True if the section lets a receiver miss a publication for a reason that does not threaten a whole run's source. */
static bool has_other_misses(const Ini *setting, const Section *section, RunEvidence runs)
{
    unsigned chance = chance_of_section(setting, section, runs);
    if (is_section(section, "failure")) {
        bool is_scattered = kind_always_has(written_kind(section), TRAIT_STOPS_VICTIMS) && chance != CHANCE_FAILURE;
        return chance != CHANCE_NONE && !is_scattered;
    }
    if (is_section(section, "scenario"))
        return value_constant(effective(section, "deadline")) < 2 * runs.longest_latency;
    if (is_section(section, "workload"))
        return !isfinite(value_constant(effective(section, "source"))) && !has_value(section, "source", "random(1)");
    if (is_section(section, "overlay"))
        return chance_of_keys(section) & CHANCE_HAZARD;
    return chance & CHANCE_HAZARD;
}

/* True if a receiver is missed only when chance cuts it off, and the same can happen to the source. */
static bool source_shares_risk(const Ini *setting, RunEvidence runs)
{
    const Variant *protocol = written_kind(settings_section(setting, "protocol"));
    bool finds_any_path = is_built_in(protocol) && follows_overlay(protocol) &&
                          kind_always_has(protocol, TRAIT_KEEPS_TO_LINKS) &&
                          forwarding_of_setting(setting, overlay_kind(setting)) == FORWARDING_CERTAIN;
    if (!finds_any_path || !is_uniform_mesh(setting))
        return false;

    for (guint i = 0; i < setting->sections->len; i++)
        if (has_other_misses(setting, setting->sections->pdata[i], runs))
            return false;
    return true;
}

/* ---- the exposure ---- */

RunEvidence evidence_of_means(MetricLookup *mean_of, const void *runs)
{
    double due = mean_of(runs, "deliveries") / mean_of(runs, "delivery_ratio");
    double missed = due * (1 - mean_of(runs, "delivery_ratio_stayed"));
    return (RunEvidence){ .sends_control = mean_of(runs, "control_messages") > 0,
                          .longest_latency = mean_of(runs, "latency_max_ms") * SIM_MS,
                          .missed_while_up = isfinite(missed) ? missed : 0 };
}

Exposure exposure_of_setting(const Ini *setting, RunEvidence runs)
{
    unsigned chance = chance_of_setting(setting, runs);
    const Variant *overlay = overlay_kind(setting);
    bool is_always_connected = kind_always_has(overlay, TRAIT_ONE_COMPONENT);

    bool has_failures = chance & CHANCE_FAILURE;
    bool has_hazard = has_failures || chance & CHANCE_HAZARD;
    bool draws_paths = chance & (CHANCE_PATHS | CHANCE_LAYOUT | CHANCE_REPAIR | CHANCE_JITTER);
    bool decides = chance & (CHANCE_DECIDES | CHANCE_STATE | CHANCE_CHURN | CHANCE_VICTIMS);
    bool may_cut_off = decides || chance & (CHANCE_LAYOUT | CHANCE_HAZARD);
    return (Exposure){ .forwarding = forwarding_of_setting(setting, overlay),
                       .has_failures = has_failures,
                       .has_fixed_failures = has_failures && !may_cut_off,
                       .repairs = chance & CHANCE_REPAIR,
                       .draw_decides_run = decides || (draws_paths && has_hazard),
                       .is_sampled = is_sampled(chance, runs),
                       .cut_off_deliveries = source_shares_risk(setting, runs) ? runs.missed_while_up : 0,
                       .loses_all = loses_all(setting),
                       .may_have_bottleneck = !is_always_connected };
}
