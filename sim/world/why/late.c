/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/late.h"

#include <math.h>

#include "scenario/edit.h"

#define CURED (2.0 / 3)       /* without a cause, the slowest take at most this share of their time */
#define GAIN_LEAST 0.75       /* of the best gain */
#define DELIVERIES_LEAST 0.95 /* a run with fewer of the deliveries is not compared */

const char *time_part_name(TimePart part)
{
    static const char *const names[TIME_PARTS] = { "travelling", "sending",   "upload",   "download",
                                                   "window",     "processor", "protocol", "pause" };
    return names[part];
}

void late_prepare(Lab *lab)
{
    const World *world = &lab->real->world;
    uint64_t late = lab_asked(lab, lab_real_trial(lab)->late);
    if (world->scenario->settings.deadline >= 0 ? !late : lab->question->each)
        return;
    lab->mean = slowest_of(lab, world, (Selection){ UINT64_MAX, 0 }, NULL);
    lab->slow_count = lab->mean.all ? MAX(late, (lab->mean.all + 99) / 100) : 0;
}

typedef struct {
    Lab *lab;
    Late *late;
    GArray *suspects; /* array of LateSuspect */
} Search;

static LateSuspect *suspect_of(const Search *search, guint i)
{
    return &g_array_index(search->suspects, LateSuspect, i);
}

static Slowest real_slowest(const Search *search, Selection selection)
{
    return selection.ignored ? slowest_of(search->lab, &search->lab->real->world, selection, NULL)
                             : search->late->slowest;
}

/* Adds a suspect to those that a trial is without. */
static void trial_remove(LateTrial *trial, GArray *edits, const LateSuspect *suspect)
{
    trial->removed |= suspect->bit;
    trial->selection.ignored |= suspect->ignored;
    g_array_append_vals(edits, suspect->edits->data, suspect->edits->len);
    trial->edits = edits;
}

static bool trials_do(const Search *search, LateTrial *trials, size_t count, GError **error)
{
    if (!lab_time(search->lab, trials, count, error))
        return false;
    for (LateTrial *trial = trials; trial < trials + count; trial++) {
        search->late->too_large += trial->too_large;
        if ((double)trial->slowest.all < DELIVERIES_LEAST * (double)real_slowest(search, trial->selection).all)
            trial->slowest.all = 0;
    }
    return true;
}

/* Sets the gain of a suspect from a run that has it and one that does not. */
static void suspect_weigh(LateSuspect *suspect, const Slowest *present, const Slowest *absent)
{
    if (!present->all || !absent->all || absent->latency > CURED * present->latency)
        return;
    LateCause *cause = &suspect->cause;
    suspect->gain = present->latency - absent->latency;
    cause->without = *absent;
    for (TimePart part = 0; part < TIME_PARTS; part++)
        if (present->parts[part] - absent->parts[part] > present->parts[cause->part] - absent->parts[cause->part])
            cause->part = part;
}

static double best_gain(const Search *search)
{
    double best = 0;
    for (guint i = 0; i < search->suspects->len; i++)
        best = fmax(best, suspect_of(search, i)->gain);
    return best;
}

/* Repeats the run without each of the suspects from number `first` on. */
static bool each_try(const Search *search, guint first, GError **error)
{
    guint count = search->suspects->len - first;
    g_autofree LateTrial *trials = g_new0(LateTrial, count + 1);
    for (guint i = 0; i < count; i++) {
        const LateSuspect *suspect = suspect_of(search, first + i);
        trials[i] = (LateTrial){ .removed = suspect->bit,
                                 .edits = suspect->edits,
                                 .selection = { search->lab->slow_count, suspect->ignored } };
    }
    if (!trials_do(search, trials, count, error))
        return false;
    for (guint i = 0; i < count; i++) {
        Slowest present = real_slowest(search, trials[i].selection);
        suspect_weigh(suspect_of(search, first + i), &present, &trials[i].slowest);
    }
    return true;
}

/* Returns the trial without the first `count` suspects, except the one with the index `kept`.  `all` owns its edits. */
static LateTrial joint_trial(const Search *search, guint count, guint kept, GPtrArray *all)
{
    LateTrial trial = { .selection.count = search->lab->slow_count };
    GArray *edits = g_array_new(FALSE, FALSE, sizeof(Edit));
    g_ptr_array_add(all, edits);
    for (guint i = 0; i < count; i++)
        if (i != kept)
            trial_remove(&trial, edits, suspect_of(search, i));
    if (kept < count)
        trial.selection.ignored |= suspect_of(search, kept)->ignored;
    return trial;
}

/* Two causes can hide each other.  Then the run without all suspects is fast, and one with a cause alone is slow. */
static bool together_try(const Search *search, GError **error)
{
    guint count = 0;
    while (count < search->suspects->len && suspect_of(search, count)->cause.sort != LATE_TIMER)
        count++;
    if (count < 2)
        return true;
    g_autoptr(GPtrArray) edits = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    LateTrial none = joint_trial(search, count, count, edits);
    if (!trials_do(search, &none, 1, error))
        return false;
    if (!none.slowest.all || none.slowest.latency > CURED * real_slowest(search, none.selection).latency)
        return true;
    g_autofree LateTrial *alone = g_new(LateTrial, count);
    for (guint i = 0; i < count; i++)
        alone[i] = joint_trial(search, count, i, edits);
    if (!trials_do(search, alone, count, error))
        return false;
    for (guint i = 0; i < count; i++) {
        suspect_weigh(suspect_of(search, i), &alone[i].slowest, &none.slowest);
        suspect_of(search, i)->cause.joint = true;
    }
    return true;
}

static int rank_of(LateSort sort)
{
    return sort == LATE_TIMER ? 2 : sort == LATE_LIMIT;
}

static gint by_rank(gconstpointer a, gconstpointer b)
{
    const LateSuspect *x = a, *y = b;
    if (rank_of(x->cause.sort) != rank_of(y->cause.sort))
        return rank_of(x->cause.sort) - rank_of(y->cause.sort);
    return (x->gain < y->gain) - (x->gain > y->gain);
}

static void causes_take(const Search *search)
{
    double best = best_gain(search);
    g_array_sort(search->suspects, by_rank);
    for (guint i = 0; i < search->suspects->len; i++) {
        LateSuspect *suspect = suspect_of(search, i);
        if (suspect->gain == 0 || (!suspect->cause.joint && suspect->gain < GAIN_LEAST * best))
            continue;
        g_array_append_val(search->late->causes, suspect->cause);
        suspect->cause = (LateCause){ 0 };
    }
}

static bool causes_find(const Search *search, GError **error)
{
    if (!each_try(search, 0, error))
        return false;
    if (best_gain(search) == 0 && !together_try(search, error))
        return false;
    guint tried = search->suspects->len;
    if (best_gain(search) == 0)
        late_suspects_add_common(search->lab, search->suspects);
    if (!each_try(search, tried, error))
        return false;
    causes_take(search);
    return true;
}

bool late_explain(Lab *lab, Late **out, GError **error)
{
    const World *world = &lab->real->world;
    if (!lab->slow_count)
        return true;
    g_autofree Waited *held = g_new0(Waited, (size_t)STAGES * world->nodes);
    g_autofree uint64_t *by_workload = g_new0(uint64_t, world->scenario->workloads->len + 1);
    SlowestDetails details = { held, by_workload };
    Late *late = *out = g_new(Late, 1);
    *late = (Late){ .slowest = slowest_of(lab, world, (Selection){ lab->slow_count, 0 }, &details),
                    .mean = lab->mean,
                    .causes = g_array_new(FALSE, FALSE, sizeof(LateCause)) };
    g_array_set_clear_func(late->causes, late_cause_clear);
    if (late->slowest.latency == 0)
        return true;
    g_autoptr(GArray) suspects = late_suspects(lab, &late->slowest, &details);
    return causes_find(&(Search){ lab, late, suspects }, error);
}

void late_free(Late *late)
{
    g_array_unref(late->causes);
    g_free(late);
}

bool why_mean_times(const WhyRun *run, const WhyQuestion *question, uint64_t memory, Slowest *mean, GError **error)
{
    g_autoptr(Lab) lab = lab_new(run, question, memory, error);
    if (lab)
        *mean = slowest_of(lab, &lab->real->world, (Selection){ UINT64_MAX, 0 }, NULL);
    return lab != NULL;
}
