/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Coordinate descent, which also tries both ends of each range.  Without failures, repair and parity are kept only
 * if the goal requires them or they cut the cost by over 2 %.  The cost is measured from the first publication, or
 * from `warmup`.  A run that exceeds its event budget counts as missing the goal.  Packets are tried for large
 * publications, and where a deadline meets limited bandwidth.  A confirmation has up to four attempts; the last two
 * fall back to more expensive settings.
 *
 * A confirmation has 20 seeds instead of 10 if a batch or a goal of 100 % faces loss or failures.  With failures, the
 * winner gets 100 further runs.  It gets up to 400 if a rare failure could change the verdict, and with failures up
 * to 1,600 if a proof needs them. */
#include "analysis/choose/search.h"

#include <math.h>
#include <string.h>

#include "analysis/known_mean.h"
#include "core/compare.h"

enum { PASSES = 3, TRAIL_MOST = 32, SEEDS_MOST = SEARCH_SEEDS + SEARCH_CONFIRMATIONS };

/* Further runs of a finalist.  Their number doubles until the result is clear. */
enum {
    FURTHER_RUNS_FIRST = 25,
    FURTHER_RUNS_FAILURES = 100, /* minimum with any failure: the risk table knows neither cut links nor packets */
    FURTHER_RUNS_USUAL = 400,
    FURTHER_RUNS_MAX = 1600, /* with failures, if so many can prove the goals */
    LONGER_RUNS = 2,         /* overload depends little on the seed */
};

#define HOPELESS 2.0  /* a search ends if its shortfall is larger after a pass */
#define PROGRESS 0.05 /* a setting that misses the goals must lower the shortfall by so much, or halve it */
#define SAVING 0.01   /* a setting that meets them must save this share of the cost */
#define BAD_LUCK 0.7  /* one run may fall short by so much more, and the mean still meet the goals */

typedef struct {
    Contender *contender;
    const GPtrArray *goals;
    GArray *wanted;
    bool waits;                 /* a run is missing, so nothing that follows counts */
    uint32_t seeds[SEEDS_MOST]; /* the replications of the search */
    guint seed_count;
    Picks best;
    Picks trail[TRAIL_MOST]; /* the settings of the first attempt that have met the goals, ever cheaper */
    guint trail_length;
    bool rare_failure;   /* the last attempt failed only in the further runs */
    bool needs_headroom; /* a setting with a utilization above 100 % has failed in a longer stream */
    bool cautious;       /* the search ends as soon as the goals are met */
    const Setup *failed[SEARCH_CONFIRMATIONS]; /* for each attempt: the setting that was not confirmed, or NULL */
} Descent;

/* How good a setting is in some runs. */
typedef struct {
    double shortfall, cost;
} Score;

/* Returns a run of a setting, and requests it if it is new.  Sets search->waits if it has no result yet. */
static const MeasuredRun *run_of(Descent *search, Setup *setup, uint32_t replication)
{
    MeasuredRun *run = g_hash_table_lookup(setup->runs, GUINT_TO_POINTER(replication));
    if (!run) {
        run = g_new0(MeasuredRun, 1);
        run->trial.name.replication = replication;
        g_hash_table_insert(setup->runs, GUINT_TO_POINTER(replication), run);
        g_array_append_val(search->wanted, ((PendingRun){ search->contender, setup, run }));

        Setup *measurable = contender_longer(search->contender, setup, &search->contender->question->measurable);
        if (measurable)
            run->load = run_of(search, measurable, replication);
    }
    search->waits |= run->trial.end == TRIAL_OPEN;
    return run;
}

static double shortfall_of_run(const Descent *search, const MeasuredRun *run)
{
    return run->expects_nothing ? 0 : goals_shortfall(search->goals, &run, 1);
}

static Score score_in(Descent *search, Setup *setup, const uint32_t *seeds, guint count)
{
    if (!setup->edited->scenario)
        return (Score){ INFINITY, INFINITY };

    const MeasuredRun *runs[SEEDS_MOST] = { NULL };
    for (guint i = 0; i < count; i++)
        runs[i] = run_of(search, setup, seeds[i]);

    Score score = { goals_shortfall(search->goals, runs, count), 0 };
    KnownMean cost = { 0 };
    for (guint i = 0; i < count; i++) {
        known_mean_add(&cost, runs[i]->cost);
        if (search->seed_count > SEARCH_SEEDS)
            score.shortfall = fmax(score.shortfall, shortfall_of_run(search, runs[i]));
        if (runs[i]->use > 1 && (runs[i]->overloaded || search->needs_headroom))
            score.shortfall = fmax(score.shortfall, log(runs[i]->use));
    }

    score.cost = cost.count ? known_mean(cost) : INFINITY;
    return score;
}

static Setup *setup_of(const Descent *search, const Picks *picks)
{
    return contender_setup(search->contender, picks);
}

static Score score_of(Descent *search, const Picks *picks)
{
    return score_in(search, setup_of(search, picks), search->seeds, search->seed_count);
}

/* Returns the index of the run that is farthest from the goals; of equal ones, the first. */
static guint worst_of(const Descent *search, const MeasuredRun *const *runs, guint count)
{
    guint worst = 0;
    for (guint i = 1; i < count; i++)
        if (shortfall_of_run(search, runs[i]) > shortfall_of_run(search, runs[worst]))
            worst = i;
    return worst;
}

/* The seed on which the best setting does worst.  Another setting is tried on this one first. */
static uint32_t hardest_seed(Descent *search)
{
    const MeasuredRun *runs[SEEDS_MOST] = { NULL };
    Setup *best = setup_of(search, &search->best);
    for (guint i = 0; i < search->seed_count; i++)
        runs[i] = run_of(search, best, search->seeds[i]);
    return search->seeds[worst_of(search, runs, search->seed_count)];
}

static bool saves(Score new, Score old, double share)
{
    return isinf(old.cost) ? isfinite(new.cost) : new.cost < old.cost - share *fabs(old.cost);
}

/* True if `other` should replace the best setting.  It gets all seeds only if it is promising on the hardest one. */
static bool is_better(Descent *search, const Picks *other)
{
    Score old = score_of(search, &search->best);
    uint32_t seed = hardest_seed(search);
    Score old_there = score_in(search, setup_of(search, &search->best), &seed, 1);
    Score there = score_in(search, setup_of(search, other), &seed, 1);

    /* Flow control keeps an overloaded link just above 100 %, so a small shortfall must be able to shrink too. */
    double progress = fmin(PROGRESS, old.shortfall / 2);
    bool promises = old.shortfall > 0
                        ? there.shortfall == 0 || there.shortfall < old_there.shortfall - progress / 2
                        : there.shortfall < old_there.shortfall + BAD_LUCK && saves(there, old_there, SAVING / 2);
    if (search->waits || !promises)
        return false;

    Score new = score_of(search, other);
    if (search->waits)
        return false;
    if (old.shortfall > 0)
        return new.shortfall == 0 || new.shortfall < old.shortfall - progress;
    return new.shortfall == 0 && saves(new, old, SAVING);
}

/* Asks for the first runs of the values that are sure to be tried, so that they can run at the same time. */
static void ask_ahead(Descent *search, guint index)
{
    const Dimension *dimension = &search->contender->dimensions[index];
    bool all = !dimension->ordered || score_of(search, &search->best).shortfall > 0;
    uint32_t seed = hardest_seed(search);
    Picks other = search->best;
    for (int value = 0; value < (int)dimension->count; value++) {
        other.of[index] = (uint8_t)value;
        if (all || ABS(value - search->best.of[index]) == 1)
            (void)score_in(search, setup_of(search, &other), &seed, 1);
    }
}

/* True if the search should look for a better setting.  Extends the trail. */
static bool goes_on(Descent *search)
{
    bool meets = score_of(search, &search->best).shortfall == 0;
    guint length = search->trail_length;
    bool is_new = !length || memcmp(&search->trail[length - 1], &search->best, sizeof(Picks)) != 0;
    if (meets && is_new && !search->failed[0] && length < TRAIL_MOST)
        search->trail[search->trail_length++] = search->best;
    return !search->waits && !(meets && search->cautious);
}

/* While the goals are missed, tries all values of a key.  Once they are met, goes on only while the cost falls. */
static void vary(Descent *search, guint index)
{
    const Dimension *dimension = &search->contender->dimensions[index];
    int from = search->best.of[index];
    ask_ahead(search, index);
    for (int step = -1; step <= 1; step += 2) {
        for (int value = from + step; value >= 0 && value < (int)dimension->count && goes_on(search); value += step) {
            Picks other = search->best;
            other.of[index] = (uint8_t)value;
            if (!setup_of(search, &other)->edited->scenario)
                continue;
            if (is_better(search, &other))
                search->best = other;
            else if (dimension->ordered && score_of(search, &search->best).shortfall == 0)
                break;
        }
    }
}

static void descend(Descent *search)
{
    for (int pass = 0; pass < PASSES && !search->waits; pass++) {
        Picks before = search->best;
        for (guint i = 0; i < search->contender->dimension_count && goes_on(search); i++)
            if (search->contender->dimensions[i].count > 1)
                vary(search, i);

        bool same = memcmp(&before, &search->best, sizeof before) == 0;
        if (!goes_on(search) || same || score_of(search, &search->best).shortfall > HOPELESS)
            return;
    }
}

/* The descent stops at a local minimum.  Returns true if an end of some range is better. */
static bool try_range_ends(Descent *search)
{
    bool improved = false;
    for (guint i = 0; i < search->contender->dimension_count; i++) {
        const Dimension *dimension = &search->contender->dimensions[i];
        for (guint end = 0; dimension->ordered && end < 2 && goes_on(search); end++) {
            Picks other = search->best;
            other.of[i] = (uint8_t)(end * (dimension->count - 1));
            if (!is_better(search, &other))
                continue;
            search->best = other;
            improved = true;
        }
    }
    return improved;
}

/* Turns off each mechanism without which the goals are met at an equal cost. */
static void simplify(Descent *search)
{
    Score before = score_of(search, &search->best);
    for (guint i = 0; i < search->contender->dimension_count && goes_on(search); i++) {
        if (!search->contender->dimensions[i].optional)
            continue;

        Picks simpler = search->best;
        simpler.of[i] = 0;
        Score after = score_of(search, &simpler);
        if (!search->waits && after.shortfall == 0 && !saves(before, after, CHOICE_TIE))
            search->best = simpler;
    }
}

static bool has_failures(const Descent *search)
{
    return search->contender->question->base->scenarios[0]->failures->len > 0;
}

/* An overlay by site or of a group rules out some kinds and degrees, which may be the only ones that meet the goals. */
static void restart_unrestricted(Descent *search)
{
    Picks restricted = search->best;
    search->best = search->contender->unrestricted;
    descend(search);
    if (!search->waits && score_of(search, &restricted).shortfall <= score_of(search, &search->best).shortfall)
        search->best = restricted;
}

static void optimize(Descent *search, uint32_t attempt)
{
    descend(search);
    if (attempt == 0 && search->contender->scope_count && !search->waits &&
        score_of(search, &search->best).shortfall > 0)
        restart_unrestricted(search);
    if (search->waits || score_of(search, &search->best).shortfall > 0)
        return;
    if (attempt == 0 && try_range_ends(search))
        descend(search);

    /* A few seeds cannot show that a protection against failures is useless. */
    if (!search->waits && !has_failures(search))
        simplify(search);
}

/* ---- confirming ---- */

static Evidence judge(const Descent *search, const Standing *standing, const GPtrArray *runs)
{
    return evidence_of(search->contender, standing->setup, runs);
}

static bool is_clearly_met(Evidence evidence)
{
    return evidence.shortfall == 0 && !evidence.is_too_close;
}

/* Replaces the contents of `runs` by `count` consecutive replications, starting at `first`. */
static void list_block(Descent *search, Setup *setup, uint32_t first, uint32_t count, GPtrArray *runs)
{
    g_ptr_array_set_size(runs, 0);
    for (uint32_t i = 0; i < count; i++)
        g_ptr_array_add(runs, (gpointer)run_of(search, setup, first + i));
}

/* Tests a setting with the new seeds of this attempt.  It must also meet the goals in the replications of the first
 * attempt, which chosen.ini runs, and in the fewer that the question may have. */
static bool confirm(Descent *search, Standing *standing, uint32_t attempt, uint32_t confirming)
{
    const Plan *base = search->contender->question->base;
    list_block(search, standing->setup, base->first_replication + attempt * confirming, confirming, standing->runs);
    if (search->waits || !is_clearly_met(judge(search, standing, standing->runs)))
        return false;

    const uint32_t counts[] = { MIN(base->replications, confirming), confirming };
    for (size_t i = 0; i < G_N_ELEMENTS(counts); i++) {
        list_block(search, standing->setup, base->first_replication, counts[i], standing->runs);
        if (search->waits || judge(search, standing, standing->runs).shortfall > 0)
            return false;
    }
    return true;
}

/* Makes these runs the evidence against a setting.  Returns false. */
static bool reject(Standing *standing, GPtrArray *runs)
{
    g_ptr_array_set_size(standing->runs, 0);
    g_ptr_array_extend(standing->runs, runs, NULL, NULL);
    return false;
}

static gint by_load(gconstpointer a, gconstpointer b)
{
    const MeasuredRun *x = *(const MeasuredRun *const *)a, *y = *(const MeasuredRun *const *)b;
    return COMPARE(y->overloaded, x->overloaded) ?: COMPARE(y->use, x->use);
}

/* A utilization above 100 % can come from a queue that fills once, or from an overload that is slight or needs certain
 * seeds.  The busiest of these runs are repeated with a longer stream, which tells the two apart.  So are those of a
 * finalist whose stream is too short to show overload. */
static bool sustains_load(Descent *search, Standing *standing, GPtrArray *runs)
{
    const Contender *contender = search->contender;
    bool always = standing->finalist && contender->question->winner_needs_longer && contender->scale->span_s > 0;
    g_autoptr(GPtrArray) busiest = g_ptr_array_copy(runs, NULL, NULL);
    g_ptr_array_sort(busiest, by_load);

    g_autoptr(GPtrArray) failed = g_ptr_array_new();
    for (guint i = 0; i < MIN(busiest->len, LONGER_RUNS); i++) {
        const MeasuredRun *run = busiest->pdata[i];
        if (run->use <= 1 && !(always && runs == standing->runs))
            continue;

        Setup *longer = contender_longer(contender, standing->setup, &contender->question->longer);
        if (longer)
            run = run_of(search, longer, run->trial.name.replication);
        if (goals_fall_behind(search->goals, busiest->pdata[i], run))
            g_ptr_array_add(failed, (gpointer)run);
        standing->held_longer = always && longer && !failed->len;
    }

    search->needs_headroom |= failed->len > 0;
    return !failed->len || reject(standing, failed);
}

static uint32_t further_limit(const Descent *search)
{
    return has_failures(search) ? FURTHER_RUNS_MAX : FURTHER_RUNS_USUAL;
}

/* Returns how many further runs should follow these; 0: no more. */
static uint32_t further_count(const Descent *search, const GPtrArray *runs, double needed)
{
    const double margin = 1.1; /* the estimate changes a little with the new runs */
    if (runs->len < FURTHER_RUNS_USUAL)
        return 2 * runs->len;

    if (needed <= runs->len || needed > further_limit(search))
        return 0;
    return (uint32_t)fmin(ceil(margin * needed), further_limit(search));
}

static bool holds_against_rare_failures(Descent *search, Standing *standing, uint32_t attempt)
{
    uint32_t least = has_failures(search) && standing->runs->len < FURTHER_RUNS_FAILURES ? FURTHER_RUNS_FAILURES : 0;
    if (!least && !evidence_lacks_runs(judge(search, standing, standing->runs)))
        return true;

    uint32_t first = search->seeds[SEARCH_SEEDS - 1] + 1 + attempt * further_limit(search);
    g_autoptr(GPtrArray) runs = g_ptr_array_new();
    for (uint32_t count = FURTHER_RUNS_FIRST; count > 0;) {
        list_block(search, standing->setup, first, count, runs);
        Evidence evidence = judge(search, standing, runs);
        if (evidence.shortfall > 0)
            break;

        count = further_count(search, runs, evidence.unproven.runs_needed);
        bool enough = count == 0 || (runs->len >= least && !evidence_lacks_runs(evidence));
        if (enough && is_clearly_met(evidence)) {
            if (!sustains_load(search, standing, runs))
                return false;
            g_ptr_array_extend(standing->further_runs, runs, NULL, NULL);
            return true;
        }
    }

    search->rare_failure = true;
    return reject(standing, runs);
}

static bool passes_final_tests(Descent *search, Standing *standing, uint32_t attempt)
{
    if (!sustains_load(search, standing, standing->runs))
        return false;
    return !standing->finalist || holds_against_rare_failures(search, standing, attempt);
}

static void decide(const Descent *search, Standing *standing, bool meets)
{
    standing->decided = true;
    Evidence last = judge(search, standing, standing->runs);
    standing->shortfall = last.shortfall;
    standing->is_too_close = !meets && !search->contender->family && last.shortfall == 0 && last.is_too_close;
    standing->verdict = meets ? VERDICT_MEETS : VERDICT_MISSES;
    if (goals_overloaded((const MeasuredRun *const *)standing->runs->pdata, standing->runs->len))
        standing->verdict = VERDICT_OVERLOADED;

    const GPtrArray *runs = standing->further_runs->len ? standing->further_runs : standing->runs;
    standing->proof = meets ? judge(search, standing, runs) : (Evidence){ 0 };
}

static bool has_failed(const Descent *search, const Setup *setup)
{
    for (guint i = 0; i < SEARCH_CONFIRMATIONS; i++)
        if (search->failed[i] == setup)
            return true;
    return false;
}

/* Returns to the cheapest of the first `length` settings of the trail that meets the goals with all seeds; else to the
 * first. */
static void retreat(Descent *search, guint length)
{
    for (guint i = MIN(length, search->trail_length); i-- > 0 && !search->waits;) {
        search->best = search->trail[i];
        if (!has_failed(search, setup_of(search, &search->best)) && score_of(search, &search->best).shortfall == 0)
            return;
    }
}

/* Searches and confirms one setting.  Returns true if it meets the goals. */
static bool attempt_once(Descent *search, Standing *standing, uint32_t attempt, uint32_t confirming)
{
    optimize(search, attempt);
    Setup *setup = setup_of(search, &search->best);
    if (search->waits || has_failed(search, setup))
        return false; /* Retrying a rejected setting with new seeds could accept it by chance. */

    standing->setup = setup;
    g_ptr_array_set_size(standing->runs, 0);
    for (guint i = 0; i < search->seed_count; i++)
        g_ptr_array_add(standing->runs, (gpointer)run_of(search, setup, search->seeds[i]));

    /* A variant of the user has only one chance, which two unlucky seeds must not take. */
    const MeasuredRun *const *runs = (const MeasuredRun *const *)standing->runs->pdata;
    double shortfall = goals_shortfall(search->goals, runs, standing->runs->len);
    if (search->contender->family ? shortfall > 0 : isinf(shortfall))
        return false;
    if (confirm(search, standing, attempt, confirming) && passes_final_tests(search, standing, attempt))
        return true;

    search->failed[attempt] = setup;
    runs = (const MeasuredRun *const *)standing->runs->pdata;
    search->seeds[search->seed_count++] = runs[worst_of(search, runs, standing->runs->len)]->trial.name.replication;
    return false;
}

/* Takes the replications from `first` on in which a delivery is due; the others cannot tell two settings apart. */
static void seeds_choose(Descent *search, uint32_t first)
{
    enum { SKIPPED_MOST = 20 };
    for (uint32_t i = 0; search->seed_count < SEARCH_SEEDS; i++)
        if (!run_of(search, setup_of(search, &search->best), first + i)->expects_nothing || i >= SKIPPED_MOST)
            search->seeds[search->seed_count++] = first + i;
}

void search_continue(Standing *standing, uint32_t confirming, GArray *wanted)
{
    Contender *contender = standing->contender;
    const Plan *base = contender->question->base;
    Descent search = { .contender = contender, .goals = base->expects, .wanted = wanted, .best = contender->start };
    seeds_choose(&search, base->first_replication + SEARCH_CONFIRMATIONS * confirming);

    bool meets = attempt_once(&search, standing, 0, confirming);
    bool came_close = search.failed[0] != NULL;
    for (uint32_t attempt = 1; attempt < SEARCH_CONFIRMATIONS && came_close && !meets && !search.waits; attempt++) {
        /* After a rare failure, a small change would only move the weak node to where this seed misses it. */
        search.cautious = attempt >= 2;
        if (search.cautious || search.rare_failure)
            retreat(&search, attempt <= 2 ? TRAIL_MOST : 1);
        meets = attempt_once(&search, standing, attempt, confirming);
    }

    if (!search.waits)
        decide(&search, standing, meets);
}
