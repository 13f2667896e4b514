/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The confidence interval of a delivery ratio.  `run`, figures, `tune` and `choose` all use it.
 *
 * The problem.  Each run is one observation, and Wilson's interval uses the variance between the runs.  But misses are
 * correlated: a crashed relay disconnects its whole subtree.  If such an event is rare, ten runs may all lack it, and
 * their variance is then far too small, or 0.
 *
 * The method.  The missed share is treated as a weighted sum of Poisson counts, and gets the gamma interval of M. P. Fay
 * and E. J. Feuer (Statistics in Medicine 16, 1997).  Its upper limit assumes one more event of the largest weight than
 * was observed.  We call this the unseen event.  With n runs, whose missed shares have the mean m and the variance v,
 * and an unseen event that costs the share c of one run, that limit is the 97.5 % quantile of the gamma distribution with
 *
 *     mean = m + c/n        variance = v/n + (c/n)^2
 *
 * Some rare failures can be predicted from the overlay, such as the crash of a child of the source.  If all runs
 * together expect fewer than FEWEST_EVENTS of them, their mean loss is added to the limit.  The result is never narrower
 * than Wilson's interval.
 *
 * An example.  A ternary tree has a source and 39 receivers, which crash with a small probability.  Ten runs have no
 * miss, so m = v = 0.  Three relays have 12 descendants, and nine have 3, which is 5.25 on average.  The unseen event
 * costs a relay and these descendants: c = 6.25 / 39 = 0.16.  The gamma distribution is then exponential with the mean
 * 0.016, and its quantile is 3.69 * 0.016 = 0.059.  So the interval is 94.1 to 100 %.  If nothing can fail, the event is
 * one of the 780 deliveries of 20 publications, and the interval is 99.95 to 100 %.
 *
 * A run records how many nodes one failure can cost: a relay, a domain or a site (world/observe/risk.c).  Other shares,
 * such as that of the calls, have no such record.  Their event is a whole run if a failure may hit a relay.
 *
 * This directory takes only numbers.  report/exposure/ finds c, from the scenario and the stored values, so it also serves
 * earlier results.
 *
 *     exposure/limits.c                Did the runs come near a deadline, a hop limit, a capacity or their end?
 *     exposure/chance.c                What does the scenario draw at random, and which hazards can a draw meet?
 *     exposure/forwarding.c            Can the random choices of the protocol stop a publication beside its source?
 *     interval/risks.c                 How frequent and how costly are the rare failures?
 *     exposure/exposure.c              Collects these answers in an Exposure.
 *     interval/delivery_interval.c     Turns the Exposure into c, and computes the interval.
 *     stored/interruption_interval.c   Widens the interval of the interruption to match.
 *     stored/validity.c                Keeps the Exposure of each row, and finds rows with too few runs.
 *
 * docs/details/statistics.md lists the sizes of the unseen event, and the cases in which the interval is too narrow. */
#pragma once
#include "report/interval/risks.h"

#define RARELY_STOPPED 1e-4 /* a smaller share of publications that stop beside their source is ignored */

/* The random choices with which a node passes a publication on; the later ones are more fragile. */
typedef enum {
    FORWARDING_CERTAIN, /* it makes none, or repeats them without end */
    FORWARDING_TO_SOME, /* it draws its receivers, so a publication stops if its copies are lost or reach dead nodes */
    FORWARDING_BY_CHANCE, /* it sends to all neighbors or to none */
    FORWARDING_TO_FEW,    /* a publication depends on the draws of so few nodes that it can stop in any network */
} Forwarding;

/* What the unseen event can cost in the runs of one setting. */
typedef struct Exposure {
    Risks risks;
    double receivers;          /* mean number per publication */
    double cut_off_deliveries; /* missed per run by receivers that are cut off, if the source shares their risk */
    Forwarding forwarding;
    bool has_failures;
    bool has_fixed_failures;  /* they hit the same paths in every run, and nothing else can cut a receiver off */
    bool has_random_damage;   /* a failure or a loss is drawn at random, or may cut off a site */
    bool has_random_set;      /* a node set is drawn at random, but only its own metrics depend on it */
    bool repairs;             /* the nodes replace failed paths, so the first paths may differ between the runs */
    bool draw_decides_run;    /* a single random draw may harm a receiver for a whole run */
    bool may_hit_relay;       /* chance decides whether a failure hits a node that many deliveries or calls need */
    bool may_delay_many;      /* chance decides whether it delays many receivers, or a relay that no copy overtakes */
    bool may_lack_move;       /* a rare timeout moves a client to another server, whose times the runs may not show */
    bool is_sampled;          /* all random damage recurs within a run, or is repaired, so the runs show its cost */
    bool shows_recovery;      /* for a share in time: that cost is a delay, so it shows even if no arrival is late */
    bool may_have_bottleneck; /* a few links may be all that joins two parts of the overlay */
    bool loses_all;           /* the network has a loss of 100 %, and no link has its own */
    bool is_deterministic;    /* every seed gives the same deliveries */
} Exposure;
