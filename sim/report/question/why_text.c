/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/question/why_text.h"

#include <string.h>

#include "report/layout.h"
#include "report/table.h"

enum { LINES_MOST = 22, CULPRITS_MOST = 6, COPIES_MOST = 8, PATH_MOST = 9, NAME_MOST = 24 };

/* ---- words ---- */

static char *name_of(const Why *why, NodeId node)
{
    if (!why->names) return g_strdup_printf("%u", node);
    g_autofree char *clean = table_clean(why->names[node]);
    bool cut = g_utf8_strlen(clean, -1) > NAME_MOST;
    if (cut) *g_utf8_offset_to_pointer(clean, NAME_MOST - 1) = '\0';
    return g_strconcat(clean, cut ? "…" : NULL, NULL);
}

static char *time_of(SimTime time) { return time ? measure_duration((double)time / 1e9) : g_strdup("0" NO_BREAK "s"); }

static char *count_of(uint64_t count)
{
    GString *text = g_string_new("");
    g_string_printf(text, "%" G_GUINT64_FORMAT, count);
    for (gssize at = (gssize)text->len - 3; at > 0; at -= 3) g_string_insert_c(text, at, ',');
    return g_string_free(text, FALSE);
}

/* For each cause: what happened at a node or link, and what happened at several.  The name or number follows
 * `before`. */
static const struct { const char *before, *after, *several; } words[CAUSES] = {
    [DROP_LOSS] = { "a copy was lost on link ", "", "copies were lost on %s links" },
    [DROP_NODE_DOWN] = { "node ", " was down", "%s nodes were down" },
    [DROP_LINK_CUT] = { "link ", " was cut", "%s links were cut" },
    [DROP_NO_ROUTE] = { "a copy had no route after link ", "", "copies had no route after %s links" },
    [DROP_PARTITION] = { "a partition divided link ", "", "a partition divided %s links" },
    [DROP_WITHHELD] = { "node ", " did not pass a copy on", "%s nodes did not pass a copy on" },
    [DROP_QUEUE_FULL] = { "a full queue dropped a copy on link ", "", "full queues dropped copies on %s links" },
    [DROP_CARRIER] = { "the carrier lost a copy on link ", "", "the carrier lost copies on %s links" },
    [CAUSE_NEVER_SENT] = { .several = "nobody sent it" },
    [CAUSE_TOO_LATE] = { .several = "it arrived after the deadline" },
    [CAUSE_RUN_ENDED] = { .several = "the run ended while it was under way" },
};

/* `other` is NODE_NONE for a node. */
static char *event_of(const Why *why, int cause, NodeId node, NodeId other)
{
    if (node == NODE_NONE || !words[cause].before) return g_strdup(words[cause].several);
    g_autofree char *first = name_of(why, node), *second = other == NODE_NONE ? NULL : name_of(why, other);
    return g_strconcat(words[cause].before, first, second ? "–" : "", second ? second : "", words[cause].after, NULL);
}

char *why_reason(const Why *why, const Blame *blame)
{
    bool at_node = blame->node != NODE_NONE;
    g_autofree char *event = at_node ? event_of(why, blame->cause, blame->node, NODE_NONE)
                                     : event_of(why, blame->cause, blame->from, blame->to);
    g_autofree char *time = time_of(MAX(blame->time, 0));
    if (blame->cause == DROP_NODE_DOWN && at_node)
        return blame->time < 0 ? g_strconcat(event, ", because it had not joined yet", NULL)
                               : g_strconcat(event, " from ", time, NULL);
    if (blame->cause == CAUSE_TOO_LATE) {
        g_autofree char *deadline = time_of(why->deadline);
        return g_strdup_printf("it took %s, and the deadline is %s", time, deadline);
    }
    if (blame->cause != CAUSE_NEVER_SENT || blame->from == NODE_NONE) return g_steal_pointer(&event);
    g_autofree char *from = name_of(why, blame->from), *to = name_of(why, blame->to);
    return g_strdup_printf("nobody sent it from %s to %s", from, to);
}

/* ---- the table of causes ---- */

static void add_row(GString *out, uint64_t missed, guint digits, const char *text)
{
    g_autofree char *count = count_of(missed);
    layout_pad(out, count, digits, false);
    g_string_append_printf(out, "   %s\n", text);
}

static void add_causes(GString *out, const Why *why, guint most)
{
    g_autofree char *all = count_of(why->missed);
    guint digits = MAX(strlen(all), strlen("missing"));
    uint64_t left[CAUSES], others[CAUSES] = { 0 };
    const Culprit *other[CAUSES] = { NULL };
    memcpy(left, why->causes, sizeof left);
    layout_pad(out, "missing", digits, false);
    g_string_append(out, "   because\n");
    for (guint i = 0; i < why->culprits->len; i++) {
        const Culprit *culprit = &g_array_index(why->culprits, Culprit, i);
        if (i >= most) {
            others[culprit->cause]++;
            other[culprit->cause] = culprit;
            continue;
        }
        g_autofree char *event = event_of(why, culprit->cause, culprit->node, culprit->other);
        g_autofree char *nodes = count_of(culprit->nodes);
        g_autofree char *text = g_strdup_printf("%s: this hit %s node%s", event, nodes, culprit->nodes > 1 ? "s" : "");
        add_row(out, culprit->missed, digits, text);
        left[culprit->cause] -= culprit->missed;
    }
    for (int c = 0; c < CAUSES; c++) {
        if (!left[c]) continue;
        g_autofree char *count = count_of(others[c]);
        g_autofree char *number = g_strconcat(count, left[c] < why->causes[c] ? " other" : NULL, NULL);
        g_autoptr(GString) text = g_string_new(words[c].several);
        g_string_replace(text, "%s", number, 1);
        g_autofree char *single = others[c] == 1 ? event_of(why, c, other[c]->node, other[c]->other) : NULL;
        add_row(out, left[c], digits, single ? single : text->str);
    }
}

/* ---- the story ---- */

static void add_path(GString *text, const Why *why, const GArray *path)
{
    for (guint i = 0; i < path->len; i++) {
        NodeId node = g_array_index(path, NodeId, i);
        const Blame *blame = &why->story->blame;
        bool blamed = why->story->kind == STORY_MISSED && (node == blame->from || node == blame->to);
        bool shown = path->len <= PATH_MOST || i < 3 || i + 3 >= path->len || blamed;
        g_autofree char *name = name_of(why, node);
        if (shown || !g_str_has_suffix(text->str, "…"))
            g_string_append_printf(text, "%s%s", i ? NO_BREAK "→ " : "", shown ? name : "…");
    }
    if (path->len > PATH_MOST) g_string_append_printf(text, " (%u hops)", path->len - 1);
}

static void add_times(GString *text, const Story *story)
{
    const SimTime parts[] = { story->waiting, story->queueing, story->sending, story->travelling };
    static const char *const names[] = { "waiting for the protocol", "queueing", "sending", "travelling" };
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        g_autofree char *time = time_of(parts[i]);
        g_string_append_printf(text, "%s%s %s", i ? ", " : "  Of this time, ", time, names[i]);
        if (!i) g_string_insert(text, (gssize)(text->len - strlen(names[i])), "was ");
    }
    g_string_append_c(text, '.');
}

static void add_miss(GString *text, const Why *why, const Story *story)
{
    g_autofree char *reason = why_reason(why, &story->blame);
    bool arrives = story->blame.from == NODE_NONE && story->blame.cause != CAUSE_NEVER_SENT;
    if (!story->path->len) {
        g_string_append_printf(text, ": %s%s.", reason, arrives ? "" : ".  It gets no copy without failures either");
        return;
    }
    g_string_append(text, arrives ? ": its first " : ": without failures its first ");
    if (story->packet == UINT32_MAX) g_string_append(text, "copy comes through ");
    else g_string_append_printf(text, "copy of packet %u comes through ", story->packet);
    add_path(text, why, story->path);
    bool refused = !arrives && story->blame.from == NODE_NONE;
    g_string_append_printf(text, ", but %s.", refused ? "the protocol did not deliver the copy that arrived" : reason);
}

static char *story_text(const Why *why)
{
    static const char *const verbs[] = { "missed", "got", "is the source of", "was down at the time of",
                                         "is no member of the group of" };
    const Story *story = why->story;
    g_autofree char *name = name_of(why, story->node), *workload = table_clean(story->workload);
    GString *text = g_string_new("");
    g_string_printf(text, "Node %s %s publication %u", name, verbs[story->kind], story->publication);
    if (why->several_workloads) g_string_append_printf(text, " of %s", workload);
    if (story->kind == STORY_MISSED) {
        add_miss(text, why, story);
    } else if (story->kind == STORY_REACHED) {
        g_autofree char *latency = time_of(story->latency);
        g_string_append_printf(text, " after %s", latency);
        if (story->packet != UINT32_MAX) g_string_append_printf(text, ", with packet %u", story->packet);
        if (story->path->len) g_string_append(text, ", through "), add_path(text, why, story->path);
        g_string_append_c(text, '.');
    } else {
        g_string_append(text, ", so it is not expected to get it.");
    }
    if (story->copies && story->latency >= 0 && story->path->len > 1) add_times(text, story);
    return g_string_free(text, FALSE);
}

static char *fate_of(const Why *why, const Copy *copy)
{
    g_autofree char *ended = time_of(MAX(copy->ended - why->story->published, 0));
    if (copy->end == COPY_ARRIVED) return g_strdup_printf("arrived after %s", ended);
    if (copy->end == COPY_UNDER_WAY) return g_strdup("still under way when the run ended");
    if (copy->end == COPY_LACKED) return g_strdup("not sent: the sender never got it");
    if (copy->end == CAUSE_NEVER_SENT) return g_strdup("not sent");
    NodeId node = copy->end == DROP_NODE_DOWN ? copy->down : copy->from;
    bool at_node = copy->end == DROP_NODE_DOWN || copy->end == DROP_WITHHELD;
    g_autofree char *event = event_of(why, copy->end, node, at_node ? NODE_NONE : copy->to);
    return copy->sent < 0 ? g_strconcat("not sent: ", event, NULL) : g_strdup_printf("%s, after %s", event, ended);
}

static void add_copies(GString *out, const Why *why, guint most)
{
    const GArray *copies = why->story->copies;
    guint shown = copies->len > most ? most - 1 : copies->len;
    for (guint i = 0; i < shown; i++) {
        const Copy *copy = &g_array_index(copies, Copy, i);
        g_autofree char *from = name_of(why, copy->from), *fate = fate_of(why, copy);
        g_string_append_printf(out, "  copy from %s: %s\n", from, fate);
    }
    if (shown < copies->len) g_string_append_printf(out, "  %u more copies: see --format json\n", copies->len - shown);
}

/* ---- the whole text ---- */

static char *headline(const Why *why, const WhyRun *run)
{
    const Plan *plan = run->plan;
    g_autofree char *variant = layout_variant(plan->variants[run->variant], run->variant);
    g_autofree char *point = table_clean(plan->points[run->point].label);
    g_autofree char *missed = count_of(why->missed), *expected = count_of(why->expected);
    GString *text = g_string_new("");
    if (plan->variant_count > 1) g_string_append_printf(text, "%s, ", variant);
    if (*point) g_string_append_printf(text, "%s, ", point);
    g_string_append_printf(text, "%cun %u: %s of %s deliveries %s missing.", text->len ? 'r' : 'R', run->replication,
                           why->missed ? missed : "none", expected, why->missed > 1 ? "are" : "is");
    return g_string_free(text, FALSE);
}

char *why_text(const Why *why, const WhyRun *run, guint width)
{
    static const char rule[] = "Rule: too late and end of the run come first.  Any other miss is charged to the first "
                               "hop that failed, on the path that its first copy takes without failures and loss.";
    g_autofree char *head = headline(why, run), *story = why->story ? story_text(why) : NULL;
    for (guint less = 0;; less++) {
        g_autoptr(GString) out = g_string_new("");
        layout_paragraph(out, head, width);
        if (why->missed) g_string_append_c(out, '\n'), add_causes(out, why, CULPRITS_MOST - MIN(less, CULPRITS_MOST));
        if (story) g_string_append_c(out, '\n'), layout_paragraph(out, story, width);
        if (story && why->story->copies) add_copies(out, why, COPIES_MOST - MIN(less - MIN(less, 3), COPIES_MOST - 1));
        if (why->missed) g_string_append_c(out, '\n'), layout_paragraph(out, rule, width);
        if (layout_lines(out->str) <= LINES_MOST || less > COPIES_MOST + 3) return g_strdup(out->str);
    }
}
