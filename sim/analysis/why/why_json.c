/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `why` as JSON, for the command and for the HTML report.  why_text.h defines the terms. */
#include <stdlib.h>

#include "core/compare.h"
#include "report/format/json.h"
#include "analysis/why/why_text.h"

static double ms(SimTime time)
{
    return (double)time / SIM_MS;
}

/* The number by which the scenario refers to a node; it can differ from the NodeId. */
static gint64 number_of(const Why *why, NodeId node)
{
    return (gint64)why->numbers[node];
}

/* Names come from files, which may be in any encoding. */
static void add_name(JsonBuilder *json, const char *format, const char *name)
{
    g_autofree char *valid = g_utf8_make_valid(name, -1);
    json_add(json, format, valid);
}

/* Adds the members for a node, or for a link if `other` is a node, too. */
static void add_place(JsonBuilder *json, const Why *why, NodeId node, NodeId other)
{
    if (other == NODE_NONE) {
        json_add(json, "node: %t", number_of(why, node));
        if (why->names)
            add_name(json, "name: %s", why->names[node]);
        return;
    }

    json_add(json, "link: [%t, %t]", number_of(why, node), number_of(why, other));
    if (why->names) {
        add_name(json, "names: [%s", why->names[node]);
        add_name(json, "%s]", why->names[other]);
    }
}

static void add_site_link(JsonBuilder *json, const SiteLinkName *link)
{
    add_name(json, "site: %s", link->site);
    json_add(json, "direction: %s", link->is_downlink ? "downlink" : "uplink");
}

static void add_low_parameter(JsonBuilder *json, const LowParameter *low)
{
    g_autofree char *name = g_strconcat("protocol.", low->key, NULL);
    json_add(json, "low_parameter: { name: %s, value: %f, changed_to: %f, missed: %t }", name, low->value, low->raised,
             (gint64)low->missed);
}

static void add_miss_causes(JsonBuilder *json, const GArray *causes)
{
    json_add(json, "miss_causes: [");
    FOR_ITEMS (const LateCause, cause, causes)
        json_add(json, "{ name: %s, changed_to: %s, missed: %t }", cause->name, cause->edit.value,
                 (gint64)cause->missed);
    json_add(json, "]");
}

/* A failure that drops nothing itself gives its kind as the cause. */
static const char *name_of_cause(int cause, const Suspect *suspect)
{
    return cause == CAUSE_OTHER && suspect && suspect->kind ? suspect->kind : cause_name(cause);
}

static void add_causes(JsonBuilder *json, const Why *why)
{
    g_autoptr(JsonObject) causes = json_object_new();
    for (int c = 0; c < CAUSES; c++)
        if (c != CAUSE_OTHER && why->causes[c])
            json_object_set_int_member(causes, cause_name(c), (gint64)why->causes[c]);

    FOR_ITEMS (const Suspect, suspect, why->suspects) {
        const char *name = name_of_cause(suspect->cause, suspect);
        if (suspect->cause != CAUSE_OTHER || !suspect->indirect)
            continue;
        gint64 before = json_object_get_int_member_with_default(causes, name, 0);
        json_object_set_int_member(causes, name, before + (gint64)suspect->indirect);
    }

    json_add(json, "causes:");
    json_builder_add_value(json, json_node_init_object(json_node_alloc(), causes));
}

void why_count_json(JsonBuilder *json, const char *name, uint64_t count, bool known)
{
    json_builder_set_member_name(json, name);
    if (known)
        json_builder_add_int_value(json, (gint64)count);
    else
        json_builder_add_null_value(json);
}

static void add_suspects(JsonBuilder *json, const Why *why)
{
    g_autofree int *order = why_suspects_order(why);
    json_add(json, "disturbances: [");
    for (guint i = 0; i < why->suspects->len; i++) {
        const Suspect *suspect = why_suspect(why, order[i]);
        json_add(json, "{ name: %s, cause: %s, missed: %t, indirect: %t, matters: %b", suspect->name,
                 name_of_cause(suspect->cause, suspect), (gint64)suspect->missed, (gint64)suspect->indirect,
                 (suspect->matters && !suspect->masked) || suspect->delays);
        json_add(json, "late: %t", (gint64)suspect->late);
        why_count_json(json, "without", suspect->without, suspect_is_measured(suspect));
        why_count_json(json, "alone", suspect->alone, suspect_is_measured(suspect));
        if (why_is_joint_cause(why, suspect))
            json_add(json, "joint: %b", true);
        json_add(json, "}");
    }

    json_add(json, "], runs: %d", why->runs);
    why_count_json(json, "undisturbed", why->undisturbed, why->suspects->len && why->undisturbed != UINT64_MAX);
}

static void add_untried(JsonBuilder *json, const Why *why)
{
    json_add(json, "not_tried: [");
    FOR_ITEMS (const Untried, untried, why->untried) {
        json_add(json, "{ without: [");
        for (char **name = untried->without; *name; name++)
            json_add(json, "%s", *name);
        json_add(json, "], reason: %s", untried->stopped < 0 ? "too_large" : "stopped");
        if (untried->stopped >= 0)
            json_add(json, "after_end_ms: %f", ms(untried->stopped));
        json_add(json, "}");
    }
    json_add(json, "]");
}

static const char *fate_name(const Copy *copy)
{
    switch (copy->end) {
    case COPY_ARRIVED:
        return "arrived";
    case COPY_UNDER_WAY:
        return "under_way";
    case COPY_LACKED:
        return "sender_missed";
    default:
        return cause_name(copy->end);
    }
}

static void add_copy(JsonBuilder *json, const Why *why, const Copy *copy)
{
    json_add(json, "{ from: %t, fate: %s", number_of(why, copy->from), fate_name(copy));

    if (copy->sent >= 0)
        json_add(json, "sent_ms: %f", ms(copy->sent));
    if (copy->ended >= 0)
        json_add(json, "ended_ms: %f", ms(copy->ended));
    json_add(json, "}");
}

static void add_story(JsonBuilder *json, const Why *why, const Story *story)
{
    static const char *const kinds[] = { "missed", "reached", "source", "down", "unsubscribed", "no_member" };
    json_add(json, "story: {");
    add_place(json, why, story->node, NODE_NONE);
    json_add(json, "workload: %s, publication: %d, published_ms: %f, outcome: %s", story->workload, story->publication,
             ms(story->published), kinds[story->kind]);
    if (story->packet != UINT32_MAX)
        json_add(json, "packet: %d", story->packet);

    const Blame *blame = &story->blame;
    const Suspect *suspect =
        blame->suspect == SUSPECT_NONE || story->kind != STORY_MISSED ? NULL : why_suspect(why, blame->suspect);
    if (story->kind == STORY_MISSED)
        json_add(json, "cause: %s", name_of_cause(blame->cause, suspect));
    if (suspect)
        json_add(json, "disturbance: %s", suspect->name);
    if (story->kind == STORY_MISSED && story->blame.from != NODE_NONE)
        json_add(json, "hop: [%t, %t]", number_of(why, blame->from), number_of(why, blame->to));
    if (story->kind == STORY_MISSED && blame->node != NODE_NONE)
        json_add(json, "culprit: %t", number_of(why, blame->node));

    json_add(json, "path: [");
    for (guint i = 0; i < story->path->len; i++)
        json_add(json, "%t", number_of(why, g_array_index(story->path, NodeId, i)));
    json_add(json, "]");

    if (story->latency >= 0)
        json_add(json, "latency_ms: %f", ms(story->latency));
    if (story->hops)
        why_hops_json(json, why);

    if (story->copies)
        json_add(json, "copies: [");
    for (guint i = 0; story->copies && i < story->copies->len; i++)
        add_copy(json, why, &g_array_index(story->copies, Copy, i));
    json_add(json, story->copies ? "]}" : "}");
}

char *why_json(const Why *why, const WhyRun *run, const MissTable *table)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ variant: %s, point: %j", run->plan->variants[run->variant], run->plan->points[run->point].json);
    json_add(json, "replication: %d, expected: %t, missed: %t", run->replication, (gint64)why->expected,
             (gint64)why->missed);
    add_causes(json, why);

    json_add(json, "culprits: [");
    FOR_ITEMS (const Culprit, culprit, why->culprits) {
        json_add(json, "{");
        if (culprit->site_link.site)
            add_site_link(json, &culprit->site_link);
        else if (culprit->domain)
            add_name(json, "domain: %s", culprit->domain);
        else
            add_place(json, why, culprit->node, culprit->other);
        json_add(json, "missed: %t, cause: %s, nodes_hit: %d", (gint64)culprit->missed, cause_name(culprit->cause),
                 culprit->nodes);
        if (culprit->cause == CAUSE_TOO_LATE || culprit->cause == CAUSE_RUN_ENDED)
            json_add(json, "part: %s", time_part_name(culprit->part));
        json_add(json, "}");
    }
    json_add(json, "]");

    if (why->story)
        add_story(json, why, why->story);
    add_suspects(json, why);
    if (why->untried->len)
        add_untried(json, why);
    why_late_json(json, why);
    if (why->low_parameter.key)
        add_low_parameter(json, &why->low_parameter);
    if (why->miss_causes->len)
        add_miss_causes(json, why->miss_causes);
    miss_table_json(json, table);
    json_add(json, "}");
    return json_end(json);
}

static char *page_reason(const Why *why, const Blame *blame, SimTime origin)
{
    const Suspect *suspect = blame->suspect == SUSPECT_NONE ? NULL : why_suspect(why, blame->suspect);
    g_autofree char *reason = why_reason(why, blame, origin);
    g_autofree char *delayer = suspect && blame->cause == CAUSE_TOO_LATE ? table_clean(suspect->title) : NULL;
    return g_strconcat(reason, delayer ? "; it is late due to " : "", delayer ? delayer : "",
                       suspect && !suspect_is_measured(suspect) ? " (this was not tried alone)" : "",
                       why->untried->len ? " (not tried: repeated runs that are too large for a page)" : "", NULL);
}

/* The index of a node among those that a page shows; -1 if it is not shown. */
static int shown_index(NodeId node, const NodeId *shown, uint32_t count)
{
    if (!shown)
        return node == NODE_NONE ? -1 : (int)node;

    const NodeId *found = bsearch(&node, shown, count, sizeof *shown, compare_u32);
    return found ? (int)(found - shown) : -1;
}

guint why_for_page(JsonBuilder *json, const Why *why, const NodeId *shown, uint32_t count, SimTime origin)
{
    g_autoptr(GHashTable) indexes = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) reasons = g_ptr_array_new_with_free_func(g_free);

    json_add(json, "why: { reason: [");
    for (uint32_t i = 0; i < count; i++) {
        const Blame *blame = &why->blames[shown ? shown[i] : i];
        g_autofree char *reason = blame->cause == CAUSES ? NULL : page_reason(why, blame, origin);
        guint number = reason ? GPOINTER_TO_UINT(g_hash_table_lookup(indexes, reason)) : 0;
        if (reason && !number) {
            g_ptr_array_add(reasons, reason);
            g_hash_table_insert(indexes, g_steal_pointer(&reason), GUINT_TO_POINTER(number = reasons->len));
        }
        json_add(json, "%d", (int)number - 1);
    }

    json_add(json, "], late: [");
    for (uint32_t i = 0; i < count; i++)
        if (why->blames[shown ? shown[i] : i].cause == CAUSE_TOO_LATE)
            json_add(json, "%d", i);

    json_add(json, "], parent: [");
    for (uint32_t i = 0; i < count; i++) {
        NodeId parent = why->parents[shown ? shown[i] : i];
        json_add(json, "%d", shown_index(parent, shown, count));
    }

    json_add(json, "], reasons: %a }", reasons);
    return reasons->len;
}
