/* SPDX-License-Identifier: GPL-3.0-or-later */
/* docs/details/interruption.md has the definition, and tests/metric/interruption.py a second computation.
 * A stream is the publications of one workload to one group, after the warm-up. */
#include "world/observe/measure/interruption.h"

#include <math.h>

#include "core/compare.h"
#include "world/availability.h"
#include "world/changes.h"
#include "world/observe/measure/timeliness.h"

#define LASTING_LOSS 0.01 /* a smaller loss in the last quarter counts as recovered */
#define LEAST_LEVEL 0.5   /* below this, there was no stream to interrupt */
#define TOLERANCE 5e-10   /* a rounding error must not decide a comparison */

enum {
    LATE_FACTOR = 4,     /* a delivery is late if it takes so many times the usual latency */
    STANDARD_ERRORS = 3, /* a smaller loss in the last quarter may be noise */
};

typedef struct {
    SimTime time; /* SIM_NEVER: no failure can begin in this stream */
    bool strikes; /* false if the failures miss this run */
} Onset;

typedef struct {
    SimTime late;  /* the longest latency that is on time */
    SimTime drain; /* a publication counts only if the run goes on for so long */
} Limits;

/* The share of the receivers that had each publication within the limit. */
typedef struct {
    GArray *before; /* of double; these publications were made at least one limit before the failure */
    GArray *later;
    bool has_receiver; /* in some publication from the failure on */
} Shares;

typedef struct {
    bool measured, open;
    double time;
    SimTime limit;
} Interruption;

static const PublicationState *publication_at(const GPtrArray *stream, guint i)
{
    return stream->pdata[i];
}

/* ---- the failure ---- */

/* The restart of a node that another section has stopped is a strike too, but the first start of a node is none. */
static bool is_strike(const FailureRecord *record, const Change *change)
{
    return change->type == CHANGE_NODE ? !change->up || change->ends_other : !change->up && record->hits;
}

/* Returns when a section first changes something; SIM_NEVER if it does not. */
static SimTime first_strike(const World *world, guint section)
{
    const FailureRecord *record = failure_record(world, section);
    bool has_changes = false;
    const GArray *changes = world->changes->list;
    for (guint i = 0; i < changes->len; i++) {
        const Change *change = &g_array_index(changes, Change, i);
        if (change->section != section)
            continue;

        if (is_strike(record, change))
            return change->time;
        has_changes = true;
    }

    /* The flapping of all pairs of nodes is not planned change by change. */
    return record->hits && !has_changes ? record->earliest : SIM_NEVER;
}

static Onset onset_of(const World *world, const SimTime *strikes, SimTime first, SimTime last)
{
    SimTime strike = SIM_NEVER;
    SimTime planned = SIM_NEVER;
    for (guint i = 0; i < world->scenario->failures->len; i++) {
        const FailureRecord *record = failure_record(world, i);
        if (failure_may_begin_within(record, first, last)) {
            strike = MIN(strike, strikes[i]);
            planned = MIN(planned, MIN(record->latest, last));
        }
    }
    return strike <= last ? (Onset){ strike, true } : (Onset){ planned, false };
}

/* ---- shares ---- */

/* Returns the limit of lateness without a deadline; -1 if nothing made before the failure was delivered. */
static SimTime usual_limit(const GPtrArray *stream, SimTime failure)
{
    g_autofree double *means = g_new(double, stream->len);
    size_t count = 0;
    for (guint i = 0; i < stream->len && publication_at(stream, i)->public.published < failure; i++)
        if (!isnan(publication_at(stream, i)->mean_latency))
            means[count++] = publication_at(stream, i)->mean_latency;
    if (!count)
        return -1;

    qsort(means, count, sizeof *means, compare_doubles);
    return timeliness_round_up((SimTime)fmin(LATE_FACTOR * means[(count - 1) / 2], 0x1p62));
}

/* Returns the nodes that publish in a stream, as NodeId. */
static GArray *sources_of(const World *world, const GPtrArray *stream)
{
    GArray *sources = g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_autofree uint64_t *is_listed = g_new0(uint64_t, world->words + 1);
    for (guint i = 0; i < stream->len; i++) {
        NodeId source = publication_at(stream, i)->public.source;
        if (!bit_get(is_listed, source))
            g_array_append_val(sources, source);
        bit_set(is_listed, source);
    }
    return sources;
}

static bool all_are_down(const World *world, const GArray *nodes, SimTime time)
{
    for (guint i = 0; i < nodes->len; i++)
        if (up_at(world, g_array_index(nodes, NodeId, i), time))
            return false;
    return true;
}

/* While another source is up, the stream goes on, and a skipped publication has no receivers. */
static OnTime counts_of(const World *world, const PublicationState *publication, const GArray *sources, SimTime limit)
{
    if (!publication->skipped)
        return timeliness_within(world, publication, limit);
    return (OnTime){ .receivers = all_are_down(world, sources, publication->public.published) };
}

static void shares_read(const World *world, const GPtrArray *stream, SimTime failure, Limits limits, Shares *shares)
{
    /* A source that starts late must not lower the level. */
    guint first = 0;
    while (first < stream->len && publication_at(stream, first)->skipped)
        first++;

    g_autoptr(GArray) sources = sources_of(world, stream);
    for (guint i = first; i < stream->len; i++) {
        const PublicationState *publication = publication_at(stream, i);
        if (world->end - publication->public.published < limits.drain)
            break;

        OnTime counts = counts_of(world, publication, sources, limits.late);
        if (!counts.receivers)
            continue;

        SimTime lead = failure - publication->public.published;
        double share = (double)counts.on_time / (double)counts.receivers;
        g_array_append_val(lead >= limits.late ? shares->before : shares->later, share);
        shares->has_receiver |= lead <= 0;
    }
}

/* ---- losses ---- */

static double mean_of(const double *values, guint count)
{
    double sum = 0;
    for (guint i = 0; i < count; i++)
        sum += values[i];
    return sum / count;
}

/* The sum of the squared deviations from the mean. */
static double squares_of(const double *values, guint count)
{
    double mean = mean_of(values, count);
    double sum = 0;
    for (guint i = 0; i < count; i++)
        sum += (values[i] - mean) * (values[i] - mean);
    return sum;
}

/* Returns the number of losses after which the running sum of (loss - noise) first reaches its maximum. */
static guint damage_end(const double *losses, guint count, double noise)
{
    double sum = 0;
    double most = 0;
    guint end = 0;
    for (guint i = 0; i < count; i++) {
        sum += losses[i] - noise;
        if (sum > most + TOLERANCE) {
            most = sum;
            end = i + 1;
        }
    }
    return end;
}

static bool is_still_growing(const double *losses, guint count, guint end)
{
    guint begin = (guint)((uint64_t)count * 3 / 4);
    guint quarter = count - begin;
    if (end <= begin)
        return false;

    double error = quarter > 1 ? sqrt(squares_of(losses + begin, quarter) / (quarter - 1) / quarter) : 0;
    return mean_of(losses + begin, quarter) > fmax(LASTING_LOSS, STANDARD_ERRORS * error) + TOLERANCE;
}

/* `interval` is the mean time between publications. */
static Interruption judge_shares(const Shares *shares, bool strikes, double interval)
{
    const double *before = (const double *)(const void *)shares->before->data;
    double level = shares->before->len ? mean_of(before, shares->before->len) : 0;
    if (!shares->has_receiver || level < LEAST_LEVEL - TOLERANCE)
        return (Interruption){ .measured = false };

    guint count = strikes ? shares->later->len : 0;
    g_autofree double *losses = g_new0(double, count + 1);
    for (guint i = 0; i < count; i++)
        losses[i] = 1 - g_array_index(shares->later, double, i) / level;

    double noise = sqrt(squares_of(before, shares->before->len) / shares->before->len) / level;
    guint end = damage_end(losses, count, noise);

    double sum = 0;
    for (guint i = 0; i < end; i++)
        sum += losses[i];
    return (Interruption){ .measured = true, .open = is_still_growing(losses, count, end), .time = sum * interval };
}

/* ---- streams ---- */

static Interruption stream_measure(const World *world, const GPtrArray *stream, Onset onset, SimTime length)
{
    SimTime usual = usual_limit(stream, onset.time);
    if (usual < 0)
        return (Interruption){ .measured = false };

    SimTime deadline = world->scenario->settings.deadline;
    SimTime limit = deadline >= 0 ? deadline : usual;
    Limits limits = { .late = limit, .drain = MIN(limit, usual) };

    g_autoptr(GArray) before = g_array_new(FALSE, FALSE, sizeof(double));
    g_autoptr(GArray) later = g_array_new(FALSE, FALSE, sizeof(double));
    Shares shares = { .before = before, .later = later };
    shares_read(world, stream, onset.time, limits, &shares);

    Interruption interruption = judge_shares(&shares, onset.strikes, (double)length / MAX(stream->len - 1, 1));
    interruption.limit = limit;
    return interruption;
}

/* Returns a GPtrArray of publications for each stream, in the order in which the streams begin. */
static GPtrArray *streams_read(const World *world)
{
    GPtrArray *streams = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    g_autoptr(GHashTable) stream_of_part = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < world->publishing->due->len; i++) {
        PublicationState *publication = publication_due(world, i);
        if (!publication->counted)
            continue;

        GPtrArray *stream = g_hash_table_lookup(stream_of_part, publication->part);
        if (!stream) {
            stream = g_ptr_array_new();
            g_ptr_array_add(streams, stream);
            g_hash_table_insert(stream_of_part, publication->part, stream);
        }
        g_ptr_array_add(stream, publication);
    }
    return streams;
}

/* The largest value is only a lower bound if that of any stream still grows. */
static void keep_largest(Observation *seen, Interruption found)
{
    if (!found.measured)
        return;

    if (!seen->interruption.measured || found.time > seen->interruption.time) {
        seen->interruption.time = found.time;
        seen->interruption.limit = found.limit;
    }
    seen->interruption.measured = true;
    seen->interruption.open |= found.open;
}

void interruption_measure(World *world)
{
    if (!world->observers.timeliness)
        return;

    g_autofree SimTime *strikes = g_new0(SimTime, world->scenario->failures->len);
    for (guint i = 0; i < world->scenario->failures->len; i++)
        strikes[i] = first_strike(world, i);

    g_autoptr(GPtrArray) streams = streams_read(world);
    for (guint i = 0; i < streams->len; i++) {
        const GPtrArray *stream = streams->pdata[i];
        SimTime first = publication_at(stream, 0)->public.published;
        SimTime last = publication_at(stream, stream->len - 1)->public.published;
        Onset onset = onset_of(world, strikes, first, last);
        if (onset.time == SIM_NEVER)
            continue;

        world->seen.interruption.applies = true;
        keep_largest(&world->seen, stream_measure(world, stream, onset, last - first));
    }
}
