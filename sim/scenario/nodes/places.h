/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a scenario knows about the places and sites of its nodes before a run. */
#pragma once
#include "core/pattern.h"
#include "scenario/sets/sets.h"

/* With more nodes, no check lists them.  It must stay quick at every sweep point, and runs before memory is estimated. */
enum { FIXED_NODES_MOST = 1 << 20 };

/* Returns 0 if the network has no places. */
uint32_t network_place_count(const Scenario *scenario);

/* Returns NULL if the place has no name. */
const char *network_place_name(const Scenario *scenario, uint32_t place);

/* Returns the name of each place of a network that has places; for one without a name, its number.  Free the array. */
GPtrArray *network_place_names(const Scenario *scenario);

/* True if the name of some place matches one of the patterns. */
bool network_has_place(const Scenario *scenario, const char *const *patterns);

/* True if place(NAME) can mean a place of the network.  Without a node table, the names of nodes hide these. */
bool scenario_selects_places(const Scenario *scenario);

/* Returns the distinct names that place(NAME) can mean: those of the sites in the node table, of places and of nodes.
 * Free the array, but not the names. */
GPtrArray *scenario_place_names(const Scenario *scenario);

/* True if a pattern matches the name, place or site of a node; each may be NULL.  If there is a site, numbers
 * match only the site. */
bool labels_match(const char *const *patterns, const char *name, const char *place, const char *site);

/* In a failure, place(…) is a set without a section: NODES_SET, with the whole selector as its name. */
bool nodes_are_places(const Nodes *nodes);

/* If `text` is place(…), returns the text that nodes_parse() reads as such a set; else NULL.  Free it. */
char *places_as_set(const char *text);

/* Returns the patterns of such a set, which also match sites; NULL for other nodes.  Free them. */
char **nodes_place_patterns(const Scenario *scenario, const Nodes *nodes);

/* Splits the arguments of place(…) into patterns.  Free them. */
char **place_patterns(const Scenario *scenario, const char *arguments);

/* Estimates the share of the nodes that match, in a scenario with a node table.  Needs no Scenario.sites. */
double table_share_at_places(const Scenario *scenario, const char *const *patterns);

/* The places and sites that are the same in all runs.  All members are owned. */
typedef struct {
    uint32_t nodes;        /* those that a run keeps */
    uint32_t *place_of;    /* NULL if there are no places, or if only a run can tell */
    uint32_t *site_of;     /* likewise */
    GPtrArray *site_names; /* NULL without `site_of` */
} FixedLayout;

FixedLayout fixed_layout(const Scenario *scenario);
void fixed_layout_clear(FixedLayout *layout);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(FixedLayout, fixed_layout_clear)

/* Returns the nodes (NodeId) whose name, place or site matches one of the patterns; NULL if only a run can tell.  Free
 * the array.  SITES_FIRST: if a site matches, names and places do not count. */
typedef enum { SITES_IGNORED, SITES_TOO, SITES_FIRST } SiteMatching;
GArray *nodes_at_places(const Scenario *scenario, const char *const *patterns, SiteMatching sites);

/* The same for any selector, and for the members of a set, in ascending order.  Also NULL if they are very many. */
GArray *nodes_fixed(const Scenario *scenario, const Nodes *nodes);
GArray *set_fixed_members(const Scenario *scenario, const NodeSet *set);
