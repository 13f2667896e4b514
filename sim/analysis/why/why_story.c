/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells what happened between one publication and one node. */
#include "analysis/why/why_text.h"
#include "core/duration.h"
#include "report/format/layout.h"

enum { COPIES_MOST = 20, PATH_MOST = 9 };

static void add_path(GString *text, const Why *why, const GArray *path)
{
    bool is_short = path->len <= PATH_MOST / 2 && !why->names;
    const char *arrow = is_short ? NO_BREAK "→" NO_BREAK : NO_BREAK "→ ";
    for (guint i = 0; i < path->len; i++) {
        NodeId node = g_array_index(path, NodeId, i);
        const Blame *blame = &why->story->blame;
        bool blamed = why->story->kind == STORY_MISSED && (node == blame->from || node == blame->to);
        bool shown = path->len <= PATH_MOST || i < 3 || i + 3 >= path->len || blamed;
        g_autofree char *name = why_node_name(why, node);
        if (shown || !g_str_has_suffix(text->str, "…"))
            g_string_append_printf(text, "%s%s", i ? arrow : "", shown ? name : "…");
    }

    if (path->len > PATH_MOST)
        g_string_append_printf(text, " (%u hops)", path->len - 1);
}

static bool path_has_hop(const GArray *path, const Blame *blame)
{
    for (guint i = 1; i < path->len; i++)
        if (g_array_index(path, NodeId, i - 1) == blame->from && g_array_index(path, NodeId, i) == blame->to)
            return true;
    return false;
}

static void add_miss(GString *text, const Why *why, const Story *story)
{
    const Blame *blame = &story->blame;
    if (blame->cause == DROP_NODE_DOWN && blame->node == story->node && blame->time > story->published) {
        g_autofree char *delay = duration_of_time(blame->time - story->published);
        g_string_append_printf(text, ", because it went down %s later, before it could deliver a copy.", delay);
        return;
    }

    g_autofree char *reason = why_reason(why, blame, 0);
    bool own = blame->cause == CAUSE_NEVER_SENT;
    bool of_subscription = blame->cause == CAUSE_JOINING || blame->cause == CAUSE_LEFT;
    bool names_link = blame->node == NODE_NONE && blame->from != NODE_NONE;
    bool has_path = names_link ? path_has_hop(story->path, blame) : story->path->len > 0;
    if (!has_path || own || of_subscription || blame->cause == CAUSE_SOURCE_DOWN) {
        g_string_append_printf(text, ", because %s.", reason);
        if (own && !story->anyway)
            g_string_append(text, " Without failures and loss, the protocol misses other nodes instead.");
        else if (own && why->suspects->len)
            g_string_append(text, " No failure or loss was found to cause this.");
        return;
    }

    g_string_append(text, story->earlier ? ". An earlier copy " : ". Its copy ");
    if (!story->earlier && story->packet != UINT32_MAX)
        g_string_append_printf(text, "of packet %u ", story->packet);
    g_string_append(text, story->arrived || story->earlier ? "came along " : "would have come along ");
    add_path(text, why, story->path);

    if (blame->cause == DROP_LOSS && names_link && !story->earlier) {
        g_autofree char *from = why_node_name(why, blame->from);
        g_autofree char *to = why_node_name(why, blame->to);
        g_string_append_printf(text, ", but the network lost it between nodes %s and %s.", from, to);
        return;
    }

    bool refused = blame->cause == CAUSE_NOT_DELIVERED;
    g_string_append_printf(text, ", but %s%s.", story->earlier ? "then " : "",
                           refused ? "the protocol did not deliver it" : reason);

    if (blame->cause == CAUSE_LIMIT && blame->node == NODE_NONE && story->last != NODE_NONE) {
        g_autofree char *last = why_node_name(why, story->last);
        g_string_append_printf(text, " The publication stopped at node %s.", last);
    }
}

static char *story_text(const Why *why, const WhyRun *run)
{
    static const char *const verbs[] = { "missed",
                                         "got",
                                         "is the source of",
                                         "was down at the time of",
                                         "was not subscribed at the time of",
                                         "is not a member of the group of" };
    const Story *story = why->story;
    g_autofree char *name = why_node_name(why, story->node), *workload = table_clean(story->workload);
    GString *text = g_string_new("");
    g_autofree char *variant = why_variant_text(run->plan, run->variant, " of ");
    if (story->copies)
        g_string_printf(text, "In run %u", run->replication);
    else
        g_string_printf(text, "For example, in run %u%s", run->replication, variant);

    g_string_append_printf(text, ", node %s %s publication %u", name, verbs[story->kind], story->publication);
    if (why->several_workloads)
        g_string_append_printf(text, " of \"%s\"", workload);

    g_autofree char *published = why_moment_text(MAX(story->published, 0));
    bool was_sent = story->blame.cause != CAUSE_SOURCE_DOWN;
    g_string_append_printf(text, " (%s at %s", was_sent ? "sent" : "due", published);
    if (was_sent && story->publisher != NODE_NONE) {
        g_autofree char *publisher = why_node_name(why, story->publisher);
        g_string_append_printf(text, " by node %s", publisher);
    }
    g_string_append_c(text, ')');

    if (story->kind == STORY_MISSED) {
        add_miss(text, why, story);
    } else if (story->kind == STORY_REACHED) {
        g_autofree char *latency = duration_of_time(story->latency);
        g_string_append_printf(text, " after %s", latency);
        if (story->packet != UINT32_MAX)
            g_string_append_printf(text, ", with packet %u", story->packet);
        if (story->path->len) {
            g_string_append(text, ", along ");
            add_path(text, why, story->path);
        }
        g_string_append_c(text, '.');
    } else {
        g_string_append(text, ", so it is not expected to get it.");
    }
    return g_string_free(text, FALSE);
}

static char *fate_of(const Why *why, const Copy *copy)
{
    g_autofree char *ended = duration_of_time(MAX(copy->ended - why->story->published, 0));
    if (copy->end == COPY_ARRIVED)
        return g_strdup_printf("arrived after %s", ended);
    if (copy->end == COPY_UNDER_WAY)
        return g_strdup("still in flight when the run ended");
    if (copy->end == COPY_LACKED)
        return g_strdup("not sent: the sender never got it");
    if (copy->end == CAUSE_NEVER_SENT)
        return g_strdup("not sent");

    g_autofree char *event = copy->node != NODE_NONE ? why_event(why, copy->end, copy->node, NODE_NONE)
                                                     : why_event(why, copy->end, copy->from, copy->to);
    return copy->sent < 0 ? g_strconcat("not sent: ", event, NULL) : g_strdup_printf("%s, after %s", event, ended);
}

static void add_copies(Document *document, const Why *why, const char *receiver)
{
    Table *table = table_new("");
    table_column(table, 'l', "from node", "");
    table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "what happened");

    const GArray *copies = why->story->copies;
    for (guint i = 0; i < MIN(copies->len, COPIES_MOST); i++) {
        const Copy *copy = &g_array_index(copies, Copy, i);
        table_take(table, why_node_name(why, copy->from));
        table_take(table, fate_of(why, copy));
    }

    document_title(document, "The copies for node %s", receiver);
    document_table(document, NULL, table);
    if (copies->len > COPIES_MOST)
        document_paragraph(document, "These are %d of %u copies; --format json lists all.", COPIES_MOST, copies->len);
}

void why_story_add(Document *document, const Why *why, const WhyRun *run)
{
    const Story *story = why->story;
    bool is_asked = story->copies != NULL;
    g_autofree char *node = why_node_name(why, story->node);
    g_autofree char *variant = why_variant_text(run->plan, run->variant, " of ");
    const char *point = run->plan->points[run->point].label;
    if (is_asked)
        document_title(document, "What happened at node %s%s%s%s", node, variant, *point ? " with " : "", point);

    g_autofree char *text = story_text(why, run);
    document_paragraph(document, "%s", text);
    if (story->hops)
        why_hops_add(document, why);
    if (is_asked && story->copies->len)
        add_copies(document, why, node);
}
