/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Predicts rare failures from the table `risk`, for which each run examines the paths of its last publication.
 *
 * In a tree, let s be the share of the nodes behind a node, and p the probability that this node fails.  `second` is
 * the sum of p s^2 over all nodes, and `third` the sum of p s^3.  Equal failures with the same two moments would occur
 * second^3 / third^2 times per run, and would lower the mean delivery ratio by second^2 / third.
 *
 * In a mesh, the rare failure is that all copies of the source are lost, or reach crashed nodes. */
#pragma once
#include "experiment/statistics.h"
#include "world/result.h"

/* The means of that table (world/observe/risk.h) over the runs of a setting. */
typedef struct {
    double runs, trees;   /* numbers of the runs with loss or crashes, and of those among them that count as trees */
    double second, third; /* trees: see above */
    double cut_off;       /* meshes: the probability that all copies from the source fail */
    double tries;         /* the trials per run that have this probability */
    double cuts;          /* the product of both */
    double rows, shapes;  /* numbers of all rows, and of those with `behind` */
    double behind;        /* the mean number of nodes behind a relay of a tree, or behind a cut vertex of a mesh */
    double source_loss;   /* the mean loss by failures that may hit a source, */
    bool source_was_hit;  /* which counts only if no run has shown it */
} Risks;

typedef struct {
    double rate; /* the expected number per run */
    double loss; /* the share of all deliveries that they cost on average */
} RareFailure;

enum { FEWEST_EVENTS = 4 }; /* runs that expect fewer events may well have none */

void risks_add(Risks *risks, const RiskRow *row);
RareFailure risks_rare_failure(const Risks *risks);

static inline bool risks_see_tree(const Risks *risks)
{
    return 2 * risks->trees > risks->runs;
}

/* Returns the loss of a failure that so many runs may well lack; else 0. */
static inline double unsampled_loss(RareFailure failure, double runs)
{
    return runs * failure.rate < FEWEST_EVENTS ? failure.loss : 0;
}

/* Returns the replications that would sample a failure; 0 if the runs of the delivery ratio `reached` are enough. */
double runs_to_sample(RareFailure failure, const Estimate *reached);

/* True if a loss is below 0.1 points, or small relative to the interval of `reached`. */
bool loss_is_negligible(double loss, const Estimate *reached);

/* Returns by how much the rare failures lower `reached`. */
double risks_possible_loss(const Risks *risks, const Estimate *reached);

/* Like runs_to_sample(), for the rare failure of the risks, unless that is negligible. */
double risks_runs_needed(const Risks *risks, const Estimate *reached);
