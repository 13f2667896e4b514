/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys of the protocol in the sections [nodes NAME].  Each combination of sets that a node can be in gets its own
 * configuration, a profile, which is checked like a section [protocol].  The givers of a key are the sets that define
 * it.  `in` is a bit mask of sets. */
#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "core/declared.h"
#include "core/fault.h"
#include "scenario/defaults/supply.h"
#include "scenario/sets/sets_private.h"

enum { MAX_PROFILES = 4096 }; /* each overlapping set can double their number */

#define UNKNOWN_SHARE 0.5        /* assumed for a set whose size only a run can tell */
#define MIN_PROFILE_WEIGHT 1e-12 /* keeps the sum of the weights above 0 */

static const Section *section_of(const Making *making, uint32_t set)
{
    return ini_section(making->setting, section_kind("nodes"), making->scenario->sets->list[set].name);
}

static bool may_differ(const Protocol *protocol, const Param *param)
{
    if (key_is(param, KEY_MAY_NOT_DIFFER))
        return false;
    return key_is(param, KEY_MAY_DIFFER) || (!protocol->prepare && !protocol->work);
}

/* Returns the key of the protocol that `key` of a set names.  Returns NULL if there is none, or if it may not differ;
 * the second is an error. */
static const Param *key_accepted(const Protocol *protocol, const Keys *keys, const char *key)
{
    const char *own = key_of_section(key, "protocol");
    const Param *param = own ? params_find(protocol->variant.params, own) : NULL;
    if (param && may_differ(protocol, param))
        return param;

    if (param)
        keys_fault(keys, key,
                   "'%s' needs the same value at all nodes; write it in [protocol], and compare values with "
                   "[variant] or [sweep]",
                   protocol->variant.name);
    else if (own && params_find(protocol_params, own))
        keys_fault(keys, key, "must be the same for all nodes; write it in [protocol]");
    else if (g_strcmp0(own, "kind") == 0 && strcmp(keys_value(keys, key), protocol->variant.name) != 0)
        keys_fault(keys, key,
                   "all nodes run the same kind of protocol, here '%s'; give this set other keys of that "
                   "kind, or compare kinds with [variant]",
                   protocol->variant.name);
    return NULL;
}

/* Checks the value of a key on its own, because no node may have it at this point of the sweep. */
static bool value_check(const Making *making, const Protocol *protocol, const Param *param, const Keys *keys,
                        const char *key)
{
    Param as_written[] = { *param, PARAM_END };
    as_written[0].name = key;
    g_autofree void *config = g_malloc0(protocol->variant.config_size + 1);
    unsigned before = faults_reports(making->faults);
    params_fill(as_written, keys, config);
    params_clear(as_written, config);
    return faults_reports(making->faults) == before;
}

/* Fills NodeSets.givers, with one element for each key of the protocol.  Returns the sets that have such a key. */
static uint64_t givers_find(const Making *making, const Protocol *protocol)
{
    const NodeSets *sets = making->scenario->sets;
    uint64_t all = 0;
    for (uint32_t s = 0; s < sets->count; s++) {
        const Keys *keys = section_of(making, s) ? section_of(making, s)->keys : making->none;
        for (unsigned i = 0; keys_name(keys, i); i++) {
            const Param *param = key_accepted(protocol, keys, keys_name(keys, i));
            if (!param || !value_check(making, protocol, param, keys, keys_name(keys, i)))
                continue;

            guint index = (guint)(param - protocol->variant.params);
            g_array_set_size(sets->givers, MAX(sets->givers->len, index + 1));
            g_array_index(sets->givers, uint64_t, index) |= UINT64_C(1) << s;
            all |= UINT64_C(1) << s;
        }
    }
    return all;
}

static uint32_t highest_bit(uint64_t sets)
{
    g_assert(sets != 0);
    return 63 - (uint32_t)__builtin_clzll(sets);
}

/* Leaves out the sets whose keys are all replaced by later ones. */
static uint64_t effective_sets(const NodeSets *sets, uint64_t in)
{
    uint64_t result = 0;
    for (guint i = 0; i < sets->givers->len; i++) {
        uint64_t givers = g_array_index(sets->givers, uint64_t, i) & in;
        if (givers)
            result |= UINT64_C(1) << highest_bit(givers);
    }
    return result;
}

/* Sorts an array of uint64_t, and removes repeated elements. */
static void make_distinct(GArray *masks)
{
    g_array_sort(masks, compare_u64);
    uint64_t *list = (uint64_t *)(void *)masks->data;
    guint kept = 0;
    for (guint i = 0; i < masks->len; i++)
        if (!kept || list[kept - 1] != list[i])
            list[kept++] = list[i];
    g_array_set_size(masks, kept);
}

/* A node at which a range of a set begins (step 1), or the first node after it (step -1). */
typedef struct {
    uint64_t node;
    uint32_t set;
    int step;
} SweepEvent;

/* Sweep line over the ranges.  Returns the combinations of the sets in `listed` that occur, as an array of uint64_t. */
static GArray *listed_combinations(const NodeSets *sets, uint64_t listed, uint32_t nodes)
{
    g_autoptr(GArray) events = g_array_new(FALSE, FALSE, sizeof(SweepEvent));
    for (uint32_t s = 0; s < sets->count; s++)
        for (uint32_t r = 0; listed >> s & 1 && r < sets->list[s].members.count; r++) {
            NodeRange range = sets->list[s].members.ranges[r];
            g_array_append_vals(events, ((SweepEvent[]){ { range.first, s, 1 }, { range.last + 1ull, s, -1 } }), 2);
        }
    g_array_append_vals(events, &(SweepEvent){ nodes, 0, 0 }, 1);
    g_array_sort(events, compare_u64);

    GArray *found = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    int depth[SETS_MOST] = { 0 };
    uint64_t in = 0, from = 0;
    for (guint i = 0; i < events->len && from < nodes; i++) {
        SweepEvent event = g_array_index(events, SweepEvent, i);
        if (event.node > from)
            g_array_append_val(found, in);
        from = event.node;
        depth[event.set] += event.step;
        in = (in & ~(UINT64_C(1) << event.set)) | (uint64_t)(depth[event.set] > 0) << event.set;
    }

    make_distinct(found);
    return found;
}

/* Returns the possible results of effective_sets(), sorted.  Stops early once there are more than MAX_PROFILES. */
static GArray *combinations(const NodeSets *sets, uint64_t giving, uint32_t nodes)
{
    uint64_t listed = 0, full = 0, drawn = 0;
    for (uint32_t s = 0; s < sets->count; s++) {
        uint32_t size = giving >> s & 1 ? sets->list[s].size : 0;
        if (!size)
            continue;

        uint64_t bit = UINT64_C(1) << s;
        if (size == nodes)
            full |= bit;
        else if (sets->list[s].members.kind == NODES_LISTED)
            listed |= bit;
        else
            drawn |= bit;
    }

    GArray *found = listed_combinations(sets, listed, nodes);
    for (guint i = 0; i < found->len; i++)
        g_array_index(found, uint64_t, i) = effective_sets(sets, g_array_index(found, uint64_t, i) | full);
    make_distinct(found);

    /* Any node can be inside or outside each randomly drawn set. */
    for (; drawn && found->len <= MAX_PROFILES; drawn &= drawn - 1) {
        for (guint i = found->len; i-- > 0;) {
            uint64_t with = effective_sets(sets, g_array_index(found, uint64_t, i) | (drawn & -drawn));
            g_array_append_val(found, with);
        }
        make_distinct(found);
    }
    return found;
}

/* Returns the keys of [protocol] together with those of the sets `in`.  Errors name these sets. */
static Keys *keys_merged(const Making *making, uint64_t in)
{
    const NodeSets *sets = making->scenario->sets;
    const Keys *base = making_keys(making, "protocol", NULL);
    g_autoptr(GString) title = g_string_new("nodes");
    for (uint32_t s = 0; s < sets->count; s++)
        if (in >> s & 1)
            g_string_append_printf(title, "%s%s", strchr(title->str, ' ') ? " and " : " ", sets->list[s].name);

    Keys *keys = keys_new(making->faults, title->str, section_of(making, highest_bit(in))->line, keys_directory(base));
    for (guint i = 0; i < sets->givers->len; i++) {
        uint64_t givers = g_array_index(sets->givers, uint64_t, i) & in;
        if (!givers)
            continue;
        const char *name = making->scenario->protocol.variant->params[i].name;
        const Keys *own = section_of(making, highest_bit(givers))->keys;
        g_autofree char *key = g_strconcat("protocol.", name, NULL);
        keys_add(keys, name, keys_value(own, key), keys_line(own, key));
    }

    const char *key;
    for (unsigned i = 0; (key = keys_name(base, i)); i++)
        if (!keys_given(keys, key))
            keys_add(keys, key, keys_value(base, key), keys_line(base, key));
    return keys;
}

/* Estimates the share of the nodes with this profile, assuming that the sets are independent. */
static double profile_weight(const Scenario *scenario, uint64_t in)
{
    const NodeSets *sets = scenario->sets;
    double weight = 1;
    for (uint32_t s = 0; s < sets->count; s++) {
        uint32_t size = sets->list[s].size;
        double share = size == SET_SIZE_UNKNOWN ? UNKNOWN_SHARE : (double)size / scenario->nodes;
        if (in >> s & 1)
            weight *= share;
        else if (effective_sets(sets, in | UINT64_C(1) << s) != in)
            weight *= 1 - share;
    }
    return weight;
}

static void profile_add(Making *making, uint64_t in)
{
    ProtocolProfile profile = { in, making->scenario->protocol,
                                profile_weight(making->scenario, in) + MIN_PROFILE_WEIGHT };
    if (in) {
        g_autoptr(Keys) keys = keys_merged(making, in);
        part_fill(&profile.part, making->parts,
                  &(PartSource){ .variant = profile.part.variant,
                                 .kind = section_kind("protocol"),
                                 .keys = keys,
                                 .supplied = defaults_of_protocol(making->scenario) });
        fits_protocol_nodes(making, &profile.part, keys);
    }

    NodeSets *sets = making->scenario->sets;
    if (profile.part.config)
        sets->profiles[sets->profile_count++] = profile;
}

void profiles_make(Making *making)
{
    Scenario *scenario = making->scenario;
    NodeSets *sets = scenario->sets;
    const Protocol *named = (const Protocol *)scenario->protocol.variant;
    uint64_t giving = named && making_keys(making, "protocol", NULL) ? givers_find(making, named) : 0;
    if (!named || !scenario->protocol.config || !scenario->nodes)
        return;

    g_autoptr(GArray) found = combinations(sets, giving, scenario->nodes);
    if (found->len > MAX_PROFILES) {
        keys_fault(section_of(making, highest_bit(giving))->keys, NULL,
                   "the sets overlap, and combine their keys of the "
                   "protocol in more than %d ways; use fewer sets, or give them as ranges",
                   MAX_PROFILES);
        return;
    }

    sets->profiles = g_new0(ProtocolProfile, found->len);
    for (guint i = 0; i < found->len; i++)
        profile_add(making, g_array_index(found, uint64_t, i));
    if (!sets->profile_count)
        return;

    double sum = 0;
    for (guint i = 0; i < sets->profile_count; i++)
        sum += sets->profiles[i].share;
    for (guint i = 0; i < sets->profile_count; i++)
        sets->profiles[i].share /= sum;

    scenario->protocol = sets->profiles[0].part;
    const Protocol *first = scenario_protocol(scenario);
    for (guint i = 1; named->work && i < sets->profile_count; i++)
        scenario->mixes_versions |= descriptor_work(named, sets->profiles[i].part.config) != first;
}

guint profile_index(const NodeSets *sets, uint64_t in)
{
    uint64_t wanted = effective_sets(sets, in);
    const ProtocolProfile *found = bsearch(&wanted, sets->profiles, sets->profile_count, sizeof *found, compare_u64);
    g_assert(found);
    return (guint)(found - sets->profiles);
}

const Part *scenario_protocol_part(const Scenario *scenario, guint i)
{
    if (!i)
        return &scenario->protocol;
    return scenario->sets && i < scenario->sets->profile_count ? &scenario->sets->profiles[i].part : NULL;
}

int scenario_set_of_key(const Scenario *scenario, guint i, const Param *param)
{
    const NodeSets *sets = scenario->sets;
    const Param *params = scenario->protocol.variant->params;
    if (!sets || params_find(params, param->name) != param || (guint)(param - params) >= sets->givers->len)
        return -1;
    uint64_t givers = g_array_index(sets->givers, uint64_t, param - params) & sets->profiles[i].sets;
    return givers ? (int)highest_bit(givers) : -1;
}

double scenario_protocol_share(const Scenario *scenario, guint i)
{
    return scenario->sets ? scenario->sets->profiles[i].share : 1;
}
