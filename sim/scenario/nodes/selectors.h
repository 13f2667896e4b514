/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says which nodes the selectors of a scenario match, in lines such as "nodes edges: e1, e2, e3 and 3 more". */
#pragma once
#include "scenario/plan.h"
#include "scenario/sets/sets.h"

typedef enum { SELECTORS_ALL, SELECTORS_SITES_OF_NAMED_NODES } SelectorChoice;

/* Returns printable lines for the first sweep point.  One that is not true of all variants names its own.  Free the
 * array. */
GPtrArray *plan_selector_lines(const Plan *plan, SelectorChoice choice);

/* Names the first few nodes, and counts the others.  Free the text. */
char *node_list_text(const Scenario *scenario, const NodeId *nodes, uint32_t count);

/* The nodes that a selector by place matches. */
typedef struct {
    const char *key; /* NULL if the section selects no nodes by place */
    char *text;      /* describes the nodes; free it */
    bool is_empty;   /* in all runs */
} PlaceMatch;

PlaceMatch match_of_set(const Scenario *scenario, const NodeSet *set);
PlaceMatch match_of_failure(const Scenario *scenario, const Part *failure);
