/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `sites` of [network]: which nodes share an uplink and a downlink. */
#pragma once
#include "scenario/sets/sets.h"

typedef enum { SITES_BLOCKS, SITES_PLACES, SITES_SETS, SITES_COLUMN } SitesKind;

typedef struct SiteLayout {
    SitesKind kind;
    uint32_t count;               /* number of blocks, node sets or values in the column */
    uint32_t sets[SETS_MOST + 1]; /* SITES_SETS: the result of node_set_index() for each site */
    bool placed;                  /* true if `placement` places sites; false if each node has its own place */
} SiteLayout;

static inline bool scenario_has_sites(const Scenario *scenario)
{
    return scenario->sites != NULL;
}

/* True if some site can have a limited uplink or downlink. */
bool scenario_limits_sites(const Scenario *scenario);

/* Returns the number of nodes or sites that `placement` assigns to places; 0 if only a run can tell. */
uint32_t scenario_placed_count(const Scenario *scenario);

/* Divides the nodes into consecutive blocks of nearly equal size, as the failure `correlated` does.  Returns the number
 * of blocks, which is at most that of the nodes. */
uint32_t blocks_assign(uint32_t blocks, uint32_t nodes, uint32_t *block_of);

/* The nodes of one run, and their sites. */
typedef struct {
    uint32_t nodes;
    const uint64_t *sets_of; /* for each node: one bit per node set; NULL without node sets */
    const uint32_t *place;   /* for each node; only SITES_PLACES needs it */
    uint32_t *site_of;       /* result of sites_assign(); the caller provides one element per node */
    uint32_t count;          /* result of sites_assign() */
} SiteAssignment;

/* Sites are numbered in the order of their blocks, places or node sets.  The nodes outside these sets follow, each as
 * a site of its own.  Fails if two of the sets overlap. */
bool sites_assign(const Scenario *scenario, SiteAssignment *assignment, GError **error);

/* Returns each site's value of "site-upload" or "site-download"; NULL stands for unlimited.  Free the array.  Fails if
 * the nodes of a site disagree. */
const Distribution **site_bandwidths(const Scenario *scenario, const SiteAssignment *assignment, const char *key,
                                     GError **error);

/* Returns SiteAssignment.sets_of for the sets that concern sites; NULL if only a run knows their members.  Free it. */
uint64_t *sites_listed_sets(const Scenario *scenario);

/* Returns the name of a site, or else its number; free it.  Only SITES_PLACES needs its place. */
char *site_name_new(const Scenario *scenario, uint32_t site, uint32_t place);
