/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failure sets: trials of one scenario and seed that differ in which nodes crash, or which links are cut.
 *
 * A spot is a node or link that can fail.  A carrier is a node or link through which first copies passed. */
#pragma once
#include "analysis/worst/domain_units.h"
#include "experiment/trials.h"
#include "graph/cut_sets.h"
#include "scenario/plan.h"

enum { FAILURE_SET_CARRIERS = 16 };

/* What all failure sets of a search have in common. */
typedef struct {
    const Plan *plan;
    uint32_t variant, point;
    const Scenario *scenario; /* of this variant and point */
    uint64_t seed;
    SimTime at;          /* time of the failures */
    bool links;          /* links are cut; otherwise nodes crash */
    uint32_t size;       /* number of failures in a failure set */
    const char *domains; /* the value of --domains; NULL: single nodes crash */
    DomainUnits *units;  /* of that value; the spots are then their leaders */
    Trials *trials;
    RunBudget budget;   /* of each failure set */
    uint32_t too_large; /* number of the failure sets that have exceeded it */
} SearchSpace;

typedef struct {
    const GraphElement *spots; /* what fails, in ascending order */
    /* Another seed for the protocol, loss and jitter (Recording.protocol_seed); 0 in the search. */
    uint64_t protocol_seed;
    double ratio;   /* delivery_ratio; NaN if no node was expected to receive anything, or too large */
    double latency; /* latency_mean_ms; 0 if no node was reached */
    /* The nodes or links through which the most first copies passed in this run, the busiest first. */
    GraphElement carriers[FAILURE_SET_CARRIERS];
    uint32_t carrier_count;
} FailureSet;

/* Does the runs of `count` failure sets.  Each must have its `spots`. */
bool failure_sets_run(SearchSpace *target, FailureSet *list, uint32_t count, GError **error);

/* Does one run, and returns it with its overlay and deliveries.  `spots` is NULL for no added failures. */
RunResult *failure_set_record(const SearchSpace *target, const GraphElement *spots, GError **error);

/* Returns the nodes (NodeId) that crash, in ascending order; none if links are cut.  Free the array. */
GArray *failure_set_victims(const SearchSpace *target, const GraphElement *spots);

/* Returns the names of the domains that crash; NULL without domains.  Free them. */
char **failure_set_domains(const SearchSpace *target, const GraphElement *spots);

/* Returns the section [failure] that a failure set adds to the scenario.  Free it. */
char *failure_set_section(const SearchSpace *target, const GraphElement *spots);

/* Returns its lines as values for --set; NULL if another variant or sweep point refuses them.  Free them. */
char **failure_set_overrides(const SearchSpace *target, const GraphElement *spots);
