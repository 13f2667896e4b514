/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/bench.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/file_write.h"
#include "core/temporary.h"
#include "experiment/outputs.h"
#include "scenario/plan.h"
#include "world/real/control.h"
#include "world/world.h"

/* With --edges, the network `rounded` replaces the network of the scenario.  It rounds latencies down to whole
 * microseconds, the unit of the other simulators. */
static Network rounded;
static const Network *rounded_from;

static SimTime whole_us(const void *network, NodeId a, NodeId b)
{
    return rounded_from->latency(network, a, b) / SIM_US * SIM_US;
}

static Plan *plan_at(const BenchTask *task, const char *path, GError **error)
{
    g_autofree char *text = bench_load_text(task->load, task->nodes, task->publications);
    g_autofree char *kind = task->protocol ? g_strconcat("protocol.kind=", task->protocol, NULL) : NULL;
    return plan_parse(text, strlen(text), path, (const char *const[]){ kind, NULL }, error);
}

/* The files of a workload exist only while its scenario is read. */
static Plan *plan_of(const BenchTask *task, GError **error)
{
    if (!task->load->files) return plan_at(task, "bench.ini", error);
    g_autoptr(TemporaryDirectory) directory = temporary_directory_new(error);
    if (!directory) return NULL;
    for (const BenchFile *file = task->load->files; file->name; file++) {
        g_autofree char *path = g_build_filename(directory, file->name, NULL);
        if (!file_write(path, file->text, -1, error)) return NULL;
    }
    g_autofree char *path = g_build_filename(directory, "bench.ini", NULL);
    return plan_at(task, path, error);
}

uint64_t bench_estimate(const BenchTask *task)
{
    uint64_t bytes, most = 0;
    double messages;
    g_autoptr(Plan) plan = plan_of(task, NULL);
    for (uint32_t v = 0; plan && v < plan->variant_count; v++) {
        world_estimate(plan->scenarios[v], &bytes, &messages);
        most = MAX(most, bytes);
    }
    return most;
}

/* Prints a graph as int32 numbers.  The file starts with the numbers of nodes and links.  Then each link follows: its
 * two nodes and its latency in microseconds. */
static void edges_print(FILE *file, const void *data)
{
    const Graph *graph = data;
    fwrite((int32_t[]){ (int32_t)graph->nodes, (int32_t)graph_links(graph) }, sizeof(int32_t), 2, file);
    for (NodeId v = 0; v < graph->nodes; v++)
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            int32_t latency = (int32_t)(graph_latency(graph, i) / SIM_US), to = (int32_t)graph->links[i].to;
            if (to >= (int32_t)v) fwrite((int32_t[]){ (int32_t)v, to, latency }, sizeof(int32_t), 3, file);
        }
}

static bool edges_write(const char *path, const void *graph, GError **error)
{
    return file_print(path, edges_print, graph, error);
}

/* Writes the overlay of the run with this seed. */
static bool edges_save(const Scenario *scenario, uint64_t seed, const char *path, GError **error)
{
    g_autoptr(Topology) overlay = world_overlay(scenario, seed, error);
    return overlay && output_write_with(path, edges_write, overlay->graph, error);
}

static uint64_t links_of(const RunResult *result)
{
    double links = 0;
    FOR_ITEMS (const HistogramRow, row, result->histograms)
        if (strcmp(row->name, "degree") == 0) links += (double)row->low * (double)row->count;
    return (uint64_t)links;
}

static uint64_t resident(void)
{
    unsigned long pages = 0;
    FILE *file = fopen("/proc/self/statm", "r");
    if (!file || fscanf(file, "%*u %lu", &pages) != 1) pages = 0;
    if (file) (void)fclose(file);
    return (uint64_t)pages * (uint64_t)sysconf(_SC_PAGESIZE);
}

static void cost_add(RunCost *sum, const RunCost *cost)
{
    sum->overlay_s += cost->overlay_s;
    sum->network_s += cost->network_s;
    sum->start_s += cost->start_s;
    sum->end_s += cost->end_s;
    sum->loop_cpu_s += cost->loop_cpu_s;
    sum->pending_most = MAX(sum->pending_most, cost->pending_most);
    sum->pending_bytes = MAX(sum->pending_bytes, cost->pending_bytes);
}

static void result_add(BenchResult *sum, const RunResult *result)
{
    double delivered = result_metric(result, "deliveries");
    double mean_us = 1000 * fmax(result_metric(result, "latency_mean_ms"), 0);
    sum->links = links_of(result);
    sum->loop_s += result->wall_s;
    sum->events += result->event_count;
    sum->publications += (uint64_t)result_metric(result, "publications");
    sum->received += (uint64_t)result_metric(result, "arrived");
    sum->delivered += (uint64_t)delivered;
    if (delivered > 0) sum->mean_us += (mean_us - sum->mean_us) * (delivered / (double)sum->delivered);
    sum->max_us = fmax(sum->max_us, 1000 * result_metric(result, "latency_max_ms"));
    cost_add(&sum->cost, &result->cost);
}

static bool variant_measure(const BenchTask *task, Scenario *scenario, uint64_t seed, BenchResult *sum, GError **error)
{
    if (task->load->protocol) scenario->protocol.variant = &task->load->protocol->variant;
    if (task->edges) {
        rounded = *(rounded_from = scenario_network(scenario));
        rounded.latency = whole_us;
        scenario->latency.variant = &rounded.variant;
    }
    g_autoptr(RunResult) result = world_run(scenario, seed, &(Recording){ .threads = task->threads }, error);
    if (result) result_add(sum, result);
    return result != NULL;
}

static bool measure_here(const BenchTask *task, BenchResult *out, GError **error)
{
    uint64_t before = resident();
    gint64 begun = g_get_monotonic_time();
    g_autoptr(Plan) plan = plan_of(task, error);
    if (!plan) return false;
    uint64_t seed = random_replication_seed(plan->seed, 0);
    *out = (BenchResult){ 0 };
    for (uint32_t v = 0; v < plan->variant_count; v++)
        if (!variant_measure(task, plan->scenarios[v], seed, out, error)) return false;
    out->process_s = (double)(g_get_monotonic_time() - begun) / 1e6;
    struct rusage usage;
    (void)getrusage(RUSAGE_SELF, &usage);
    out->peak_bytes = (uint64_t)usage.ru_maxrss * 1024 - before;
    return !task->edges || edges_save(plan->scenarios[0], seed, task->edges, error);
}

/* The message from the child process to its parent: a result or an error. */
typedef struct {
    BenchResult result;
    SimError code;
    char message[2048];         /* empty if there is no error */
} Answer;

static void answer(const BenchTask *task)
{
    Answer all = { 0 };
    g_autoptr(GError) error = NULL;
    if (!measure_here(task, &all.result, &error)) {
        all.code = error->domain == SIM_ERROR ? error->code : SIM_ERROR_MACHINE;
        g_strlcpy(all.message, error->message, sizeof all.message);
    }
    if (!control_write(CONTROL_PARENT, &all, sizeof all)) _exit(1);
#ifdef TRAINING
    extern void __gcov_dump(void);
    __gcov_dump();              /* writes the profile data for `make pgo`, which _exit() does not do */
#endif
    _exit(0);
}

bool bench_measure(const BenchTask *task, BenchResult *out, GError **error)
{
    int connection, status;
    pid_t child = control_fork(&connection);
    if (child < 0) return error_set(error, SIM_ERROR_MACHINE, "bench: cannot start a process: %s", g_strerror(errno));
    if (child == 0) answer(task);
    Answer all;
    bool received = control_read(connection, &all, sizeof all);
    (void)close(connection);
    (void)waitpid(child, &status, 0);
    if (!received)
        return error_set(error, SIM_ERROR_MACHINE, "bench: %s with %u nodes ended with %s %d", task->load->name,
                         task->nodes, WIFSIGNALED(status) ? "signal" : "status",
                         WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status));
    if (*all.message) return error_set(error, all.code, "%s", all.message);
    *out = all.result;
    return true;
}
