/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/exposure/chance.h"

#include <math.h>
#include <string.h>

#include "core/distribution.h"
#include "failure/domains.h"
#include "failure/link_cut.h"
#include "model/route.h"
#include "registry.h"
#include "report/exposure/limits.h"
#include "report/exposure/drawn_values.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/sets.h"

typedef struct {
    const char *section, *key;
    Chance chance;
} KeyChance;

/* The keys whose random values are known to be harmless alone. */
static const KeyChance harmless_draws[] = {
    { "network", "access", CHANCE_PATHS },
    { "network", "jitter", CHANCE_JITTER },
    { "overlay", "core", CHANCE_LAYOUT },
    { "protocol", "brokers", CHANCE_LAYOUT },
    { "workload", "source", CHANCE_LAYOUT },
    { "workload", "interval", CHANCE_PATHS },
    { "workload", "size", CHANCE_PATHS },
    { "group", "members", CHANCE_LAYOUT },
    { "rpc", "service-time", CHANCE_PER_ITEM },
    { "rpc-client", "arrivals", CHANCE_PER_ITEM },
    { "producer", "arrivals", CHANCE_PER_ITEM },
    { "producer", "size", CHANCE_PER_ITEM },
    { "consumer", "service-time", CHANCE_PER_ITEM },
    { "socket-client", "arrivals", CHANCE_PER_ITEM },
    { "socket-client", "think-time", CHANCE_PER_ITEM },
    { "socket-server", "accept-delay", CHANCE_PER_ITEM },
    { "socket-server", "read-delay", CHANCE_PER_ITEM },
    { NULL, NULL, CHANCE_NONE },
};

/* What a value other than the default adds, unless its type or KEY_CAPACITY says so. */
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
    { "producer", "poison", CHANCE_PER_ITEM },
    { "process", "start", CHANCE_LATE_START },
    { "zmq", "at", CHANCE_LATE_START },
    { NULL, NULL, CHANCE_NONE },
};

/* ---- keys ---- */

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
    g_autofree char *name = parse_call(written_or_default(network, "latency"), &arguments);
    const Variant *kind = name ? category_find(category_of("network"), name, NULL) : NULL;
    bool is_placed = has_value(network, "placement", "in-order") || has_value(network, "placement", "by-name") ||
                     value_is_looked_up(written_or_default(network, "placement"));
    return is_placed && kind && is_built_in(kind) && params_find(kind->params, "file");
}

/* A kind of network needs no parentheses. */
static Chance chance_of_latency(const Section *network, const char *text)
{
    bool is_given = isfinite(value_constant(text)) || value_is_looked_up(text) || has_given_latencies(network);
    return is_given ? CHANCE_NONE : CHANCE_PATHS;
}

/* One value of a power law can outweigh all others of its run. */
static bool is_power_law(const Param *param, const char *text)
{
    g_auto(Distribution) law = { 0 };
    Unit unit = param->type == PARAM_SIZE_LAW ? UNIT_SIZE : UNIT_TIME;
    return distribution_parse(text, unit, "", &law, NULL) && law.kind == LAW_PARETO;
}

static unsigned chance_of_draw(const Section *section, const Param *param, const char *text)
{
    if (is_section(section, "network") && g_str_equal(param->name, "latency"))
        return chance_of_latency(section, text);
    if (!value_is_drawn(param, text) || is_section(section, "scenario"))
        return CHANCE_NONE;
    if (param->type != PARAM_LOSS) {
        Chance chance = listed(harmless_draws, section, param, CHANCE_DECIDES);
        return chance == CHANCE_PER_ITEM && is_power_law(param, text) ? CHANCE_DECIDES : chance;
    }

    bool is_independent = isfinite(value_constant(text)) || value_is_looked_up(text);
    return CHANCE_DAMAGE | (is_independent ? CHANCE_LOSS : CHANCE_DECIDES);
}

/* A capacity is a hazard if it is below its default, which may be unlimited. */
static bool is_tight_limit(const Param *param, const char *text)
{
    double limit = value_constant(text);
    return key_is(param, KEY_CAPACITY) && isfinite(limit) && !(limit >= value_constant(param->fallback));
}

/* What the defaults do is judged with the kind of the section. */
unsigned chance_of_keys(const RunSet *runs, const Section *section)
{
    unsigned chance = CHANCE_NONE;
    FOR_ENTRIES (entry, section) {
        const Param *param = section_param(section, entry->key);
        if (!param || value_is_default(param, entry->value))
            continue;
        if (limit_is_far(runs, section, param, entry->value)) {
            chance |= CHANCE_IGNORED;
            continue;
        }

        chance |= chance_of_draw(section, param, entry->value) | listed(implied, section, param, CHANCE_NONE);
        if (is_tight_limit(param, entry->value))
            chance |= CHANCE_HAZARD;
        if (key_chooses_route(param))
            chance |= CHANCE_RELAYS;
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
        if ((is_amount(param) || is_strength) && value_constant(written_or_default(failure, param->name)) == 0)
            return true;
    }

    double end = value_constant(settings_value(setting, "scenario", "duration"));
    return is_built_in(kind) && value_constant(written_or_default(failure, "at")) > end;
}

/* True if a failure that has hit nothing in some runs hits nothing in any.  A region can be empty by chance. */
static bool hits_always_or_never(const Section *failure)
{
    const Variant *kind = written_kind(failure);
    if (!is_built_in(kind) || kind_always_has(kind, TRAIT_KEEPS_STRIKING) || kind_always_has(kind, TRAIT_NOT_RANDOM))
        return false;

    for (const Param *param = kind->params; param && param->type; param++) {
        const char *text = written_or_default(failure, param->name);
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
        if (is_amount(param) && param->type != PARAM_SHARE && *written_or_default(failure, param->name))
            return false;

    /* A kind that is aimed only with some keys, such as a partition, draws its nodes by default. */
    const KindTrait *aimed = kind_trait_row(kind, TRAIT_NOT_RANDOM);
    return !aimed || !aimed->when || *written_or_default(failure, "nodes");
}

static Chance chance_of_random_failure(const Variant *kind)
{
    if (!is_built_in(kind))
        return CHANCE_DECIDES;
    if (kind_always_has(kind, TRAIT_OWN_SESSIONS))
        return CHANCE_CHURN;

    bool crashes_once = kind_always_has(kind, TRAIT_STOPS_VICTIMS) && !kind_always_has(kind, TRAIT_HITS_LINKS);
    return crashes_once ? CHANCE_VICTIMS : CHANCE_DECIDES;
}

static bool draws_targets_once(const RunSet *runs, const Section *failure)
{
    const Variant *kind = written_kind(failure);
    if (kind_always_has(kind, TRAIT_OWN_SESSIONS))
        return false;

    for (const Param *param = kind ? kind->params : NULL; param && param->type; param++) {
        const char *text = written_or_default(failure, param->name);
        if (*text && (param->type == PARAM_NODES || is_amount(param)) && value_is_drawn(param, text))
            return true;
    }
    return runs->has_drawn_victims || !has_given_victims(failure);
}

static unsigned chance_of_failure(const RunSet *runs, const Section *failure)
{
    bool nothing_was_hit = runs->count > 0 && runs->unharmed == runs->count && !runs->has_drawn_victims;
    if (is_switched_off(runs->setting, failure) || (nothing_was_hit && hits_always_or_never(failure)))
        return CHANCE_NONE;

    bool is_given = has_given_victims(failure) && !runs->has_drawn_victims;
    unsigned chance = is_given ? chance_of_keys(runs, failure) : CHANCE_DECIDES;
    if (!(chance & CHANCE_DECIDES))
        return CHANCE_FAILURE | chance;

    chance = CHANCE_FAILURE | CHANCE_DAMAGE | chance_of_random_failure(written_kind(failure));
    if (!draws_targets_once(runs, failure))
        return chance;

    chance |= CHANCE_TARGETS;
    if (!kind_always_has(written_kind(failure), TRAIT_DELAYS))
        return chance;

    bool has_domains = written_value(failure, DOMAINS_KEY) && !has_value(failure, DOMAINS_KEY, "off");
    return chance | CHANCE_DELAYS | (has_domains || runs->has_drawn_victims ? CHANCE_EXTENT : CHANCE_NONE);
}

bool section_only_delays(const Section *section)
{
    const Variant *kind = is_section(section, "failure") ? written_kind(section) : NULL;
    if (!is_built_in(kind) || !kind_always_has(kind, TRAIT_DELAYS))
        return false;
    return !g_str_equal(kind->name, "pause") || isfinite(value_constant(written_value(section, "until"))) ||
           isfinite(value_constant(written_value(section, "recover-after")));
}

/* ---- node sets ---- */

/* The nodes in no set depend on every set. */
static bool selects_set(const char *value, const Section *set)
{
    bool selects = false;
    g_auto(GStrv) items = parse_list(value);
    for (char **item = items; *item && !selects; item++) {
        g_auto(GStrv) ends = link_written_ends(*item);
        if (ends && (selects_set(ends[0], set) || selects_set(ends[1], set)))
            return true;

        g_auto(Nodes) nodes = { 0 };
        if (!nodes_parse(*item, &nodes, NULL))
            continue;

        if (nodes.kind == NODES_SET)
            selects = g_str_equal(nodes.group, set->name) || g_str_equal(nodes.group, SET_OTHERS);
    }
    return selects;
}

/* True if a section selects the nodes of the set. */
static bool is_used(const Ini *setting, const Section *set)
{
    FOR_SECTIONS (section, setting->sections) {
        for (guint k = 0; section->type && section->type->affects_runs && k < section->entries->len; k++)
            if (selects_set(g_array_index(section->entries, Entry, k).value, set))
                return true;
    }
    return false;
}

static bool has_own_keys(const RunSet *runs, const Section *set)
{
    FOR_ENTRIES (entry, set) {
        const Param *param = section_param(set, entry->key);
        if (!param || (!params_find(nodes_params, entry->key) && !limit_is_far(runs, set, param, entry->value)))
            return true;
    }
    return false;
}

/* A set that only names nodes changes no run.  If its members are random, so is each section that uses it. */
static unsigned chance_of_set(const RunSet *runs, const Section *set)
{
    unsigned chance = chance_of_keys(runs, set);
    const char *members = written_or_default(set, "members");
    bool may_vary = chance & CHANCE_DECIDES || (strchr(members, '(') && !value_is_looked_up(members));
    if (has_own_keys(runs, set) || (may_vary && is_used(runs->setting, set)))
        return chance | CHANCE_HAZARD;
    return may_vary ? CHANCE_IGNORED | CHANCE_SET : chance;
}

/* ---- the overlay and the protocol ---- */

const Variant *setting_overlay(const Ini *setting)
{
    const char *name = settings_value(setting, "overlay", "kind");
    return category_find(category_of("overlay"), name ? name : "complete", NULL);
}

static bool has_several_parents(const Ini *setting)
{
    const Param *param = kind_key_with(setting_overlay(setting), KEY_PARENTS);
    return param && value_constant(written_or_default(settings_section(setting, "overlay"), param->name)) > 1;
}

bool has_extra_links(const Section *overlay)
{
    return value_constant(written_value(overlay, EXTRA_LINKS_KEY)) > 0;
}

static bool has_added_links(const Ini *setting)
{
    return has_several_parents(setting) || has_extra_links(settings_section(setting, "overlay"));
}

bool overlay_is_one_tree(const Ini *setting)
{
    return kind_always_has(setting_overlay(setting), TRAIT_NO_CHOICE_OF_TREE) && !has_added_links(setting);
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
           value_constant(written_or_default(overlay, "degree")) >= 3;
}

static unsigned chance_of_overlay(const Section *overlay, const Variant *kind)
{
    if (!is_built_in(kind))
        return CHANCE_DECIDES;

    unsigned chance =
        kind_always_has(kind, TRAIT_NOT_RANDOM) && !has_extra_links(overlay) ? CHANCE_NONE : CHANCE_LAYOUT;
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

bool follows_overlay(const Variant *protocol)
{
    return kind_always_has(protocol, TRAIT_LEARNS_NOTHING) || kind_trait_row(protocol, TRAIT_FLOODS_FIRST);
}

/* A protocol that builds a structure of its own may leave a node out for the whole run. */
static unsigned chance_of_protocol(const RunSet *runs, const Section *protocol)
{
    const Variant *kind = written_kind(protocol);
    if (!is_built_in(kind))
        return CHANCE_DECIDES;
    if (runs_send_control(runs) && !follows_overlay(kind))
        return CHANCE_STATE | CHANCE_LAYOUT | CHANCE_HAZARD;

    /* Even in a tree, gossip draws the phases of its rounds once for the whole run, and so do the heartbeats of a
     * repair.  Recovery alone has no such phases. */
    bool only_recovers = has_value(protocol, "repair", "none") && has_value(protocol, "join", "given");
    bool has_no_choice = kind_trait_row(kind, TRAIT_ANY_ARRIVAL_ORDER) && overlay_is_one_tree(runs->setting) &&
                         (only_recovers || !runs_send_control(runs));
    unsigned chance = has_no_choice ? CHANCE_NONE : chance_of_routes(runs->setting, protocol);

    /* The other carriers have limits and timeouts. */
    bool is_direct = has_value(protocol, "over", "datagram") || has_value(protocol, "over", "connection");
    return is_direct ? chance : chance | CHANCE_HAZARD;
}

/* ---- ties ---- */

bool has_random_ties(const Ini *setting)
{
    return !has_value(settings_section(setting, "scenario"), "ties", "by-number");
}

bool has_queues(const RunSet *runs, const Section *section)
{
    static const char *const processor_keys[] = { "processing", "send-processing", NULL };
    FOR_ENTRIES (entry, section) {
        const Param *param = section_param(section, entry->key);
        bool takes_time = param && (param->type == PARAM_BANDWIDTH_LAW || g_strv_contains(processor_keys, param->name));
        if (takes_time && !value_is_default(param, entry->value) && !limit_is_far(runs, section, param, entry->value))
            return true;
    }
    return false;
}

/* One order of the nodes holds for the whole run, so the same node can be the last in every queue.  Two processes have
 * only two orders, which the runs sample. */
static Chance chance_of_ties(const RunSet *runs)
{
    const Ini *setting = runs->setting;
    if (!has_random_ties(setting))
        return CHANCE_NONE;

    bool has_protocol = settings_section(setting, "protocol") != NULL;
    double processes = 0;
    FOR_SECTIONS (section, setting->sections) {
        if (has_protocol && section->type && has_queues(runs, section))
            return CHANCE_PATHS;
        if (is_section(section, "process"))
            processes += value_constant(written_or_default(section, "count"));
    }

    bool has_one_route = kind_trait_row(setting_overlay(setting), TRAIT_NO_CHOICE_OF_TREE) && !has_added_links(setting);
    return processes <= 2 && has_one_route ? CHANCE_NONE : CHANCE_PATHS;
}

/* ---- the whole setting ---- */

/* In a closed loop, one backoff delays all later calls. */
static bool blocks_at_random(const Section *client)
{
    return has_value(client, "loop", "closed") && section_entry(client, "max-attempts") &&
           value_constant(written_value(client, "max-attempts")) != 1 && !has_value(client, "jitter", "none");
}

/* One poison message can block its queue.  Only many of them show what that costs. */
static bool has_rare_poison(const RunSet *runs, const Section *producer)
{
    return value_constant(written_or_default(producer, "poison")) > 0 &&
           runs_total(runs, "producer_poison").value < FEWEST_EVENTS;
}

static bool draws_servers(const Section *client)
{
    return has_value(client, "spread", "random") || has_value(client, "spread", "least-request") ||
           has_value(client, "spread", "two-choices");
}

static unsigned chance_of_kind(const RunSet *runs, const Section *section)
{
    if (is_section(section, "protocol"))
        return chance_of_protocol(runs, section);
    if (is_section(section, "overlay"))
        return chance_of_overlay(section, setting_overlay(runs->setting));
    if (is_section(section, "workload"))
        return is_built_in(written_kind(section)) ? CHANCE_NONE : CHANCE_DECIDES;
    if (is_section(section, "link"))
        return kind_always_has(setting_overlay(runs->setting), TRAIT_NOT_RANDOM) ? CHANCE_NONE : CHANCE_HAZARD;
    if (is_section(section, "producer") && has_rare_poison(runs, section))
        return CHANCE_DECIDES;
    if (is_section(section, "rpc-client") && blocks_at_random(section))
        return CHANCE_DECIDES;
    if (is_section(section, "rpc-client") && draws_servers(section))
        return CHANCE_PER_ITEM | CHANCE_HAZARD;

    static const char *const without_hazard[] = { "scenario", "network", "group", NULL };
    return g_strv_contains(without_hazard, section->kind) ? CHANCE_NONE : CHANCE_HAZARD;
}

unsigned chance_of_section(const RunSet *runs, const Section *section)
{
    if (!section->type)
        return CHANCE_DECIDES;
    if (!section->type->affects_runs || is_section(section, "record") || is_section(section, "metric"))
        return CHANCE_NONE;
    if (is_section(section, "failure"))
        return chance_of_failure(runs, section);
    if (is_section(section, "nodes"))
        return chance_of_set(runs, section);
    return chance_of_kind(runs, section) | chance_of_keys(runs, section);
}

static bool has_sampled_loss(const RunSet *runs)
{
    return runs_total(runs, "packets_lost").value >= FEWEST_EVENTS;
}

/* What one lost packet can do besides its own damage.  In a closed loop, it can block all later calls. */
static Chance chance_after_loss(const RunSet *runs, const Section *section)
{
    if (is_section(section, "protocol") && has_value(section, "over", "connection"))
        return CHANCE_PATHS;
    if (is_section(section, "protocol"))
        return has_value(section, "over", "datagram") && !runs_send_control(runs) ? CHANCE_NONE : CHANCE_STATE;

    /* The runs have shown what a loss does.  But few of them lose the first packet of a subscriber, which then misses
     * all messages until it has connected. */
    if (has_sampled_loss(runs) && queues_have_room(runs) && !is_section(section, "zmq"))
        return CHANCE_NONE;

    bool is_stateless = !section->type || !section->type->model || is_section(section, "process") ||
                        (is_section(section, "rpc") && has_value(section, "transport", "datagram")) ||
                        (is_section(section, "rpc-client") && has_value(section, "loop", "open"));
    return is_stateless ? CHANCE_NONE : CHANCE_DECIDES;
}

/* A client with spread = pick-first stays with the next server after a single failed attempt. */
static bool may_lack_move(const RunSet *runs, const Section *section, unsigned chance)
{
    if (!is_section(section, "rpc-client") || !has_value(section, "spread", "pick-first"))
        return false;

    double failed = runs_total(runs, "rpc_deadline_exceeded").value + runs_total(runs, "rpc_retries").value;
    bool may_time_out = chance & (CHANCE_PER_ITEM | CHANCE_JITTER) && !timeouts_are_far(runs) && failed < FEWEST_EVENTS;
    return may_time_out || (chance & CHANCE_LOSS && !has_sampled_loss(runs));
}

static bool reconnects_at_random(const Section *section)
{
    return is_section(section, "zmq") || (is_section(section, "rpc") && !has_value(section, "transport", "datagram"));
}

unsigned chance_of_setting(const RunSet *runs)
{
    const Ini *setting = runs->setting;
    unsigned chance = chance_of_ties(runs);
    unsigned of_delays = CHANCE_NONE;
    FOR_SECTIONS (section, setting->sections) {
        if (section_only_delays(section))
            of_delays |= chance_of_section(runs, section);
        else
            chance |= chance_of_section(runs, section);
    }

    /* A delay costs a delivery only with a limit, a timeout or another failure, or if the run ends first. */
    bool can_lose = chance & (CHANCE_HAZARD | CHANCE_FAILURE) || runs_send_control(runs) || !end_is_far(runs);
    chance |= can_lose ? of_delays : of_delays & (CHANCE_DELAYS | CHANCE_EXTENT);

    for (guint i = 0; i < setting->sections->len; i++) {
        if (chance & CHANCE_LOSS)
            chance |= chance_after_loss(runs, setting->sections->pdata[i]);
        if (chance & (CHANCE_FAILURE | CHANCE_LATE_START) && reconnects_at_random(setting->sections->pdata[i]))
            chance |= CHANCE_DECIDES;
        if (may_lack_move(runs, setting->sections->pdata[i], chance))
            chance |= CHANCE_DECIDES | CHANCE_MOVES;
    }
    return chance & CHANCE_PER_ITEM && !queues_have_room(runs) ? chance | CHANCE_DECIDES : chance;
}
