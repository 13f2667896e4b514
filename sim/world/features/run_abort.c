/* SPDX-License-Identifier: GPL-3.0-or-later */
/* After node_fail(), protocol and overlay are replaced by copies that ignore all events.  So the run soon has no events
 * left, and the event loop needs no test of its own. */
#include "world/features/run_abort.h"

#include "core/error.h"
#include "core/formatted.h"
#include "protocol/fail.h"
#include "scenario/node_names.h"
#include "world/modules.h"
#include "world/origin.h"
#include "world/publications.h"

/* All threads of a run share this. */
typedef struct RunAbort {
    GMutex lock;
    char *text;
    SimTime time; /* of several failures, the earliest counts */
    NodeId node;
    bool reported;
    Protocol protocol;
    LiveOverlay live;
} RunAbort;

static void ignore_publication(Node *self, const Message *message)
{
}
static void ignore_message(Node *self, NodeId from, const Message *message)
{
}
static void ignore_number(Node *self, uint32_t tag_or_node)
{
}

/* start() and stop() stay, because each needs the other. */
static void run_abort_prepare(World *world)
{
    RunAbort *run_abort = world->run_abort = g_new0(RunAbort, 1);
    g_mutex_init(&run_abort->lock);

    run_abort->protocol = *world->protocol;
    run_abort->protocol.publish = ignore_publication;
    run_abort->protocol.receive = ignore_message;
    run_abort->protocol.timer = run_abort->protocol.neighbor_up = run_abort->protocol.neighbor_down = ignore_number;
    run_abort->protocol.forward = NULL;

    if (!world->live)
        return;
    run_abort->live = *world->live;
    run_abort->live.receive = run_abort->live.unreachable = ignore_message;
    run_abort->live.timer = ignore_number;
}

void node_fail(Node *self, const char *format, ...)
{
    World *world = self->world;
    RunAbort *run_abort = world->run_abort;
    if (world->protocol == &run_abort->protocol)
        return;

    world->protocol = &run_abort->protocol;
    if (world->live)
        world->live = &run_abort->live;

    g_autofree char *what = formatted_arguments(format), *time = scenario_time_text(world, world->now);

    g_mutex_lock(&run_abort->lock);
    if (!run_abort->text || world->now < run_abort->time ||
        (world->now == run_abort->time && self->id < run_abort->node)) {
        g_free(run_abort->text);
        run_abort->text =
            g_strdup_printf("node %lu at %s: %s", scenario_node_number(world->scenario, self->id), time, what);
        run_abort->time = world->now;
        run_abort->node = self->id;
    }
    g_mutex_unlock(&run_abort->lock);
}

bool node_publication_exists(const Node *self, uint32_t publication)
{
    const World *world = self->world;
    if (publication >= world->publication_count)
        return false;
    const PublicationState *state = &world->publications[publication];
    return state->seen || (state->evaluated && !state->skipped);
}

const char *run_abort_text(const World *world)
{
    return world->run_abort ? world->run_abort->text : NULL;
}

void run_abort_adopt(World *world, const char *text)
{
    if (!world->run_abort->text)
        world->run_abort->text = g_utf8_make_valid(text, -1);
}

bool run_abort_check(World *world, GError **error)
{
    if (!run_abort_text(world))
        return true;
    world->run_abort->reported = true;
    return error_set(error, SIM_ERROR_RANGE, "%s", world->run_abort->text);
}

/* This module is freed last, because the World may point to its protocol. */
static void run_abort_free(World *world)
{
    RunAbort *run_abort = world->run_abort;
    if (!run_abort)
        return;

    bool is_repeated = world->pilot_run != NULL; /* the real run reports it */
    if (run_abort->text && !run_abort->reported && !is_repeated)
        g_printerr("warning: after the end of the run: %s\n", run_abort->text);

    g_mutex_clear(&run_abort->lock);
    g_free(run_abort->text);
    g_free(run_abort);
}

const Module module_run_abort = { .prepare = run_abort_prepare, .free = run_abort_free };
