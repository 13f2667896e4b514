/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says whether an update has changed the results of another version of Banyan. */
#include <math.h>

#include "core/error.h"
#include "core/owner.h"
#include "experiment/meta.h"
#include "experiment/metric_changes.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "experiment/rows.h"
#include "experiment/update/archive.h"
#include "experiment/update/update.h"

#define NO_ROW UINT64_MAX

enum { METRICS_LISTED = 50 };

/* The changes of one metric in all runs. */
typedef struct {
    const char *name; /* interned */
    uint64_t runs;
    MetricChange largest;
    uint64_t largest_run; /* its id */
} ChangedMetric;

typedef struct {
    const Plan *plan;
    sqlite3 *then, *now;
    uint64_t earlier_rows; /* variants × sweep points of `then` */
    uint64_t *earlier_row; /* for each row of the plan: the row of `then` with the same settings, or NO_ROW */

    uint64_t compared, changed, failed, left_out; /* numbers of runs; the first includes the next two */
    GPtrArray *metrics;                           /* of ChangedMetric, in the order of their first change */
    GHashTable *by_name;
} Comparison;

static Comparison comparison_new(Owner *owner, const Plan *plan, sqlite3 *then, sqlite3 *now)
{
    return (Comparison){ .plan = plan,
                         .then = then,
                         .now = now,
                         .earlier_row = owner_alloc(owner, uint64_t, numbering_groups(plan)),
                         .metrics = owner_take(owner, g_ptr_array_new_with_free_func(g_free)),
                         .by_name = owner_take(owner, g_hash_table_new(g_str_hash, g_str_equal)) };
}

/* ---- which runs belong together ---- */

/* Fingerprints would not do, because they include the defaults that a version has chosen. */
static void match_edited_rows(Comparison *comparison)
{
    const Plan *plan = comparison->plan;
    g_autoptr(Plan) earlier = meta_stored_plan(comparison->then, plan);
    g_autoptr(GHashTable) rows = g_hash_table_new(g_str_hash, g_str_equal);
    comparison->earlier_rows = earlier ? numbering_groups(earlier) : 0;
    for (uint64_t row = 0; row < comparison->earlier_rows; row++)
        g_hash_table_insert(rows, earlier->row_hashes[row], &earlier->row_hashes[row]);

    for (uint64_t row = 0; row < numbering_groups(plan); row++) {
        char **hash = earlier ? g_hash_table_lookup(rows, plan->row_hashes[row]) : NULL;
        comparison->earlier_row[row] = hash ? (uint64_t)(hash - earlier->row_hashes) : NO_ROW;
    }
}

static void match_rows(Comparison *comparison)
{
    if (!meta_matches(comparison->then, comparison->plan)) {
        match_edited_rows(comparison);
        return;
    }

    comparison->earlier_rows = numbering_groups(comparison->plan);
    for (uint64_t row = 0; row < comparison->earlier_rows; row++)
        comparison->earlier_row[row] = row;
}

/* Returns the id of the finished earlier run with the same settings and seed; 0 if there is none. */
static uint64_t earlier_run(const Comparison *comparison, uint64_t id)
{
    uint64_t rows = numbering_groups(comparison->plan);
    uint64_t row = (id - 1) % rows;
    if (comparison->earlier_row[row] == NO_ROW || comparison->plan->scenarios[row]->settings.run_on == RUN_ON_SOCKETS)
        return 0;

    uint64_t earlier = (id - 1) / rows * comparison->earlier_rows + comparison->earlier_row[row] + 1;
    g_autoptr(sqlite3_stmt) run = sql_prepare(comparison->then, "SELECT 1 FROM run WHERE id = ? AND status = 'done'");
    sqlite3_bind_int64(run, 1, (int64_t)earlier);
    return sql_next(run) ? earlier : 0;
}

/* ---- comparing ---- */

/* A value that has appeared or disappeared outweighs any other change, and any of these a denominator. */
static double size_of(const MetricChange *change)
{
    if (change->is_denominator)
        return 0;

    double difference = fabs(change->now - change->then);
    return isnan(difference) ? INFINITY : difference;
}

static void add_change(Comparison *comparison, const MetricChange *change, uint64_t id)
{
    ChangedMetric *metric = g_hash_table_lookup(comparison->by_name, change->name);
    if (!metric) {
        metric = g_new0(ChangedMetric, 1);
        metric->name = g_intern_string(change->name);
        g_ptr_array_add(comparison->metrics, metric);
        g_hash_table_insert(comparison->by_name, (gpointer)metric->name, metric);
    }

    if (!metric->runs || size_of(change) > size_of(&metric->largest)) {
        metric->largest = *change;
        metric->largest.name = metric->name;
        metric->largest_run = id;
    }
    metric->runs++;
}

static void compare_run(Comparison *comparison, uint64_t earlier, uint64_t id)
{
    g_autoptr(RunResult) then = rows_read_metrics(comparison->then, earlier);
    g_autoptr(RunResult) now = rows_read_metrics(comparison->now, id);
    g_autoptr(GArray) changes = metric_changes_find(then, now);

    comparison->changed += changes->len > 0;
    for (guint i = 0; i < changes->len; i++)
        add_change(comparison, &g_array_index(changes, MetricChange, i), id);
}

static void compare_runs(Comparison *comparison)
{
    g_autoptr(sqlite3_stmt) run = sql_prepare(comparison->now, "SELECT id, status = 'done' FROM run ORDER BY id");
    while (sql_next(run)) {
        uint64_t id = (uint64_t)sqlite3_column_int64(run, 0);
        uint64_t earlier = earlier_run(comparison, id);
        if (!earlier) {
            comparison->left_out++;
            continue;
        }

        comparison->compared++;
        if (sqlite3_column_int(run, 1))
            compare_run(comparison, earlier, id);
        else
            comparison->failed++;
    }
}

/* ---- the note ---- */

static char *runs_text(uint64_t count)
{
    return g_strdup_printf("%" G_GUINT64_FORMAT " run%s", count, count == 1 ? "" : "s");
}

static void append_metric(GString *note, const Plan *plan, const ChangedMetric *metric)
{
    g_autofree char *name = error_text(metric->name);
    g_autofree char *runs = runs_text(metric->runs);
    g_autofree char *change = metric_change_text(&metric->largest);
    g_autofree char *run = numbering_name(plan, metric->largest_run);
    g_string_append_printf(note, "  %s, in %s: %s (%s)\n", name, runs, change, run);
}

static void append_changes(GString *note, const Comparison *comparison)
{
    if (comparison->failed) {
        g_autofree char *runs = runs_text(comparison->failed);
        g_string_append_printf(note, "  %s failed with this version only\n", runs);
    }

    for (guint i = 0; i < MIN(comparison->metrics->len, METRICS_LISTED); i++)
        append_metric(note, comparison->plan, comparison->metrics->pdata[i]);
    if (comparison->metrics->len > METRICS_LISTED)
        g_string_append_printf(note, "  and %u more\n", comparison->metrics->len - METRICS_LISTED);
}

static void append_limits(GString *note, const Comparison *comparison)
{
    g_string_append(note, "note: this comparison does not cover ");
    if (comparison->left_out) {
        g_autofree char *runs = runs_text(comparison->left_out);
        g_string_append_printf(note, "new or edited runs, or runs on sockets (%s); nor ", runs);
    }
    g_string_append(note, "new metrics, time series, histograms, intervals, figures or analyses; "
                          "the release notes list their corrections\n");
}

static void print_not_compared(const char *version, const char *reason)
{
    g_printerr(
        "note: the results were not compared with those of %s, because %s; the release notes list the corrections\n",
        version, reason);
}

static void print_comparison(const Comparison *comparison)
{
    g_autofree char *number = database_version(comparison->then);
    g_autofree char *version = g_strconcat("version ", number ? number : "unknown", NULL);
    if (!comparison->compared) {
        print_not_compared(version, "no simulated run has the same settings, input files and plug-ins in both");
        return;
    }

    g_autofree char *runs = runs_text(comparison->compared);
    g_autoptr(GString) note = g_string_new("");
    uint64_t differing = comparison->changed + comparison->failed;
    if (differing) {
        g_string_printf(note, "note: the results differ from those of %s in %" G_GUINT64_FORMAT " of %s%s:\n", version,
                        differing, runs, comparison->changed ? "; the largest change of each metric is" : "");
        append_changes(note, comparison);
    } else {
        g_string_printf(note, "note: no metric differs from %s (%s compared)\n", version, runs);
    }

    append_limits(note, comparison);
    g_printerr("%s", note->str);
}

/* Returns false if the earlier results cannot be read. */
static bool compare_with(const char *directory, const Writer *writer, const Plan *plan)
{
    g_autoptr(sqlite3) then = output_results_are_intact(directory) ? database_read(directory, NULL) : NULL;
    if (!then)
        return false;

    /* If the user has deleted the copy, a later one can have taken its number. */
    if (meta_has_value(then, "version", BANYAN_VERSION))
        return false;

    g_autoptr(Owner) owner = owner_new();
    Comparison comparison = comparison_new(owner, plan, then, writer->db);
    match_rows(&comparison);
    compare_runs(&comparison);

    bool is_read = !sql_failed();
    if (is_read)
        print_comparison(&comparison);
    return is_read;
}

bool verdict_print(const Writer *writer, const Plan *plan, uint64_t number, GError **error)
{
    if (!sql_check(writer->path, error))
        return false;

    g_autofree char *directory = archive_directory(writer, number);
    if (compare_with(directory, writer, plan))
        return true;

    sql_forget();
    g_autofree char *place = error_text(directory);
    g_autofree char *reason = g_strdup_printf("the copy in %s is missing, modified or damaged", place);
    print_not_compared("the earlier version", reason);
    return true;
}
