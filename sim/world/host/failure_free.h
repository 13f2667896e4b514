/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repeats a run without its failures.  The pace of a closed loop depends on its results, so only such a run tells which
 * work was due, and when. */
#pragma once
#include "world/world_private.h"

typedef struct FailureFreeRun FailureFreeRun;

/* Simulates `real` again, with the same seed.  It computes no metrics.  If it needs far more events than `real`, it stops
 * early, and adds a note to the result of `real`.  Returns NULL if it cannot start. */
FailureFreeRun *failure_free_run(World *real);

/* Returns the state at its end. */
const World *failure_free_world(const FailureFreeRun *run);

void failure_free_run_free(FailureFreeRun *run);
