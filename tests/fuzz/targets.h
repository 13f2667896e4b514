/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Readers of files and texts that users bring.  Each target accepts any bytes: the reader must return
 * a valid result or an error message, with limited time and memory.
 */
#pragma once
#include <glib/gstdio.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "core/distribution.h"
#include "core/empirical_law.h"
#include "core/error.h"
#include "core/loss.h"
#include "core/names.h"
#include "core/nodes.h"
#include "dataset/cities.h"
#include "dataset/coordinates.h"
#include "dataset/latencies.h"
#include "dataset/node_table.h"
#include "dataset/trace.h"
#include "dataset/weights.h"
#include "experiment/workers/wire.h"
#include "graph/format/load.h"
#include "graph/format/write.h"
#include "report/export.h"
#include "web/live/live_world.h"
#include "web/page/page.h"
#include "scenario/formula.h"
#include "scenario/plan.h"
#include "world/world.h"

typedef struct { const uint8_t *bytes; size_t size; const char *path; } Input;   /* the same bytes, also as a file */

/* Exactly one of result and error must be set; frees the error. */
static void expect_answer(bool result, GError *error)
{
    g_assert_true(result != (error != NULL));
    if (error) g_assert_true(*error->message && g_utf8_validate(error->message, -1, NULL));
    g_clear_error(&error);
}

static void check_latencies(const Topology *topology)
{
    LinkAdvice advice;
    if (topology_advise(topology, &advice)) g_free(link_advice_text(&advice));
    g_autofree double *ns = g_new(double, topology->graph->first[topology->nodes] + 1);
    for (guint i = 0; i < topology->columns->len + 1; i++) {
        const LinkColumn *column = i < topology->columns->len ? topology->columns->pdata[i] : NULL;
        GError *error = NULL;
        bool ok = topology_latencies(topology, column ? column->name : "great-circle", "ms", ns, &error);
        expect_answer(ok, error);
        for (uint32_t l = 0; ok && l < topology->graph->first[topology->nodes]; l++) g_assert_true(ns[l] >= 0);
    }
}

/* A written topology must have the same nodes and links when it is read again. */
static void check_copy(const Topology *topology, const char *path, const char *ending, TopologyFormat format)
{
    g_autofree char *copy = g_strconcat(path, ending, NULL);
    GError *error = NULL;
    g_auto(GraphCopy) extras = { 0 };
    bool ok = topology_write_copy(topology, &extras, copy, &error);
    expect_answer(ok, error);
    if (!ok) return;
    error = NULL;
    g_autoptr(Topology) again = topology_load(copy, format, &error);
    g_assert_no_error(error);
    g_assert_cmpuint(again->nodes, ==, topology->nodes);
    g_assert_cmpuint(graph_links(again->graph), ==, graph_links(topology->graph));
    g_unlink(copy);
}

static void read_topology(const char *path, TopologyFormat format)
{
    GError *error = NULL;
    g_autoptr(Topology) topology = topology_load(path, format, &error);
    expect_answer(topology, error);
    if (!topology || !topology->graph || topology->nodes > 5000) return;
    check_latencies(topology);
    if (topology->nodes > 100) return;
    check_copy(topology, path, ".graphml", FORMAT_GRAPHML);
    check_copy(topology, path, ".gml", FORMAT_GML);
}

static void feed_latencies(const Input *input)
{
    static const LatencyFile columns = { .from = "from", .to = "to", .value = "rtt" };
    for (int i = 0; i < 8; i++) {
        LatencyFile file = i & 4 ? columns : (LatencyFile){ .from = NULL };
        file.path = input->path;
        file.repeats = (Repeats)(i & 3);
        GError *error = NULL;
        g_autoptr(Latencies) latencies = latencies_load(&file, &error);
        expect_answer(latencies, error);
        if (!latencies || latencies->rows > 300) continue;
        error = NULL;
        bool full = latencies_fill(latencies, (Missing)(i & 3), &error);
        expect_answer(full, error);
        if (full) g_assert_cmpuint(latencies_holes(latencies), ==, 0);
    }
}

static void feed_coordinates(const Input *input)
{
    GError *error = NULL;
    g_autoptr(GArray) coordinates = coordinates_load(input->path, &error);
    expect_answer(coordinates, error);
}

/* The other loaders of tables. */
static void feed_tables(const Input *input)
{
    GError *errors[6] = { NULL };
    uint32_t count;
    Distribution law;
    g_autoptr(GArray) towns = cities_load(input->path, COORDINATES_REFUSE, &errors[0]);
    expect_answer(towns, errors[0]);
    g_autoptr(GArray) weights = weights_load(input->path, &errors[4]);
    expect_answer(weights, errors[4]);
    g_autoptr(NodeTable) nodes = node_table_read(input->path, &errors[5]);
    expect_answer(nodes, errors[5]);
    g_autofree NetworkClass *classes = network_classes_read(input->path, &count, &errors[1]);
    expect_answer(classes, errors[1]);
    g_free(network_overrides_read(input->path, 100, &count, &errors[2]));       /* an empty list is NULL */
    expect_answer(!errors[2], errors[2]);
    g_autofree char *call = g_strdup_printf("empirical(%s)", input->path);
    bool ok = latency_law_parse(call, "/", &law, &errors[3]);
    expect_answer(ok, errors[3]);
    if (ok) distribution_clear(&law);
}

static void read_traces(const Input *input, TraceFormat first, double unit)
{
    static const TraceWindow window = { 0, -1, 3.5, SIM_S, 100 * SIM_S };
    for (TraceFormat format = first; format <= TRACE_AVT; format++) {
        GError *error = NULL;
        g_autoptr(Trace) trace = trace_load_in(input->path, format, unit, &error);
        expect_answer(trace, error);
        for (uint32_t node = 0; trace && node < MIN(trace->nodes, 20); node++) {
            g_autoptr(GArray) absences = trace_absences(trace, node, &window);
            for (guint i = 0; i < absences->len; i++)
                g_assert_cmpint(g_array_index(absences, TraceAbsence, i).from, <=,
                                g_array_index(absences, TraceAbsence, i).until);
        }
        if (trace) g_array_unref(trace_cuts(trace, &window));
    }
}

static void feed_trace(const Input *input) { read_traces(input, TRACE_GUESS, 0); }

static void feed_avt(const Input *input)
{
    read_traces(input, TRACE_AVT, 0);
    read_traces(input, TRACE_AVT, 86400e9);
    trace_free(trace_load(input->path, TRACE_GUESS, NULL));
}

static void check_quantity(const char *text, Unit unit)
{
    GError *error = NULL;
    double value, again;
    bool ok = parse_quantity(text, unit, &value, &error);
    expect_answer(ok, error);
    if (!ok) return;
    g_assert_true(value >= 0 && isfinite(value));
    g_autofree char *written = format_number(value);
    g_assert_true(parse_number(written, &again, NULL) && again == value);
}

static void feed_units(const Input *input)
{
    g_autofree char *text = g_utf8_make_valid((const char *)input->bytes, (gssize)input->size);
    for (Unit unit = UNIT_NONE; unit <= UNIT_SHARE; unit++) check_quantity(text, unit);
    SimTime time, again;
    GError *error = NULL;
    bool ok = parse_duration(text, &time, &error);
    expect_answer(ok, error);
    if (!ok) return;
    g_autofree char *written = format_duration(time);
    g_assert_true(parse_duration(written, &again, NULL) && again == time);
}

static void feed_distribution(const Input *input)
{
    g_autofree char *text = g_utf8_make_valid((const char *)input->bytes, (gssize)input->size);
    Random random = random_stream(7, "fuzz", 1);
    for (Unit unit = UNIT_TIME; unit <= UNIT_BANDWIDTH; unit++) {
        Distribution law;
        GError *error = NULL;
        bool ok = distribution_parse(text, unit, "/", &law, &error);
        expect_answer(ok, error);
        if (!ok) continue;
        for (int i = 0; i < 4; i++) {
            double drawn = distribution_draw(&law, &random);
            g_assert_true(drawn >= 0 && drawn <= 0x1p62);
        }
        (void)distribution_mean(&law);
        distribution_clear(&law);
    }
    Loss loss;
    GError *error = NULL;
    bool ok = loss_parse(text, &loss, &error);
    expect_answer(ok, error);
    if (ok) g_assert_true(loss.good >= 0 && loss.good <= 1 && loss.bad >= 0 && loss.bad <= 1);
}

static void feed_nodes(const Input *input)
{
    static char *const cities[] = { "Oslo", "New York", "a-b", "3", "a-b" };
    g_autofree char *text = g_utf8_make_valid((const char *)input->bytes, (gssize)input->size);
    g_autoptr(Names) names = names_new(cities, G_N_ELEMENTS(cities));
    GError *error = NULL;
    g_autofree char *numbers = names_replace(names, text, &error);
    expect_answer(numbers, error);
    Nodes nodes;
    error = NULL;
    bool ok = nodes_parse(numbers ? numbers : text, &nodes, &error);
    expect_answer(ok, error);
    if (!ok) return;
    Random random = random_stream(7, "fuzz", 1);
    uint32_t count;
    g_autofree NodeId *found = nodes_resolve(&nodes, 1000, NULL, 0, &random, &count);
    for (uint32_t i = 0; i < count; i++) g_assert_true(found[i] < 1000 && (!i || found[i] > found[i - 1]));
    nodes_clear(&nodes);
}

static void feed_formula(const Input *input)
{
    g_autofree char *text = g_strndup(input->size ? (const char *)input->bytes : "", input->size);
    gsize offset = 0;
    GError *error = NULL;
    g_autoptr(GPtrArray) formulas = formulas_parse(text, &offset, &error);
    expect_answer(formulas, error);
    g_assert_cmpuint(offset, <=, strlen(text));

    for (guint i = 0; formulas && i < formulas->len; i++)
        for (int x = -2; x <= 2; x++) {
            double value = formula_value(formulas->pdata[i], x);
            g_assert_false(isinf(value));
            g_assert_false(isnan(value) && formula_connects(formulas->pdata[i], x, x + 0.5));
        }
}

static void feed_scenario(const Input *input)
{
    GError *error = NULL;
    g_autoptr(Plan) plan = plan_read(input->path, NULL, &error);
    expect_answer(plan, error);
}

/* Runs a small scenario once; large ones would take too long. */
static void feed_run(const Input *input)
{
    g_autoptr(Plan) plan = plan_read(input->path, NULL, NULL);
    uint64_t bytes;
    double messages;
    if (plan) world_estimate(plan->scenarios[0], &bytes, &messages);
    if (!plan || bytes > 100000000 || !(messages < 5000) || plan->scenarios[0]->nodes > 250 ||
        plan->scenarios[0]->end > 100 * SIM_S || plan->scenarios[0]->settings.drain > 60 * SIM_S) return;
    Recording recording = world_recording(plan->scenarios[0], 0, false);
    recording.trace = NULL;
    GError *error = NULL;
    g_autoptr(RunResult) result = world_run(plan->scenarios[0], 7, &recording, &error);
    expect_answer(result, error);
}

/* The result of a run, as a worker process sends it. */
static void feed_wire(const Input *input)
{
    GError *error = NULL;
    g_autoptr(RunResult) result = wire_read(input->bytes, input->size, &error);
    g_assert_true((result != NULL) != (error != NULL));         /* the message can be any bytes */
    g_clear_error(&error);
}

static void feed_database(const Input *input)
{
    GError *error = NULL;
    g_autoptr(Samples) samples = samples_read(input->path, SAMPLES_ALL, &error);
    expect_answer(samples, error);
    if (!samples) return;
    g_free(export_csv(samples, NULL));
    g_free(export_runs(samples));
    g_free(export_quantiles(samples));
    error = NULL;
    g_autofree char *page = page_report(&(PageOrder){ .results = input->path, .format = (TableStyle)0 }, &error);
    expect_answer(page, error);
}

/* Messages of a viewer of the live page, one per line. */
static void feed_live(const Input *input)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    g_autofree char *text = g_strndup((const char *)input->bytes, input->size);
    g_auto(GStrv) lines = g_strsplit(text, "\n", 20);
    for (int i = 0; lines[i]; i++) {
        g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
        live_world_handle(world, lines[i], answers);
        g_assert_cmpuint(answers->len, >, 0);
    }
    live_world_free(world);
}

static const struct { const char *name; void (*feed)(const Input *); } targets[] = {
    { "latencies", feed_latencies }, { "coordinates", feed_coordinates }, { "trace", feed_trace },
    { "avt", feed_avt }, { "tables", feed_tables }, { "units", feed_units },
    { "distribution", feed_distribution }, { "nodes", feed_nodes }, { "scenario", feed_scenario },
    { "run", feed_run }, { "wire", feed_wire }, { "database", feed_database }, { "live", feed_live },
    { "formula", feed_formula },
};

/* Gives the bytes to a target, or to the reader of the topology format with this name. */
static void fuzz_feed(const char *target, const uint8_t *bytes, size_t size)
{
    static char *directory;
    if (!directory) directory = g_dir_make_tmp("banyan-fuzz-XXXXXX", NULL);
    /* The reader of Lightning channels also reads nodes.csv: it gets the same bytes. */
    g_autofree char *path = g_build_filename(directory, "channels.csv", NULL),
        *more = g_build_filename(directory, "nodes.csv", NULL);
    for (int i = 0; i < 2; i++) {
        FILE *file = g_fopen(i ? more : path, "wb");
        g_assert_true(file && fwrite(bytes, 1, size, file) == size && fclose(file) == 0);
    }
    Input input = { bytes, size, path };
    g_auto(GStrv) formats = g_strsplit(TOPOLOGY_FORMATS, "|", -1);
    for (int i = 0; formats[i]; i++)
        if (strcmp(formats[i], target) == 0) read_topology(path, (TopologyFormat)i);
    for (size_t i = 0; i < G_N_ELEMENTS(targets); i++)
        if (strcmp(targets[i].name, target) == 0) targets[i].feed(&input);
    g_unlink(path);
    g_unlink(more);
}
