/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shares the progress of the current run with another process: for the progress bar, and to explain why a run has
 * exhausted the memory. */
#pragma once
#include <stdatomic.h>
#include <stdbool.h>

enum { HEADWAY_TEXT_BYTES = 240 };

typedef struct {
    bool wants_share;
    _Atomic float share;               /* of the simulated time that has passed, from 0 to 1 */
    char overload[HEADWAY_TEXT_BYTES]; /* names the queue that fills the memory, or is empty; read it after the run */
} Headway;

/* From now on, the runs of this process keep *headway up to date; NULL: they do not. */
void headway_report_to(Headway *headway);

/* Called before each job of a worker. */
void headway_forget_overload(void);

/* Called by a run when it is set up. */
struct World;
void headway_watch(struct World *world);

/* Called from time to time with the World of the whole run, while its threads wait. */
void headway_check_queues(struct World *world);
