/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Only steps with publications exist, and only windows that differ in these steps.  A window is judged as soon as all its
 * publications are evaluated, and a step is released after its last window.  So the memory does not grow with the stream.
 *
 * A window is no worse than the worst of its steps.  So a track judges it only if one of its steps is a suspect: worse
 * than the worst window so far, in some respect. */
#include "world/observe/measure/slider.h"

#include <math.h>

#include "core/binary_search.h"
#include "core/cache.h"

enum { SHARE_BITS = 64 }; /* shares are added in fixed point, so that their order does not matter */

typedef struct {
    uint64_t expected, delivered;
    uint64_t members;          /* of the publications that have a receiver */
    unsigned __int128 reached; /* the sum of their members times their share, with SHARE_BITS */
} Reach;

typedef struct {
    Reach reach;
    SparseHistogram latency;
    CurveStep curve;
    uint32_t tail;     /* when the step is complete: the bucket of its 99th percentile */
    bool lowers_curve; /* then: curve_may_fall() */
} Counts;

/* The counts of a step that is in use. */
typedef struct {
    uint64_t *suspects; /* one bit per track */
    uint32_t track_count;
    Counts of_track[];
} StepCounts;

typedef struct {
    int64_t number;
    uint32_t pending;                    /* publications that are not evaluated */
    uint32_t users;                      /* windows that are not judged, and 1 while further ones can contain it */
    uint32_t first_window, window_count; /* those that contain it */
    StepCounts *counts;                  /* NULL before the first evaluation, and after the release */
} Step;

typedef struct {
    uint32_t first, end; /* indexes of its steps */
    uint32_t pending;    /* those of them with pending publications */
} Window;

/* Orders windows by their bucket, and then by their value.  More is worse. */
typedef struct {
    uint32_t bucket; /* of the 99th percentile; 0 for the ratio */
    double value;    /* the mean latency, or the negated ratio */
} Badness;

typedef struct {
    Badness badness;
    uint32_t window; /* NO_WINDOW at first */
} Extreme;

#define NO_WINDOW UINT32_MAX

typedef struct {
    Extreme lossiest, slowest;
    Reach reach;             /* of `lossiest` */
    SparseHistogram latency; /* of `slowest` */
    double highest_mean;     /* NaN at first */
    Curve curve;
    Histogram *departures; /* of the whole stream; NULL without any */

    SimTime last_served, last_unserved; /* when the last publications with and without a receiver were due */
    uint32_t unserved;                  /* the latter */
    uint32_t rechecked; /* the steps before this index are suspects, because `slowest` has a lower mean now */
} Track;

struct Slider {
    const World *world; /* owns all memory */
    SimTime length;
    SimTime origin; /* when the first publication is due */
    uint32_t track_count, curve_count;
    Track *tracks;

    GArray *steps, *windows;
    int64_t next_number; /* of the first step of the next window */
    uint32_t next_index; /* of the first existing step from there on */
    GPtrArray *spares;   /* released StepCounts; their histograms keep their room */

    uint32_t publication; /* the one that is being counted */
    SimTime due;
    uint32_t current; /* its step */

    /* Of the window that is being judged. */
    SparseHistogram latency;
    CurveWindow *sum;
};

static Step *step_at(const Slider *slider, uint32_t index)
{
    return &g_array_index(slider->steps, Step, index);
}

static Window *window_at(const Slider *slider, uint32_t index)
{
    return &g_array_index(slider->windows, Window, index);
}

static Counts *counts_at(const Slider *slider, uint32_t step, uint32_t track)
{
    return &step_at(slider, step)->counts->of_track[track];
}

static uint32_t suspect_words(const Slider *slider)
{
    return (slider->track_count + 63) / 64;
}

/* ---- counts ---- */

static void counts_empty(Counts *counts)
{
    sparse_histogram_empty(&counts->latency);
    curve_step_empty(&counts->curve);
    counts->reach = (Reach){ 0 };
}

static void step_counts_free(gpointer data)
{
    StepCounts *counts = data;
    for (uint32_t t = 0; t < counts->track_count; t++) {
        sparse_histogram_clear(&counts->of_track[t].latency);
        curve_step_clear(&counts->of_track[t].curve);
    }
    g_free(counts);
}

static StepCounts *step_counts_take(Slider *slider)
{
    if (slider->spares->len)
        return g_ptr_array_steal_index_fast(slider->spares, slider->spares->len - 1);

    StepCounts *counts = g_malloc0(sizeof *counts + slider->track_count * sizeof(Counts));
    counts->suspects = world_new(slider->world, uint64_t, suspect_words(slider));
    counts->track_count = slider->track_count;
    return world_own_with(slider->world, counts, step_counts_free);
}

static void step_unuse(Slider *slider, Step *step)
{
    g_assert(step->users > 0);
    if (--step->users || !step->counts)
        return;

    for (uint32_t t = 0; t < slider->track_count; t++)
        counts_empty(&step->counts->of_track[t]);
    g_ptr_array_add(slider->spares, g_steal_pointer(&step->counts));
}

/* ---- which is worse ---- */

static double reached_share(const Reach *reach)
{
    unsigned __int128 fixed_point = reach->reached / reach->members;
    return ldexp((double)fixed_point, -SHARE_BITS);
}

static Badness loss_of(const Reach *reach)
{
    return (Badness){ .value = reach->delivered == reach->expected ? -1 : -reached_share(reach) };
}

/* The rank is that of histogram_quantile(). */
static uint32_t tail_bucket(const SparseHistogram *latency)
{
    uint64_t above = latency->count / 100;
    const SparseBucket *bucket = &latency->buckets[latency->used - 1];
    for (; bucket->count <= above; bucket--)
        above -= bucket->count;
    return bucket->number;
}

static double mean_of(const SparseHistogram *latency)
{
    return (double)latency->sum / (double)latency->count;
}

static bool is_worse(Badness one, const Extreme *extreme, bool wins_tie)
{
    if (extreme->window == NO_WINDOW)
        return true;
    if (one.bucket != extreme->badness.bucket)
        return one.bucket > extreme->badness.bucket;
    return one.value > extreme->badness.value || (one.value == extreme->badness.value && wins_tie);
}

/* True if a window with this step can be earlier than that of the extreme. */
static bool may_precede(const Slider *slider, uint32_t step, const Extreme *extreme)
{
    return extreme->window != NO_WINDOW && step < window_at(slider, extreme->window)->end;
}

/* Also completes the counts of the step. */
static bool is_suspect(const Slider *slider, uint32_t step, uint32_t track)
{
    Counts *counts = counts_at(slider, step, track);
    const Track *own = &slider->tracks[track];
    counts->tail = counts->latency.count ? tail_bucket(&counts->latency) : 0;
    counts->lowers_curve = counts->curve.expected && curve_may_fall(&own->curve, &counts->curve, &counts->latency);
    if (counts->lowers_curve)
        return true;
    if (counts->reach.expected &&
        is_worse(loss_of(&counts->reach), &own->lossiest, may_precede(slider, step, &own->lossiest)))
        return true;
    if (!counts->latency.count)
        return false;

    /* One step can give a window its percentile, and another its mean.  The highest mean is no lower than this one's. */
    Badness slowness = { MAX(counts->tail, own->slowest.badness.bucket), mean_of(&counts->latency) };
    return step < own->rechecked || is_worse(slowness, &own->slowest, may_precede(slider, step, &own->slowest));
}

/* ---- windows ---- */

/* Returns true if the window is the new extreme. */
static bool extreme_offer(Extreme *extreme, uint32_t window, Badness badness)
{
    if (!is_worse(badness, extreme, window < extreme->window))
        return false;

    *extreme = (Extreme){ badness, window };
    return true;
}

/* `bound` has the mean of the window, and the highest tail of its steps. */
static void judge_slowness(Slider *slider, uint32_t track, uint32_t window, Badness bound)
{
    Track *own = &slider->tracks[track];
    own->highest_mean = fmax(own->highest_mean, bound.value);
    if (!is_worse(bound, &own->slowest, window < own->slowest.window))
        return;

    sparse_histogram_empty(&slider->latency);
    for (uint32_t s = window_at(slider, window)->first; s < window_at(slider, window)->end; s++)
        sparse_histogram_merge(&slider->latency, &counts_at(slider, s, track)->latency);

    double mean = own->slowest.badness.value;
    if (!extreme_offer(&own->slowest, window, (Badness){ tail_bucket(&slider->latency), bound.value }))
        return;

    sparse_histogram_empty(&own->latency);
    sparse_histogram_merge(&own->latency, &slider->latency);
    if (bound.value < mean)
        own->rechecked = slider->steps->len + WINDOW_STEPS;
}

static void track_judge(Slider *slider, uint32_t track, uint32_t window)
{
    Reach reach = { 0 };
    SparseHistogram totals = { 0 };
    uint32_t tail = 0;
    bool lowers_curve = false;
    for (uint32_t s = window_at(slider, window)->first; s < window_at(slider, window)->end; s++) {
        const Counts *counts = counts_at(slider, s, track);
        reach.expected += counts->reach.expected;
        reach.delivered += counts->reach.delivered;
        reach.members += counts->reach.members;
        reach.reached += counts->reach.reached;
        totals.count += counts->latency.count;
        totals.sum += counts->latency.sum;
        tail = MAX(tail, counts->tail);
        lowers_curve |= counts->lowers_curve;
        line_fetch(counts->latency.buckets);
    }

    Track *own = &slider->tracks[track];
    if (reach.expected && extreme_offer(&own->lossiest, window, loss_of(&reach)))
        own->reach = reach;
    if (totals.count)
        judge_slowness(slider, track, window, (Badness){ tail, mean_of(&totals) });
    if (!lowers_curve)
        return;

    for (uint32_t s = window_at(slider, window)->first; s < window_at(slider, window)->end; s++)
        curve_window_add(slider->sum, &counts_at(slider, s, track)->curve, &counts_at(slider, s, track)->latency);
    curve_lower(&own->curve, slider->sum);
}

static void window_judge(Slider *slider, uint32_t index)
{
    const Window *window = window_at(slider, index);
    for (uint32_t word = 0; word < suspect_words(slider); word++) {
        uint64_t suspects = 0;
        for (uint32_t s = window->first; s < window->end; s++)
            suspects |= step_at(slider, s)->counts->suspects[word];
        for (; suspects; suspects &= suspects - 1)
            track_judge(slider, 64 * word + (uint32_t)__builtin_ctzll(suspects), index);
    }

    for (uint32_t s = window->first; s < window->end; s++)
        step_unuse(slider, step_at(slider, s));
}

/* Call it when the step has all its publications, and they are evaluated. */
static void step_complete(Slider *slider, uint32_t index)
{
    const Step *step = step_at(slider, index);
    memset(step->counts->suspects, 0, suspect_words(slider) * sizeof(uint64_t));
    for (uint32_t t = 0; t < slider->track_count; t++)
        if (is_suspect(slider, index, t))
            bit_set(step->counts->suspects, t);

    for (uint32_t w = step->first_window; w < step->first_window + step->window_count; w++)
        if (--window_at(slider, w)->pending == 0)
            window_judge(slider, w);
}

static void window_add(Slider *slider, uint32_t first, uint32_t end)
{
    Window window = { first, end, 0 };
    for (uint32_t s = first; s < end; s++) {
        Step *step = step_at(slider, s);
        if (!step->window_count++)
            step->first_window = slider->windows->len;
        step->users++;
        window.pending += step->pending > 0;
    }

    g_array_append_val(slider->windows, window);
    if (!window.pending)
        window_judge(slider, slider->windows->len - 1);
}

/* Adds the windows that end before the step with this number.  The next window begins where a step leaves or enters. */
static void windows_add_before(Slider *slider, int64_t number)
{
    uint32_t count = slider->steps->len;
    while (slider->next_number + WINDOW_STEPS <= number) {
        uint32_t first = slider->next_index, end = first;
        while (end < count && step_at(slider, end)->number < slider->next_number + WINDOW_STEPS)
            end++;
        if (first < end)
            window_add(slider, first, end);

        int64_t leaves = step_at(slider, first)->number + 1;
        int64_t enters = end < count ? step_at(slider, end)->number - (WINDOW_STEPS - 1) : leaves;
        slider->next_number = MIN(leaves, enters);
        if (leaves <= enters)
            step_unuse(slider, step_at(slider, slider->next_index++));
        if (slider->next_index == count)
            return;
    }
}

/* ---- publications ---- */

static int64_t step_number(const Slider *slider, SimTime due)
{
    if (slider->length == SIM_NEVER)
        return 0;
    return (int64_t)((__int128)(due - slider->origin) * WINDOW_STEPS / slider->length);
}

/* The last step counts one publication more than it has, until it is known that none follows. */
static void last_step_close(Slider *slider)
{
    uint32_t last = slider->steps->len - 1;
    if (--step_at(slider, last)->pending == 0)
        step_complete(slider, last);
}

void slider_expect(Slider *slider, SimTime due)
{
    if (!slider->steps->len)
        slider->origin = due;

    int64_t number = step_number(slider, due);
    Step *last = slider->steps->len ? step_at(slider, slider->steps->len - 1) : NULL;
    g_assert(!last || last->number <= number);
    if (last && last->number == number) {
        last->pending++;
        return;
    }

    if (last)
        last_step_close(slider);
    Step step = { .number = number, .pending = 2, .users = 1 };
    g_array_append_val(slider->steps, step);
    windows_add_before(slider, number);
}

void slider_begin(Slider *slider, uint32_t publication, SimTime due)
{
    int64_t number = step_number(slider, due);
    slider->publication = publication;
    slider->due = due;
    if (step_at(slider, slider->current)->number != number)
        slider->current = binary_search(i, 0, slider->steps->len, step_at(slider, i)->number < number);

    Step *step = step_at(slider, slider->current);
    g_assert(step->number == number && step->pending > 0);
    if (!step->counts)
        step->counts = step_counts_take(slider);
}

void slider_add(Slider *slider, uint32_t track, const PublicationOutcome *outcome)
{
    Track *own = &slider->tracks[track];
    if (!outcome->expected) {
        bool is_later = slider->due > own->last_unserved ||
                        (slider->due == own->last_unserved && slider->publication > own->unserved);
        if (outcome->members && is_later) {
            own->last_unserved = slider->due;
            own->unserved = slider->publication;
        }
        return;
    }
    own->last_served = MAX(own->last_served, slider->due);

    Counts *counts = counts_at(slider, slider->current, track);
    counts->reach.expected += outcome->expected;
    counts->reach.delivered += outcome->delivered;
    counts->reach.members += outcome->members;
    sparse_histogram_merge(&counts->latency, &outcome->latency[0]);

    unsigned __int128 all = (unsigned __int128)outcome->members << SHARE_BITS;
    counts->reach.reached +=
        outcome->delivered == outcome->expected ? all : all * outcome->delivered / outcome->expected;

    if (track < slider->curve_count)
        curve_step_add(&counts->curve, outcome);
    if (!outcome->departures || !outcome->departures->count)
        return;

    if (!own->departures)
        own->departures =
            world_own_with(slider->world, world_new(slider->world, Histogram, 1), (GDestroyNotify)histogram_clear);
    histogram_merge_sparse(own->departures, outcome->departures);
}

void slider_end(Slider *slider)
{
    if (--step_at(slider, slider->current)->pending == 0)
        step_complete(slider, slider->current);
}

void slider_finish(Slider *slider)
{
    if (!slider->steps->len)
        return;

    last_step_close(slider);
    windows_add_before(slider, MAX(step_at(slider, slider->steps->len - 1)->number + 1, WINDOW_STEPS));
}

WindowReach slider_lossiest(const Slider *slider, uint32_t track)
{
    const Reach *reach = &slider->tracks[track].reach;
    return (WindowReach){ reach->expected, reach->delivered, -loss_of(reach).value };
}

void slider_read(const Slider *slider, uint32_t track, WorstWindows *worst)
{
    const Track *own = &slider->tracks[track];
    worst->lossiest = slider_lossiest(slider, track);
    worst->highest_mean = own->highest_mean;
    histogram_merge_sparse(&worst->slowest, &own->latency);
    if (own->departures)
        histogram_merge(&worst->departures, own->departures);

    /* The curve of a single window is the histogram of the stream. */
    if (track < slider->curve_count && worst->lossiest.expected && (worst->is_for_goals || slider->windows->len > 1))
        curve_read(&own->curve, worst);
}

uint32_t slider_last_unserved(const Slider *slider, uint32_t track)
{
    const Track *own = &slider->tracks[track];
    return own->last_unserved > own->last_served ? own->unserved : PUBLICATION_NONE;
}

/* ---- memory ---- */

static void slider_clear(Slider *slider)
{
    for (uint32_t t = 0; t < slider->track_count; t++) {
        sparse_histogram_clear(&slider->tracks[t].latency);
        curve_clear(&slider->tracks[t].curve);
    }
    sparse_histogram_clear(&slider->latency);
}

Slider *slider_new(const World *world, SimTime length, uint32_t tracks, uint32_t curves, CurveWindow *sum)
{
    g_assert(length >= WINDOW_STEPS && tracks > 0);
    Slider *slider = world_new(world, Slider, 1);
    *slider = (Slider){ .world = world,
                        .length = length,
                        .track_count = tracks,
                        .curve_count = curves,
                        .sum = sum,
                        .tracks = world_new(world, Track, tracks),
                        .steps = world_array_new(world, Step),
                        .windows = world_array_new(world, Window),
                        .spares = world_own(world, g_ptr_array_new()) };

    for (uint32_t t = 0; t < tracks; t++)
        slider->tracks[t] = (Track){ .lossiest.window = NO_WINDOW,
                                     .slowest.window = NO_WINDOW,
                                     .highest_mean = NAN,
                                     .curve = CURVE_EMPTY,
                                     .last_unserved = -1,
                                     .last_served = -1 };
    return world_own_with(world, slider, (GDestroyNotify)slider_clear);
}
