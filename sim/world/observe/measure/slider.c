/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Only steps with publications exist, and only windows that differ in these steps.  A window is judged as soon as all its
 * publications are evaluated, and a step is released after its last window.  So the memory does not grow with the stream.
 *
 * A window is no worse than the worst of its steps.  So a track judges it only if one of its steps is a suspect: worse
 * than the worst window so far. */
#include "world/observe/measure/slider.h"

#include <math.h>

#include "core/binary_search.h"

enum { SHARE_BITS = 64 }; /* shares are added in fixed point, so that their order does not matter */

typedef struct {
    uint64_t expected, delivered;
    uint64_t members;          /* of the publications that have a receiver */
    unsigned __int128 reached; /* the sum of their members times their share, with SHARE_BITS */
    SparseHistogram latency;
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
    uint32_t bucket; /* of the 99th percentile, plus 1; 0 for the ratio */
    double value;    /* the mean latency, or the negated ratio */
} Badness;

typedef struct {
    Badness badness;
    uint32_t window; /* NO_WINDOW at first */
    Counts counts;
} Extreme;

#define NO_WINDOW UINT32_MAX

typedef struct {
    Extreme lossiest, slowest;
    SimTime last_served, last_unserved; /* when the last publications with and without a receiver were due */
    uint32_t unserved;                  /* the latter */
    uint32_t rechecked; /* the steps before this index are suspects, because `slowest` has a lower mean now */
} Track;

struct Slider {
    const World *world; /* owns all memory */
    SimTime length;
    SimTime origin; /* when the first publication is due */
    uint32_t track_count, first_by_mean;
    Track *tracks;

    GArray *steps, *windows;
    int64_t next_number; /* of the first step of the next window */
    uint32_t next_index; /* of the first existing step from there on */
    GPtrArray *spares;   /* released StepCounts; their histograms keep their room */

    uint32_t publication; /* the one that is being counted */
    SimTime due;
    uint32_t current; /* its step */
    Counts sum;       /* of the window that is being judged */
};

static Step *step_at(const Slider *slider, uint32_t index)
{
    return &g_array_index(slider->steps, Step, index);
}

static Window *window_at(const Slider *slider, uint32_t index)
{
    return &g_array_index(slider->windows, Window, index);
}

static uint32_t suspect_words(const Slider *slider)
{
    return (slider->track_count + 63) / 64;
}

/* ---- counts ---- */

static void counts_empty(Counts *counts)
{
    sparse_histogram_empty(&counts->latency);
    *counts = (Counts){ .latency = counts->latency };
}

static void step_counts_free(gpointer data)
{
    StepCounts *counts = data;
    for (uint32_t t = 0; t < counts->track_count; t++)
        sparse_histogram_clear(&counts->of_track[t].latency);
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

static double reached_share(const Counts *counts)
{
    unsigned __int128 fixed_point = counts->reached / counts->members;
    return ldexp((double)fixed_point, -SHARE_BITS);
}

static Badness loss_of(const Counts *counts)
{
    return (Badness){ .value = counts->delivered == counts->expected ? -1 : -reached_share(counts) };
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

static Badness slowness_of(const Slider *slider, uint32_t track, const SparseHistogram *latency)
{
    return (Badness){ track < slider->first_by_mean ? 1 + tail_bucket(latency) : 0, mean_of(latency) };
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

static bool is_suspect(const Slider *slider, uint32_t step, uint32_t track)
{
    const Counts *counts = &step_at(slider, step)->counts->of_track[track];
    const Extreme *lossiest = &slider->tracks[track].lossiest, *slowest = &slider->tracks[track].slowest;
    if (counts->expected && is_worse(loss_of(counts), lossiest, may_precede(slider, step, lossiest)))
        return true;
    if (!counts->latency.count)
        return false;
    if (step < slider->tracks[track].rechecked)
        return true;

    /* One step can give a window its percentile, and another its mean. */
    Badness slowness = slowness_of(slider, track, &counts->latency);
    slowness.bucket = MAX(slowness.bucket, slowest->badness.bucket);
    return is_worse(slowness, slowest, may_precede(slider, step, slowest));
}

/* ---- windows ---- */

static void counts_add(Counts *sum, const Counts *more)
{
    sum->expected += more->expected;
    sum->delivered += more->delivered;
    sum->members += more->members;
    sum->reached += more->reached;
    sparse_histogram_merge(&sum->latency, &more->latency);
}

static void extreme_offer(Extreme *extreme, uint32_t window, Badness badness, const Counts *counts)
{
    if (!is_worse(badness, extreme, window < extreme->window))
        return;

    extreme->badness = badness;
    extreme->window = window;
    counts_empty(&extreme->counts);
    counts_add(&extreme->counts, counts);
}

static void track_judge(Slider *slider, uint32_t track, uint32_t window)
{
    Counts *sum = &slider->sum;
    counts_empty(sum);
    for (uint32_t s = window_at(slider, window)->first; s < window_at(slider, window)->end; s++)
        counts_add(sum, &step_at(slider, s)->counts->of_track[track]);

    Track *own = &slider->tracks[track];
    if (sum->expected)
        extreme_offer(&own->lossiest, window, loss_of(sum), sum);
    if (!sum->latency.count)
        return;

    double mean = own->slowest.badness.value;
    extreme_offer(&own->slowest, window, slowness_of(slider, track, &sum->latency), sum);
    if (own->slowest.badness.value < mean)
        own->rechecked = slider->steps->len + WINDOW_STEPS;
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

    Counts *counts = &step_at(slider, slider->current)->counts->of_track[track];
    counts->expected += outcome->expected;
    counts->delivered += outcome->delivered;
    counts->members += outcome->members;
    sparse_histogram_merge(&counts->latency, &outcome->latency[0]);

    unsigned __int128 all = (unsigned __int128)outcome->members << SHARE_BITS;
    counts->reached += outcome->delivered == outcome->expected ? all : all * outcome->delivered / outcome->expected;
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

static void extreme_read(const Extreme *extreme, WindowDeliveries *window)
{
    window->expected = extreme->counts.expected;
    window->delivered = extreme->counts.delivered;
    window->reached = -loss_of(&extreme->counts).value;
    histogram_merge_sparse(&window->latency, &extreme->counts.latency);
}

void slider_read(const Slider *slider, uint32_t track, WorstWindows *worst)
{
    const Track *own = &slider->tracks[track];
    const Extreme *slowest = own->slowest.window == NO_WINDOW ? &own->lossiest : &own->slowest;
    extreme_read(&own->lossiest, &worst->lossiest);
    extreme_read(slowest, &worst->slowest);
    worst->are_one = slowest->window == own->lossiest.window;
}

uint32_t slider_last_unserved(const Slider *slider, uint32_t track)
{
    const Track *own = &slider->tracks[track];
    return own->last_unserved > own->last_served ? own->unserved : PUBLICATION_NONE;
}

/* ---- memory ---- */

static void slider_free(gpointer data)
{
    Slider *slider = data;
    for (uint32_t t = 0; t < slider->track_count; t++) {
        sparse_histogram_clear(&slider->tracks[t].lossiest.counts.latency);
        sparse_histogram_clear(&slider->tracks[t].slowest.counts.latency);
    }
    sparse_histogram_clear(&slider->sum.latency);
    g_free(slider);
}

Slider *slider_new(const World *world, SimTime length, uint32_t tracks, uint32_t first_by_mean)
{
    g_assert(length >= WINDOW_STEPS && tracks > 0);
    Slider *slider = g_new(Slider, 1);
    *slider = (Slider){ .world = world,
                        .length = length,
                        .track_count = tracks,
                        .first_by_mean = first_by_mean,
                        .tracks = world_new(world, Track, tracks),
                        .steps = world_array_new(world, Step),
                        .windows = world_array_new(world, Window),
                        .spares = world_own(world, g_ptr_array_new()) };

    for (uint32_t t = 0; t < tracks; t++)
        slider->tracks[t] = (Track){
            .lossiest.window = NO_WINDOW, .slowest.window = NO_WINDOW, .last_unserved = -1, .last_served = -1
        };
    return world_own_with(world, slider, slider_free);
}
