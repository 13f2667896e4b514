/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The failure domains that the key `domains` of a [failure] section defines.  Both the check of a scenario and each run
 * assign them. */
#pragma once
#include "failure/domains.h"
#include "scenario/scenario.h"

/* All members are owned. */
typedef struct Domains {
    uint32_t count;
    uint32_t nodes;    /* with disconnected = largest, fewer than the scenario has */
    uint32_t *of_node; /* the number of each node's domain; a domain can be empty */
    char *noun;        /* such as "rack" */
    GPtrArray *labels; /* such as "rack west-r0" or "site 1"; NULL for blocks */
} Domains;

/* The sites of a run, or of all runs. */
typedef struct {
    const uint32_t *of_node;
    const GPtrArray *names;
} DomainSites;

/* Returns the value of the key; NULL if it is off, or if the kind lacks it.  A plug-in's key of that name is its own. */
const char *failure_domains_text(const Part *failure);

/* Assigns the nodes for a value of the key that has passed the check.  Only the value `sites` needs `sites`.  Domains of
 * a column are numbered in the order of their first nodes. */
Domains *domains_new(const Scenario *scenario, const char *text, uint32_t nodes, DomainSites sites);

/* The domains of a section, if they are the same in all runs; NULL if they are not, if it has none, or with
 * more than FIXED_NODES_MOST nodes. */
Domains *domains_fixed(const Scenario *scenario, const Part *failure);

/* The same for a recorded run.  `sites` has an element for each of its nodes: the name of its site, or NULL. */
Domains *domains_of_recorded(const Scenario *scenario, const char *text, const GPtrArray *sites);

void domains_free(Domains *domains);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Domains, domains_free)

/* Returns a name such as "rack west-r0".  Free it. */
char *domain_label(const Domains *domains, uint32_t domain);
