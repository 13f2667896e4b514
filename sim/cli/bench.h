/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The standard workloads of `bench`, and how it measures them. */
#pragma once
#include <json-glib/json-glib.h>
#include "scenario/scenario.h"
#include "world/result.h"

typedef struct { const char *name, *text; } BenchFile;

typedef struct {
    const char *name;
    const char *text;           /* the scenario, without the numbers of nodes and publications */
    uint32_t publications[5];   /* default number of publications for 10^3, 10^4 … 10^7 nodes; 0 means 1 */
    uint32_t nodes_most;        /* largest number of nodes that is measured by default; 0: no limit */
    const Protocol *protocol;   /* replaces the protocol of the scenario; may be NULL */
    bool setup;                 /* true if only the set-up is measured */
    bool stretch;               /* true if the stretch is measured, as in `banyan run` */
    const BenchFile *files;     /* the files that the scenario reads; the last has the name NULL.  May be NULL. */
} BenchLoad;

extern const BenchLoad bench_loads[];   /* the last entry has the name NULL */

/* Returns the text of the scenario; free it.  `publications` is the number of publications, or 0 for the default.  For
 * the workload `timers`, it is the length of the run in seconds instead. */
char *bench_load_text(const BenchLoad *load, uint32_t nodes, uint32_t publications);

typedef struct {
    const BenchLoad *load;
    uint32_t nodes;
    uint32_t publications;      /* number of publications; 0: the default of the workload */
    uint32_t threads;
    const char *edges;          /* file to which the links are written, with latencies in whole us; NULL: none */
    const char *protocol;       /* replaces the kind of protocol; NULL: keep it */
} BenchTask;

/* The result of a run, or of one run of each variant together.  It has no pointers, because it is sent between processes. */
typedef struct {
    uint64_t links;             /* number of directed links */
    uint64_t publications, events, received, delivered;
    double mean_us, max_us;     /* mean and maximum latency of the deliveries */
    double loop_s;              /* time of the event loop */
    double process_s;           /* time of the whole run, from reading the scenario to the results */
    RunCost cost;
    uint64_t peak_bytes;        /* peak memory of the process minus its memory before the run */
} BenchResult;

/* Runs the task in a child process and sets *out.  On failure, returns false and sets *error: the error of
 * plan_read() or world_run(), or SIM_ERROR_MACHINE (file not written, child process crashed). */
bool bench_measure(const BenchTask *task, BenchResult *out, GError **error);

/* Returns the expected memory of the run in bytes; 0 if the scenario has an error. */
uint64_t bench_estimate(const BenchTask *task);

/* Measures the experiment, adds its figures to `results`, and prints them in `format`: table, lines or none.  If
 * `nodes` or `replications` is 0, uses the default. */
bool bench_experiment(uint32_t nodes, uint32_t replications, const char *format, JsonArray *results, GError **error);
