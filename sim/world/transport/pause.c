/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/pause.h"

#include "core/engine_front.h"
#include "core/memory.h"
#include "failure/live.h"
#include "failure/pause.h"
#include "world/availability.h"
#include "world/failure_scope.h"
#include "world/publications.h"
#include "world/transport/access.h"
#include "world/transport/drop.h"
#include "world/why/witness.h"

/* The timer that ends a pause; the tags of detectors are lower. */
enum { TAG_WAKE = TAG_RESEND - 1 };
#define WAKE ((uint32_t)TIMER_DETECTOR << TIMER_OWNER_SHIFT | TAG_WAKE)

typedef struct { SimTime at, until; } Standstill;
typedef struct { PausedWork work; NodeId other; uint32_t word; } Postponed;

typedef struct {
    Standstill *spans;
    Postponed *waiting;
    uint32_t span_count, span_capacity, count, capacity;
    bool waking;                /* the node is handling what has waited */
} Sleeper;

typedef struct Pauses {
    Sleeper **sleepers;         /* for each node; NULL if it never pauses */
} Pauses;

void failure_pause_nodes(FailureScope *scope, const NodeId *nodes, uint32_t count, SimTime at, SimTime until)
{
    World *world = scope->world;
    failure_disturb(scope, &(Disturbance){ .kind = PAUSE_KIND, .nodes = nodes, .count = count }, at, until);
    if (world->scenario->models->len)
        failure_remark(scope, "does not stop the processes of the communication models, only protocol and overlay");
    if (!count || at > world->end) return;
    Pauses **pauses = &world->disturbances->pauses;
    if (!*pauses) {
        *pauses = g_new(Pauses, 1);
        (*pauses)->sleepers = g_new0(Sleeper *, world->nodes);
    }
    world->queued = true;       /* so that every message passes node_receive() */
    for (uint32_t i = 0; i < count; i++) {
        Sleeper **sleeper = &(*pauses)->sleepers[nodes[i]];
        if (!*sleeper) *sleeper = g_new0(Sleeper, 1);
        list_grow((*sleeper)->spans, (*sleeper)->span_count, (*sleeper)->span_capacity);
        (*sleeper)->spans[(*sleeper)->span_count++] = (Standstill){ at, until };
    }
}

void pauses_free(World *world)
{
    Pauses *pauses = world->disturbances->pauses;
    for (NodeId v = 0; pauses && v < world->nodes; v++) {
        if (!pauses->sleepers[v]) continue;
        g_free(pauses->sleepers[v]->spans);
        g_free(pauses->sleepers[v]->waiting);
        g_free(pauses->sleepers[v]);
    }
    if (pauses) g_free(pauses->sleepers);
    g_free(pauses);
}

/* If the node is paused now, sets the timer that wakes it, and returns true. */
static bool wake_plan(World *world, NodeId node, const Sleeper *sleeper)
{
    SimTime until = 0;
    for (const Standstill *span = sleeper->spans; span < sleeper->spans + sleeper->span_count; span++)
        if (span->at <= world->now && up_during(world, node, span->at, world->now)) until = MAX(until, span->until);
    if (until <= world->now) return false;
    if (until <= world->end) (void)world_timer(&(Node){ world, node }, until - world->now, TAG_WAKE, TIMER_DETECTOR);
    return true;
}

static void postponed_handle(World *world, NodeId node, Postponed item)
{
    void (*tell)(Node *, NodeId) = item.word ? world->protocol->neighbor_down : world->protocol->neighbor_up;
    world->sender = NODE_NONE;
    world->parked -= item.work <= WAITS_MESSAGE;
    switch (item.work) {
    case WAITS_PROCESSING: access_downloaded(world, node, item.other, item.word); break;
    case WAITS_MESSAGE: node_receive(world, node, item.other, item.word); break;
    case WAITS_TIMER: world_timer_fire(world, &(Event){ world->now, EVENT_TIMER, node, node, item.word }); break;
    case WAITS_PUBLICATION:
        if (bit_get(world->up, node)) publication_send(world, item.word);
        publication_release(world, item.word);
        break;
    case WAITS_NEIGHBOR: if (bit_get(world->up, node)) tell(world_node(world, node), item.other); break;
    }
}

static void wake(World *world, NodeId node, Sleeper *sleeper)
{
    sleeper->waking = true;
    for (uint32_t i = 0; i < sleeper->count; i++) postponed_handle(world, node, sleeper->waiting[i]);
    sleeper->count = 0;
    sleeper->waking = false;
}

/* A node that is down drops each message and timer that it is given. */
void pause_node_down(World *world, NodeId node)
{
    const Pauses *pauses = world->disturbances->pauses;
    if (pauses && pauses->sleepers[node]) wake(world, node, pauses->sleepers[node]);
}

static void wake_timer(World *world, NodeId node, Sleeper *sleeper, uint32_t word)
{
    uint32_t incarnation, tag;
    (void)engine_timer_take(world->engine, word, &incarnation, &tag);
    if (world->incarnations && world->incarnations[node] != incarnation) return;
    if (!wake_plan(world, node, sleeper)) wake(world, node, sleeper);
}

/* True for the timers of connections and of the communication models. */
static bool is_of_kernel(uint32_t tag) { return tag > WAKE; }

bool pause_take(World *world, NodeId node, PausedWork work, NodeId other, uint32_t word)
{
    Sleeper *sleeper = world->disturbances->pauses->sleepers[node];
    if (work == WAITS_TIMER && sleeper) {
        uint32_t tag = ((const EngineFront *)world->engine)->timers[word].tag;
        if (tag == WAKE) wake_timer(world, node, sleeper, word);
        if (tag == WAKE || is_of_kernel(tag)) return tag == WAKE;
    }
    if (!sleeper || sleeper->waking) return false;
    if (work <= WAITS_MESSAGE && world->bodies.list[word].message.flags & MESSAGE_IPC) return false;
    if (!sleeper->count && !wake_plan(world, node, sleeper)) return false;
    list_grow(sleeper->waiting, sleeper->count, sleeper->capacity);
    sleeper->waiting[sleeper->count++] = (Postponed){ work, other, word };
    world->parked += work <= WAITS_MESSAGE;
    if (world->witness && work <= WAITS_MESSAGE) witness_paused(world, other, node, &world->bodies.list[word].message);
    if (work == WAITS_PUBLICATION) publication_use(world, word);
    return true;
}
