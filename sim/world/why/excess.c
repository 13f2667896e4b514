/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells the harm of a suspect from chance.  Removing it also changes the random choices of a protocol, which then misses
 * other deliveries.  McNemar's test compares the two runs.  A small difference counts only if a dropped
 * message explains it, or if pairs of runs with new seeds confirm it (a sign test).
 *
 * For example, a failure may add 60 misses and remove 40 by chance.  The test demands a difference above
 * 2 sqrt(added + removed), here 20.  If none is removed, one can suffice.  Below twice that bound, it is small. */
#include <math.h>

#include "world/why/late.h"

/* In standard deviations.  Chance exceeds the first in 2 % of the comparisons, or more if misses come in clusters. */
enum { Z_POSSIBLE = 2, Z_CERTAIN = 4 };

/* Of PAIRS_MOST pairs, PAIRS_WORSE must confirm the harm, and none may contradict it.  PAIRS_EQUAL suffice if they repeat
 * both counts exactly. */
enum { PAIRS_MOST = 8, PAIRS_WORSE = 6, PAIRS_EQUAL = 2 };

#define NEGLIGIBLE 0.02 /* an uncertain difference of this share of the harm is not worth further runs */

typedef struct {
    Ablation *ablation;
    HarmKind harm;
    const WhyTrial *with, *without;
} TrialPair;

static const uint64_t *harmed(const WhyTrial *trial, HarmKind harm)
{
    return harm == HARM_LATE ? trial->late : trial->missed;
}

/* The number of deliveries that are harmed in `trial`, but that `other` makes without this harm. */
static double harmed_only_in(const TrialPair *pair, const WhyTrial *trial, const WhyTrial *other)
{
    const uint64_t *here = harmed(trial, pair->harm), *there = harmed(other, pair->harm);
    double count = 0;
    for (size_t i = 0; i < ablation_words(pair->ablation); i++)
        count += __builtin_popcountll(here[i] & ~there[i] & ~other->missed[i]);
    return count;
}

/* True if a suspect in which the two trials differ has dropped a message of the real run. */
static bool has_dropped(const TrialPair *pair)
{
    FOR_ITEMS (const Suspect, suspect, pair->ablation->suspects)
        if (suspect->drops && (suspect->bit & pair->without->removed & ~pair->with->removed))
            return true;
    return false;
}

/* Leaves *confirmed as it is if the budget does not suffice. */
static bool new_seeds_confirm(const TrialPair *pair, bool *confirmed, GError **error)
{
    Ablation *ablation = pair->ablation;
    uint64_t first_with = ablation_count(ablation, harmed(pair->with, pair->harm));
    uint64_t first_without = ablation_count(ablation, harmed(pair->without, pair->harm));

    for (guint done = 1, worse = 0, equal = 0;; done++) {
        uint64_t seed = ablation_new_seed(ablation, done - 1);
        LateTrial trials[] = { { .changes.removed = pair->with->removed, .protocol_seed = seed },
                               { .changes.removed = pair->without->removed, .protocol_seed = seed } };
        if (!ablation_time(ablation, trials, G_N_ELEMENTS(trials), error))
            return false;
        if (trials[0].missed == UINT64_MAX || trials[1].missed == UINT64_MAX)
            return true;

        uint64_t with = trials[0].watched[pair->harm], without = trials[1].watched[pair->harm];
        worse += with > without;
        equal += with == first_with && without == first_without;

        bool is_shown = worse == PAIRS_WORSE || (done == PAIRS_EQUAL && equal == done);
        if (is_shown || with < without || done - worse > PAIRS_MOST - PAIRS_WORSE) {
            *confirmed = is_shown;
            return true;
        }
    }
}

bool ablation_excess(Ablation *ablation, HarmKind harm, const WhyTrial *with, const WhyTrial *without, uint64_t *excess,
                     GError **error)
{
    TrialPair pair = { ablation, harm, with, without };
    double added = harmed_only_in(&pair, with, without), removed = harmed_only_in(&pair, without, with);
    double z = (added - removed) / sqrt(fmax(added + removed, 1));
    bool confirmed = z > Z_POSSIBLE;
    bool is_noise = removed > 0 || added <= NEGLIGIBLE * (double)ablation_count(ablation, harmed(with, harm));
    *excess = 0;
    if (with->too_large || without->too_large || (is_noise && !confirmed))
        return true;

    /* New seeds cannot repeat a rare loss.  But a drop explains a difference if nothing is harmed without it. */
    bool is_traced = has_dropped(&pair) && (confirmed || !ablation_count(ablation, harmed(without, harm)));
    if (z < Z_CERTAIN && !is_traced && !new_seeds_confirm(&pair, &confirmed, error))
        return false;

    if (confirmed || is_traced)
        *excess = (uint64_t)(added - removed);
    return true;
}
