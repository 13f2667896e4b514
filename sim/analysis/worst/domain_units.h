/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failure domains as the spots of a search.  The first node of a domain that can crash is its leader, and stands for
 * all its nodes that can. */
#pragma once
#include "core/owner.h"
#include "graph/graph.h"
#include "scenario/nodes/domains.h"
#include "scenario/plan.h"
#include "world/result.h"

typedef struct {
    Domains *domains;
    uint32_t nodes;
    NodeId *leader; /* for each node; itself if it cannot crash */
} DomainUnits;

/* Assigns the nodes of the recorded run `plain` for a value of the key `domains`.  Returns NULL and sets *error if the
 * scenario refuses the value. */
DomainUnits *domain_units_new(const Plan *plan, uint32_t variant, uint32_t point, const char *value,
                              const RunResult *plain, const bool *can_crash, Owner *owner, GError **error);

/* Returns the graph with leaders in place of their nodes, and frees the original, which may be NULL. */
Graph *domain_units_contract(const DomainUnits *units, Graph *graph);
