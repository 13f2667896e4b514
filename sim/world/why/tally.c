/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the misses of a run by cause, by disturbance, and by node or link. */
#include "core/compare.h"
#include "core/container/map.h"
#include "world/why/blame.h"

typedef struct {
    Culprit culprit;
    uint32_t number; /* in the order of their first misses */
    uint32_t publication;
    NodeId node;
    bool is_own; /* the miss is that of the node to which it is charged */
} CulpritEntry;  /* with one of its misses */

typedef struct {
    GHashTable *charged;       /* a set of CulpritEntry */
    Map pairs;                 /* the number of a culprit, with each node that misses something because of it */
    const CulpritEntry **last; /* for each node: the culprit of its last miss */
} Tally;

static guint culprit_hash(gconstpointer key)
{
    const Culprit *c = key;
    return (guint)random_hash(((uint64_t)c->node << 32 | c->other) + (uint64_t)c->cause + (uintptr_t)c->site_link.site +
                              (uintptr_t)c->domain);
}

static int site_links_compare(const SiteLinkName *x, const SiteLinkName *y)
{
    return x->site == y->site ? x->is_downlink - y->is_downlink : g_strcmp0(x->site, y->site);
}

static gboolean culprit_equal(gconstpointer a, gconstpointer b)
{
    const Culprit *x = a, *y = b;
    return x->cause == y->cause && x->node == y->node && x->other == y->other && x->part == y->part &&
           x->domain == y->domain && !site_links_compare(&x->site_link, &y->site_link);
}

/* Returns the place of a miss.  It has neither a node, a domain nor a site link if the place is unknown. */
static Culprit culprit_of(const Blame *blame)
{
    if (blame->domain)
        return (Culprit){ blame->cause, NODE_NONE, NODE_NONE, .domain = blame->domain };
    if (blame->site_link.site)
        return (Culprit){ blame->cause, NODE_NONE, NODE_NONE, .site_link = blame->site_link };
    if (blame->node != NODE_NONE || blame->from == NODE_NONE)
        return (Culprit){ .cause = blame->cause, .node = blame->node, .other = NODE_NONE, .part = blame->part };

    NodeId lower = MIN(blame->from, blame->to), higher = MAX(blame->from, blame->to);
    return (Culprit){ .cause = blame->cause, .node = lower, .other = higher };
}

/* Returns true if the pair is new. */
static bool pair_add(Tally *tally, const CulpritEntry *charged, NodeId node)
{
    uint32_t before = tally->pairs.count;
    map_set(&tally->pairs, (uint64_t)charged->number << 32 | node, GINT_TO_POINTER(true));
    return tally->pairs.count > before;
}

static void tally_add(Tally *tally, const Blame *blame, uint32_t publication, NodeId node)
{
    bool is_own = blame->domain ? node == blame->node : node == culprit_of(blame).node;
    CulpritEntry wanted = { culprit_of(blame), 0, publication, node, is_own };
    CulpritEntry *charged = (CulpritEntry *)tally->last[node];
    if (!charged || !culprit_equal(charged, &wanted)) {
        wanted.number = g_hash_table_size(tally->charged);
        charged = g_hash_table_lookup(tally->charged, &wanted);
        if (!charged)
            g_hash_table_add(tally->charged, charged = g_memdup2(&wanted, sizeof wanted));

        /* Most nodes have only one culprit, and need no pair. */
        if (tally->last[node])
            (void)pair_add(tally, tally->last[node], node);
        charged->culprit.nodes += !tally->last[node] || pair_add(tally, charged, node);
        tally->last[node] = charged;
    }

    charged->culprit.missed++;

    /* As an example, prefer a miss at a node other than the culprit. */
    if (charged->is_own) {
        charged->is_own = is_own;
        charged->publication = publication;
        charged->node = node;
    }
}

static gint by_misses(gconstpointer a, gconstpointer b)
{
    const Culprit *x = a, *y = b;
    return COMPARE(y->missed, x->missed) ?: COMPARE(x->node, y->node) ?: COMPARE(x->other, y->other)
           ?: g_strcmp0(x->domain, y->domain) ?: site_links_compare(&x->site_link, &y->site_link)
           ?: COMPARE(x->cause, y->cause) ?: COMPARE(x->part, y->part);
}

static void blame_count(Why *why, const Blame *blame)
{
    why->missed++;
    why->causes[blame->cause]++;
    if (blame->suspect == SUSPECT_NONE) {
        why->own[blame->cause]++;
        why->own_no_path += blame->no_path;
        return;
    }

    Suspect *suspect = why_suspect(why, blame->suspect);
    suspect->missed++;
    if (blame->cause == CAUSE_TOO_LATE)
        suspect->late++;
    else
        suspect->indirect += blame->node == NODE_NONE && blame->from == NODE_NONE;
}

/* The sender of a node's first copy: in the real run, or else in the trial whose paths are followed. */
static NodeId parent_of(const Attribution *attribution, uint32_t index, NodeId node)
{
    const PublicationTrace *real = tracer_watched(attribution->world, index);
    const WhyTrial *trial = ablation_reference(attribution->ablation, index, node);
    if (tracer_holds(real, node))
        return real->receptions[node].sender;
    return trial ? trial_receptions(trial, index)[node].sender : NODE_NONE;
}

/* Attributes and counts the misses of publication `index`. */
static void count_one(Attribution *attribution, Why *why, Tally *tally, uint32_t index)
{
    bool each = why->blames && !why->publications;
    why->publications++;
    why->unserved += !attribution->world->publications[index].expected;
    for (NodeId v = 0; each && v < why->nodes; v++) {
        why->blames[v].cause = CAUSES;
        why->parents[v] = parent_of(attribution, index, v);
    }

    for (NodeId v = 0; v < why->nodes; v++) {
        StoryKind kind = attribution_kind(attribution->world, index, v);
        why->expected += kind == STORY_MISSED || kind == STORY_REACHED;
        if (kind != STORY_MISSED)
            continue;

        uint32_t about;
        Blame blame = attribution_blame(attribution, index, v, &about);
        if (each)
            why->blames[v] = blame;
        if (each && blame.from != NODE_NONE && blame.from != blame.to)
            why->parents[blame.to] = blame.from;
        blame_count(why, &blame);
        tally_add(tally, &blame, index, v);
    }
}

/* Returns the largest culprit that illustrates the main mechanism, or else the largest. */
static const CulpritEntry *typical_culprit(const GList *sorted, const Mechanisms *mechanisms)
{
    const CulpritEntry *largest = sorted->data;
    for (const GList *item = sorted; item; item = item->next) {
        const CulpritEntry *entry = item->data;
        if (mechanisms_suggest(mechanisms, entry->culprit.cause))
            return entry;
    }
    return largest;
}

void attribution_count(Attribution *attribution, Why *why, uint32_t *publication, NodeId *node)
{
    const World *world = attribution->world;
    g_autoptr(GHashTable) charged = g_hash_table_new_full(culprit_hash, culprit_equal, g_free, NULL);
    g_autofree const CulpritEntry **last = g_new0(const CulpritEntry *, world->nodes);
    bool is_example = attribution->ablation->question->scope == WHY_EXAMPLE;
    Tally tally = { .charged = charged, .last = last };

    attribution_find_own(attribution);
    for (uint32_t i = 0; i < world->publication_count; i++)
        if (ablation_is_asked(attribution->ablation, i))
            count_one(attribution, why, &tally, i);
    map_clear(&tally.pairs);

    g_autoptr(GList) sorted = g_list_sort(g_hash_table_get_keys(charged), by_misses);
    for (const GList *item = sorted; item; item = item->next) {
        const CulpritEntry *one = item->data;
        if (one->culprit.node != NODE_NONE || one->culprit.site_link.site || one->culprit.domain)
            g_array_append_val(why->culprits, one->culprit);
    }

    if (sorted) {
        const CulpritEntry *example = is_example ? typical_culprit(sorted, &why->mechanisms) : sorted->data;
        *publication = example->publication;
        *node = example->node;
    }
}
