/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The shortfall of calls and messages, as a screen and as JSON. */
#include <math.h>

#include "analysis/why/shortfall.h"
#include "analysis/why/why_text.h"
#include "registry.h"
#include "report/format/json.h"
#include "report/stored/account.h"
#include "report/summary/messaging.h"

/* ---- words ---- */

/* Returns "calls", "messages" or "calls and messages".  Free it. */
static char *items_text(const Shortfall *shortfall, const ShortfallRow *row)
{
    const char *common = NULL;
    for (guint s = 0; s < row->senders->len; s++) {
        const char *item = account_item(shortfall->samples, row->stored, row->senders->pdata[s]);
        if (common && !g_str_equal(common, item))
            return g_strdup("calls and messages");
        common = item;
    }
    return g_strconcat(common ? common : "item", "s", NULL);
}

/* Returns, for example, ` in "rpc" with loss = 5 %`.  Free it. */
static char *place_text(const Plan *plan, const ShortfallRow *row)
{
    g_autofree char *variant = why_variant_text(plan, row->variant, " in ");
    const char *point = plan->points[row->point].label;
    return g_strconcat(variant, *point ? " with " : "", point, NULL);
}

/* Unlike measure_count(), it keeps all digits before the point, so that a column adds up. */
static char *mean_count_text(double count)
{
    if (count > 0 && count < 0.05)
        return g_strdup("<0.1");
    return count >= 1000 || fabs(count - round(count)) < 1e-9 ? measure_grouped(count) : digits_fixed(count, 1);
}

static char *trial_label(const ShortfallTrial *trial)
{
    if (trial->removed->len != 1)
        return g_strdup(trial->removed->len ? "without all of these" : "no change");

    const Edit *removal = &g_array_index(trial->removed, Edit, 0);
    g_autofree char *title = suspect_title(removal);
    const Variant *kind;
    bool is_limit = removal->value && model_of(removal->section, &kind);
    return g_strconcat("without ", title, is_limit ? " (the queue was full)" : NULL, NULL);
}

/* ---- the screen ---- */

static void add_sender_columns(Table *table, const ShortfallRow *row, const char *heading)
{
    for (guint s = 0; s < row->senders->len; s++)
        table_column(table, 'r', heading, row->senders->len > 1 ? row->senders->pdata[s] : "");
}

static void add_count_row(Table *table, const Shortfall *shortfall, const ShortfallRow *row, const char *metric)
{
    table_take(table, measure_label(metric));
    for (guint s = 0; s < row->senders->len; s++)
        table_take(table, mean_count_text(shortfall_count(shortfall, row, metric, row->senders->pdata[s])));
}

static void define(Document *document, const char *metric)
{
    const MetricName *declared = measure_find(metric);
    document_note(document, "", "\"%c%s\" counts the %s.", g_ascii_toupper(*declared->label), declared->label + 1,
                  declared->help);
}

static void add_states(Document *document, const Shortfall *shortfall, const ShortfallRow *row, const char *items)
{
    Table *table = table_new("");
    table_column(table, 'l', "final state", "");
    add_sender_columns(table, row, row->senders->len > 1 ? "sender" : items);

    document_note(document, "", "An item is a call, or a message for one receiver. Each ends in exactly one state.");
    add_count_row(table, shortfall, row, ACCOUNT_COMPLETED);
    for (guint i = 1; i < shortfall->states->len; i++) {
        const char *state = shortfall->states->pdata[i];
        if (shortfall_count(shortfall, row, state, NULL) > 0) {
            add_count_row(table, shortfall, row, state);
            define(document, state);
        }
    }

    table_begin_totals(table);
    add_count_row(table, shortfall, row, ACCOUNT_PLANNED);
    if (shortfall_count(shortfall, row, ACCOUNT_EXTRA, NULL) > 0) {
        add_count_row(table, shortfall, row, ACCOUNT_EXTRA);
        define(document, ACCOUNT_EXTRA);
    }
    document_table(document, NULL, table);
}

static void add_drops(Document *document, const Shortfall *shortfall, const ShortfallRow *row)
{
    g_autoptr(Table) table = table_new("lr");
    table_row(table, "what happened", "number", NULL);
    FOR_POINTERS (const char, metric, shortfall->drops) {
        double count = shortfall_count(shortfall, row, metric, NULL);
        if (count > 0) {
            table_take(table, measure_label(metric));
            table_take(table, mean_count_text(count));
        }
    }
    if (!table_rows(table))
        return;

    g_autofree char *variant = why_variant_text(shortfall->plan, row->variant, " in ");
    document_title(document, "Further counts%s", variant);
    document_table(document, NULL, g_steal_pointer(&table));
    document_note(document, "", "Drops and backlog count copies, so they need not match the final states.");

    const char *surplus = messaging_surplus_drops(shortfall->samples, row->stored);
    if (surplus)
        document_note(document, "", "%s", surplus);
}

static void add_packets(Document *document, const Shortfall *shortfall, const ShortfallRow *row)
{
    double lost = shortfall_count(shortfall, row, SHORTFALL_PACKETS, NULL);
    g_autofree char *count = mean_count_text(lost);
    if (lost > 0)
        document_paragraph(document, "In the network, %s packet%s did not arrive.", count, lost == 1 ? "" : "s");
}

/* A server's queue can cost calls without any failure or loss.  It is named if most executions had to wait. */
static void add_server_queues(Document *document, const Shortfall *shortfall, const ShortfallRow *row)
{
    const GPtrArray *sections = shortfall_scenario(shortfall->plan, row)->models;
    FOR_PARTS (section, sections) {
        if (!g_str_equal(section->variant->name, "rpc"))
            continue;

        double share = shortfall_count(shortfall, row, "rpc_waited_share", section->name);
        double wait_ms = shortfall_count(shortfall, row, "rpc_wait_mean_ms", section->name);
        g_autofree char *percent = why_percent_text(share), *wait = mean_count_text(wait_ms);
        if (share > 0.5)
            document_paragraph(document,
                               "In the queue of [rpc %s], %s %% of the executions waited for a thread. The mean wait "
                               "of all was %s ms. To execute more calls at a time, raise threads.",
                               section->name, percent, wait);
    }
}

static void add_poison_loops(Document *document, const Shortfall *shortfall, const ShortfallRow *row)
{
    const GPtrArray *sections = shortfall_scenario(shortfall->plan, row)->models;
    FOR_PARTS (section, sections) {
        double loops = shortfall_count(shortfall, row, "consumer_poison_loops", section->name);
        if (!g_str_equal(section->variant->name, "consumer") || !(loops > 0))
            continue;

        g_autofree char *times =
            mean_count_text(shortfall_count(shortfall, row, "consumer_poison_failures", section->name));
        document_paragraph(
            document,
            "Poison messages come back to [consumer %s] in a loop that nothing limits; it failed on them "
            "%s times. To end the loop, set delivery-limit in an [amqp-queue], or backout-threshold in "
            "another queue. Neither limits a cycle of dead letters.",
            section->name, times);
    }
}

static char *completed_text(const ShortfallTrial *trial, guint sender)
{
    if (trial->problem)
        return g_strdup("no result");
    return isnan(trial->completed[sender]) ? g_strdup("none planned") : why_percent_text(trial->completed[sender]);
}

static void add_trials(Document *document, const Shortfall *shortfall, const ShortfallRow *row)
{
    g_autofree char *variant = why_variant_text(shortfall->plan, row->variant, " in ");
    if (!row->trials->len) {
        document_paragraph(document, "There is no [failure] and no network loss%s, so neither is the cause.", variant);
        return;
    }

    document_title(document, "What the failures and losses cost%s", variant);
    why_first_runs_add(document, row->replications->len, row->runs);

    Table *table = table_new("");
    table_column(table, 'l', "change in the scenario", "");
    add_sender_columns(table, row, "completed (%)");
    FOR_ITEMS (const ShortfallTrial, trial, row->trials) {
        g_autofree char *label = trial_label(trial);
        table_add(table, label);
        for (guint s = 0; s < row->senders->len; s++)
            table_take(table, completed_text(trial, s));
        if (trial->problem)
            document_note(document, "", "The trial %s%s has no result: %s.", label, variant, trial->problem);
    }
    document_table(document, NULL, table);
}

static void add_incomplete(Document *document, const Shortfall *shortfall, const ShortfallRow *row)
{
    g_autofree char *items = items_text(shortfall, row);
    g_autofree char *place = place_text(shortfall->plan, row);
    document_title(document, "Why %s were not completed%s", items, place);
    if (row->runs > 1)
        document_line(document, "Mean of %u runs", row->runs);
    else
        document_line(document, "Run %u", g_array_index(row->replications, uint32_t, 0));

    add_states(document, shortfall, row, items);
    add_drops(document, shortfall, row);
    add_packets(document, shortfall, row);
    add_server_queues(document, shortfall, row);
    add_poison_loops(document, shortfall, row);
    add_trials(document, shortfall, row);
}

static void add_complete(Document *document, const Shortfall *shortfall, const ShortfallRow *row)
{
    g_autofree char *items = items_text(shortfall, row);
    g_autofree char *variant = why_variant_text(shortfall->plan, row->variant, " in ");
    document_paragraph(document, "All planned %s were completed%s (%u run%s%s).", items, variant, row->runs,
                       row->runs > 1 ? "s" : "",
                       shortfall->point == POINT_ALL && shortfall->samples->points->len > 1 ? " per sweep point" : "");
}

void shortfall_add(Document *document, const Shortfall *shortfall)
{
    if (!shortfall->rows->len)
        document_paragraph(document,
                           "No call or message was planned for any receiver, so there is nothing to explain.");

    bool has_shortfall = false;
    FOR_ITEMS (const ShortfallRow, row, shortfall->rows) {
        has_shortfall |= row->replications->len > 0;
        if (row->replications->len)
            add_incomplete(document, shortfall, row);
        else
            add_complete(document, shortfall, row);
    }

    if (has_shortfall && shortfall->point == POINT_ALL && shortfall->plan->point_count > 1)
        why_sweep_note_add(document, shortfall->plan);
}

/* ---- JSON ---- */

/* Adds an object with those of the counts that are not 0. */
static void counts_json(JsonBuilder *json, const Shortfall *shortfall, const ShortfallRow *row, const GPtrArray *counts,
                        const char *sender)
{
    json_add(json, "{");
    for (guint i = 0; i < counts->len; i++) {
        double count = shortfall_count(shortfall, row, counts->pdata[i], sender);
        if (count > 0)
            json_add(json, "%k %f", counts->pdata[i], count);
    }
    json_add(json, "}");
}

static void trial_json(JsonBuilder *json, const ShortfallRow *row, const ShortfallTrial *trial)
{
    json_add(json, "{ without: [");
    for (guint i = 0; i < trial->removed->len; i++) {
        g_autofree char *name = advice_path(&g_array_index(trial->removed, Edit, i));
        json_add(json, "%s", name);
    }

    json_add(json, "], completed_ratio: {");
    for (guint s = 0; s < row->senders->len; s++)
        json_add(json, "%k %f", row->senders->pdata[s], trial->problem ? NAN : trial->completed[s]);
    json_add(json, "}, problem: %s }", trial->problem);
}

static void row_json(JsonBuilder *json, const Shortfall *shortfall, const ShortfallRow *row)
{
    json_add(json, "{ variant: %s, point: %j", shortfall->plan->variants[row->variant],
             shortfall->plan->points[row->point].json);

    json_add(json, "runs: %d, senders: [", row->runs);
    FOR_POINTERS (const char, sender, row->senders) {
        json_add(json, "{ name: %s, planned: %f, extra: %f, states:", sender,
                 shortfall_count(shortfall, row, ACCOUNT_PLANNED, sender),
                 shortfall_count(shortfall, row, ACCOUNT_EXTRA, sender));
        counts_json(json, shortfall, row, shortfall->states, sender);
        json_add(json, "}");
    }

    json_add(json, "], drops:");
    counts_json(json, shortfall, row, shortfall->drops, NULL);
    json_add(json, "packets_lost: %f", shortfall_count(shortfall, row, SHORTFALL_PACKETS, NULL));

    json_add(json, "replications: [");
    for (guint r = 0; r < row->replications->len; r++)
        json_add(json, "%t", (gint64)g_array_index(row->replications, uint32_t, r));

    json_add(json, "], trials: [");
    for (guint t = 0; t < row->trials->len; t++)
        trial_json(json, row, &g_array_index(row->trials, ShortfallTrial, t));
    json_add(json, "]}");
}

char *shortfall_json(const Shortfall *shortfall)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ messaging: [");
    for (guint i = 0; i < shortfall->rows->len; i++)
        row_json(json, shortfall, &g_array_index(shortfall->rows, ShortfallRow, i));
    json_add(json, "]}");
    return json_end(json);
}
