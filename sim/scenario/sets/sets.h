/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sections [nodes NAME]: sets of nodes with their own keys of the protocol and of the access link.
 *
 * A combination of sets is a mask with one bit per section, in the order of the file.  If a node is in several sets,
 * the key of the later section wins.  With each(…), the results have the parts of a section in its place.  A part has
 * no keys and no bit. */
#pragma once
#include "scenario/scenario.h"

enum { SETS_MOST = 63 }; /* a run needs one more bit, for the nodes in no set */
enum { PARTS_MOST = 1000 };
#define SET_OTHERS "others" /* the name of the nodes in no set, apart from the tiers */

/* Every run with sets of nodes has this metric, also if no node is left for it.  No other run has it. */
#define METRIC_OF_RUNS_WITH_SETS "deliveries[nodes." SET_OTHERS "]"
#define SET_SIZE_UNKNOWN UINT32_MAX

typedef enum { TIER_NONE, TIER_CORE, TIER_CLIENTS } Tier;

typedef struct {
    const char *name;
    Tier tier; /* TIER_NONE: a section selects the members; otherwise see tiers.h */
    Nodes members;
    uint32_t size;    /* the result of nodes_count() for all nodes of the scenario */
    int spare;        /* 1: a random draw takes the sources last */
    bool heaviest;    /* true if the share or count in `members` takes the nodes with the largest weights */
    char **places;    /* the members are the nodes at these places; NULL: `members` selects them */
    bool names_sites; /* true if `places` can be sites; the numbers among them are only sites */
    const char *site; /* of a part: in a run, its members are the nodes of the site with this name; or NULL */
    bool is_divided;  /* true for a section with each(…); `members` are those of all its parts */
    uint32_t first_part, part_count; /* its parts in NodeSets.parts */
    NetworkSettings network;         /* only the keys in `network_keys` are filled */
    GArray *network_keys;            /* array of Param, with PARAM_END after the last */
} NodeSet;

/* The configuration of the protocol for some of the nodes. */
typedef struct {
    uint64_t sets; /* the sets from which it has a key */
    Part part;
    double share; /* of all nodes; an estimate */
} ProtocolProfile;

typedef struct NodeSets {
    NodeSet list[SETS_MOST];
    uint32_t count;
    bool too_many;  /* true if the file has more than SETS_MOST */
    NodeSet *parts; /* of all sections */
    uint32_t part_count;
    GArray *givers;            /* array of uint64_t: for each key of the protocol, the sets that have it */
    ProtocolProfile *profiles; /* all that a node can have, sorted by `sets` */
    guint profile_count;
} NodeSets;

void node_sets_free(NodeSets *sets);

/* Returns the index of the section with this name; sets->count for SET_OTHERS, more for a part, and -1 for none. */
int node_set_index(const NodeSets *sets, const char *name);

/* Returns the section or part with this name; NULL if there is none, as for SET_OTHERS.  `sets` may be NULL. */
const NodeSet *node_set_named(const NodeSets *sets, const char *name);

/* True if the results have a set of this name, and nodes(NAME) can select it. */
bool node_set_exists(const NodeSets *sets, const char *name);

/* Returns the end of an error about an unknown set, such as "; did you mean 'a'?".  Free it. */
char *node_set_hint(const NodeSets *sets, const char *name);

bool node_set_is_drawn(const NodeSet *set);

/* Returns the number of these nodes among `total`; SET_SIZE_UNKNOWN if only a run can tell. */
uint32_t nodes_count(const Nodes *nodes, uint32_t total);

/* Adds a node that is larger than those of the list.  A new list is all zeros. */
void nodes_append(Nodes *list, NodeId node);

/* Returns the names of the nodes in the overlay's file, and sets *count to their number; NULL if there are none. */
char *const *scenario_node_names(const Scenario *scenario, uint32_t *count);

/* ---- the protocol (profiles.c) ---- */

/* Returns the index of the profile of a node that is in these sets. */
guint profile_index(const NodeSets *sets, uint64_t in);

/* Returns configuration number i of those that the nodes of a scenario can have, also without sets; NULL after the
 * last.  Number 0 is Scenario.protocol. */
const Part *scenario_protocol_part(const Scenario *scenario, guint i);

/* Returns the index of the set from which configuration number i has a key of the protocol; -1: from no set. */
int scenario_set_of_key(const Scenario *scenario, guint i, const Param *param);

/* Estimates the share of the nodes that have configuration number i. */
double scenario_protocol_share(const Scenario *scenario, guint i);

/* ---- the access link (links.c); `field` is an offset in NetworkSettings ---- */

#define LINK_FIELD(name) offsetof(NetworkSettings, name)

/* Returns the value that the last of these sets with this key gives; NULL if none has the key. */
const void *sets_link_value(const NodeSets *sets, uint64_t in, size_t field);

/* Returns number i of the values that the nodes of a scenario can have, also without sets; NULL after the last. */
const void *scenario_link_value(const Scenario *scenario, size_t field, guint i);

/* True if some node can have a value other than 0 or unlimited. */
bool scenario_link_is_set(const Scenario *scenario, size_t field);
