/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether a workload is a stream, which must be sustainable, or a batch.  The special cases:
 *
 * - With bursts, the winner must sustain 20 periods.
 * - With a utilization above 100 %, the setting must sustain a stream four times as long.
 * - A stream shorter than 2 s, with limited links or processors, is also run for 4 s.  If that takes over 2,000
 *   publications, only the winner is tested this way, with at most 50,000.  If no protocol sustains it, and neither
 *   `rate` nor `duration` is set, it is a batch.
 * - One of 2 s or longer, with a deadline of at least five times its length, is a batch, unless `rate` or `duration`
 *   is set. */
#include "analysis/choose/stream.h"

#include <math.h>

#include "analysis/note_list.h"
#include "core/error.h"
#include "experiment/workers/budget.h"
#include "workload/publish.h"

enum {
    STREAM_PUBLICATIONS = 5,         /* the load accounting needs this many */
    BATCH_DEADLINE_FACTOR = 5,       /* a deadline of this many spans shows that a backlog is acceptable */
    SEARCH_PUBLICATIONS_MAX = 2000,  /* a longer stream is too expensive for every run of the search */
    WINNER_PUBLICATIONS_MAX = 50000, /* and this one also for the winner */
    BURST_PERIODS = 20,              /* a backlog that grows from burst to burst shows in this many */
    LONGER_FACTOR = 4, /* a queue that was filling throughout the search is then full after the first quarter */
};

static bool schedule_of(const Scenario *scenario, guint workload, PublishSchedule *schedule)
{
    const Part *part = scenario->workloads->pdata[workload];
    return publish_schedule(part->variant, part->config, schedule);
}

/* Returns the time that `count` publications occupy, in whole intervals or burst periods, ns. */
static double time_for(const PublishSchedule *schedule, double count)
{
    return schedule->burst ? ceil(count / schedule->burst) * schedule->period : count * schedule->interval;
}

double stream_span(const Preview *preview)
{
    const GArray *list = preview_publications(preview);
    if (!list->len)
        return 0;
    return (double)(g_array_index(list, PreviewedPublication, list->len - 1).at -
                    g_array_index(list, PreviewedPublication, 0).at) /
           SIM_S;
}

double stream_length(const Scenario *scenario, const Preview *preview)
{
    const GArray *list = preview_publications(preview);
    if (list->len < 2)
        return 0;

    double first = (double)g_array_index(list, PreviewedPublication, 0).at;
    double length_s = stream_span(preview) * list->len / (list->len - 1);
    for (guint w = 0; w < scenario->workloads->len; w++) {
        PublishSchedule schedule;
        if (schedule_of(scenario, w, &schedule) && schedule.burst)
            length_s = fmax(length_s, (schedule.first + time_for(&schedule, schedule.publications) - first) / SIM_S);
    }
    return length_s;
}

bool stream_has_bursts(const Scenario *scenario)
{
    PublishSchedule schedule;
    for (guint w = 0; w < scenario->workloads->len; w++)
        if (schedule_of(scenario, w, &schedule) && schedule.burst)
            return true;
    return false;
}

/* ---- classification ---- */

/* The schedule of a plug-in's workload.  It has no interval, and cannot be lengthened. */
static PublishSchedule observed_schedule(const Preview *preview, guint workload)
{
    const GArray *list = preview_publications(preview);
    PublishSchedule schedule = { 0 };
    FOR_ITEMS (const PreviewedPublication, one, list) {
        if (one->workload != workload)
            continue;
        if (!schedule.publications)
            schedule.first = (double)one->at;
        schedule.last = (double)one->at;
        schedule.publications++;
    }
    return schedule;
}

static bool is_short(const PublishSchedule *schedule)
{
    return preview_is_short_for_load(schedule->last - schedule->first);
}

static bool is_stream(const PublishSchedule *schedule, SimTime deadline, ShortWorkload reading)
{
    double span = schedule->last - schedule->first;
    if (schedule->has_duration)
        return true;
    if (schedule->publications < STREAM_PUBLICATIONS || !(span > 0))
        return false;
    if (schedule->continuous)
        return true;
    return is_short(schedule) ? reading == SHORT_IS_STREAM : (double)deadline < BATCH_DEADLINE_FACTOR * span;
}

/* ---- longer streams ---- */

static void extend_workload(LongerStream *extension, const char *name, const PublishSchedule *schedule, double count)
{
    if (!extension->keys)
        extension->keys = ini_new();

    double time = time_for(schedule, count);
    g_autofree char *value = schedule->has_duration ? format_duration(llround(time)) : format_number(count);
    sections_set(extension->keys, "workload", name, schedule->has_duration ? "duration" : "publications", value);

    extension->added = fmax(extension->added, time - time_for(schedule, schedule->publications));
    extension->factor = fmax(extension->factor, count / schedule->publications);
}

/* Extends an explicit `duration` of the run.  Without one, the end of the run already follows the last publication. */
static void extend_run(LongerStream *extension, const Scenario *scenario)
{
    if (scenario->settings.duration < 0 || !extension->keys)
        return;
    g_autofree char *duration = format_duration(scenario->settings.duration + (SimTime)ceil(extension->added));
    sections_set(extension->keys, "scenario", NULL, "duration", duration);
}

/* Returns the number of publications with which the load of a stream can be measured. */
static double measurable_count(const PublishSchedule *schedule)
{
    if (!is_short(schedule))
        return schedule->publications;
    if (schedule->burst)
        return schedule->burst * ceil(STREAM_LENGTHENED_S * SIM_S / schedule->period);
    return ceil(STREAM_LENGTHENED_S * SIM_S / schedule->interval);
}

static void plan_extensions(Question *question, const char *name, const PublishSchedule *schedule)
{
    double count = measurable_count(schedule), searched = schedule->publications;
    if (count > searched && count <= SEARCH_PUBLICATIONS_MAX) {
        searched = count;
        extend_workload(&question->measurable, name, schedule, count);
        note_list_add(question->notes,
                      "[workload %s] is too short to show overload, so choose measures its "
                      "load in a stream of %.0f s (%.0f publications)",
                      name, STREAM_LENGTHENED_S, count);
    }

    count = fmax(count, fmax((double)BURST_PERIODS * schedule->burst, STREAM_PUBLICATIONS));
    question->winner_needs_longer |= fmin(count, WINNER_PUBLICATIONS_MAX) > searched;

    count = fmin(fmax(count, LONGER_FACTOR * searched), WINNER_PUBLICATIONS_MAX);
    if (count > searched)
        extend_workload(&question->longer, name, schedule, count);
}

static bool classify(Question *question, ShortWorkload reading, GError **error)
{
    const Plan *plan = question->base;
    const Scenario *scenario = plan->scenarios[0];
    g_autoptr(Preview) preview =
        preview_new(scenario, random_replication_seed(plan->seed, plan->first_replication), error);
    if (!preview)
        return false;

    bool limited = preview_is_limited(preview);
    question->is_stream = g_new0(bool, scenario->workloads->len);
    for (guint w = 0; w < scenario->workloads->len; w++) {
        PublishSchedule schedule;
        bool adjustable = schedule_of(scenario, w, &schedule);
        if (!adjustable)
            schedule = observed_schedule(preview, w);

        question->is_stream[w] = is_stream(&schedule, scenario->settings.deadline, limited ? reading : SHORT_IS_BURST);
        if (!question->is_stream[w] || !limited)
            continue;
        question->may_be_burst |= is_short(&schedule) && !schedule.continuous;
        if (adjustable)
            plan_extensions(question, ((const Part *)scenario->workloads->pdata[w])->name, &schedule);
    }

    extend_run(&question->measurable, scenario);
    extend_run(&question->longer, scenario);
    return true;
}

Question *stream_question_read(const char *path, const char *const *overrides, ShortWorkload reading, GError **error)
{
    g_autoptr(Question) question = question_read(path, overrides, error);
    if (!question || !budget_check(question->written, error) || !budget_check(question->base, error))
        return NULL;
    return classify(question, reading, error) ? g_steal_pointer(&question) : NULL;
}
