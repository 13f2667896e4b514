/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the runs of communication models as JSON; live_run.js describes it. */
#include "core/error_pass.h"
#include "figure/plot_setting.h"
#include "report/stored/settings.h"
#include "report/setup/setup.h"
#include "report/stored/account.h"
#include "report/summary/messaging.h"
#include "scenario/effect/effects.h"
#include "web/live/live_private.h"
#include "web/page/page.h"

/* Adds the rows of a query on one run as a list of lists. */
static void add_rows(JsonBuilder *json, Samples *samples, gint64 run, const char *member, const char *sql)
{
    g_autoptr(sqlite3_stmt) row = query_new(samples, sql, "i", run);
    json_add(json, "%k [", member);
    while (query_next(samples, row)) {
        json_add(json, "[");
        for (int c = 0; c < sqlite3_column_count(row); c++) {
            if (sqlite3_column_type(row, c) == SQLITE_TEXT)
                json_add(json, "%s", query_text(row, c));
            else
                json_add(json, "%f", query_number(row, c));
        }
        json_add(json, "]");
    }
    json_add(json, "]");
}

static void add_counts(JsonBuilder *json, const Samples *samples, guint variant, const GPtrArray *counts,
                       const char *sender)
{
    json_add(json, "counts: [");
    for (guint i = 0; i < counts->len; i++) {
        g_autofree char *label = measure_label(counts->pdata[i]);
        json_add(json, "[%s, %f]", label, account_count(samples, (RowId){ variant, 0 }, counts->pdata[i], sender));
    }
    json_add(json, "]");
}

static void add_totals(JsonBuilder *json, const Samples *samples, guint variant)
{
    g_autoptr(GPtrArray) senders = account_senders(samples, (RowId){ variant, 0 });
    g_autoptr(GPtrArray) states = account_states(samples);
    json_add(json, "senders: [");
    FOR_POINTERS (const char, sender, senders) {
        json_add(json, "{ name: %s, item: %s", sender, account_item(samples, (RowId){ variant, 0 }, sender));
        add_counts(json, samples, variant, states, sender);
        json_add(json, "}");
    }
    json_add(json, "]");

    g_autoptr(GPtrArray) leftovers = messaging_leftovers(samples);
    add_counts(json, samples, variant, leftovers, NULL);
}

static void add_run(JsonBuilder *json, Samples *samples, const Scenario *scenario, guint variant)
{
    g_autoptr(GArray) variants = g_array_append_val(g_array_new(FALSE, FALSE, sizeof(guint)), variant);
    json_add(json, "{ name: %s, failures: [", samples_label(samples, variant));
    FOR_PARTS (failure, scenario->failures) {
        g_autofree char *title = g_strconcat("failure ", failure->name, NULL);
        g_autofree char *words = setup_failure_name(samples, variants, NULL, title);
        const char *target = settings_value(settings_shared(samples, variants), title, "target");
        bool has_end = condition_holds(&(Subject){ .scenario = scenario, .part = failure },
                                       "recover-after is set or until is set");
        json_add(json, "{ name: %s, words: %s, target: %s, hasEnd: %b }", failure->name, words ? words : title,
                 target ? target : "", has_end);
    }
    json_add(json, "]");
    add_totals(json, samples, variant);

    gint64 run = plot_recorded_run(samples, variant, 0, "packet");
    add_rows(json, samples, run, "events",
             "SELECT failure, 1000 * time_s, kind, node, other FROM event WHERE run = ? ORDER BY time_s");
    add_rows(json, samples, run, "series", "SELECT name, 1000 * time_s, value FROM series WHERE run = ?");
    add_rows(json, samples, run, "processes",
             "SELECT process, node, 1000 * time_s, event FROM step WHERE run = ? AND process NOT LIKE '%/%' AND "
             "event IN ('proc.start', 'proc.crash', 'proc.restart')");
    add_rows(json, samples, run, "links",
             scenario_routes_over_overlay(scenario)
                 ? "SELECT a, b FROM link WHERE run = ?"
                 : "SELECT DISTINCT sender, receiver FROM packet WHERE run = ? AND sender <> receiver");
    json_add(json, "}");
}

static void add_numbers(JsonBuilder *json, const LiveWorld *world)
{
    json_add(json, "numbers: [");
    for (NodeId v = 0; v < world->nodes; v++) {
        g_autofree char *number = g_strdup_printf("%lu", live_number(world, v));
        json_add(json, "%s", number);
    }
    json_add(json, "]");
}

char *live_answer_talk(const LiveWorld *world, const Plan *plan, const char *results, GError **error)
{
    g_autoptr(Samples) samples = samples_read(results, SAMPLES_ALL, error);
    if (!samples)
        return NULL;

    JsonBuilder *json = json_builder_new();
    json_add(json, "{ say: %s, title: %s, without: %s, runs: [", "talk", plan->title, world->left_out);
    for (guint v = 0; v < samples->variants->len; v++)
        add_run(json, samples, plan->scenarios[v], v);
    json_add(json, "]");
    if (world->numbers)
        add_numbers(json, world);
    page_charts(json, samples);
    json_add(json, "}");

    g_autofree char *text = json_end(json);
    return error_pass_on(&samples->error, error) ? NULL : g_steal_pointer(&text);
}
