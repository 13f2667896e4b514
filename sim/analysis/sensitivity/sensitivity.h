/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the keys that decide the answer of a scenario, by one-factor-at-a-time sensitivity analysis.
 *
 * One run for each variation and variant screens them.  The most promising are tested with new seeds, in pairs with the
 * scenario as written, and only these are reported.  Decisions depend only on the values of the runs, so a resumed
 * search ends as an unbroken one.
 *
 * A variation is one change of one key, such as doubling it.  "As written" means without a variation. */
#pragma once
#include "analysis/sensitivity/sensitivity_runs.h"
#include "core/owner.h"
#include "report/document/document.h"
#include "report/goal/verdict.h"

/* The number of keys that are tested with new seeds: for the answer, and in addition for the latency.  Further keys are
 * tested only if their effect is striking. */
enum { SENSITIVITY_TESTED = 8, SENSITIVITY_LATENCY_TESTED = 4 };

typedef enum { ORDER_REVERSED, ORDER_ERASED, ORDER_KEPT } OrderChange;

/* Two variants whose first metric differs as written, and what a variation does to this difference. */
typedef struct {
    uint32_t lower, higher;
    OrderChange order;
    bool clear; /* shown also with the correction for all pairs; else it can only be reversed */
} Gap;

/* The mean of a metric in one variant; NaN if most runs have no value. */
typedef struct {
    uint32_t variant;
    Reading before, after;
    uint32_t runs, lacking; /* number of changed runs, and of those without a value */
} Shift;

typedef enum { SCREEN_NOTHING, SCREEN_PROPORTIONAL, SCREEN_PROMISING } Screening;

/* What a variation does. */
typedef struct {
    const Variation *variation;
    guint metric;     /* index in Sensitivity.metrics of the metric that moves most, */
    uint32_t variant; /* and in which variant */
    double size;      /* in units of the least effect that counts */
    bool may_reverse; /* it reverses an order in the first run */
    bool striking;    /* that, or a large change, exceeds the variation between seeds */
    bool doubtful;    /* in the first run, the change is within that variation */
    int sign;
    OrderChange order; /* the strongest of `gaps`; after the screening, only a suspicion */
    Screening verdict; /* of the test with new seeds */
    uint32_t seeds;    /* number of pairs of runs */
    GArray *gaps;      /* array of Gap: those that are reversed or erased */
    GArray *shifts;    /* array of Shift: first `variant`, then others that move or are in `gaps` */
} Effect;

typedef struct Sensitivity {
    const Plan *plan;
    const char *window; /* such as "worst 10 s"; set by sensitivity_judge() */
    uint32_t point;
    char **metrics; /* the metric of the answer; then delivery_ratio, if that is another one */
    char *next;     /* the next metric of the answer, which is not watched; or NULL */
    Variations *variations;
    const char *latency_metric; /* gets a second answer from the same screening runs; NULL: none */
    bool is_second;             /* this is such an answer */

    GArray *goals; /* array of Verdict, from sensitivity_judge(); the rows are those of the plan */

    /* sensitivity_search() sets these members. */
    Owner *owner;            /* of them, and of the arrays of all effects */
    Reading *present;        /* the first metric of each variant as written */
    guint tested;            /* the number of changes that were tested with new seeds */
    bool ranked;             /* at least two variants differ */
    bool has_bounds;         /* some run has only a lower bound of a time or delivery ratio */
    GArray *found;           /* array of Effect, the most important first */
    GPtrArray *tried;        /* array of const char *: the keys that were changed */
    GPtrArray *proportional; /* of these, written quantities that act at most in proportion */
    GPtrArray *untested;     /* and those that passed the screening, but were not among the most promising */
    GPtrArray *left_out;     /* array of const Variation *: those that only some variants allow, and one for each
                                 * key that could not be changed */
    GPtrArray *failed;       /* array of const Variation *: a run failed, or would have been too expensive */
    uint64_t runs;
    struct Sensitivity *latency; /* the second answer, or NULL */
} Sensitivity;

/* The least and the most runs that a search needs, and their estimated time on one core. */
typedef struct {
    guint keys;
    double runs[2], seconds[2];
} SensitivityCost;
SensitivityCost sensitivity_cost(const Sensitivity *sensitivity);

/* Judges the goals for each variant as written, by the own runs of the scenario. */
void sensitivity_judge(Sensitivity *sensitivity, Samples *samples);

/* Does the search.  Returns false and sets *error if a run of the unchanged scenario fails, or after Ctrl-C. */
bool sensitivity_search(const Experiment *experiment, Sensitivity *sensitivity, GError **error);

void sensitivity_clear(Sensitivity *sensitivity);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Sensitivity, sensitivity_clear)

static inline const VariedScenario *effect_varied(const Effect *effect)
{
    return &effect->variation->of[effect->variant];
}

/* ---- sensitivity_effect.c: the rules for one variation ---- */

/* Returns the Gaps between the variants as written.  NULL if runs are missing. */
GArray *effect_gaps(const Sensitivity *sensitivity, Runs *runs);

/* Judges effect->variation by its first runs, which must be done, and sets the other members up to `order`. */
Screening effect_screen(const Sensitivity *sensitivity, Runs *runs, const GArray *gaps, Effect *effect);

/* Tests a promising effect with new seeds, and sets its verdict.  Returns false if runs are missing; call it again when
 * they are done. */
bool effect_confirm(const Sensitivity *sensitivity, Runs *runs, const GArray *gaps, Effect *effect);

/* Sets sensitivity->present and the Shifts of all found effects from the same seeds, so that a variant has one value as
 * written.  Returns false if runs are missing. */
bool effect_measure(Sensitivity *sensitivity, Runs *runs);

/* ---- sensitivity_text.c ---- */

/* The answer, without its closing lines. */
Document *sensitivity_screen(const Sensitivity *sensitivity);
char *sensitivity_json(const Sensitivity *sensitivity);

/* Formats a value of a metric; "never" or "no value" for NaN.  Free the text. */
char *sensitivity_value(const char *metric, Reading reading);
