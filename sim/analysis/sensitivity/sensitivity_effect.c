/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides what one variation does to the metrics and to the order of the variants, with paired t-tests in two stages
 * and Bonferroni's correction. */
#include <math.h>

#include "report/format/measure.h"
#include "analysis/sensitivity/sensitivity.h"

/* The least effect that counts is one step. */
#define STEP_SHARE 0.02
#define STEP_FACTOR 1.1
#define FACTOR_MAX 100.0 /* also that of a value against none, such as a time that never comes */
#define GAP_MIN 0.25     /* steps between two variants whose difference can be erased */
#define ROUNDING 1e-6    /* fewer steps are no difference */
#define LARGE_STEPS 10   /* a factor of 2.6, or 20 points of a share */

#define ALPHA 0.05           /* the probability that any of the reported effects is chance */
#define ALPHA_DOUBTFUL 0.005 /* the same for the doubtful ones, most of which are chance */
#define LOOKS 2              /* the runs are judged after NEW_SEEDS_FEW and after NEW_SEEDS_MOST */
#define FUTILITY_P 0.2       /* with a larger p-value, more seeds are not tried */

/* Doubling a quantity acts in proportion up to these bounds, which include a tolerance for chance. */
#define PROPORTIONAL_FACTOR 2.2 /* between the two values */
#define PROPORTIONAL_SHARE 1.2  /* the change of a share, relative to its distance from 0 or 1 */

/* ---- differences ---- */

/* The signed change in steps: linear for a share, else logarithmic.  NaN if a value is missing. */
static double steps(bool share, double old, double new)
{
    if (isnan(old) || isnan(new))
        return NAN;
    if (share)
        return (new - old) / STEP_SHARE;

    double most = log(FACTOR_MAX) / log(STEP_FACTOR);
    if (!isfinite(old) || !isfinite(new))
        return most * (!isfinite(new) - !isfinite(old));
    if (old == new)
        return 0;

    double rest = 1 - fabs(new - old) / fmax(fabs(old), fabs(new)); /* the smaller divided by the larger */
    return copysign(rest > 1 / FACTOR_MAX ? -log(rest) / log(STEP_FACTOR) : most, new - old);
}

/* Like steps(), but NaN if a lower bound leaves the direction open. */
static double certain_steps(bool share, Reading old, Reading new)
{
    Reading lower = old.value < new.value ? old : new;
    return lower.is_bound ? NAN : steps(share, old.value, new.value);
}

/* The steps between the runs with equal seeds. */
typedef struct {
    double of[NEW_SEEDS_MOST];
    uint32_t count;
    bool may_be_higher, may_be_lower; /* some new value is a lower bound; some old one */
} Steps;

static Steps steps_between(bool share, const Reading *old, const Reading *new, uint32_t count)
{
    g_assert(count <= NEW_SEEDS_MOST);

    Steps all = { .count = count };
    for (uint32_t i = 0; i < count; i++) {
        all.of[i] = steps(share, old[i].value, new[i].value);
        all.may_be_higher |= new[i].is_bound;
        all.may_be_lower |= old[i].is_bound;
    }
    return all;
}

/* The mean of a - b, and the one-sided p-value of Student's test for its sign. */
typedef struct {
    double mean, p;
} PairedTest;

/* If `b` is NULL, tests `a` against 0.  Pairs with a missing value are left out.  There is no difference if
 * higher values in place of the lower bounds could change its sign. */
static PairedTest test_of(const Steps *a, const Steps *b)
{
    Steps differences = { .count = 0 };
    for (uint32_t i = 0; i < a->count; i++) {
        double difference = a->of[i] - (b ? b->of[i] : 0);
        if (!isnan(difference))
            differences.of[differences.count++] = difference;
    }
    if (differences.count < 2)
        return (PairedTest){ NAN, NAN };

    Paired paired = statistics_paired(differences.of, (double[NEW_SEEDS_MOST]){ 0 }, differences.count, 1 - ALPHA);
    bool may_be_higher = a->may_be_higher || (b && b->may_be_lower);
    bool may_be_lower = a->may_be_lower || (b && b->may_be_higher);
    if (paired.difference.value > 0 ? may_be_lower : may_be_higher)
        return (PairedTest){ 0, 1 };
    return (PairedTest){ paired.difference.value, paired.p / 2 };
}

/* The mean of the finite values; NaN if the infinite ones are more.  `lacking` gets their number, and may be NULL. */
static Reading mean_of(const Reading *values, uint32_t count, uint32_t *lacking)
{
    double sum = 0, omitted = 0;
    uint32_t known = 0, endless = 0;
    bool is_bound = false;
    for (uint32_t i = 0; i < count; i++) {
        is_bound |= values[i].is_bound;
        omitted += values[i].omitted;
        endless += isinf(values[i].value) != 0;
        if (isfinite(values[i].value)) {
            sum += values[i].value;
            known++;
        }
    }

    if (lacking)
        *lacking = endless;
    if (!known || known < endless)
        return (Reading){ .value = NAN };
    return (Reading){ sum / known, is_bound, omitted / (known + endless) };
}

/* ---- the variants as written ---- */

static bool ask_all(const Sensitivity *sensitivity, Runs *runs, const Variation *variation, uint32_t seeds)
{
    bool done = true;
    for (uint32_t v = 0; v < sensitivity->plan->variant_count; v++)
        done &= runs_ask(runs, variation, v, seeds) && runs_ask(runs, NULL, v, seeds);
    return done;
}

static Steps gap_steps(bool share, Runs *runs, const Variation *variation, Gap gap, uint32_t seeds)
{
    return steps_between(share, runs_ask(runs, variation, gap.lower, seeds)->confirmed[0],
                         runs_ask(runs, variation, gap.higher, seeds)->confirmed[0], seeds);
}

GArray *effect_gaps(const Sensitivity *sensitivity, Runs *runs)
{
    uint32_t count = sensitivity->plan->variant_count;
    bool share = measure_is_share(sensitivity->metrics[0]);
    for (uint32_t seeds = NEW_SEEDS_FEW; ask_all(sensitivity, runs, NULL, seeds); seeds = NEW_SEEDS_MOST) {
        g_autoptr(GArray) gaps = g_array_new(FALSE, FALSE, sizeof(Gap));
        bool undecided = false;
        for (uint32_t i = 0; i < count * count; i++) {
            Gap gap = { i / count, i % count, ORDER_KEPT, false };
            Steps all = gap_steps(share, runs, NULL, gap, seeds);
            PairedTest test = test_of(&all, NULL);
            bool is_certain = test.p * count * (count - 1) < ALPHA / LOOKS;
            if (gap.lower == gap.higher || test.mean < (is_certain ? ROUNDING : GAP_MIN))
                continue;

            gap.clear = is_certain && test.mean >= GAP_MIN;
            undecided |= !is_certain;
            if (test.p < ALPHA / 2)
                g_array_append_val(gaps, gap);
        }

        if (!undecided || seeds == NEW_SEEDS_MOST)
            return g_steal_pointer(&gaps);
    }
    return NULL;
}

/* ---- the screening ---- */

/* True for a written quantity that moves a metric at most in proportion, as in "twice the latency, twice as late". */
static bool is_proportional(const Variation *variation, uint32_t variant, bool share, Reading before, Reading after)
{
    if (before.is_bound || after.is_bound)
        return false;

    double old = before.value, new = after.value;
    if (!variation->factor || !variation->of[variant].written || !isfinite(old - new))
        return false;
    if (share)
        return fabs(new - old) <= PROPORTIONAL_SHARE * fmin(old, 1 - old);
    return fmax(fabs(old), fabs(new)) <= PROPORTIONAL_FACTOR * fmin(fabs(old), fabs(new));
}

/* Classifies the change of a gap from `old` to `new` steps. */
static OrderChange order_of(Gap gap, double old, double new)
{
    double least = fmin(1, fmax(old, GAP_MIN) / 2);
    if (new <= -least)
        return ORDER_REVERSED;
    return gap.clear && new < least ? ORDER_ERASED : ORDER_KEPT;
}

/* If one of two variants refuses a change that concerns both, their runs are not those of one scenario. */
static bool can_compare(const Variation *variation, Gap gap)
{
    return !variation->of[gap.lower].refused && !variation->of[gap.higher].refused;
}

/* Sets for each variant what the first run suggests for its place in the order. */
static void orders_screen(bool share, Runs *runs, const Variation *variation, const GArray *gaps, OrderChange *orders)
{
    FOR_ITEMS (const Gap, gap, gaps) {
        if (!can_compare(variation, *gap))
            continue;

        double new = certain_steps(share, runs_ask(runs, variation, gap->lower, 0)->screened[0],
                                   runs_ask(runs, variation, gap->higher, 0)->screened[0]);
        Steps old = gap_steps(share, runs, NULL, *gap, NEW_SEEDS_FEW);
        OrderChange order = new < -ROUNDING ? ORDER_REVERSED : order_of(*gap, test_of(&old, NULL).mean, new);
        orders[gap->lower] = MIN(orders[gap->lower], order);
        orders[gap->higher] = MIN(orders[gap->higher], order);
    }
}

/* The standard deviation between seeds, in steps. */
static double deviation_of(bool share, const Reading *values)
{
    double mean = mean_of(values, NEW_SEEDS_FEW, NULL).value, around[NEW_SEEDS_FEW];
    uint32_t count = 0;
    for (uint32_t i = 0; i < NEW_SEEDS_FEW; i++)
        if (!isnan(values[i].value))
            around[count++] = steps(share, isnan(mean) ? INFINITY : mean, values[i].value);
    return count > 1 ? sqrt(statistics_mean(around, count, 1 - ALPHA).variance) : 0;
}

/* True if the change leaves no node that should receive anything, as when all receivers are down. */
static bool expects_nothing(const Sensitivity *sensitivity, const ChangedRuns *old, const ChangedRuns *new)
{
    if (sensitivity->is_second)
        return !isfinite(new->screened[0].value); /* the first answer reports that nothing is delivered */
    return sensitivity->metrics[1] && isnan(new->screened[1].value) && !isnan(old->screened[1].value);
}

static bool is_more_promising(const Effect *effect, const Effect *other)
{
    if (effect->doubtful != other->doubtful)
        return other->doubtful;
    return effect->order != other->order ? effect->order < other->order : effect->size > other->size;
}

Screening effect_screen(const Sensitivity *sensitivity, Runs *runs, const GArray *gaps, Effect *effect)
{
    const Variation *variation = effect->variation;
    uint32_t count = sensitivity->plan->variant_count;
    g_autofree OrderChange *orders = g_new(OrderChange, count);
    for (uint32_t v = 0; v < count; v++)
        orders[v] = ORDER_KEPT;
    orders_screen(measure_is_share(sensitivity->metrics[0]), runs, variation, gaps, orders);

    Screening found = SCREEN_NOTHING;
    for (uint32_t v = 0; v < count; v++) {
        const ChangedRuns *old = runs_ask(runs, NULL, v, NEW_SEEDS_FEW);
        const ChangedRuns *new = runs_ask(runs, variation, v, 0);
        for (guint m = 0; sensitivity->metrics[m] && !expects_nothing(sensitivity, old, new); m++) {
            bool share = measure_is_share(sensitivity->metrics[m]);
            double moved = certain_steps(share, old->screened[m], new->screened[m]);
            double deviation = deviation_of(share, old->confirmed[m]);
            Effect own = { .variation = variation,
                           .metric = m,
                           .variant = v,
                           .size = fabs(moved) / fmax(1, deviation),
                           .sign = moved > 0 ? 1 : -1,
                           .order = m ? ORDER_KEPT : orders[v] };
            own.may_reverse = own.order == ORDER_REVERSED;
            own.striking = fabs(moved) > deviation && (own.may_reverse || fabs(moved) >= LARGE_STEPS);
            own.doubtful = own.size < 1 && !own.striking;
            if (!(fabs(moved) >= (own.may_reverse ? ROUNDING : 1)))
                continue;

            if (own.order == ORDER_KEPT && is_proportional(variation, v, share, old->screened[m], new->screened[m]))
                found = MAX(found, SCREEN_PROPORTIONAL);
            else if (found < SCREEN_PROMISING || is_more_promising(&own, effect)) {
                *effect = own;
                found = SCREEN_PROMISING;
            }
        }
    }
    return found;
}

/* ---- the test with new seeds ---- */

static Shift shift_of(uint32_t variant, const Reading *old, const Reading *new, uint32_t seeds)
{
    Shift shift = { .variant = variant, .before = mean_of(old, seeds, NULL), .runs = seeds };
    shift.after = mean_of(new, seeds, &shift.lacking);
    return shift;
}

static PairedTest effect_test(const Sensitivity *sensitivity, Runs *runs, const Effect *effect, uint32_t variant,
                              Shift *shift)
{
    const Reading *old = runs_ask(runs, NULL, variant, effect->seeds)->confirmed[effect->metric];
    const Reading *new = runs_ask(runs, effect->variation, variant, effect->seeds)->confirmed[effect->metric];
    Steps all = steps_between(measure_is_share(sensitivity->metrics[effect->metric]), old, new, effect->seeds);
    *shift = shift_of(variant, old, new, effect->seeds);
    return test_of(&all, NULL);
}

/* Sets effect->gaps and effect->order.  Returns false if the means suggest more than the tests show. */
static bool judge_order(bool share, Runs *runs, const GArray *gaps, Effect *effect)
{
    double alpha = ALPHA / LOOKS / MAX(gaps->len, 1);
    bool decided = true;
    effect->order = ORDER_KEPT;

    for (guint i = 0; i < gaps->len; i++) {
        Gap gap = g_array_index(gaps, Gap, i);
        if (!can_compare(effect->variation, gap))
            continue;

        Steps old = gap_steps(share, runs, NULL, gap, effect->seeds);
        Steps new = gap_steps(share, runs, effect->variation, gap, effect->seeds);
        PairedTest now = test_of(&new, NULL), shrunk = test_of(&old, &new);
        bool is_known = !new.may_be_higher && !new.may_be_lower;
        OrderChange seen = is_known ? order_of(gap, now.mean + shrunk.mean, now.mean) : ORDER_KEPT;

        if (now.mean < -ROUNDING && now.p < alpha)
            seen = gap.order = ORDER_REVERSED;
        else if (seen != ORDER_KEPT && gap.clear && shrunk.mean > 0 && shrunk.p < alpha)
            gap.order = ORDER_ERASED;

        decided &= gap.order == seen;
        if (gap.order != ORDER_KEPT)
            g_array_append_val(effect->gaps, gap);
        effect->order = MIN(effect->order, gap.order);
    }
    return decided;
}

static void add_other_shifts(const Sensitivity *sensitivity, Runs *runs, Effect *effect)
{
    uint32_t count = sensitivity->plan->variant_count;
    g_autofree bool *in_gap = g_new0(bool, count);
    FOR_ITEMS (const Gap, gap, effect->gaps)
        in_gap[gap->lower] = in_gap[gap->higher] = true;

    for (uint32_t v = 0; v < count; v++) {
        Shift shift;
        PairedTest test = effect_test(sensitivity, runs, effect, v, &shift);
        if (v != effect->variant && (in_gap[v] || (fabs(test.mean) >= 1 && test.p * count < ALPHA)))
            g_array_append_val(effect->shifts, shift);
    }
}

static bool shift_is_proportional(const Sensitivity *sensitivity, const Effect *effect, const Shift *shift)
{
    bool share = measure_is_share(sensitivity->metrics[effect->metric]);
    return !shift->lacking && is_proportional(effect->variation, effect->variant, share, shift->before, shift->after);
}

/* A time covers only what arrives.  So if the delivery ratio moves too, the effect and *shift become those on it. */
static void prefer_ratio(const Sensitivity *sensitivity, Runs *runs, Effect *effect, Shift *shift)
{
    if (effect->metric || !sensitivity->metrics[1] || !measure_is_time(sensitivity->metrics[0]))
        return;

    uint32_t count = sensitivity->plan->variant_count;
    Effect on_ratio = *effect;
    on_ratio.metric = 1;
    on_ratio.size = 1;
    for (uint32_t v = 0; v < count; v++) {
        Shift own;
        PairedTest test = effect_test(sensitivity, runs, &on_ratio, v, &own);
        if (fabs(test.mean) >= on_ratio.size && test.p * count < ALPHA) {
            on_ratio.variant = v;
            on_ratio.size = fabs(test.mean);
            *effect = on_ratio;
            *shift = own;
        }
    }
}

/* A statement on the order of two variants must rest on changed runs of both.  Returns true if some may be missing. */
static bool require_gaps(Runs *runs, const Effect *effect)
{
    bool is_new = false;
    FOR_ITEMS (const Gap, gap, effect->gaps) {
        is_new |= runs_require(runs, effect->variation, gap->lower);
        is_new |= runs_require(runs, effect->variation, gap->higher);
    }
    return is_new;
}

bool effect_confirm(const Sensitivity *sensitivity, Runs *runs, const GArray *gaps, Effect *effect)
{
    for (effect->seeds = NEW_SEEDS_FEW;; effect->seeds = NEW_SEEDS_MOST) {
        bool last = effect->seeds == NEW_SEEDS_MOST;
        const ChangedRuns *old = runs_ask(runs, NULL, effect->variant, effect->seeds);
        if (!runs_ask(runs, effect->variation, effect->variant, effect->seeds) || !old)
            return false;

        Shift shift;
        PairedTest test = effect_test(sensitivity, runs, effect, effect->variant, &shift);
        bool shown =
            test.p < (effect->doubtful ? ALPHA_DOUBTFUL : ALPHA) / LOOKS / MAX(sensitivity->tested, SENSITIVITY_TESTED);
        bool is_small = effect->sign * test.mean < 1;
        effect->verdict = SCREEN_NOTHING;
        if ((is_small && !effect->may_reverse) || effect->sign * test.mean <= 0 || test.p > FUTILITY_P ||
            (last && !shown))
            return true;
        if (!shown)
            continue;

        bool decided;
        do {
            if (!ask_all(sensitivity, runs, effect->variation, effect->seeds))
                return false;

            effect->gaps = owner_array(sensitivity->owner, Gap);
            decided = judge_order(measure_is_share(sensitivity->metrics[0]), runs, gaps, effect);
        } while (require_gaps(runs, effect));
        if (!decided && !last)
            continue;
        if (is_small && effect->order != ORDER_REVERSED)
            return true;

        effect->size = fabs(test.mean);
        bool plain = effect->order == ORDER_KEPT && shift_is_proportional(sensitivity, effect, &shift);
        prefer_ratio(sensitivity, runs, effect, &shift);
        plain &= shift_is_proportional(sensitivity, effect, &shift);

        effect->shifts = g_array_append_val(owner_array(sensitivity->owner, Shift), shift);
        add_other_shifts(sensitivity, runs, effect);
        effect->verdict = plain ? SCREEN_PROPORTIONAL : SCREEN_PROMISING;
        return true;
    }
}

/* ---- the values of the answer ---- */

static Shift *effect_shift(const Effect *effect, uint32_t variant)
{
    FOR_ITEMS (Shift, shift, effect->shifts)
        if (shift->variant == variant)
            return shift;
    return NULL;
}

/* All seeds are used if a test has needed them, or if the mean of a few is uncertain by half a step. */
static uint32_t seeds_of(const Sensitivity *sensitivity, Runs *runs, uint32_t variant)
{
    FOR_ITEMS (const Effect, effect, sensitivity->found)
        if (effect->seeds == NEW_SEEDS_MOST && effect_shift(effect, variant))
            return NEW_SEEDS_MOST;

    const ChangedRuns *old = runs_ask(runs, NULL, variant, NEW_SEEDS_FEW);
    bool share = measure_is_share(sensitivity->metrics[0]);
    return !old || deviation_of(share, old->confirmed[0]) > sqrt(NEW_SEEDS_FEW) / 2 ? NEW_SEEDS_MOST : NEW_SEEDS_FEW;
}

bool effect_measure(Sensitivity *sensitivity, Runs *runs)
{
    bool done = true;
    for (uint32_t v = 0; v < sensitivity->plan->variant_count; v++) {
        uint32_t seeds = seeds_of(sensitivity, runs, v);
        const ChangedRuns *old = runs_ask(runs, NULL, v, seeds);
        if (old)
            sensitivity->present[v] = mean_of(old->confirmed[0], seeds, NULL);
        done &= old != NULL;

        FOR_ITEMS (const Effect, effect, sensitivity->found) {
            Shift *shift = effect_shift(effect, v);
            const ChangedRuns *new = shift ? runs_ask(runs, effect->variation, v, seeds) : NULL;
            if (old && new)
                *shift = shift_of(v, old->confirmed[effect->metric], new->confirmed[effect->metric], seeds);
            done &= new || !shift;
        }
    }

    sensitivity->has_bounds = runs_have_bounds(runs);
    return done;
}
