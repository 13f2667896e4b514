/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Searches the variants and sweep points for the cheapest setting that meets the [expect] sections.
 *
 * Every setting gets a few runs.  After that only the cheapest settings that can still win get more, until their
 * confidence intervals lie on one side of each goal.  The winner must meet the goals again in many replications that
 * the search has not seen, because a few dozen runs can lack a rare failure that no interval allows for.
 * Decisions depend only on the values of the runs, so a resumed search ends as an unbroken one.
 * A goal on a metric that counts only some cases also needs enough of the cases (report/goal/condition.h).
 *
 * A setting is a variant at a sweep point.  Cases are the events that a metric could cover; for example, the latency
 * covers only the successful ones of all expected deliveries. */
#pragma once
#include "analysis/goal.h"
#include "experiment/experiment.h"
#include "report/document/document.h"
#include "report/stored/sweep.h"

/* A confirmation has at least these runs, unless replications-max or this budget of events allows only fewer. */
enum { CONFIRMING_RUNS = 400, CONFIRMING_MILLION_EVENTS = 200 };

typedef enum {
    CANDIDATE_OPEN,  /* needs more runs, or is too expensive to be worth them */
    CANDIDATE_MEETS, /* its runs prove each goal */
    CANDIDATE_MISSES,
    CANDIDATE_CLOSE,        /* too close to a goal to decide within replications-max */
    CANDIDATE_WITHOUT_GOAL, /* no [expect] section applies to it */
    CANDIDATE_OVERLOADED,   /* it cannot win because of an overload that no goal allows */
    CANDIDATE_UNPROVEN,     /* its means meet the goals, but one is a lower bound, or a ratio needs more runs */
} CandidateState;

typedef struct {
    uint32_t variant, point;
    RowId row;    /* in Tuning.samples */
    bool has_row; /* false if it has no finished run */
    CandidateState state;
    uint32_t runs;             /* its replications 0 to runs - 1 are judged, counted from first-replication */
    uint32_t unseen;           /* the replications from this one on confirm it; 0: it is not being confirmed */
    uint32_t most;             /* the largest number of runs for its search, or for its confirmation */
    bool has_budget;           /* the budget of events has lowered that number */
    bool is_exact;             /* every seed gives the same values for its goals, so it needs no confirmation */
    Estimate cost;             /* as `run` shows it: a cost per delivery is pooled */
    Estimate mean_cost;        /* the mean over the runs */
    bool cost_is_bound;        /* it has a flaw FOR_COST */
    const Expect *goal;        /* the goal that it misses; else one that is undecided; else its first; may be NULL */
    Estimate value;            /* its value for that goal, in all its runs */
    GoalCondition in_all_runs; /* for that goal; it has the share in time, if `goal` limits a percentile */
    Estimate cases;            /* the share of the cases that the metric of `goal` counts, if that is what decides;
                                 * else its count is 0 */
    Verdict verdict;           /* of `goal` or `cases`, in the runs that decide */
    bool unprovable;           /* not even replications-max runs without a miss could prove one of its goals */
    bool overloaded;           /* by the rule of report/judge/overload.h, whatever its state */
    bool few_crashes;          /* it is not proven, because too few runs have sampled a crash */
    const char *absence;       /* why no run has a delivery to count (report/stored/absence.h); else NULL */
    bool has_exact_goal;       /* one of exactly 0 or 100 % */
    bool needs_bound;          /* the value for such a goal may depend on chance */
    const Expect *cut_goal;    /* an upper limit whose metric is only a lower bound; else NULL */
} Candidate;

typedef struct {
    const Plan *plan;
    const char *metric;  /* the cost: a metric or a swept key */
    bool of_key;         /* it is a swept key; its values are in the units of core/units.h */
    Candidate *settings; /* the cheapest first */
    uint32_t count;
    const Candidate *best;     /* unproven only if none is proven; NULL: no setting meets the goals */
    const Candidate *second;   /* the next cheapest that meets them; may be NULL */
    const Candidate *unproven; /* the cheapest such setting, unless a cheaper one is proven; may be NULL */
    double best_at;            /* the cost of `best`; for a key, in the unit of its axis in a figure */
    bool allows_overload;      /* no setting met the goals without overload, so overloaded ones could win */
    bool allows_bounds;        /* the same for settings whose cost is only a lower bound */
    uint64_t runs;
    Samples *samples;
} Tuning;

/* Does the search.  `plan` is experiment->plan; its number of replications is changed.  Returns false and sets *error
 * if there is no goal, if `metric` is unknown, if a run fails, or after Ctrl-C. */
bool tuning_search(const Experiment *experiment, Plan *plan, const char *metric, Tuning *out, GError **error);

/* Returns the swept key that is the cost, and its value in a setting.  They need `of_key` and `samples`. */
const SweepKey *tuning_key(const Tuning *tuning);
const SweepValue *tuning_key_value(const Tuning *tuning, const Candidate *setting);

/* True if a setting may meet the goals, but its cost is only a lower bound. */
bool tuning_cost_is_open(const Candidate *setting);

/* Returns the first such setting up to the best one, which is then not proven to be the cheapest; else NULL. */
const Candidate *tuning_open_cost(const Tuning *tuning);

void tuning_clear(Tuning *tuning);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Tuning, tuning_clear)

/* Returns a text such as "delivery ratio ≥ 99 %".  Free it. */
char *tuning_goal_text(const Expect *goal);

/* Returns false and sets *error if the value of --minimize is no metric and no swept key, or measures the machine. */
bool tuning_check_cost(const Plan *plan, const char *metric, GError **error);

/* Stores what `banyan plot` needs to draw the result.  The key `tune` of the table `meta` gets six lines: the metrics
 * of cost and benefit, the goal and its upper end, and the cost and name of the best setting.  Unknown ones are "".
 * The keys `tune_variant` and `tune_point` identify that setting as in the table `run`. */
bool tuning_store(const Tuning *tuning, const char *directory, GError **error);

/* The answer, without its closing lines.  It needs `samples`. */
Document *tuning_screen(const Tuning *tuning);
char *tuning_json(const Tuning *tuning);
