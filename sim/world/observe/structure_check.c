/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/structure_check.h"

#include "protocol/extensible.h"
#include "protocol/fail.h"
#include "protocol/structure.h"
#include "world/shard.h"

static GHashTable *rules_by_kind;

void structure_rules_add(const Variant *kind, const StructureRules *const *rules, size_t count)
{
    g_assert(count == 1);
    if (!rules_by_kind)
        rules_by_kind = g_hash_table_new(NULL, NULL);
    g_hash_table_insert(rules_by_kind, (gpointer)kind, (gpointer)*rules);
}

/* Returns NULL if the protocol has no rules. */
static const StructureRules *rules_of(const Scenario *scenario)
{
    return g_hash_table_lookup(rules_by_kind, extension_base(scenario->protocol.variant));
}

static const Protocol *unchecked(const Node *self)
{
    return scenario_protocol(self->world->scenario);
}

static void report(Node *self, const char *fault)
{
    if (fault)
        node_fail(self, "broken structure: the node %s", fault);
}

/* ---- at all times ---- */

static void check(Node *self)
{
    report(self, rules_of(self->world->scenario)->always(self));
}

static void start(Node *self)
{
    unchecked(self)->start(self);
    check(self);
}

static void publish(Node *self, const Message *publication)
{
    unchecked(self)->publish(self, publication);
    check(self);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    unchecked(self)->receive(self, from, message);
    check(self);
}

static void timer(Node *self, uint32_t tag)
{
    unchecked(self)->timer(self, tag);
    check(self);
}

static void neighbor_up(Node *self, NodeId other)
{
    unchecked(self)->neighbor_up(self, other);
    check(self);
}

static void neighbor_down(Node *self, NodeId other)
{
    unchecked(self)->neighbor_down(self, other);
    check(self);
}

/* ---- once repairs have ended ---- */

static void check_settled(World *world)
{
    g_autofree Node *handles = g_new(Node, world->nodes);
    g_autofree Node **nodes = g_new(Node *, world->nodes);
    for (NodeId v = 0; v < world->nodes; v++) {
        handles[v] = (Node){ shard_of(world, v), v };
        nodes[v] = bit_get(world->up, v) ? &handles[v] : NULL;
    }

    for (NodeId v = 0; v < world->nodes; v++)
        if (nodes[v])
            report(nodes[v], rules_of(world->scenario)->settled(nodes[v], nodes));
}

static bool is_last_up(const World *world, NodeId node)
{
    for (NodeId v = node + 1; v < world->nodes; v++)
        if (bit_get(world->up, v))
            return false;
    return true;
}

static void at_end(Node *self)
{
    if (unchecked(self)->at_end)
        unchecked(self)->at_end(self);
    if (is_last_up(self->world, self->id))
        check_settled(self->world);
}

/* ---- the wrapper ---- */

void structure_check_watch(World *world)
{
    const Scenario *scenario = world->scenario;
    const Protocol *protocol = scenario_protocol(scenario);
    const char *level = g_getenv("BANYAN_STRUCTURE");
    if (!level || !rules_of(scenario) || !protocol->start || scenario->settings.run_on == RUN_ON_SOCKETS)
        return;

    Protocol checked = *protocol;
    checked.start = start;
    checked.publish = publish;
    checked.receive = receive;
    checked.timer = protocol->timer ? timer : NULL;
    checked.neighbor_up = protocol->neighbor_up ? neighbor_up : NULL;
    checked.neighbor_down = protocol->neighbor_down ? neighbor_down : NULL;
    if (g_str_equal(level, "settled"))
        checked.at_end = at_end;
    world->protocol = world_copy(world, &checked);
}
