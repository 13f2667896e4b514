/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/question/why_blame.h"

#include "world/availability.h"

Judge judge_new(const World *world)
{
    return (Judge){ world, g_new0(uint32_t, world->nodes), g_new(NodeId, world->nodes), g_new(NodeId, world->nodes) };
}

void judge_clear(Judge *judge)
{
    g_free(judge->known);
    g_free(judge->broken);
    g_free(judge->stack);
}

static SimTime latency_of(const World *world, uint32_t publication, NodeId node)
{
    SimTime delivered = witness_watched(world, publication)->delivered[node];
    return delivered < 0 ? -1 : delivered - world->publications[publication].public.published;
}

static bool is_late(const World *world, SimTime latency)
{
    return world->scenario->settings.deadline >= 0 && latency > world->scenario->settings.deadline;
}

StoryKind judge_kind(const World *world, uint32_t publication, NodeId node)
{
    const Publication *public = &world->publications[publication].public;
    const uint64_t *members = world->groups[public->group].is_member;
    if (node == public->source) return STORY_SOURCE;
    if (members && !bit_get(members, node)) return STORY_NO_MEMBER;
    if (!up_at(world, node, public->published)) return STORY_DOWN;
    SimTime latency = latency_of(world, publication, node);
    return latency < 0 || is_late(world, latency) || public->published + latency > world->end ? STORY_MISSED
                                                                                              : STORY_REACHED;
}

GArray *sights_path(const Sight *sights, uint32_t nodes, NodeId source, NodeId node)
{
    GArray *path = g_array_new(FALSE, FALSE, sizeof(NodeId));
    guint length = 1;
    NodeId at = node;
    for (; sights && at != source && at != NODE_NONE && length <= nodes; at = sights[at].sender) length++;
    if (at != source) return path;
    g_array_set_size(path, length);
    for (at = node; length > 0; at = sights ? sights[at].sender : at) g_array_index(path, NodeId, --length) = at;
    return path;
}

/* ---- one miss ---- */

/* Returns the receiver of the first hop that was not completed on the path to `node`; NODE_NONE if there is none. */
static NodeId first_broken(Judge *judge, uint32_t publication, NodeId node)
{
    const Watched *watched = witness_watched(judge->world, publication);
    uint32_t depth = 0;
    NodeId at = node;
    for (; judge->known[at] != publication + 1 && watched->ideal[at].sender != NODE_NONE;
         at = watched->ideal[at].sender) {
        judge->known[at] = publication + 1;
        judge->broken[at] = NODE_NONE;
        judge->stack[depth++] = at;
    }
    NodeId broken = judge->known[at] == publication + 1 ? judge->broken[at] : NODE_NONE;
    while (depth-- > 0) {
        const Sight *sight = &watched->sights[at = judge->stack[depth]];
        if (broken == NODE_NONE && (!sight->passed || sight->time < 0)) broken = at;
        judge->broken[at] = broken;
    }
    return broken;
}

/* If the node was down at some time from `from` to `until`, charges the miss to it. */
static bool charge_down(const World *world, Blame *blame, NodeId node, SimTime from, SimTime until)
{
    const Availability *plan = world->availability;
    for (uint32_t i = plan->first ? plan->first[node] : 0; plan->first && i < plan->first[node + 1]; i++) {
        if (plan->outages[i].begin > until || plan->outages[i].end <= from) continue;
        *blame = (Blame){ DROP_NODE_DOWN, blame->from, blame->to, node, plan->outages[i].begin };
        return true;
    }
    return false;
}

static Blame blame_hop(const World *world, const Watched *watched, NodeId to)
{
    const Sight *sight = &watched->sights[to];
    NodeId from = watched->ideal[to].sender;
    Blame blame = { CAUSE_NEVER_SENT, from, to, NODE_NONE, 0 };
    if (sight->passed) blame.cause = CAUSE_RUN_ENDED;
    else if (sight->drop) blame.cause = sight->drop - 1;
    if (blame.cause == DROP_WITHHELD) blame.node = from;
    if (blame.cause == DROP_NODE_DOWN) {
        SimTime time = *(const SimTime *)g_hash_table_lookup(world->witness->drop_times, sight);
        /* A connection can give up a copy after its receiver is back.  Then the next test finds the node. */
        if (charge_down(world, &blame, sight->sender_down ? from : to, time, time)) return blame;
        if (!charge_down(world, &blame, to, watched->sights[from].time, time))
            (void)charge_down(world, &blame, from, watched->sights[from].time, time);
    }
    if (blame.cause != CAUSE_NEVER_SENT) return blame;
    /* The hop would have begun when its sender got the publication, and would have taken as long as without
     * failures. */
    SimTime begin = watched->sights[from].time, end = begin + watched->ideal[to].time - watched->ideal[from].time;
    if (begin >= 0 && !charge_down(world, &blame, to, begin, begin) && !charge_down(world, &blame, from, begin, end))
        (void)charge_down(world, &blame, to, begin, end);
    return blame;
}

/* Returns the packet that comes first without failures, among those that the node did not get. */
static uint32_t first_lacking(const World *world, uint32_t index, NodeId node)
{
    const PublicationState *publication = &world->publications[index];
    uint32_t found = index;
    SimTime earliest = SIM_NEVER;
    for (uint32_t i = publication->first; i < publication->first + publication->packets; i++) {
        const Watched *packet = witness_watched(world, i);
        if (!packet->ideal || packet->sights[node].time >= 0 || packet->ideal[node].time < 0) continue;
        if (packet->ideal[node].time < earliest) earliest = packet->ideal[node].time, found = i;
    }
    return found;
}

Blame judge_blame(Judge *judge, uint32_t publication, NodeId node, uint32_t *about)
{
    const World *world = judge->world;
    SimTime latency = latency_of(world, publication, node);
    Blame blame = { CAUSE_NEVER_SENT, NODE_NONE, NODE_NONE, NODE_NONE, latency };
    *about = publication;
    if (latency >= 0) return blame.cause = is_late(world, latency) ? CAUSE_TOO_LATE : CAUSE_RUN_ENDED, blame;
    *about = first_lacking(world, publication, node);
    const Watched *watched = witness_watched(world, *about);
    NodeId broken = watched->ideal ? first_broken(judge, *about, node) : NODE_NONE;
    return broken == NODE_NONE ? blame : blame_hop(world, watched, broken);
}

/* ---- all misses ---- */

typedef struct { Culprit culprit; uint32_t publication; NodeId node; } Charged;       /* with one of its misses */

typedef struct {
    GHashTable *charged;        /* a set of Charged */
    GHashTable *pairs;          /* a set of Pair: which nodes miss something because of which culprit */
    const Charged **last;       /* for each node: the culprit of its last miss */
} Tally;

typedef struct { const Charged *charged; uintptr_t node; } Pair;

static guint culprit_hash(gconstpointer key)
{
    const Culprit *c = key;
    return (guint)random_hash(((uint64_t)c->node << 32 | c->other) + (uint64_t)c->cause);
}

static gboolean culprit_equal(gconstpointer a, gconstpointer b)
{
    const Culprit *x = a, *y = b;
    return x->cause == y->cause && x->node == y->node && x->other == y->other;
}

static guint pair_hash(gconstpointer key)
{
    return (guint)random_hash((uintptr_t)((const Pair *)key)->charged ^ (uint64_t)((const Pair *)key)->node << 32);
}

static gboolean pair_equal(gconstpointer a, gconstpointer b) { return memcmp(a, b, sizeof(Pair)) == 0; }

/* Returns who is to blame; the node is NODE_NONE if nobody is. */
static Culprit culprit_of(const Blame *blame)
{
    if (blame->node != NODE_NONE || blame->cause >= DROP_REASONS)
        return (Culprit){ .cause = blame->cause, .node = blame->node, .other = NODE_NONE };
    return (Culprit){ .cause = blame->cause, .node = MIN(blame->from, blame->to),
                      .other = MAX(blame->from, blame->to) };
}

/* Returns true if the pair is new. */
static bool pair_add(Tally *tally, const Charged *charged, NodeId node)
{
    Pair pair = { charged, node };
    return !g_hash_table_contains(tally->pairs, &pair) && g_hash_table_add(tally->pairs, g_memdup2(&pair, sizeof pair));
}

static void tally_add(Tally *tally, const Blame *blame, uint32_t publication, NodeId node)
{
    Charged wanted = { culprit_of(blame), publication, node }, *charged = (Charged *)tally->last[node];
    if (!charged || !culprit_equal(charged, &wanted)) {
        charged = g_hash_table_lookup(tally->charged, &wanted);
        if (!charged) g_hash_table_add(tally->charged, charged = g_memdup2(&wanted, sizeof wanted));
        /* Most nodes have only one culprit, and need no pair. */
        if (tally->last[node]) (void)pair_add(tally, tally->last[node], node);
        charged->culprit.nodes += !tally->last[node] || pair_add(tally, charged, node);
        tally->last[node] = charged;
    }
    charged->culprit.missed++;
    if (charged->node == charged->culprit.node) charged->publication = publication, charged->node = node;
}

static gint by_misses(gconstpointer a, gconstpointer b)
{
    const Culprit *x = a, *y = b;
    if (x->missed != y->missed) return x->missed > y->missed ? -1 : 1;
    if (x->node != y->node) return x->node < y->node ? -1 : 1;
    return x->other != y->other ? (x->other < y->other ? -1 : 1) : x->cause - y->cause;
}

static void count_one(Judge *judge, Why *why, Tally *tally, uint32_t index)
{
    bool each = why->blames && !why->publications;
    const Sight *ideal = witness_watched(judge->world, index)->ideal;
    why->publications++;
    for (NodeId v = 0; v < why->nodes; v++) {
        StoryKind kind = judge_kind(judge->world, index, v);
        why->expected += kind == STORY_MISSED || kind == STORY_REACHED;
        if (each) why->blames[v].cause = CAUSES, why->parents[v] = ideal ? ideal[v].sender : NODE_NONE;
        if (kind != STORY_MISSED) continue;
        uint32_t about;
        Blame blame = judge_blame(judge, index, v, &about);
        if (each) why->blames[v] = blame;
        why->missed++;
        why->causes[blame.cause]++;
        tally_add(tally, &blame, index, v);
    }
}

void judge_count(Judge *judge, Why *why, uint32_t *publication, NodeId *node)
{
    const World *world = judge->world;
    g_autoptr(GHashTable) charged = g_hash_table_new_full(culprit_hash, culprit_equal, g_free, NULL);
    g_autoptr(GHashTable) pairs = g_hash_table_new_full(pair_hash, pair_equal, g_free, NULL);
    g_autofree const Charged **last = g_new0(const Charged *, world->nodes);
    Tally tally = { charged, pairs, last };
    for (uint32_t i = 0; i < world->publication_count; i++)
        if (witness_watched(world, i)->delivered && !world->publications[i].skipped) count_one(judge, why, &tally, i);
    g_autoptr(GList) sorted = g_list_sort(g_hash_table_get_keys(charged), by_misses);
    for (const GList *item = sorted; item; item = item->next) {
        const Charged *one = item->data;
        if (item == sorted) *publication = one->publication, *node = one->node;
        if (one->culprit.node != NODE_NONE) g_array_append_val(why->culprits, one->culprit);
    }
}
