/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compares variants with a base variant: how much they differ, whether the difference is significant, and where one
 * variant overtakes another. */
#pragma once
#include "report/judge/baseline.h"
#include "report/judge/cell.h"
#include "report/judge/decision.h"
#include "report/format/table.h"

enum { MIN_CONSTANT_PAIRS = 5 }; /* so many equal differences are significant */

/* Returns a Finding for each metric in `chosen` (guint) and each row outside the baseline.  Free the array. */
GArray *comparison_list(DifferenceKind kind, const Samples *samples, Baseline baseline, const GArray *chosen);

/* The comparison of two variants by one metric at one sweep point. */
typedef struct {
    const char *metric;
    const char *variant, *against;
    Paired paired;              /* difference: `variant` - `against` */
    Estimate base;              /* the value of `against` */
    Estimate other;             /* the value of `variant` */
    double p;                   /* p-value, adjusted for multiple comparisons; NaN: unknown */
    RowPair rows;
    bool exact;                 /* nothing is random in either variant, so there is nothing to test */
    bool is_void;               /* the difference has no value, because a cell has a flaw FOR_EXPORT */
    Paired of_bounds;           /* if it is void: `paired` of the lower bounds, with the adjusted p-value */
    Decision decision;          /* only from decided_findings() */
} Finding;

typedef enum {
    FINDING_DIFFERENT,          /* the difference is significant */
    FINDING_UNCLEAR,            /* the difference is not significant */
    FINDING_EQUAL,              /* both variants have equal values in every replication */
    FINDING_UNKNOWN,            /* fewer than two pairs of runs */
} FindingKind;

/* Compares two rows.  The p-value is not adjusted yet. */
Finding finding_of_rows(DifferenceKind kind, const Samples *samples, RowPair rows, guint metric);

/* True if every seed gives this value.  Even if all runs are equal, the members of a node set can be random. */
bool value_is_deterministic(const Samples *samples, RowId row, const char *metric);

/* True for a time if the runs of a row may lack the move of a client to another server.  Then no test is valid. */
bool comparison_may_lack_move(const Samples *samples, RowPair rows, const char *metric);

/* Tests any difference of two rows in the same way.  The finding lacks their values. */
Finding finding_of_difference(const Samples *samples, RowPair rows, const char *metric, Paired paired);

/* Corrects the p-values of `count` findings for multiple comparisons (Holm's method).  Ignores NaN. */
void findings_correct(Finding *findings, guint count);

/* The same for the findings of baseline_pairings().  A pair that repeats another counts once. */
void findings_correct_pairs(Finding *findings, const Pairing *pairings, guint count);

/* Compares all rows with the baseline by one metric, and corrects the p-values with Holm's method.  The index in the
 * result is variant × number of points + point.  Free the array. */
Finding *baseline_findings(DifferenceKind kind, const Samples *samples, Baseline baseline, guint metric);

FindingKind finding_kind(const Finding *finding);

/* True if the rows differ: exactly, or significantly by `p`. */
bool finding_is_significant(const Finding *finding);

/* The same without Holm's correction, which is what the interval shows. */
bool finding_excludes_zero(const Finding *finding);

/* Returns "yes", "no", "equal" or "unknown": whether the difference is significant. */
const char *finding_significance(const Finding *finding);

/* ---- crossovers: the settings of a sweep at which one variant overtakes another (crossover.c) ----
 *
 * A crossover lies between two neighboring sweep points: one variant has the higher value at the first point, and
 * the other variant at the second point.  If the variants are equal at points in between, it lies at these. */

typedef struct {
    guint before, after;        /* indices of the two sweep points; the same for a single tie */
    bool certain;               /* the difference is significant on both sides */
} Crossover;

/* Finds all crossovers between points that only differ in the last key of the sweep, in the order of the sweep.
 * `findings` are the decided ones of one variant.  Returns a GArray of Crossover; free it with g_array_unref(). */
GArray *crossover_find(const Samples *samples, const Finding *findings);

/* Says where the crossover is: "between nodes = 10 and 20", or "at nodes = 7".  Free the text. */
char *crossover_text(const Samples *samples, const Crossover *crossover);
