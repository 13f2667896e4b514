/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/host/work_drain.h"

#include "world/features/budget.h"
#include "world/host/models.h"

SimTime work_drain_limit(const World *world)
{
    /* With drain = auto, a longer try follows if the publications need one.  It must see what is in flight. */
    const Scenario *scenario = world->scenario;
    if (!scenario->models->len || scenario->settings.drain_is_auto)
        return world->end;
    return world->end + MIN(scenario->settings.drain, (SIM_NEVER - world->end) / 2);
}

/* True if a process is at work, or a message is queued or in flight. */
static bool has_work(const World *world)
{
    const Models *state = world->models;
    for (guint i = 0; i < state->built->len; i++) {
        const ModelKind *kind = model_kind(((const Part *)world->scenario->models->pdata[i])->variant);
        if (kind->is_at_work && kind->is_at_work(state->built->pdata[i]))
            return true;
    }

    for (unsigned i = 0; i < ipc_account_count(state->ipc); i++)
        if (account_balance(ipc_account_at(state->ipc, i)) > 0)
            return true;
    return false;
}

static void ignore_message(Node *self, NodeId from, const Message *message)
{
}

static void ignore_timer(Node *self, uint32_t tag)
{
}

/* Returns the time at which it has stopped. */
static SimTime work_finish(World *world)
{
    /* A search for work looks at all processes, so the steps grow. */
    enum { STEP_SHARE = 16 };
    SimTime limit = work_drain_limit(world);
    SimTime until = world->end;
    while (until < limit && has_work(world) && !budget_is_exceeded(world)) {
        until += MIN(MAX((until - world->end) / STEP_SHARE, SIM_MS), limit - until);
        world_advance(world, until);
    }
    return until;
}

void work_drain(World *world)
{
    if (!world->models)
        return;

    const Protocol *protocol = world->protocol;
    const LiveOverlay *overlay = world->live;
    const Detector *detector = world->detector;

    /* Their messages would count in rates that cover only the time before. */
    Protocol still_protocol = *protocol;
    LiveOverlay still_overlay = overlay ? *overlay : (LiveOverlay){ 0 };
    Detector still_detector = detector ? *detector : (Detector){ 0 };
    still_protocol.receive = still_overlay.receive = still_detector.receive = ignore_message;
    still_protocol.timer = still_overlay.timer = still_detector.timer = ignore_timer;

    world->protocol = &still_protocol;
    world->live = overlay ? &still_overlay : NULL;
    world->detector = detector ? &still_detector : NULL;
    world->models->stopped = work_finish(world);

    world->protocol = protocol;
    world->live = overlay;
    world->detector = detector;
    world->now = world->end;
}
