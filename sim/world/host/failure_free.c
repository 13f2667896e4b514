/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/host/failure_free.h"

#include "registry/quiet.h"
#include "world/features/budget.h"
#include "world/features/note_topics.h"
#include "world/features/notes.h"
#include "world/host/models.h"
#include "world/trial.h"

struct FailureFreeRun {
    Scenario scenario; /* shares everything but `failures` with that of the real run */
    World world;
    bool has_run;
};

FailureFreeRun *failure_free_run(World *real)
{
    g_auto(Quiet) quiet = quiet_begin(true);
    FailureFreeRun *run = g_new0(FailureFreeRun, 1);
    run->scenario = *real->scenario;
    run->scenario.failures = g_ptr_array_new();

    Recording recording = { .protocol_seed = real->recording.protocol_seed, .budget = trial_budget(budget_used(real)) };
    World *world = &run->world;
    *world = world_prepared(&run->scenario, real->seed, &recording);
    world->result = result_new();
    world->is_failure_free_copy = true;
    if (!world_set_up(world, NULL)) {
        failure_free_run_free(run);
        return NULL;
    }

    world_start_all(world);
    models_settle(world);
    world_advance(world, world->end);
    run->has_run = true;

    if (budget_is_exceeded(world))
        run_remark(real, REMARK_NOTE "estimated plan",
                   "the planned work of closed loops may be an estimate, because the same run without failures was "
                   "too large to finish; the estimate can be far too high for a client that starts late; for an exact "
                   "plan, set a shorter `duration`");
    return run;
}

const World *failure_free_world(const FailureFreeRun *run)
{
    return &run->world;
}

void failure_free_run_free(FailureFreeRun *run)
{
    g_auto(Quiet) quiet = quiet_begin(true);
    world_clear(&run->world, run->has_run);
    result_free(run->world.result);
    g_ptr_array_unref(run->scenario.failures);
    g_free(run);
}
