/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables on publications: delivery ratio, latency and cost. */
#include <string.h>

#include "core/each.h"
#include "core/intern.h"
#include "core/metric_text.h"
#include "report/judge/interruption.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/latencies.h"
#include "report/stored/settings.h"
#include "report/stored/worst_parts.h"
#include "report/summary/builder_private.h"

#define MESSAGE_COST "all_messages_per_delivery"

/* ---- the leading table ---- */

/* Adds ", worst 10 s" between two texts, if the results lead with a window.  The result is interned. */
static const char *in_window(const Samples *samples, const char *before, const char *after)
{
    bool has_window = headline_has_window(samples);
    return intern_taken(
        g_strconcat(before, has_window ? ", " : "", has_window ? headline_window_words(samples) : "", after, NULL));
}

/* A row without an event has no end.  The words for that would widen the column of a paper. */
static void shorten_missing_ends(const Summary *summary, SummaryColumn *column)
{
    for (guint row = 0; row < column->cells->len; row++) {
        SummaryCell *cell = &g_array_index(column->cells, SummaryCell, row);
        if (!cell->is_empty || headline_row_has_event(summary->samples, summary_row(summary, row)->id))
            continue;

        cell_text_clear(cell);
        *cell = value_missing(CELL_NO_END);
    }
}

/* A ratio that `answer` names has its interval too. */
void multicast_add_ratios(TableBuilder *builder)
{
    const Samples *samples = builder->samples;
    g_autoptr(GPtrArray) asked = summary_answer_metrics(samples, true);
    const char *const ratios[] = { HEADLINE_WORST, "delivery_ratio", HEADLINE_END };
    for (size_t i = 0; i < G_N_ELEMENTS(ratios); i++) {
        const char *period = headline_ratio_period(samples, ratios[i]);
        bool is_asked = asked && g_ptr_array_find(asked, g_intern_string(ratios[i]), NULL);
        if (!period || (g_str_equal(ratios[i], HEADLINE_END) && !is_asked && !headline_needs_end(samples)))
            continue;

        SummaryColumn *column = builder_add(builder, ratios[i], i == 0 || is_asked ? COLUMN_INTERVALS : 0);
        column_rename(column, RATIO_HEADING, period);
        if (builder->summary->width == SUMMARY_PAPER && g_str_equal(ratios[i], HEADLINE_END))
            shorten_missing_ends(builder->summary, column);
    }
}

static void add_headline(TableBuilder *builder)
{
    const Samples *samples = builder->samples;
    if (headline_has_window(samples))
        multicast_add_ratios(builder);
    else
        column_rename(builder_add(builder, headline_metric(samples), COLUMN_INTERVALS), NULL, RATIO_HEADING);

    SummaryColumn *counts = column_of_run_counts(builder->summary, headline_metric(samples));
    if (counts)
        g_ptr_array_add(builder->columns, counts);
    if (account_occurs(samples, LATE_RATIO))
        builder_add(builder, LATE_RATIO, 0);
}

static void add_latencies(TableBuilder *builder)
{
    if (headline_has_window(builder->samples)) {
        const char *heading =
            column_group(builder->summary, in_window(builder->samples, "latency p99", ""), HEADLINE_LATENCY);
        builder_add_named(builder, HEADLINE_LATENCY, NULL, heading);
        return;
    }

    const char *group = column_group(builder->summary, "latency", "latency_p99_ms");
    builder_add_named(builder, "latency_p50_ms", group, "median");
    builder_add_named(builder, "latency_p99_ms", group, "99th percentile");
}

static void add_interruption(TableBuilder *builder)
{
    bool applies = samples_has_value(builder->samples, HEADLINE_INTERRUPTION);
    for (guint i = 0; !applies && i < builder->summary->rows->len; i++) {
        const SummaryRow *row = summary_row(builder->summary, i);
        const char *reason = cell_why_empty(builder->samples, row->id, HEADLINE_INTERRUPTION);
        applies = g_str_equal(reason, CELL_UNDEFINED);
    }

    if (applies && measure_is_built_in(HEADLINE_INTERRUPTION) && !builder_omits_detail(builder))
        builder_add(builder, HEADLINE_INTERRUPTION, 0);
}

static bool print_the_same(const SummaryColumn *one, const SummaryColumn *other)
{
    for (guint i = 0; i < one->cells->len; i++)
        if (!g_str_equal(summary_cell(one, i)->value, summary_cell(other, i)->value))
            return false;
    return true;
}

static void add_costs(TableBuilder *builder)
{
    SummaryColumn *messages = builder_add(builder, MESSAGE_COST, 0);
    const SummaryColumn *bytes = builder_add(builder, headline_cost(builder->samples), 0);
    if (bytes && print_the_same(messages, bytes))
        g_ptr_array_remove_index(builder->columns, builder->columns->len - 1);
    else
        messages->is_optional = bytes != NULL;
}

static void add_main_table(TableBuilder *builder)
{
    add_headline(builder);
    add_latencies(builder);
    add_interruption(builder);
    add_costs(builder);
    builder_name_periods(builder);

    SummaryTable *table = builder_end_table(builder, "results", "Delivery ratio, latency and cost");
    table->is_headline = true;
    if (headline_has(builder->samples, HEADLINE_INTERRUPTION) && columns_have(table->columns, HEADLINE_INTERRUPTION))
        interruption_explain(table->footnotes);
    notes_on_intervals(builder->summary, table);
    notes_on_deliveries(builder->samples, table->footnotes);
}

/* ---- further tables ---- */

/* True if some row has receivers, but none that stayed. */
static bool lacks_stayers(const Samples *samples)
{
    FOR_ROWS (row, samples)
        if (samples_named(samples, row, "delivery_ratio").count &&
            !samples_named(samples, row, "delivery_ratio_stayed").count)
            return true;
    return false;
}

static void add_members_table(TableBuilder *builder)
{
    const char *waits = column_group(builder->summary, "wait after joining", "first_delivery_mean_ms");
    bool has_leavers = notes_group_has(builder->samples, "session");
    bool has_joins = (has_leavers || notes_group_has(builder->samples, "join")) &&
                     headline_has(builder->samples, "first_delivery_share") &&
                     measure_is_built_in("first_delivery_mean_ms") && measure_is_built_in("first_delivery_max_ms");
    if (has_joins) {
        column_rename(builder_add(builder, "first_delivery_mean_ms", COLUMN_INTERVALS), waits, "mean");
        builder_add_named(builder, "first_delivery_max_ms", waits, "longest");
        builder_add(builder, "first_delivery_share", 0);
    }
    if (has_leavers)
        builder_add_named(builder, "delivery_ratio_stayed", NULL, "delivery ratio, members that stayed (%)");

    SummaryTable *table = builder_end_table(builder, "members", "Members that join and leave");
    if (has_joins)
        notices_add(table->footnotes, NOTICE_FOOTNOTE, "The wait lasts from a join to the first delivery.");
    if (!has_leavers)
        return;

    ResultNotice *legend =
        notices_add(table->footnotes, NOTICE_FOOTNOTE,
                    "A member has stayed if it is subscribed and up until the end of the run, or until the deadline.");
    if (lacks_stayers(builder->samples))
        legend->advice =
            g_strdup("Where no member has stayed, set a deadline in [scenario] that is shorter than the sessions.");
}

static void add_further_table(TableBuilder *builder)
{
    const double least_shown = 0.01;
    bool has_stayed =
        !headline_fails_in_mid_stream(builder->samples) && late_crash_effect(builder->samples) >= least_shown;
    if (has_stayed)
        builder_add(builder, "delivery_ratio_stayed", 0);
    builder_add_group(builder, SUMMARY_IF_MEASURED);

    SummaryTable *table = builder_end_table(builder, "further", "Further metrics");
    if (table && has_stayed && !notes_group_has(builder->samples, "session"))
        notices_add(
            table->footnotes, NOTICE_FOOTNOTE,
            "A node can miss a publication because it goes down itself. The ratio of the \"nodes that stayed up\" leaves out those that went down after the publication was sent.");
}

/* A run can lack a metric for some parts, but each part has its messages.  So these have the order of the scenario. */
static gint by_scenario_order(gconstpointer a, gconstpointer b, gpointer metrics)
{
    g_autofree char *one = g_strconcat("messages", *(char *const *)a, NULL);
    g_autofree char *other = g_strconcat("messages", *(char *const *)b, NULL);
    return samples_find(metrics, one) - samples_find(metrics, other);
}

/* Adds a metric for each part of a kind, such as each node set, below the heading `group`; of many parts, only the worst.
 * Returns the number of all parts. */
static guint add_part_columns(TableBuilder *builder, const char *metric, const char *kind, const char *group)
{
    const Samples *samples = builder->samples;
    g_autofree char *prefix = g_strdup_printf("%s[%s.", metric, kind);
    g_autoptr(GPtrArray) suffixes = g_ptr_array_new();
    FOR_POINTERS (const char, name, samples->metrics)
        if (g_str_has_prefix(name, prefix) && !settings_hide_tier(samples, name) &&
            samples_has_value(builder->samples, name))
            g_ptr_array_add(suffixes, (gpointer)(name + strlen(metric)));

    guint count = suffixes->len;
    g_ptr_array_sort_with_data(suffixes, by_scenario_order, samples->metrics);
    parts_keep_worst(suffixes, samples, metric, MAX_PARTS);
    for (guint i = 0; i < suffixes->len; i++) {
        g_autofree char *name = g_strconcat(metric, suffixes->pdata[i], NULL);
        g_autofree char *part = g_strndup(name + strlen(prefix), strcspn(name + strlen(prefix), "]"));
        builder_add_named(builder, g_intern_string(name), group, part);
    }
    return count;
}

static void note_omitted_parts(SummaryTable *table, guint parts)
{
    if (table && parts > MAX_PARTS)
        notes_on_omission(table->footnotes, "For each metric, only the worst %d of %u are shown.", MAX_PARTS, parts);
}

/* Adds a table if the scenario has at least `minimum` sections of this kind. */
static void add_part_table(TableBuilder *builder, const char *kind, guint minimum, const char *caption)
{
    g_autoptr(GPtrArray) declared = settings_sections(settings_shared(builder->samples, NULL), kind);
    if (declared->len < minimum)
        return;

    const Samples *samples = builder->samples;
    const char *latency = headline_latency(samples);
    guint parts = add_part_columns(builder, headline_metric(samples), kind, RATIO_HEADING);
    guint ratios = builder->columns->len;
    add_part_columns(builder, latency, kind, column_group(builder->summary, "latency, 99th percentile", latency));

    /* Two tables with titles read better than one in pieces. */
    g_autoptr(GPtrArray) latencies = g_ptr_array_new();
    for (bool fits = !ratios || builder_fits(builder); !fits && builder->columns->len > ratios;)
        g_ptr_array_add(latencies, g_ptr_array_steal_index(builder->columns, ratios));
    note_omitted_parts(builder_end_table(builder, kind, in_window(samples, caption, "")), parts);

    g_ptr_array_extend(builder->columns, latencies, NULL, NULL);
    note_omitted_parts(builder_end_table(builder, NULL, in_window(samples, caption, ": latency")), parts);
}

static void add_catch_up_table(TableBuilder *builder)
{
    if (!headline_has(builder->samples, CAUGHT_UP))
        return;
    if (headline_lacks_catch_up(builder->samples) && builder_omits_detail(builder))
        return;

    builder_add(builder, CAUGHT_UP, COLUMN_INTERVALS);
    builder_add_named(builder, CATCH_UP_TIME, NULL,
                      column_group(builder->summary, "time from the restart, 99th percentile", CATCH_UP_TIME));
    guint parts = add_part_columns(builder, CAUGHT_UP, "nodes", "caught up, by node set (%)");
    SummaryTable *table = builder_end_table(builder, "catch-up", "Publications that restarted nodes missed while down");
    note_omitted_parts(table, parts);
}

void multicast_add_tables(TableBuilder *builder)
{
    add_main_table(builder);
    add_catch_up_table(builder);
    add_members_table(builder);
    add_further_table(builder);
    add_part_table(builder, "nodes", 1, "Node sets");
    add_part_table(builder, "workload", 2, "Workloads");
}
