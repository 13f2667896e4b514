/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `bench`: measures the simulation speed on this machine. */
#include <json-glib/json-glib.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "cli/bench.h"
#include "cli/plugin.h"
#include "core/compare.h"
#include "core/error_pass.h"
#include "core/suggest.h"
#include "experiment/outputs.h"
#include "experiment/workers/machine.h"
#include "experiment/version.h"
#include "report/format/table.h"
#include "world/world.h"

static char **sizes;
static int repeats = 3, publications, threads = 1;
static char *output, *format, *edges, *protocol;

static const GOptionEntry options[] = {
    { "nodes", 'n', 0, G_OPTION_ARG_STRING_ARRAY, &sizes,
      "number of nodes; may be repeated (default: 1000, 10000 ... 10000000)", "N" },
    { "publications", 'p', 0, G_OPTION_ARG_INT, &publications,
      "number of publications; for the workload `timers`: length of the run in seconds (default: depends on the "
      "workload)", "M" },
    { "repeats", 'r', 0, G_OPTION_ARG_INT, &repeats,
      "number of runs; prints the run with the median time (default: 3; 1 for 10000000 nodes and more)", "N" },
    { "threads", 0, 0, G_OPTION_ARG_INT, &threads,
      "threads per run (default: 1); with more than 1, wall-clock time is measured instead of CPU time", "N" },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output, "write the results as JSON", "FILE" },
    { "format", 0, 0, G_OPTION_ARG_STRING, &format,
      "output format: table (default), lines (name=value) or none", "NAME" },
    { "edges", 0, 0, G_OPTION_ARG_FILENAME, &edges,
      "write the overlay to FILE for other simulators; latencies are rounded to microseconds", "FILE" },
    { "protocol", 0, 0, G_OPTION_ARG_STRING, &protocol,
      "use this protocol in the workloads, for example one from a plug-in",
      "KIND" },
    PLUGIN_OPTION,
    { 0 }
};

static const uint32_t standard_sizes[] = { 1000, 10000, 100000, 1000000, 10000000 };

enum { LARGE = 10000000, SETUP_LEAST = 1000000 };

typedef struct {
    double setup_s, ns_per_event, bytes_per_event, bytes_per_node;
    /* Peak memory divided by the design goal: 100 bytes per node, 8 per directed link and 32 per pending event. */
    double budget;
} Derived;

/* Returns the time of the event loop.  With one thread this is processor time, because other programs hardly affect it.
 * With several threads it is wall-clock time. */
static double loop_time(const BenchResult *result) { return threads > 1 ? result->loop_s : result->cost.loop_cpu_s; }

static Derived derive(const BenchTask *task, const BenchResult *result)
{
    const RunCost *cost = &result->cost;
    double events = (double)MAX(result->events, 1), nodes = task->nodes, pending = (double)MAX(cost->pending_most, 1);
    double budget = 100 * nodes + 8 * (double)result->links + 32 * (double)cost->pending_most;
    return (Derived){
        .setup_s = cost->overlay_s + cost->network_s + cost->start_s,
        .ns_per_event = loop_time(result) * 1e9 / events,
        .bytes_per_event = (double)cost->pending_bytes / pending,
        .bytes_per_node = (double)result->peak_bytes / nodes,
        .budget = (double)result->peak_bytes / budget,
    };
}

static double rate(double events, double seconds)
{
    return seconds > 0 ? events / seconds : 0;
}

/* The columns after the name of the workload. */
static const struct { const char *heading, *unit; guint width; int decimals; } columns[] = {
    { "nodes", "", 9, 0 }, { "events", "", 11, 0 }, { "loop", "M/s", 9, 2 }, { "process", "M/s", 9, 2 },
    { "loop", "ns each", 8, 1 }, { "pending", "B each", 8, 1 }, { "memory", "B/node", 7, 0 }, { "overlay", "s", 8, 3 },
    { "network", "s", 8, 3 }, { "start", "s", 8, 3 }, { "peak", "MiB", 9, 1 }, { "budget", "%", 7, 0 },
};
enum { COLUMNS = G_N_ELEMENTS(columns) };

/* `texts` has the name of the workload, a text for each of `columns`, and NULL. */
static void print_texts(const char *const *texts)
{
    TableColumn all[1 + COLUMNS] = { { .align = 'l', .width = 15 } };
    for (guint c = 0; c < COLUMNS; c++) all[1 + c] = (TableColumn){ .align = 'r', .gap = 1, .width = columns[c].width };
    g_autofree char *line = table_line(all, texts);
    g_print("%s\n", line);
}

static void print_head(void)
{
    const char *headings[COLUMNS + 2] = { "workload" }, *units[COLUMNS + 2] = { "" };
    for (guint c = 0; c < COLUMNS; c++) {
        headings[1 + c] = columns[c].heading;
        units[1 + c] = columns[c].unit;
    }
    print_texts(headings);
    print_texts(units);
}

static void print_row(const BenchTask *task, const BenchResult *r)
{
    Derived d = derive(task, r);
    double events = (double)r->events;
    const double values[COLUMNS] = {
        task->nodes, events, rate(events, loop_time(r)) / 1e6, rate(events, r->process_s) / 1e6, d.ns_per_event,
        d.bytes_per_event, d.bytes_per_node, r->cost.overlay_s, r->cost.network_s, r->cost.start_s,
        (double)r->peak_bytes / 1048576, 100 * d.budget,
    };
    g_auto(GStrv) texts = g_new0(char *, COLUMNS + 2);
    texts[0] = g_strdup(task->load->name);
    for (guint c = 0; c < COLUMNS; c++) texts[1 + c] = g_strdup_printf("%.*f", columns[c].decimals, values[c]);
    print_texts((const char *const *)texts);
}

/* Prints a result as one line of NAME=VALUE pairs. */
static void print_line(const BenchTask *task, const BenchResult *r)
{
    Derived d = derive(task, r);
    g_print("peer=banyan workload=%s n=%u m=%" G_GUINT64_FORMAT " received=%" G_GUINT64_FORMAT " delivered=%"
            G_GUINT64_FORMAT " duplicates=%" G_GUINT64_FORMAT " max_us=%.3f mean_us=%.3f build_s=%.4f loop_s=%.4f "
            "loop_ev_s=%.0f peak_kib=%" G_GUINT64_FORMAT "\n", task->load->name, task->nodes, r->publications,
            r->received, r->delivered, r->received - r->delivered, r->max_us, r->mean_us, d.setup_s, loop_time(r),
            rate((double)r->received, loop_time(r)), r->peak_bytes / 1024);
}

static void number(JsonObject *json, const char *name, double value)
{
    if (value == floor(value) && fabs(value) < 0x1p53) json_object_set_int_member(json, name, (gint64)value);
    else json_object_set_double_member(json, name, value);
}

static void add_json(JsonArray *results, const BenchTask *task, const BenchResult *r)
{
    Derived d = derive(task, r);
    const struct { const char *name; double value; } rows[] = {
        { "nodes", task->nodes }, { "links", (double)r->links / 2 }, { "publications", (double)r->publications },
        { "events", (double)r->events }, { "received", (double)r->received }, { "delivered", (double)r->delivered },
        { "latency_mean_us", r->mean_us }, { "latency_max_us", r->max_us },
        { "loop_s", r->loop_s }, { "loop_cpu_s", r->cost.loop_cpu_s }, { "process_s", r->process_s },
        { "overlay_s", r->cost.overlay_s },
        { "network_s", r->cost.network_s }, { "start_s", r->cost.start_s }, { "end_s", r->cost.end_s },
        { "events_per_s", rate((double)r->events, r->loop_s) },
        { "events_per_processor_s", rate((double)r->events, r->cost.loop_cpu_s) },
        { "events_per_s_of_process", rate((double)r->events, r->process_s) },
        { "ns_per_event", d.ns_per_event }, { "pending_most", (double)r->cost.pending_most },
        { "bytes_per_pending_event", d.bytes_per_event }, { "bytes_per_node", d.bytes_per_node },
        { "peak_bytes", (double)r->peak_bytes }, { "share_of_memory_budget", d.budget },
    };
    JsonObject *json = json_object_new();
    json_object_set_string_member(json, "workload", task->load->name);
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) number(json, rows[i].name, rows[i].value);
    json_array_add_object_element(results, json);
}

static bool has_format(const char *name) { return strcmp(format ? format : "table", name) == 0; }

/* Compares two results of the workload `load` by their time. */
static int by_time(const void *a, const void *b, void *load)
{
    const BenchResult *x = a, *y = b;
    if (((const BenchLoad *)load)->setup) return compare_doubles(&x->process_s, &y->process_s);
    return compare_doubles(&(double){ loop_time(x) }, &(double){ loop_time(y) });
}

/* Runs the task several times, and shows the run with the median time. */
static bool measure(const BenchTask *task, JsonArray *results, GError **error)
{
    int runs = task->nodes < LARGE ? repeats : 1;
    g_autofree BenchResult *all = g_new0(BenchResult, (size_t)runs);
    uint64_t needed = bench_estimate(task);
    if (needed > machine_process_memory()) {
        g_printerr("banyan: bench: %s with %u nodes is skipped: it may need %.1f GB, more than is free\n",
                   task->load->name, task->nodes, (double)needed / 1e9);
        return true;
    }
    for (int i = 0; i < runs; i++)
        if (!bench_measure(task, &all[i], error)) return false;
    qsort_r(all, (size_t)runs, sizeof *all, by_time, (void *)task->load);
    const BenchResult *result = &all[(runs - 1) / 2];
    if (has_format("table")) print_row(task, result);
    if (has_format("lines")) print_line(task, result);
    (void)fflush(stdout);
    add_json(results, task, result);
    return true;
}

static bool measure_load(const BenchLoad *load, const GArray *asked, JsonArray *results, GError **error)
{
    BenchTask task = { .load = load, .publications = (uint32_t)publications, .threads = (uint32_t)threads,
                       .edges = edges, .protocol = protocol };
    const uint32_t *all = asked->len ? (const uint32_t *)asked->data : standard_sizes;
    for (size_t i = 0; i < (asked->len ? asked->len : G_N_ELEMENTS(standard_sizes)); i++) {
        task.nodes = all[i];
        bool small = load->setup && task.nodes < SETUP_LEAST, large = load->nodes_most && task.nodes > load->nodes_most;
        if (!asked->len && (small || large)) continue;
        if (!measure(&task, results, error)) return false;
    }
    return true;
}

static bool refuse(GError **error, const char *what)
{
    return error_set(error, SIM_ERROR_RANGE, "bench: %s", what);
}

static bool read_options(GArray *asked, GError **error)
{
    for (char **size = sizes; size && *size; size++) {
        uint64_t nodes;
        if (!parse_count(*size, &nodes, NULL) || nodes < 10 || nodes > 200000000)
            return refuse(error, "--nodes is out of range; use 10 to 200000000");
        uint32_t count = (uint32_t)nodes;
        g_array_append_val(asked, count);
    }
    if (repeats < 1 || repeats > 1000) return refuse(error, "--repeats is out of range; use 1 to 1000");
    if (threads < 1 || threads > THREADS_MOST)
        return refuse(error, "--threads is out of range; use 1 to " G_STRINGIFY(THREADS_MOST));
    if (publications < 0) return refuse(error, "--publications is out of range; use 1 or more");
    if (has_format("table") || has_format("lines") || has_format("none")) return true;
    return refuse(error, "--format: unknown format; use table, lines or none");
}

static bool write_json(JsonArray *results, GError **error)
{
    g_autoptr(JsonObject) json = json_object_new();
    g_autoptr(JsonNode) root = json_node_init_object(json_node_alloc(), json);
    g_autofree char *libraries = version_libraries();
    json_object_set_string_member(json, "version", BANYAN_VERSION);
    json_object_set_string_member(json, "libraries", libraries);
    json_object_set_string_member(json, "compiler", __VERSION__);
    number(json, "processors", machine_cores());
    number(json, "threads", threads);
    json_object_set_array_member(json, "results", json_array_ref(results));
    g_autofree char *text = json_to_string(root, TRUE);
    return output_write_named(output, text, error);
}

static bool run(char **arguments, GError **error)
{
    g_autoptr(GArray) asked = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    if (!read_options(asked, error) || !plugins_load(error)) return false;
    if (edges && (asked->len != 1 || g_strv_length(arguments) != 1))
        return refuse(error, "--edges writes one graph; use one workload and one --nodes");
    g_autoptr(GPtrArray) loads = g_ptr_array_new();
    for (char **name = arguments; *name; name++) {
        if (strcmp(*name, "experiment") == 0) continue;
        const BenchLoad *load = find_named(bench_loads, sizeof *load, "workload", *name, error);
        if (!load) return error_prefix(error, "bench: ");
        g_ptr_array_add(loads, (gpointer)load);
    }
    for (const BenchLoad *load = bench_loads; !*arguments && load->name; load++)
        if (strcmp(load->name, "stream") != 0) g_ptr_array_add(loads, (gpointer)load);
    g_autoptr(JsonArray) results = json_array_new();
    if (has_format("table") && loads->len) print_head();
    for (guint i = 0; i < loads->len; i++)
        if (!measure_load(loads->pdata[i], asked, results, error)) return false;
    for (guint i = 0; g_strv_contains((const char *const *)arguments, "experiment") && i < MAX(asked->len, 1); i++)
        if (!bench_experiment(asked->len ? g_array_index(asked, uint32_t, i) : 0, (uint32_t)publications,
                              format ? format : "table", results, error)) return false;
    return !output || write_json(results, error);
}

const Command command_bench = {
    .name = "bench",
    .task = TASK_MACHINES,
    .example = "flood",
    .usage = "[WORKLOAD]... [options]",
    .summary = "measure the simulation speed on this machine",
    .details =
        "WORKLOAD is flood, gossip, tree, timers (failure detectors that set and cancel timeouts), storm (floods from "
        "many sources at once), rough (flooding with churn, loss and slow access links), live (Plumtree over HyParView "
        "with churn), stream (many publications down a tree) or calls (remote procedure calls).\n\n"
        "The workload live-stream sends 2 Mbit/s over uplinks of 20 Mbit/s under churn, with each of ten protocols; "
        "their runs are totalled.  static-stream sends the same stream down a tree without failures.  By default, they "
        "are measured with 1000 nodes.\n\n"
        "The workloads repair (a self-repairing tree), gossipsub, plumtree, cyclon (gossip over Cyclon), nice, scribe, "
        "splitstream and kademlia (a broadcast over its buckets) send three publications each.  Most of their events "
        "maintain the overlay.  By default, they are measured with up to 100000 nodes.\n\n"
        "The workload slot is an Ethereum slot (a block and 128 columns) with 200 peers per node in eight regions; "
        "ethereum is a smaller one with uniform links.  In race, GossipSub, Turbine, Rotor and RaptorCast each send a "
        "block of 2 MB, and the four runs are totalled.  The workload connections floods 100 kB over connections.  By "
        "default, they are measured with up to 10000, 1000, 10000 and 100000 nodes, respectively.\n\n"
        "The workloads random-regular, erdos-renyi, barabasi-albert, watts-strogatz, kary-tree and grid measure only "
        "the set-up.  Without WORKLOAD, all of these except stream are measured, each run in its own process.\n\n"
        "The workload experiment measures a whole command with many small runs: a tree and a mesh of 1000 nodes at six "
        "crash fractions, in 200 replications (-p sets this number).  It runs with one worker, with two, and with "
        "workers that only replay results, which shows how many runs one process can store.\n\n"
        "An event is a received message, a timer or a publication.  The table shows events per second, for the event "
        "loop and for the whole process.  It also shows the time per event, the memory per pending event and per node, "
        "and the time of each stage of the set-up.  The column `budget` compares the peak memory with the design goal: "
        "100 bytes per node, 8 per directed link and 32 per pending event.",
    .options = options, .least = 0, .most = -1, .run = run,
};
