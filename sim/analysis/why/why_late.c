/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `why` says about the time of deliveries, as text and as JSON. */
#include "analysis/why/why_text.h"

#include <math.h>
#include <string.h>

#include "core/duration.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "report/format/table.h"

#define MAJORITY 0.505 /* is printed as more than 50 % */

/* The name of a node follows `wait`. */
static const struct {
    const char *words, *wait;
} parts_told[TIME_PARTS] = {
    [TIME_TRAVELLING] = { "propagation", "on the way from node " },
    [TIME_SENDING] = { "transmission", "on the link of node " },
    [TIME_UPLOAD] = { "upload queue", "in the upload queue of node " },
    [TIME_DOWNLOAD] = { "download queue", "in the download queue of node " },
    [TIME_WINDOW] = { "window, retransmissions", "in a connection of node " },
    [TIME_PROCESSOR] = { "processor", "for the processor of node " },
    [TIME_PROTOCOL] = { "waiting for the protocol", "for the protocol at node " },
    [TIME_PAUSE] = { "pause", "in the pause of node " },
    [TIME_LINK] = { "link queue", "on a [link] from node " },
    [TIME_SITE] = { "site queue", "on a site link after node " },
};

const char *why_part_words(TimePart part)
{
    return parts_told[part].words;
}

char *why_wait_text(const Why *why, TimePart part, NodeId node)
{
    g_autofree char *name = why_node_name(why, node);
    return g_strconcat(parts_told[part].wait, name, NULL);
}

static char *mean_time_text(double time)
{
    return duration_of_time((SimTime)llround(time));
}

/* ---- the causes ---- */

static char *cause_title(const Why *why, const LateCause *cause)
{
    g_autofree char *node = cause->node == NODE_NONE ? NULL : why_node_name(why, cause->node);
    if (!cause->title)
        return node ? g_strdup_printf("the %s of node %s", cause->limit, node)
                    : g_strdup_printf("the %ss of all nodes", cause->limit);

    g_autofree char *title = table_clean(cause->title);
    return g_strjoin(" at node ", title, node, NULL);
}

/* Returns NULL for an empty list. */
static char *titles_text(const Why *why, const GArray *causes)
{
    enum { NAMED_MAX = 8 };
    g_autoptr(GPtrArray) titles = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < MIN(causes->len, NAMED_MAX); i++)
        g_ptr_array_add(titles, cause_title(why, &g_array_index(causes, LateCause, i)));

    if (causes->len > NAMED_MAX)
        g_ptr_array_add(titles, g_strdup_printf("%u more (see --format json)", causes->len - NAMED_MAX));
    return titles->len ? layout_list(titles) : NULL;
}

char *why_causes_text(const Why *why)
{
    return why->late ? titles_text(why, why->late->causes) : NULL;
}

/* Describes the change in the repeated run that confirmed a cause, as the start of a sentence. */
static char *trial_text(const WhyRun *run, const LateCause *cause)
{
    if (cause->joint)
        return g_strdup("If everything that Banyan tried is removed at once");
    if (cause->sort != LATE_SETTING)
        return g_strdup(cause->sort == LATE_LIMIT ? "Without this limit" : "Without it");
    if (!cause->edit.value)
        return g_strdup("With its default");

    g_autofree char *change = advice_text(run->plan, run->variant, run->point, &cause->edit);
    return g_strconcat("With ", change, NULL);
}

static char *late_share_text(const Slowest *slowest)
{
    return why_percent_text((double)slowest->late / (double)MAX(slowest->all, 1));
}

static void cause_add(Document *document, const Why *why, const WhyRun *run, const LateCause *cause)
{
    g_autofree char *title = cause_title(why, cause), *after = mean_time_text(cause->without.latency);
    g_autofree char *load = cause->load ? table_clean(cause->load) : NULL;
    g_autofree char *trial = trial_text(run, cause);

    g_autoptr(GString) text = g_string_new(why->late->causes->len > 1 ? "One cause is " : "The cause is ");
    g_string_append(text, title);
    if (load)
        g_string_append_printf(text, ": %s", load);
    g_string_append_printf(text, ". %s, the slowest deliveries take %s", trial, after);
    if (why->late->causes->len > 1 && why->late->slowest.late > 0) {
        g_autofree char *before = late_share_text(&why->late->slowest), *left = late_share_text(&cause->without);
        g_string_append_printf(text, ", and %s" NO_BREAK "%% of all are late instead of %s" NO_BREAK "%%", left,
                               before);
    }
    if (cause->handles_failure && cause->missed > why->missed) {
        g_autofree char *missing = why_missing_text(cause->missed);
        g_string_append_printf(text, ", but %s", missing);
    }
    document_paragraph(document, "%s.", text->str);
}

void why_miss_causes_add(Document *document, const Why *why, const WhyRun *run)
{
    FOR_ITEMS (const LateCause, cause, why->miss_causes) {
        g_autofree char *title = cause_title(why, cause), *trial = trial_text(run, cause);
        g_autofree char *missing = why_missing_text(cause->missed);
        document_paragraph(document, "One cause of the misses is %s. %s, %s.", title, trial, missing);
    }
}

static void no_cause_add(Document *document, const Why *why)
{
    const Slowest *slowest = &why->late->slowest;
    g_autofree char *tried = titles_text(why, why->late->rejected);
    if (tried)
        document_paragraph(document,
                           "Banyan found no single cause. It repeated the run with changes to %s, but none reliably "
                           "made the slowest deliveries a third faster.",
                           tried);
    else if (!why->late->too_large)
        document_paragraph(document, "Banyan found no failure, limit or timer that could delay these deliveries.");

    if (why->deadline >= 0 && slowest->parts[TIME_TRAVELLING] > (double)why->deadline)
        document_paragraph(document, "Propagation alone exceeds the deadline.");
}

/* Returns the node at which more than half of the latency arises, or NODE_NONE. */
static NodeId holder_of(const Slowest *slowest)
{
    return slowest->holder_share > MAJORITY ? slowest->holder : NODE_NONE;
}

/* Names the node that accounts for most of the time, unless a cause has a more precise place. */
static void holder_add(Document *document, const Why *why)
{
    const Late *late = why->late;
    bool has_place = late->causes->len && g_array_index(late->causes, LateCause, 0).sort != LATE_SETTING;
    if (has_place || holder_of(&late->slowest) == NODE_NONE)
        return;

    g_autofree char *node = why_node_name(why, late->slowest.holder);
    document_paragraph(document,
                       "Of the latency of the slowest deliveries, %.0f" NO_BREAK "%% arises at node" NO_BREAK "%s.",
                       100 * late->slowest.holder_share, node);
}

/* ---- the parts ---- */

static Table *part_table(const Late *late)
{
    Table *table = table_new("lrr");
    table_row(table, "component", "all deliveries", "the slowest", NULL);

    double left[TIME_PARTS];
    for (TimePart part = 0; part < TIME_PARTS; part++)
        left[part] = late->slowest.parts[part] + late->mean.parts[part];

    for (size_t part; (part = late_largest_take(left, TIME_PARTS)) != SIZE_MAX;) {
        table_add(table, why_part_words(part));
        table_take(table, mean_time_text(late->mean.parts[part]));
        table_take(table, mean_time_text(late->slowest.parts[part]));
    }

    table_begin_totals(table);
    table_add(table, "mean latency");
    table_take(table, mean_time_text(late->mean.latency));
    table_take(table, mean_time_text(late->slowest.latency));
    return table;
}

static void slowest_add(Document *document, const Why *why)
{
    const Slowest *slowest = &why->late->slowest;
    g_autofree char *count = why_count_text(slowest->count);
    g_autofree char *all = why_count_text(slowest->all);
    g_autofree char *time = mean_time_text(slowest->latency);
    g_autofree char *hops = format_number(round(10 * fmax(slowest->hops, 1)) / 10);
    const char *unit = strcmp(hops, "1") ? "hops" : "hop";

    if (slowest->all == 1)
        document_line(document, "The only delivery took %s and %s %s.", time, hops, unit);
    else if (slowest->count == 1)
        document_line(document, "The slowest of %s deliveries took %s and %s %s.", all, time, hops, unit);
    else
        document_line(document, "The %s slowest of %s deliveries took %s and %s %s on average.", count, all, time, hops,
                      unit);

    if (slowest->after_end) {
        g_autofree char *after_end = why_count_text(slowest->after_end);
        document_line(document, "These times are from a longer run, which delivers %s more.", after_end);
    }
}

static void deadline_add(Document *document, const Why *why)
{
    g_autofree char *deadline = duration_of_time(why->deadline);
    g_autofree char *fastest = duration_of_time(why->late->mean.fastest);
    if (why->late->mean.fastest > why->deadline)
        document_line(document, "The deadline of %s is shorter than the fastest delivery, which takes %s.", deadline,
                      fastest);
    else
        document_line(document, "The deadline is %s.", deadline);
}

bool why_is_about_latency(const Why *why)
{
    uint64_t delayed = why->causes[CAUSE_TOO_LATE] + why->causes[CAUSE_RUN_ENDED];
    return why->late && !(why->story && why->story->copies) && 2 * delayed >= why->missed;
}

void why_late_add(Document *document, const Why *why, const WhyRun *run)
{
    const Late *late = why->late;
    g_autofree char *name = why_run_text(run);
    document_title(document, "Where the time goes in %s", name);
    slowest_add(document, why);
    if (why->deadline >= 0)
        deadline_add(document, why);
    if (late->slowest.latency == 0)
        return;

    document_table(document, NULL, part_table(late));
    holder_add(document, why);

    document_title(document, "What delays the slowest deliveries");
    for (guint i = 0; i < late->causes->len; i++)
        cause_add(document, why, run, &g_array_index(late->causes, LateCause, i));
    if (!late->causes->len)
        no_cause_add(document, why);
    if (late->too_large)
        document_paragraph(document,
                           "To save time, Banyan left out %u trial%s of possible causes. Add --force to run all.",
                           late->too_large, late->too_large > 1 ? "s" : "");
}

/* ---- the hops of the story ---- */

static SimTime hop_time(const StoryHop *hop)
{
    SimTime sum = 0;
    for (TimePart part = 0; part < TIME_PARTS; part++)
        sum += hop->parts[part];
    return sum;
}

static char *activity_text(const Why *why, const StoryHop *hop, TimePart part)
{
    if (part == TIME_TRAVELLING || part == TIME_SENDING)
        return g_strdup(why_part_words(part));

    if (part == TIME_PROTOCOL && hop->resent_by)
        return g_strdup_printf("waiting for a new neighbor (overlay.%s)", hop->resent_by);

    g_autofree char *where = why_wait_text(why, part, hop->at[part]);
    if (part != TIME_PROTOCOL || !hop->request)
        return g_strconcat("waiting ", where, NULL);
    return g_strdup_printf("waiting %s; the copy answered %s", where, *hop->request ? hop->request : "a request");
}

static void hop_rows_add(Table *table, const Why *why, const StoryHop *hop)
{
    g_autofree char *from = why_node_name(why, hop->from);
    g_autofree char *to = why_node_name(why, hop->to);
    double left[TIME_PARTS];
    for (TimePart part = 0; part < TIME_PARTS; part++)
        left[part] = (double)hop->parts[part];

    for (size_t part; (part = late_largest_take(left, TIME_PARTS)) != SIZE_MAX;) {
        table_take(table, g_strconcat(from, " → ", to, NULL));
        table_take(table, activity_text(why, hop, part));
        table_take(table, duration_of_time(hop->parts[part]));
    }
}

void why_hops_add(Document *document, const Why *why)
{
    enum { HOPS_MOST = 12 };
    const GArray *hops = why->story->hops;
    g_autofree double *omitted = g_new(double, hops->len); /* the time of each hop that gets no rows */
    for (guint i = 0; i < hops->len; i++)
        omitted[i] = (double)hop_time(&g_array_index(hops, StoryHop, i));
    for (int i = 0; i < HOPS_MOST; i++)
        (void)late_largest_take(omitted, hops->len);

    g_autoptr(Table) table = table_new("");
    table_column(table, 'l', "hop", "");
    table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "component");
    table_column(table, 'r', "time", "");
    table_set_labels(table, 2);
    for (guint i = 0; i < hops->len; i++)
        if (omitted[i] == 0)
            hop_rows_add(table, why, &g_array_index(hops, StoryHop, i));
    if (!table_rows(table))
        return;

    document_table(document, "Where the time went", g_steal_pointer(&table));
    if (hops->len > HOPS_MOST)
        document_paragraph(document, "These are the %d slowest of %u hops; --format json lists all.", HOPS_MOST,
                           hops->len);
}

/* ---- JSON ---- */

static void node_json(JsonBuilder *json, const Why *why, const char *member, NodeId node)
{
    why_count_json(json, member, node == NODE_NONE ? 0 : why->numbers[node], node != NODE_NONE);
}

static void parts_json(JsonBuilder *json, const double *parts)
{
    json_add(json, "parts: {");
    for (TimePart part = 0; part < TIME_PARTS; part++)
        json_add(json, "%k %f", time_part_name(part), parts[part] / SIM_MS);
    json_add(json, "}");
}

static void suspect_json_begin(JsonBuilder *json, const Why *why, const LateCause *cause)
{
    json_add(json, "{ name: %s", cause->name);
    node_json(json, why, "node", cause->node);
    if (!cause->site)
        return;

    g_autofree char *site = g_utf8_make_valid(cause->site, -1);
    json_add(json, "site: %s", site);
}

void why_late_json(JsonBuilder *json, const Why *why)
{
    const Late *late = why->late;
    json_add(json, "late:");
    if (!late) {
        json_builder_add_null_value(json);
        return;
    }

    json_add(json, "{ deliveries: %t, latency_ms: %f, hops: %f", (gint64)late->slowest.count,
             late->slowest.latency / SIM_MS, late->slowest.hops);
    parts_json(json, late->slowest.parts);

    json_add(json, "causes: [");
    FOR_ITEMS (const LateCause, cause, late->causes) {
        suspect_json_begin(json, why, cause);
        if (cause->sort == LATE_SETTING)
            json_add(json, "changed_to: %s", cause->edit.value);
        json_add(json, "part: %s, without_ms: %f, joint: %b }", time_part_name(cause->part),
                 cause->without.latency / SIM_MS, cause->joint);
    }

    json_add(json, "], not_tried: %d, rejected: [", late->too_large);
    for (guint i = 0; i < late->rejected->len; i++) {
        suspect_json_begin(json, why, &g_array_index(late->rejected, LateCause, i));
        json_add(json, "}");
    }
    json_add(json, "]");
    node_json(json, why, "most_at", holder_of(&late->slowest));
    json_add(json, "}");
}

static void hop_json(JsonBuilder *json, const Why *why, const StoryHop *hop)
{
    double parts[TIME_PARTS];
    TimePart longest = TIME_TRAVELLING;
    for (TimePart part = 0; part < TIME_PARTS; part++) {
        parts[part] = (double)hop->parts[part];
        bool waits = part != TIME_TRAVELLING && part != TIME_SENDING && parts[part] > 0;
        if (waits && (longest == TIME_TRAVELLING || parts[part] > parts[longest]))
            longest = part;
    }

    json_add(json, "{");
    node_json(json, why, "from", hop->from);
    node_json(json, why, "to", hop->to);
    parts_json(json, parts);
    node_json(json, why, "waited_at", longest == TIME_TRAVELLING ? NODE_NONE : hop->at[longest]);

    json_add(json, "requested: %b", hop->request != NULL);
    if (hop->request && *hop->request)
        json_add(json, "request: %s", hop->request);
    json_add(json, "}");
}

void why_hops_json(JsonBuilder *json, const Why *why)
{
    const GArray *hops = why->story->hops;
    double parts[TIME_PARTS] = { 0 };
    json_add(json, "hops: [");
    FOR_ITEMS (const StoryHop, hop, hops) {
        hop_json(json, why, hop);
        for (TimePart part = 0; part < TIME_PARTS; part++)
            parts[part] += (double)hop->parts[part];
    }
    json_add(json, "]");

    parts_json(json, parts);
    double rest = (double)why->story->latency - parts[TIME_PROTOCOL] - parts[TIME_SENDING] - parts[TIME_TRAVELLING];
    json_add(json, "waiting_ms: %f, queueing_ms: %f, sending_ms: %f, travelling_ms: %f", parts[TIME_PROTOCOL] / SIM_MS,
             rest / SIM_MS, parts[TIME_SENDING] / SIM_MS, parts[TIME_TRAVELLING] / SIM_MS);
}
