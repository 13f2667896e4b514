/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The messages that the program sends to the viewers, as JSON. */
#include <math.h>

#include "core/defaults.h"
#include "web/live/live_private.h"
#include "scenario/effect/effects.h"
#include "scenario/effect/phrases.h"
#include "scenario/look.h"
#include "scenario/sets/tiers.h"

char *live_answer_text(const char *say, const char *text)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ say: %s, text: %s }", say, text);
    return json_end(json);
}

/* Adds for each node when it first received the publication, in ms, and from which node. */
static void add_arrivals(JsonBuilder *json, const LiveWorld *world, const RunResult *result)
{
    g_autofree double *at = g_new(double, world->nodes);
    g_autofree int *by = g_new(int, world->nodes);
    for (uint32_t i = 0; i < world->nodes; i++) at[i] = by[i] = -1;
    FOR_ITEMS (const DeliveryRow, row, result->deliveries) {
        at[row->node] = (double)(row->delivered - row->published) / SIM_MS;
        by[row->node] = row->sender == NODE_NONE ? -1 : (int)row->sender;
    }
    FOR_ITEMS (const ArrivalRow, row, result->arrivals) {
        if (!g_str_equal(row->reason, ARRIVAL_RELAY)) continue;
        at[row->node] = (double)(row->delivered - row->published) / SIM_MS;
        if (row->sender != NODE_NONE) by[row->node] = (int)row->sender;
    }
    at[world->source] = 0;

    json_add(json, "at: [");
    for (uint32_t i = 0; i < world->nodes; i++) json_add(json, "%f", at[i]);
    json_add(json, "], by: [");
    for (uint32_t i = 0; i < world->nodes; i++) json_add(json, "%d", by[i]);
    json_add(json, "]");
}

static void add_look(JsonBuilder *json, const LiveWorld *world, const char *variant)
{
    uint32_t rgb;
    bool own = look_color(live_text_value(world, "variant", variant, "color", ""), &rgb, NULL);
    g_autofree char *color = own ? g_strdup_printf("#%06x", rgb) : g_strdup("");
    json_add(json, "label: %s, color: %s", live_text_value(world, "variant", variant, "label", variant), color);
}

static void add_words(GString *text, const char *words)
{
    if (*words)
        g_string_append_printf(text, "%s%s", text->len ? "; " : "", words);
}

/* True if another variant with the same kinds lacks this line of a [variant]. */
static bool tells_apart(const LiveWorld *world, const Plan *plan, guint variant, const Entry *entry)
{
    const Scenario *own = plan->scenarios[variant];
    for (guint v = 0; v < plan->variant_count; v++) {
        const Scenario *other = plan->scenarios[v];
        bool is_alike = other->overlay.variant == own->overlay.variant && other->protocol.variant == own->protocol.variant;
        if (is_alike && !g_str_equal(entry->value, live_text_value(world, "variant", plan->variants[v], entry->key, "")))
            return true;
    }
    return false;
}

/* Describes a variant by the phrases of the summary, and by the other settings that distinguish it. */
static void add_about(JsonBuilder *json, const LiveWorld *world, const Plan *plan, guint variant, GHashTable *described)
{
    g_autoptr(GString) text = g_string_new("");
    g_autoptr(GHashTable) told = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    const VariantPhrases *all = g_hash_table_lookup(described, plan->variants[variant]);
    for (guint i = 0; all && i < all->phrases->len; i++) {
        const Phrase *phrase = &g_array_index(all->phrases, Phrase, i);
        if (*phrase->contrast || g_str_equal(phrase->section, "network"))
            continue;

        add_words(text, phrase->text);
        g_auto(GStrv) keys = g_strsplit(phrase->keys, " ", -1);
        for (char **key = keys; *key; key++)
            g_hash_table_add(told, g_strconcat(phrase->section, ".", *key, NULL));
    }

    const Section *section = ini_section(world->text, section_kind("variant"), plan->variants[variant]);
    for (guint i = 0; section && i < section->entries->len; i++) {
        const Entry *entry = entry_at(section, i);
        g_autofree char *setting = g_strdup_printf("%s = %s", entry->key, entry->value);
        bool is_look = params_find(variant_params, entry->key) != NULL;
        if (!is_look && !g_hash_table_contains(told, entry->key) && tells_apart(world, plan, variant, entry))
            add_words(text, setting);
    }
    json_add(json, "about: %s", text->str);
}

/* Adds the brokers or the core, and how the protocol finds its links. */
static void add_roles(JsonBuilder *json, const Scenario *scenario, const RunResult *result)
{
    const Protocol *protocol = scenario_protocol(scenario);
    bool has_same_tree = condition_holds(&(Subject){ .scenario = scenario },
                                         "protocol.kind = tree and protocol.spanning != random");
    json_add(json, "hasBrokers: %b, repairs: %b, hasSameTree: %b, core: [",
             core_key(scenario->protocol.variant) != NULL, protocol->detects && protocol->fixed_overlay, has_same_tree);
    FOR_ITEMS (const MembershipRow, row, result->memberships) {
        const NodeSet *set = node_set_named(scenario->sets, row->nodes);
        if (set && set->tier == TIER_CORE) json_add(json, "%d", row->node);
    }
    json_add(json, "]");
}

/* Adds the name of each node, or null. */
static void add_names(JsonBuilder *json, const RunResult *result)
{
    json_add(json, "names: [");
    for (guint i = 0; i < result->nodes->len; i++) json_add(json, "%s", g_array_index(result->nodes, NodeRow, i).name);
    json_add(json, "]");
}

char *live_answer_world(const LiveWorld *world, const Plan *plan, const GPtrArray *results)
{
    g_autofree char *notes = g_strconcat(world->left_out,
        world->added.over ? " The page sets over = datagram, so only the links of overlays such as HyParView resend "
                           "lost messages." : "",
        world->added.timeout ? " The page sets connection-timeout = " DEFAULT_TIMEOUT " on all overlays." : "", NULL);
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ say: %s, title: %s, without: %s, nodes: %d, source: %d", "world", world->title,
             g_strchug(notes), world->nodes, world->source);
    g_autofree char *phrases = phrases_json(plan);
    g_autoptr(GHashTable) described = phrases_parse(phrases);
    json_add(json, "variants: [");
    for (guint i = 0; i < results->len; i++) {
        const RunResult *result = results->pdata[i];
        json_add(json, "{ name: %s, links: [", plan->variants[i]);
        FOR_ITEMS (const LinkRow, link, result->links)
            json_add(json, "%d, %d", link->a, link->b);
        json_add(json, "]");
        add_arrivals(json, world, result);
        add_names(json, result);
        add_roles(json, plan->scenarios[i], result);
        live_menus_write(json, world, plan->variants[i], false);
        live_menus_write(json, world, plan->variants[i], true);
        add_look(json, world, plan->variants[i]);
        add_about(json, world, plan, i, described);
        json_add(json, "}");
    }
    json_add(json, "], choices:");
    live_choices_write(json);
    json_add(json, "}");
    return json_end(json);
}

/* Adds the nodes that are neither members of the variant's group nor the source. */
static void add_non_members(JsonBuilder *json, const LiveWorld *world, const RunResult *result, const char *variant)
{
    g_autofree bool *is_member = live_members(world, result, variant);
    json_add(json, "aside: [");
    for (NodeId v = 0; is_member && v < world->nodes; v++)
        if (!is_member[v] && v != world->source) json_add(json, "%d", v);
    json_add(json, "]");
}

/* Adds the failures that this publication meets, and how long before it the last change was, in ms or as null. */
static void add_failures(JsonBuilder *json, const LiveWorld *world)
{
    double latest = -INFINITY;
    json_add(json, "failures: [");
    FOR_ITEMS (const LiveFailure, failure, world->failures) {
        latest = fmax(latest, live_last_change(failure));
        if (failure->until > 0)
            json_add(json, "[%d, %d, %f, %f]", failure->node, failure->other == NODE_NONE ? -1 : (int)failure->other,
                     fmax(failure->from, 0), isinf(failure->until) ? -1.0 : failure->until);
    }
    json_add(json, "], age: %f", -latest);
}

char *live_answer_spread(const LiveWorld *world, const Plan *plan, guint variant, const RunResult *result,
                         const Why *why)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ say: %s, variant: %d, messages: %f, copies: %f", "spread", variant,
             result_metric(result, "messages"), result_metric(result, "payload_messages"));
    add_arrivals(json, world, result);
    json_add(json, "late: [");
    FOR_ITEMS (const ArrivalRow, row, result->arrivals)
        if (g_str_equal(row->reason, ARRIVAL_LATE)) json_add(json, "%d", row->node);
    json_add(json, "]");
    add_non_members(json, world, result, plan->variants[variant]);
    double median = result_metric(result, "latency_p50_ms");
    if (!isnan(median))
        json_add(json, "latency: { p50: %f, p99: %f }", median, result_metric(result, "latency_p99_ms"));
    if (why) why_for_page(json, why, NULL, why->nodes, live_publication_time(world));
    add_failures(json, world);
    json_add(json, "published: %d }", world->is_published);
    return json_end(json);
}

char *live_answer_dots(const LiveWorld *world, const Plan *plan, const GPtrArray *results, double share)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ say: %s, share: %f, variants: [", "dots", share);
    for (guint i = 0; i < results->len; i++) {
        double reached = result_metric(results->pdata[i], "delivery_ratio");
        json_add(json, "{ reached: %f", isnan(reached) ? -1 : reached);
        live_menus_write(json, world, plan->variants[i], false);
        json_add(json, "}");
    }
    json_add(json, "]}");
    return json_end(json);
}
