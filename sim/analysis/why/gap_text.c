/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table on the publications that restarted members missed while down and never received, as text and as JSON. */
#include "analysis/why/why_text.h"
#include "core/declared.h"
#include "registry/plugins.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "report/format/table.h"
#include "scenario/effect/effects.h"

static const struct {
    const char *name, *words;
} causes[GAP_CAUSES] = {
    [GAP_NOT_STORED] = { "not_stored", "no node stored it until the restart" },
    [GAP_HOLDERS_DOWN] = { "holders_down", "all nodes that had it went down" },
    [GAP_NOT_SENT] = { "not_sent", "it was stored, but not fetched" },
    [GAP_DOWN_AGAIN] = { "down_again", "the node went down again" },
    [GAP_RUN_ENDED] = { "run_ended", "the run ended before it came" },
};

/* With GAP_CAUSES, counts all. */
static uint64_t open_count(const GapCounts *gaps, GapCause cause)
{
    uint64_t count = 0;
    for (GapCause other = 0; other < GAP_CAUSES; other++)
        if (cause == other || cause == GAP_CAUSES)
            count += gaps->open[other];
    return count;
}

/* Returns the columns (const MissColumn *) with gaps, and adds the open ones to *total. */
static GPtrArray *columns_new(const MissTable *table, GapCounts *total)
{
    GPtrArray *columns = g_ptr_array_new();
    FOR_ITEMS (const MissColumn, column, table->columns) {
        for (GapCause cause = 0; cause < GAP_CAUSES; cause++)
            total->open[cause] += column->overall.gaps.open[cause];
        if (column->overall.gaps.all)
            g_ptr_array_add(columns, (gpointer)column);
    }
    return columns;
}

static void add_row(Table *rows, const GPtrArray *columns, GapCause cause)
{
    table_add(rows, cause < GAP_CAUSES ? causes[cause].words : "never received");
    FOR_POINTERS (const MissColumn, column, columns) {
        const GapCounts *gaps = &column->overall.gaps;
        table_take(rows, why_percent_text((double)open_count(gaps, cause) / (double)gaps->all));
    }
}

/* Returns what the protocol has to do with the open gaps, as a sentence without its start; NULL if that is not known. */
static char *limit_of_protocol(const Scenario *scenario, const GapCounts *gaps)
{
    if (protocol_has_trait(scenario, TRAIT_CATCHES_UP)) {
        const Param *store = kind_key_with(scenario->protocol.variant, KEY_STORES);
        if (!store || !gaps->open[GAP_NOT_STORED])
            return NULL;

        g_autofree char *size =
            setting_text((Setting){ store, (const char *)scenario->protocol.config + store->offset });
        return g_strdup_printf("the protocol's %s = %s is too small for the outage. Raise it.", store->name, size);
    }

    /* A plug-in need not declare that it catches up. */
    if (registry_has_own_code(scenario->protocol.variant) || !(gaps->open[GAP_NOT_STORED] + gaps->open[GAP_NOT_SENT]))
        return NULL;

    static const char finding[] = "a restarted node does not ask for older publications.";
    KeyFactKind fact = kind_key_with(scenario->protocol.variant, KEY_CATCHES_UP) ? KEY_CATCHES_UP : KEY_RECOVERS;
    const Param *key = kind_key_with(scenario->protocol.variant, fact);
    return key ? g_strdup_printf("%s With the protocol's %s = %s, it does.", finding, key->name,
                                 key_fact_value(key, fact))
               : g_strdup(finding);
}

/* Variants with the same limit share a note. */
static void explain_limits(Table *rows, const MissTable *table, const GPtrArray *columns)
{
    const Plan *plan = table->plan;
    g_autoptr(GPtrArray) limits = g_ptr_array_new_with_free_func(g_free);
    FOR_POINTERS (const MissColumn, column, columns) {
        const Scenario *scenario = plan->scenarios[column->variant * plan->point_count + table->point];
        g_ptr_array_add(limits, limit_of_protocol(scenario, &column->overall.gaps));
    }

    for (guint i = 0; i < limits->len; i++) {
        g_autofree char *limit = g_steal_pointer(&limits->pdata[i]);
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        for (guint k = i; limit && k < limits->len; k++) {
            if (k > i && g_strcmp0(limits->pdata[k], limit) != 0)
                continue;

            g_clear_pointer(&limits->pdata[k], g_free);
            g_ptr_array_add(names, why_variant_text(plan, ((const MissColumn *)columns->pdata[k])->variant, ""));
        }

        g_autofree char *list = layout_list(names);
        if (limit)
            table_note(rows, "", "In %s, %s", *list ? list : "this scenario", limit);
    }
}

void gap_table_add(Document *document, const MissTable *table, const WhyQuestion *question)
{
    GapCounts total = { 0 };
    g_autoptr(GPtrArray) columns = columns_new(table, &total);
    if (!open_count(&total, GAP_CAUSES))
        return;

    g_autofree char *selection = why_selection_text(question);
    g_autofree char *heading = g_strconcat("% of the deliveries", selection, " missed while down", NULL);
    Table *rows = table_new("");
    table_column(rows, 'l', "cause", "");
    FOR_POINTERS (const MissColumn, column, columns) {
        g_autofree char *name = columns->len > 1
                                    ? layout_variant(plan_variant_label(table->plan, column->variant), column->variant)
                                    : why_variant_text(table->plan, column->variant, "in ");
        table_column(rows, 'r', heading, name);
    }

    for (GapCause cause = 0; cause < GAP_CAUSES; cause++)
        if (total.open[cause])
            add_row(rows, columns, cause);
    table_begin_totals(rows);
    add_row(rows, columns, GAP_CAUSES);
    explain_limits(rows, table, columns);

    document_table(document, "Why restarted nodes did not catch up", rows);
    document_table_label(document, "catch-up-causes");
}

void gap_counts_json(JsonBuilder *json, const GapCounts *gaps)
{
    json_add(json, "missed_while_down: %t, never_received: {", (gint64)gaps->all);
    for (GapCause cause = 0; cause < GAP_CAUSES; cause++)
        json_add(json, "%k %t", causes[cause].name, (gint64)gaps->open[cause]);
    json_add(json, "}");
}
