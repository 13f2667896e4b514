/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The scenarios of scenarios.txt still give the values of results.txt.  This notices a change; it does not say which
 * value is right.
 *
 * `-p /pinned/protocol/flood` runs the scenarios of one kind.  `-m slow` also runs the plain path.  With --print, the
 * program writes the lines of results.txt, for tests/pinned/record. */
#include "core/plain.h"
#include "run_text.h"
#include "scenario/quantity.h"

#define SCENARIOS "tests/pinned/scenarios.txt"
#define RESULTS "tests/pinned/results.txt"

static GHashTable *recorded;      /* from the name of a scenario to its values */
static GHashTable *known_metrics; /* the names that some scenario has recorded; others are new, and no change */

static char **file_split(const char *path, const char *separator)
{
    g_autofree char *text = NULL;
    g_autoptr(GError) error = NULL;
    g_file_get_contents(path, &text, NULL, &error);
    g_assert_no_error(error);
    return g_strsplit(g_strstrip(text), separator, -1);
}

/* A scenario begins with the line "# NAME".  Free the name. */
static char *name_of(const char *scenario)
{
    return g_strndup(scenario + 2, strcspn(scenario + 2, "\n"));
}

/* ---- the values of a run, as NAME=VALUE with tabs between them ---- */

/* A sum of these does not depend on the order of the rows. */
static G_GNUC_PRINTF(1, 2) uint64_t row_hash(const char *format, ...)
{
    char row[256];
    va_list values;
    va_start(values, format);
    g_vsnprintf(row, sizeof row, format, values);
    va_end(values);
    return random_key(0, row);
}

static void digests_append(GString *line, const RunResult *result)
{
    uint64_t deliveries = 0;
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        deliveries +=
            row_hash("%s %u %u %" G_GINT64_FORMAT, row->workload, row->publication, row->node, row->delivered);
    }

    uint64_t events = 0;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        events += row_hash("%a %s %u %u", row->time_s, row->kind, row->node, row->other);
    }

    uint64_t series = 0;
    uint64_t of_interruption = 0; /* apart, so that the other hash can be compared with earlier releases */
    for (guint i = 0; i < result->series->len; i++) {
        const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
        uint64_t *sum = quantity_is_of_interruption(row->name) ? &of_interruption : &series;
        if (!isnan(row->value))
            *sum += row_hash("%s %a %a", row->name, row->time_s, row->value);
    }

    g_string_append_printf(line, "table delivery=%08x\ttable event=%08x\ttable series=%08x", (uint32_t)deliveries,
                           (uint32_t)events, (uint32_t)series);
    if (of_interruption)
        g_string_append_printf(line, "\tseries of the interruption=%08x", (uint32_t)of_interruption);
}

/* Runs the first replication.  Free the text. */
static char *values_of(const char *scenario)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_parse(scenario, strlen(scenario), SCENARIOS, NULL, &error);
    g_autoptr(RunResult) result = NULL;
    Recording recording = { .deliveries = DELIVERIES_ALL, .series = true, .threads = 1 };
    if (plan)
        result = world_run(plan->scenarios[0], random_replication_seed(plan->seed, 0), &recording, &error);
    if (!result)
        g_error("this scenario no longer runs: %s\n%s", error->message, scenario);

    GString *line = g_string_new(NULL);
    digests_append(line, result);
    for (guint i = 0; i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        if (!isnan(row->value))
            g_string_append_printf(line, "\t%s=%.12g", row->name, row->value);
    }
    return g_string_free(line, FALSE);
}

/* Returns a map from names to values, both as texts. */
static GHashTable *values_parse(const char *line)
{
    GHashTable *values = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_auto(GStrv) pairs = g_strsplit(line, "\t", -1);
    for (char **pair = pairs; *pair; pair++) {
        const char *sign = strrchr(*pair, '=');
        g_hash_table_insert(values, g_strndup(*pair, (gsize)(sign - *pair)), g_strdup(sign + 1));
    }
    return values;
}

/* ---- comparing ---- */

static void metric_know(gpointer name, gpointer value, gpointer unused)
{
    g_hash_table_add(known_metrics, name);
}

static void record_read(void)
{
    recorded = g_hash_table_new(g_str_hash, g_str_equal);
    known_metrics = g_hash_table_new(g_str_hash, g_str_equal);

    g_auto(GStrv) lines = file_split(RESULTS, "\n");
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) parts = g_strsplit(*line, "\t", 2);
        GHashTable *values = values_parse(parts[1]);
        g_hash_table_foreach(values, metric_know, NULL);
        g_hash_table_insert(recorded, g_strdup(parts[0]), values);
    }
}

static void compare(const char *scenario, GHashTable *pinned)
{
    g_autofree char *line = values_of(scenario);
    g_autoptr(GHashTable) found = values_parse(line);

    g_autoptr(GString) differences = g_string_new(NULL);
    g_autoptr(GList) names = g_list_sort(g_hash_table_get_keys(known_metrics), (GCompareFunc)strcmp);
    for (const GList *metric = names; metric; metric = metric->next) {
        const char *then = g_hash_table_lookup(pinned, metric->data);
        const char *now = g_hash_table_lookup(found, metric->data);
        if (g_strcmp0(then, now) != 0)
            g_string_append_printf(differences, "#   %s: %s, pinned %s\n", (const char *)metric->data,
                                   now ? now : "none", then ? then : "none");
    }
    if (!differences->len)
        return;

    g_printerr("%s\n# gives%s:\n%s\n", scenario, plain_path ? " on the plain path" : "", differences->str);
    g_test_fail();
}

static void gives_pinned_results(gconstpointer scenario)
{
    g_autofree char *name = name_of(scenario);
    GHashTable *pinned = g_hash_table_lookup(recorded, name);
    if (!pinned)
        g_error("%s has no results; run tests/pinned/record", name);

    compare(scenario, pinned);
    if (g_test_slow()) {
        plain_path = true;
        compare(scenario, pinned);
        plain_path = false;
    }
}

int main(int argc, char **argv)
{
    g_auto(GStrv) scenarios = file_split(SCENARIOS, "\n\n");
    if (argc > 1 && strcmp(argv[1], "--print") == 0) {
        for (char **scenario = scenarios; *scenario; scenario++) {
            g_autofree char *name = name_of(*scenario);
            g_autofree char *values = values_of(*scenario);
            g_print("%s\t%s\n", name, values);
        }
        return 0;
    }

    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    record_read();
    for (char **scenario = scenarios; *scenario; scenario++) {
        g_autofree char *name = name_of(*scenario);
        g_autofree char *path = g_strconcat("/pinned/", name, NULL);
        g_test_add_data_func(path, *scenario, gives_pinned_results);
    }
    return g_test_run();
}
