/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sets of nodes of one run ([nodes NAME]): their members, and what each node gets from its sets.
 *
 * The sets are numbered in the order of the file, with the parts of each(…) in place of their section.  The last one is
 * `others`, with the nodes that are in no section.  The sets of the tiers (tiers.h) take no node from it. */
#pragma once
#include "scenario/sets/sets.h"
#include "world/transport/processor.h"
#include "world/world_private.h"

/* The nodes that are in the same sets. */
typedef struct {
    uint64_t sections;  /* one bit per section, as in scenario/sets/sets.h */
    uint32_t set;       /* the last of its sets */
    uint32_t rest;      /* the cohort with its other sets; 0: there are none */
    const void *config; /* configuration of the protocol */
    Processor processor;
} Cohort;

typedef struct {
    const NodeSet *written; /* NULL for `others` */
    char *part;
    uint32_t size;
    uint64_t *is_member;
} DrawnSet;

typedef struct Sets {
    uint32_t count;
    uint32_t nodes;           /* number of nodes among which the members were drawn */
    uint32_t *cohort_of;      /* for each node: an index in `cohorts` */
    uint8_t *short_cohort_of; /* the same, which stays in the cache; NULL if there are too many cohorts */
    Cohort *cohorts;
    /* Deliveries are counted in cells, which are later added to their sets.  If there are few cohorts, each is a cell,
     * so that a delivery is counted only once.  Otherwise each set is one. */
    uint32_t cell_count;
    bool cells_are_cohorts;
    uint32_t counters; /* number of counters that the protocol has */
    DrawnSet *list;
    const Scenario *written; /* World.scenario is a copy of this one in which nodes(NAME) is a list of nodes */
} Sets;

/* Returns 0 if the scenario has no section [nodes]. */
static inline uint32_t sets_count(const World *world)
{
    return world->sets ? world->sets->count : 0;
}

/* Returns the scenario in which nodes(NAME) still names a set. */
static inline const Scenario *written_scenario(const World *world)
{
    return world->sets ? world->sets->written : world->scenario;
}

/* The next functions need sets_count() > 0. */
static inline const Cohort *cohort_of(const World *world, NodeId node)
{
    const Sets *sets = world->sets;
    return &sets->cohorts[sets->short_cohort_of ? sets->short_cohort_of[node] : sets->cohort_of[node]];
}

static inline bool set_has(const World *world, uint32_t set, NodeId node)
{
    return bit_get(world->sets->list[set].is_member, node);
}

static inline const Cohort *cohort_rest(const World *world, const Cohort *cohort)
{
    return cohort->rest ? &world->sets->cohorts[cohort->rest] : NULL;
}

/* Visits each set of a cohort, which may be NULL, as `in`->set. */
#define FOR_SETS_OF_COHORT(in, world, cohort) for (const Cohort *in = (cohort); in; in = cohort_rest(world, in))

/* The same for a node, also in a run without sets. */
#define FOR_SETS_OF(in, world, node) FOR_SETS_OF_COHORT(in, world, (world)->sets ? cohort_of(world, node) : NULL)

/* The same for a cell. */
#define FOR_SETS_OF_CELL(in, world, cell) \
    FOR_SETS_OF_COHORT(in, world, \
                       (world)->sets->cells_are_cohorts ? &(world)->sets->cohorts[cell] : &(Cohort){ .set = (cell) })

/* Returns the suffix of the metrics of a set, such as "nodes.upgraded". */
static inline const char *sets_part(const World *world, uint32_t set)
{
    return world->sets->list[set].part;
}

/* Returns the value that a set gives to a key of the node's access link; NULL if [network] decides. */
static inline const Distribution *node_own_law(const World *world, NodeId node, size_t field)
{
    return world->sets ? sets_link_value(world->scenario->sets, cohort_of(world, node)->sections, field) : NULL;
}

/* Draws the members, unless this is done for the present number of nodes.  The nodes must have their places.  Fails if
 * a key needs nodes of a set that has none. */
bool sets_draw(World *world, GError **error);

/* Returns Cohort.sections for each node; NULL without sets.  Free it.  Sets of places are empty as long as the
 * nodes have no places. */
uint64_t *sets_preview(const World *world);

/* Adds the nodes of nodes_resolve() to a bit set. */
void nodes_choose(const World *world, const Nodes *nodes, Random *random, uint64_t *is_member);

/* Adds the members of a set to a bit set, also before sets_draw().  NULL is `others`, which is empty if all sets are
 * tiers. */
void set_draw(const World *world, const NodeSet *set, uint64_t *is_member);

/* Adds the sources of all workloads to a bit set, as far as they do not depend on the tiers.  Returns whether a
 * workload takes them from `set`. */
bool sources_preview(const World *world, const NodeSet *set, uint64_t *is_source);

/* True if the name or the place of a node matches a pattern, or with `names_sites` its site. */
bool is_at_places(const World *world, char *const *patterns, bool names_sites, NodeId node);

/* named_sets.c: returns the nodes of a value that is still NODES_SET, ascending: place(…), or the end of a link.  Free
 * them. */
NodeId *named_set_nodes(const World *world, const Nodes *nodes, uint32_t *count);

/* named_sets.c: replaces World.scenario by a copy in which each nodes(NAME) is the list of these nodes. */
bool sets_substitute(World *world, GError **error);
