/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables on publications: delivery ratio, latency and cost. */
#include <string.h>

#include "core/metric_text.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "report/summary/builder_private.h"

#define MESSAGE_COST "all_messages_per_delivery"

/* ---- the table of `answer` ---- */

/* Puts a table before the one that is being built, with the metrics of `answer` that this one lacks. */
static void lead_with_answers(TableBuilder *builder)
{
    TableBuilder answers = builder_begin(builder->summary);
    builder_add_answers(&answers);
    columns_remove(answers.columns, builder->columns);

    builder->answers = builder_end_table(&answers, "answer", ANSWER_CAPTION);
    builder->marks |= answers.marks;
    builder_end(&answers);
}

/* ---- the leading tables ---- */

static void add_headline(TableBuilder *builder)
{
    const char *metric = headline_metric(builder->samples);
    column_rename(builder_add(builder, metric, COLUMN_INTERVALS), NULL, "delivery ratio (%)");

    SummaryColumn *counts = column_of_run_counts(builder->summary, metric);
    if (counts)
        g_ptr_array_add(builder->columns, counts);
}

static void add_latencies(TableBuilder *builder)
{
    const char *group = column_group(builder->summary, "latency", "latency_p99_ms");
    builder_add_named(builder, "latency_p50_ms", group, "median");
    builder_add_named(builder, "latency_p99_ms", group, "99th percentile");
    if (headline_compares_periods(builder->samples))
        builder_add_named(builder, "latency_max_ms", group, "maximum in a run");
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
    const SummaryColumn *messages = builder_add(builder, MESSAGE_COST, 0);
    const SummaryColumn *bytes = builder_add(builder, headline_cost(builder->samples), 0);
    if (bytes && print_the_same(messages, bytes) && !builder_is_asked(builder, bytes->metric))
        g_ptr_array_remove_index(builder->columns, builder->columns->len - 1);
}

static void add_main_table(TableBuilder *builder)
{
    add_headline(builder);
    add_latencies(builder);
    add_costs(builder);

    lead_with_answers(builder);
    SummaryTable *table = builder_end_table(builder, "results", "Delivery ratio, latency and cost");
    table->is_headline = true;
    notes_on_intervals(builder->summary, table->footnotes);
    notes_on_deliveries(builder->samples, table->footnotes);
    notes_on_costs(builder->samples, table->footnotes);
}

static void add_failure_table(TableBuilder *builder)
{
    g_autoptr(GPtrArray) legend = notices_new();
    add_headline(builder);
    if (g_str_equal(headline_latency(builder->samples), HEADLINE_LATENCY)) {
        const char *heading = column_group(builder->summary, "latency, 99th percentile", HEADLINE_LATENCY);
        builder_add_named(builder, HEADLINE_LATENCY, NULL, heading);
    }
    failure_add_interruption(builder, legend);
    failure_table_explain(builder->samples, legend);

    lead_with_answers(builder);
    SummaryTable *table = builder_end_table(builder, "results", failure_table_title(builder->samples));
    table->is_headline = true;
    notices_merge(table->footnotes, legend);
    notes_on_intervals(builder->summary, table->footnotes);
    notes_on_deliveries(builder->samples, table->footnotes);
}

static void add_stream_table(TableBuilder *builder)
{
    g_autoptr(GPtrArray) legend = notices_new();
    failure_add_other_phases(builder, legend);
    if (g_hash_table_contains(builder->shown, HEADLINE_LATENCY))
        builder_add(builder, "latency_p50_ms", 0);
    else
        add_latencies(builder);
    add_costs(builder);

    SummaryTable *table = builder_end_table(builder, "all-publications", "Results for all publications");
    notices_merge(table->footnotes, legend);
    notes_on_costs(builder->samples, table->footnotes);
}

/* The maximum latency shows how late a protocol delivers to keep its ratios high. */
static void add_phase_table(TableBuilder *builder)
{
    g_autoptr(GPtrArray) legend = notices_new();
    failure_add_phases(builder, legend);
    failure_add_interruption(builder, legend);
    if (headline_has(builder->samples, "latency_max_ms"))
        builder_add(builder, "latency_max_ms", 0);

    SummaryTable *table = builder_end_table(builder, "phases", "Results by the time at which a publication was sent");
    notices_merge(table->footnotes, legend);
}

/* ---- further tables ---- */

/* True if some row has receivers, but none that stayed. */
static bool lacks_stayers(const Samples *samples)
{
    FOR_ROWS (row, samples)
        if (samples_named(samples, row.variant, row.point, "delivery_ratio").count &&
            !samples_named(samples, row.variant, row.point, "delivery_ratio_stayed").count)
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

static void add_further_table(TableBuilder *builder, bool has_failure_table)
{
    builder_add_answers(builder);
    bool had_answers = builder->columns->len > 0;
    g_ptr_array_set_size(builder->columns, 0); /* the first table has them */

    bool has_stayed = !has_failure_table && notes_need_stayed(builder->samples);
    if (has_stayed)
        builder_add(builder, "delivery_ratio_stayed", 0);
    builder_add_group(builder, SUMMARY_IF_MEASURED);

    SummaryTable *table = builder_end_table(builder, "further", "Further metrics");
    if (!table && had_answers && builder->answers)
        builder->answers->subject = "further"; /* documents refer to these metrics by this LaTeX label */
    if (table && has_stayed && !notes_group_has(builder->samples, "session"))
        notices_add(
            table->footnotes, NOTICE_FOOTNOTE,
            "A node can miss a publication because it goes down itself. The ratio of the \"nodes that stayed up\" leaves out those that went down after the publication was sent.");
}

/* Adds a metric for each part of a kind, such as each node set, below the heading `group`.  Returns the number of parts. */
static guint add_part_columns(TableBuilder *builder, const char *metric, const char *kind, const char *group)
{
    g_autofree char *prefix = g_strdup_printf("%s[%s.", metric, kind);
    guint count = 0;
    for (guint m = 0; m < builder->samples->metrics->len; m++) {
        const char *name = samples_metric(builder->samples, m);
        if (!g_str_has_prefix(name, prefix) || !samples_has_value(builder->samples, name) || count++ >= MAX_PARTS)
            continue;

        g_autofree char *part = g_strndup(name + strlen(prefix), strcspn(name + strlen(prefix), "]"));
        builder_add_named(builder, name, group, part);
    }
    return count;
}

/* Adds a table if the scenario has at least `minimum` sections of this kind. */
static void add_part_table(TableBuilder *builder, const char *kind, guint minimum, const char *caption)
{
    g_autoptr(GPtrArray) declared = settings_sections(settings_shared(builder->samples, NULL), kind);
    if (declared->len < minimum)
        return;

    guint parts = add_part_columns(builder, "delivery_ratio", kind, "delivery ratio (%)");
    add_part_columns(builder, "latency_p99_ms", kind,
                     column_group(builder->summary, "latency, 99th percentile", "latency_p99_ms"));
    SummaryTable *table = builder_end_table(builder, kind, caption);
    if (table && headline_is_of_failure(builder->samples))
        notices_add(table->footnotes, NOTICE_FOOTNOTE, "This table covers all publications.");
    if (table && parts > MAX_PARTS)
        notes_on_omission(table->footnotes, "Only %d of %u are shown.", MAX_PARTS, parts);
}

void multicast_add_tables(TableBuilder *builder)
{
    const Samples *samples = builder->samples;
    bool is_split = headline_is_of_failure(samples);
    bool has_phases = headline_has(samples, HEADLINE_DURING) || headline_has(samples, HEADLINE_AFTER) ||
                      headline_compares_periods(samples);
    if (is_split) {
        add_failure_table(builder);
        add_stream_table(builder);
    } else {
        add_main_table(builder);
        if (has_phases)
            add_phase_table(builder);
    }

    add_members_table(builder);
    add_further_table(builder, is_split || has_phases);
    add_part_table(builder, "nodes", 1, "Node sets");
    add_part_table(builder, "workload", 2, "Workloads");
}
