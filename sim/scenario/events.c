/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The events of a scenario, which make tables and goals use the worst window (metric/window.c).
 *
 * An event is a failure that can begin in mid-stream, or that begins earlier and has a written end in mid-stream.  So is
 * a short workload beside a long one.  Other failures are background, such as churn from the start.  The amount of a
 * failure does not matter, so that a sweep from 0 % has one yardstick. */
#include <math.h>

#include "core/duration.h"
#include "core/fault.h"
#include "failure/failure.h"
#include "scenario/failure_times.h"
#include "scenario/make.h"
#include "workload/publish.h"

/* A workload, or all of them together.  The times are in ns. */
typedef struct {
    double first, last; /* when publications are due */
    double end;         /* one interval after the last */
    double rate;        /* publications per ns */
    const Part *part;   /* the workload that ends last */
} Stream;

/* Only the workloads of the kind `publish` say when they publish. */
static Stream stream_of_workload(const Part *workload)
{
    PublishSchedule schedule;
    if (!publish_schedule(workload->variant, workload->config, &schedule))
        return (Stream){ .last = INFINITY, .end = INFINITY, .rate = INFINITY };

    double gap = schedule.burst ? schedule.period / schedule.burst : schedule.interval;
    return (Stream){ .first = schedule.first,
                     .last = schedule.last,
                     .end = fmax(schedule.first + schedule.publications * gap, schedule.last),
                     .rate = 1 / gap,
                     .part = workload };
}

/* True if the scenario gives the length of the stream. */
static bool is_written(const Making *making, const Stream *stream)
{
    const Part *part = stream->part;
    PublishSchedule schedule;
    return part && publish_schedule(part->variant, part->config, &schedule) &&
           (schedule.has_duration || keys_given(making_keys(making, "workload", part->name), "publications"));
}

/* The part that counts. */
static Stream whole_stream(const Scenario *scenario)
{
    Stream whole = { .first = INFINITY };
    for (guint i = 0; i < scenario->workloads->len; i++) {
        Stream own = stream_of_workload(scenario->workloads->pdata[i]);
        Stream both = own.end >= whole.end ? own : whole;
        both.first = fmin(whole.first, own.first);
        both.last = fmax(whole.last, own.last);
        both.rate = whole.rate + own.rate;
        whole = both;
    }

    if (scenario->protocol.variant && ((const Protocol *)scenario->protocol.variant)->publishes)
        whole = (Stream){ .last = INFINITY, .end = INFINITY, .rate = INFINITY };
    if (scenario->settings.duration >= 0)
        whole.last = fmin(whole.last, (double)scenario->settings.duration);
    whole.first = fmax(whole.first, (double)scenario->settings.warmup);
    return whole;
}

static bool can_be_in_mid_stream(WrittenTimes times, const Stream *stream)
{
    return times.earliest >= 0 && (double)times.latest > stream->first && (double)times.earliest <= stream->last;
}

/* Returns the earliest time at which the failure begins; -1 if it is no event. */
static SimTime failure_event(const Part *failure, const Stream *stream)
{
    WrittenTimes at = failure_written_times(failure, "at", 0);
    WrittenTimes end = failure_written_times(failure, "until", -1);
    WrittenTimes length = failure_written_times(failure, "recover-after", -1);
    if (length.earliest < 0 && failure_written_times(failure, "every", -1).earliest < 0)
        length = failure_written_times(failure, "lasting", -1);
    if (length.earliest >= 0 && (end.earliest < 0 || failure_later(at.latest, length.latest) < end.earliest))
        end = (WrittenTimes){ failure_later(at.earliest, length.earliest), failure_later(at.latest, length.latest) };

    return can_be_in_mid_stream(at, stream) || can_be_in_mid_stream(end, stream) ? at.earliest : -1;
}

guint failures_count_events(const Scenario *scenario)
{
    Stream stream = whole_stream(scenario);
    guint count = 0;
    for (guint i = 0; i < scenario->failures->len; i++)
        count += failure_event(scenario->failures->pdata[i], &stream) >= 0;
    return count;
}

/* Like failure_event(), for a workload. */
static SimTime workload_event(const Making *making, const Part *workload)
{
    const GPtrArray *all = making->scenario->workloads;
    Stream own = stream_of_workload(workload);
    for (guint i = 0; is_written(making, &own) && own.end > own.first && i < all->len; i++) {
        Stream other = stream_of_workload(all->pdata[i]);
        bool spans = is_written(making, &other) && other.first <= own.first && other.end >= own.end;
        if (spans && 2 * (own.end - own.first) <= other.end - other.first)
            return (SimTime)fmin(own.first, 0x1p62);
    }
    return -1;
}

static void check_length(const Making *making, const Stream *stream, SimTime last_event)
{
    SimTime window = making->scenario->settings.worst_window;
    double needed = fmax((double)last_event, stream->first) + (double)window;
    if (!is_written(making, stream) || stream->end >= needed - stream->end * 1e-9)
        return;

    const Keys *keys = making_keys(making, "workload", stream->part->name);
    g_autofree char *length = duration_setting(window), *event = duration_instant(last_event);
    keys_note(
        keys, keys_given(keys, "duration") ? "duration" : "publications",
        "the stream ends less than %s after the event at %s, so the worst window can understate the damage; use a "
        "longer stream, or a shorter worst-window in [scenario]",
        length, event);
}

static void check_rate(const Making *making, const Stream *stream)
{
    SimTime window = making->scenario->settings.worst_window;
    double enough = WINDOW_PUBLICATIONS / stream->rate;
    if ((double)window >= enough * (1 - 1e-9) || stream->last - stream->first < (double)window)
        return;

    g_autofree char *length = duration_setting(window);
    g_autofree char *longer = duration_setting((SimTime)fmin(ceil(enough / SIM_S) * SIM_S, 0x1p62));
    keys_note(making_keys(making, "workload", stream->part->name), NULL,
              "a window of %s has fewer than %d publications, so single ones decide the worst window; write "
              "worst-window = %s in [scenario]",
              length, WINDOW_PUBLICATIONS, longer);
}

void making_events(Making *making)
{
    Scenario *scenario = making->scenario;
    Stream stream = whole_stream(scenario);
    SimTime last_event = -1;
    for (guint i = 0; i < scenario->failures->len; i++)
        last_event = MAX(last_event, failure_event(scenario->failures->pdata[i], &stream));
    for (guint i = 0; i < scenario->workloads->len; i++)
        last_event = MAX(last_event, workload_event(making, scenario->workloads->pdata[i]));

    scenario->has_event = last_event >= 0 && scenario->settings.worst_window >= 0;
    if (scenario->has_event && stream.part) {
        check_length(making, &stream, last_event);
        check_rate(making, &stream);
    }
}
