/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shares the progress of the current run with another process: for the progress bar, and to explain why a run has
 * exhausted the memory. */
#pragma once
#include <stdatomic.h>
#include <stdbool.h>

enum { RUN_PROGRESS_TEXT_BYTES = 240 };

typedef struct {
    bool wants_share;
    _Atomic float share;          /* of the simulated time that has passed, from 0 to 1 */
    void (*advanced)(void *data); /* (optional) called whenever `share` has been set */
    void *data;
    char overload
        [RUN_PROGRESS_TEXT_BYTES]; /* names the queue that fills the memory, or is empty; read it after the run */
} RunProgress;

/* From now on, the runs of this process keep *progress up to date; NULL: they do not. */
void run_progress_report_to(RunProgress *progress);

/* Called before each job of a worker. */
void run_progress_forget_overload(void);

/* Called by a run when it is set up, after budget_enforce(). */
struct World;
void run_progress_watch(struct World *world);

/* Called from time to time with the World of the whole run, while its threads wait. */
void run_progress_check_queues(struct World *world);
