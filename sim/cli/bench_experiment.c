/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The workload `experiment` of `bench`: many small runs, measured as a whole command. */
#include "cli/bench.h"

#include <string.h>
#include <sys/resource.h>

#include "core/temporary.h"
#include "experiment/database/database.h"
#include "experiment/numbering.h"
#include "experiment/workers/wire.h"
#include "report/export.h"
#include "report/format/table.h"

/* The runs of scenarios/tree-vs-mesh.ini. */
#define SCENARIO \
    "[scenario]\nreplications = %u\ndrain = 5 s\nsettle = 0 s\nties = by-number\ncost-window = run\n" \
    "[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nnodes = %u\n" \
    "[workload news]\nkind = publish\npublications = 10\nstart = 1 s\ninterval = 200 ms\n" \
    "[failure crashes]\nkind = crash\nat = 0 s\nfraction = 0 %%\nspare = source\n" \
    "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 4\nprotocol.kind = tree\n" \
    "[variant mesh]\noverlay.kind = random-regular\noverlay.degree = 8\nprotocol.kind = flood\n" \
    "[sweep]\nfailure.crashes.fraction = 0 %% .. 50 %% step 10 %%\n"

enum {
    NODES = 1000,
    REPLICATIONS = 200,
    RECORDED = 8,     /* number of replications that are simulated for the replay */
    REPLAY_TIMES = 4, /* the replay has this many times as many runs, because they are fast */
};

/* The cost of an experiment.  Times are CPU times in s, except `clock`. */
typedef struct {
    double runs, clock, workers, storing, summary, loops, bytes;
} ExperimentCost;

static double processor_s(int who)
{
    struct rusage usage;
    (void)getrusage(who, &usage);
    return (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
           (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
}

/* Stores the CPU time of the event loop in place of its wall-clock time. */
static RunResult *simulate(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    RunResult *result = world_run(scenario, seed, recording, error);
    if (result)
        result->wall_s = result->cost.loop_cpu_s;
    return result;
}

/* Maps each Scenario to an array of its recorded results, as bytes.  Workers inherit it. */
static GHashTable *recorded;

static RunResult *replay(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    const GPtrArray *results = g_hash_table_lookup(recorded, scenario);
    const GByteArray *bytes = results->pdata[seed % results->len];
    return wire_read(bytes->data, bytes->len, error);
}

static bool record(const Plan *plan, GError **error)
{
    for (uint64_t group = 0; group < numbering_groups(plan); group++) {
        const Scenario *scenario = plan->scenarios[group];
        GPtrArray *results = g_ptr_array_new_with_free_func((GDestroyNotify)g_byte_array_unref);
        g_hash_table_insert(recorded, (gpointer)scenario, results);
        for (uint32_t r = 0; r < MIN(RECORDED, plan->replications); r++) {
            Recording recording = world_recording(scenario, r, false);
            uint64_t seed = random_replication_seed(plan->seed, r);
            g_autoptr(RunResult) result = world_run(scenario, seed, &recording, error);
            if (!result)
                return false;
            g_ptr_array_add(results, g_byte_array_new());
            wire_write(results->pdata[r], result, NULL);
        }
    }
    return true;
}

/* Does what `run --format none` does. */
static bool run_command(const Experiment *experiment, ExperimentCost *effort, GError **error)
{
    g_auto(Outcome) outcome = { 0 };
    gint64 begun = g_get_monotonic_time();
    double own = processor_s(RUSAGE_SELF), workers = processor_s(RUSAGE_CHILDREN);
    if (!experiment_run(experiment, &outcome, error) || !outcome_check(&outcome, error))
        return false;

    double stored = processor_s(RUSAGE_SELF);
    g_autoptr(Samples) samples = samples_read(experiment->directory, SAMPLES_ALL, error);
    if (!samples || !export_write(samples, experiment->directory, NULL, error))
        return false;

    *effort = (ExperimentCost){ .runs = (double)outcome.runs,
                                .clock = (double)(g_get_monotonic_time() - begun) / 1e6,
                                .workers = processor_s(RUSAGE_CHILDREN) - workers,
                                .storing = stored - own,
                                .summary = processor_s(RUSAGE_SELF) - stored };

    int64_t loops_ns, bytes;
    if (!database_number(samples->db, experiment->directory, "SELECT sum(wall_s) * 1e9 FROM run", &loops_ns, error) ||
        !database_number(samples->db, experiment->directory,
                         "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size", &bytes, error))
        return false;
    effort->loops = (double)loops_ns / 1e9;
    effort->bytes = (double)bytes;
    return true;
}

/* Times one experiment in a temporary directory.  With `replays`, the workers return recorded results instead of
 * simulating, which isolates the cost of storing. */
static bool measure(uint32_t nodes, uint32_t replications, unsigned workers, bool replays, ExperimentCost *effort,
                    GError **error)
{
    g_autofree char *text = g_strdup_printf(SCENARIO, replications, nodes);
    g_autoptr(Plan) plan = plan_parse(text, strlen(text), "experiment.ini", NULL, error);
    g_autoptr(TemporaryDirectory) directory = plan ? temporary_directory_new(error) : NULL;
    if (!directory)
        return false;

    Experiment experiment = {
        .plan = plan, .directory = directory, .workers = workers, .work = replays ? replay : simulate
    };
    recorded = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
    bool done = (!replays || record(plan, error)) && run_command(&experiment, effort, error);

    g_clear_pointer(&recorded, g_hash_table_unref);
    return done;
}

bool bench_experiment(uint32_t nodes, uint32_t replications, const char *format, JsonArray *results, GError **error)
{
    ExperimentCost one, two, replayed;
    if (!nodes)
        nodes = NODES;
    if (!replications)
        replications = REPLICATIONS;

    if (!measure(nodes, replications, 1, false, &one, error) || !measure(nodes, replications, 2, false, &two, error) ||
        !measure(nodes, MIN(replications, 1000000) * REPLAY_TIMES, 2, true, &replayed, error))
        return false;

    double all = one.workers + one.storing + one.summary, stored = replayed.runs / replayed.storing;
    const struct {
        const char *name, *label;
        int digits;
        double value;
    } rows[] = {
        { "nodes", "nodes", 0, nodes },
        { "runs", "runs", 0, one.runs },
        { "processor_s", "CPU time of the command, s", 2, all },
        { "loop_cpu_s", "  of its event loops, s", 2, one.loops },
        { "storing_s", "  of the process that stores, s", 2, one.storing },
        { "summary_s", "  of the summary files, s", 2, one.summary },
        { "times_the_loops", "command / event loops", 2, all / one.loops },
        { "bytes_per_run", "results.db, bytes per run", 0, one.bytes / one.runs },
        { "speedup_of_2_workers", "2 workers, times as fast as 1 (clock)", 2, one.clock / two.clock },
        { "stored_per_s", "replayed runs stored per processor second", 0, stored },
        { "workers_served", "workers that one process can serve", 0, stored * one.workers / one.runs },
    };

    JsonObject *json = json_object_new();
    json_object_set_string_member(json, "workload", "experiment");
    bool table = strcmp(format, "table") == 0, line = strcmp(format, "lines") == 0;
    if (table || line)
        g_print(table ? "experiment\n" : "peer=banyan workload=experiment");

    static const TableColumn columns[] = { { .align = 'l', .gap = 2, .width = 42 },
                                           { .align = 'r', .gap = 1, .width = 10 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        json_object_set_double_member(json, rows[i].name, rows[i].value);
        g_autofree char *value = g_strdup_printf("%.*f", rows[i].digits, rows[i].value);
        g_autofree char *row = table_line(columns, (const char *[]){ rows[i].label, value, NULL });
        if (table)
            g_print("%s\n", row);
        if (line)
            g_print(" %s=%s", rows[i].name, value);
    }
    if (line)
        g_print("\n");

    json_array_add_object_element(results, json);
    return true;
}
