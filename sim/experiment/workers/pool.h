/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Worker processes for numbered jobs.
 *
 * A worker is a fork of this process.  It reads job numbers from a socket and writes results to it.
 * If a worker crashes, a new one repeats its job once.  Workers end with their parent, even if the
 * parent is killed.  There are fewer workers than requested if open files or memory are short (out_of_memory.h).
 */
#pragma once
#include <stdbool.h>

#include "world/result.h"

typedef enum { POOL_CONTINUE, POOL_ENOUGH, POOL_FAILED } PoolVerdict;

typedef struct {
    unsigned workers;           /* maximum number of workers, > 0 */
    void *data;                 /* argument of the functions below */

    /* Called in a worker: does the job.  On failure, returns NULL and sets *error. */
    RunResult *(*work)(void *data, uint64_t job, GError **error);

    /* Called in the parent: sets *job to the next job.  Returns false if there are no more jobs. */
    bool (*next)(void *data, uint64_t *job);

    /* Called in the parent when a job has finished.  If the job failed, `result` is NULL and `failure` has the
     * reason (SIM_ERROR_MACHINE: two crashes, or no memory).  Returns POOL_CONTINUE to continue, POOL_ENOUGH to cancel
     * all other jobs, or POOL_FAILED to cancel them and report *error. */
    PoolVerdict (*done)(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error);

    /* (optional) Called in the parent several times per second. */
    void (*tick)(void *data);

    /* (optional) Called in the parent, once, with its own signal handlers.  One worker waits until it returns, and the
     * others do their first jobs. */
    void (*meanwhile)(void *data);

    /* NULL: the workers are child processes.  Otherwise they are MPI ranks, whose plans must have this hash. */
    const char *ranks;

    /* (optional) Before each tick(), gets the sum of the finished parts of the runs that are under way. */
    double *under_way;
} Pool;

/* Does all jobs and ends all workers.  On failure, returns false and sets *error: the error of done(),
 * SIM_ERROR_MACHINE if no worker can be started, or SIM_ERROR_INTERRUPTED after SIGINT or SIGTERM. */
bool pool_run(const Pool *pool, GError **error);

/* Called in a worker: does jobs until its parent or rank 0 closes the connection. */
G_GNUC_NORETURN void pool_serve(const Pool *pool, int connection);
