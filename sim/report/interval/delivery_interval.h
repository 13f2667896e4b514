/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The confidence interval of a delivery ratio, for `run`, figures, `tune` and `choose` (docs/statistics.md).
 *
 * Misses are not independent: a node that is cut off misses all publications, and a relay takes its subtree along.  So
 * the interval allows for one more costly event than the runs have shown.  The method is the gamma interval of M. P.
 * Fay and E. J. Feuer, Statistics in Medicine 16, 1997. */
#pragma once
#include "experiment/statistics.h"
#include "world/result.h"

/* Means of the table `risk` (world/observe/risk.h) over the runs of a setting. */
typedef struct {
    double runs, trees; /* numbers of the runs with loss or crashes, and of those among them without redundant paths */
    double second, third; /* trees: the mean second and third moments of the share of deliveries lost */
    double cut_off;       /* meshes: the probability that all copies from the source are lost */
    double cuts;          /* the expected number of such events per run */
    double tries;         /* the chances of such an event per run */
    double rows, shapes;  /* numbers of all rows, and of those with `behind` */
    double behind;
    double source_loss;  /* the mean loss by failures that may hit a source, */
    bool source_was_hit; /* which counts only if no run has shown it */
} Risks;

enum { FEWEST_EVENTS = 4 }; /* runs that can expect fewer costly failures may well have none */

void risks_add(Risks *risks, const RiskRow *row);

static inline bool risks_see_tree(const Risks *risks)
{
    return 2 * risks->trees > risks->runs;
}

/* The random choices with which a node passes a publication on; the later ones are more fragile. */
typedef enum {
    FORWARDING_CERTAIN, /* it makes none, or repeats them without end */
    FORWARDING_TO_SOME, /* it draws its receivers, so a publication stops if its copies are lost or reach dead nodes */
    FORWARDING_BY_CHANCE, /* it sends to all neighbors or to none */
    FORWARDING_TO_FEW,    /* a publication depends on the draws of so few nodes that it can stop in any network */
} Forwarding;

/* What one unseen event can cost in the runs of a setting. */
typedef struct Exposure {
    Risks risks;
    double receivers;          /* mean number per publication */
    double cut_off_deliveries; /* missed per run by receivers that are cut off, if the source shares their risk */
    Forwarding forwarding;
    bool has_failures;
    bool has_fixed_failures;  /* they hit the same paths in every run, and nothing else can cut a receiver off */
    bool repairs;             /* the nodes replace failed paths, so the first paths may differ between the runs */
    bool draw_decides_run;    /* nothing shows that one random draw cannot decide a whole run */
    bool is_sampled;          /* all chance recurs within a run, or is repaired, so the runs show what it costs */
    bool may_have_bottleneck; /* a few links may be all that joins two parts of the overlay */
    bool loses_all;           /* the network has a loss of 100 %, and no link has its own */
    bool is_deterministic;    /* no run has used a random number */
} Exposure;

/* True for the metrics that get this interval. */
bool is_delivery_ratio(const char *metric);

/* Returns the loss of the ratio from a source that is cut off in a mesh; 0 if a run has shown this.  Sets *events to
 * the expected number of such events per run. */
double delivery_isolation_loss(const Estimate *ratio, double deliveries, const Exposure *exposure, double *events);

/* Widens the usual interval of a mean or pooled ratio.  `deliveries` is the number that all runs together expect. */
Estimate delivery_interval(Estimate usual, double deliveries, const Exposure *exposure, double confidence);

/* Returns the number of runs with which the 95 % interval would stay above `goal`, if their mean and variance were
 * those of `ratio`; infinity if no number suffices. */
double delivery_runs_needed(const Estimate *ratio, double deliveries, const Exposure *exposure, double goal);

/* Returns, for example, "18 runs support 99.18 %; 99.99 % needs at least 1,273 runs".  Free it. */
char *delivery_support_text(const Estimate *ratio, double goal, double runs_needed);
