/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The peak load of the workloads, and the upload that a child needs for it.  Workloads that follow each other do not add
 * up, so a stream has the same load whether it is written as one section or as several. */
#include <math.h>

#include "core/compare.h"
#include "scenario/effect/effects.h"
#include "scenario/groups.h"
#include "scenario/make.h"
#include "workload/publish.h"

#define ROUNDING 1e-6 /* a number of packets that is this close to a whole one counts as whole */

/* A workload is active from its first publication until just before its last one.  Times are in ns. */
typedef struct {
    double first, last;
    double amount; /* what it adds to the load while it is active */
    double packets;
    double length; /* time in which these packets are published, including the interval after the last one */
} Activity;

typedef struct {
    double time; /* first, for compare_doubles() */
    double change;
} Step;

/* Returns in how many topics a workload makes each of its publications. */
static uint32_t workload_topics_each(const Scenario *scenario, const Part *workload)
{
    Subject subject = { .scenario = scenario, .part = workload };
    Setting name = subject_setting(&subject, "group");
    if (!name.param || name.param->type != PARAM_TEXT || !condition_holds(&subject, "to-topics = all"))
        return 1;

    const Group *group = scenario_group(scenario, *(char *const *)name.field);
    return group && group->topics != PARAM_NO_COUNT ? group->topics : 1;
}

/* A plug-in's workload does not say when it begins. */
static Activity activity_of(const Part *part, double amount)
{
    const Workload *workload = (const Workload *)part->variant;
    Activity activity = { .first = 0, .last = INFINITY, .amount = amount };

    PublishSchedule schedule;
    if (publish_schedule(part->variant, part->config, &schedule)) {
        activity.first = schedule.first;
        activity.last = schedule.last;
        activity.length = fmax(schedule.last + schedule.interval - schedule.first, 1);
    } else if (workload->last && workload->last(part->config) > 0) {
        activity.last = (double)workload->last(part->config);
    }

    activity.last = fmax(activity.last, nextafter(activity.first, INFINITY));
    return activity;
}

/* Returns the highest sum of the amounts of simultaneous activities. */
static double simultaneous_peak(const GArray *activities)
{
    g_autoptr(GArray) steps = g_array_new(FALSE, FALSE, sizeof(Step));
    FOR_ITEMS (const Activity, one, activities) {
        const Step both[] = { { one->first, one->amount }, { one->last, -one->amount } };
        g_array_append_vals(steps, both, G_N_ELEMENTS(both));
    }
    g_array_sort(steps, compare_doubles);

    double load = 0;
    double peak = 0;
    double peak_time = 0;
    for (guint i = 0; i < steps->len; i++) {
        const Step *step = &g_array_index(steps, Step, i);
        bool more_follow = i + 1 < steps->len && step[1].time == step->time;
        load += step->change;
        if (!more_follow && load > peak) {
            peak = load;
            peak_time = step->time;
        }
    }

    /* The running sum has the rounding errors of all earlier steps, so add again. */
    double sum = 0;
    FOR_ITEMS (const Activity, one, activities)
        if (one->first <= peak_time && peak_time < one->last)
            sum += one->amount;
    return sum;
}

double workloads_rate(const Scenario *scenario)
{
    g_autoptr(GArray) activities = g_array_new(FALSE, FALSE, sizeof(Activity));
    FOR_PARTS (part, scenario->workloads) {
        const Workload *workload = (const Workload *)part->variant;
        if (!part->config)
            return NAN;
        if (!workload->rate)
            continue;

        Activity activity = activity_of(part, workload->rate(part->config) * workload_topics_each(scenario, part));
        g_array_append_val(activities, activity);
    }
    return simultaneous_peak(activities);
}

/* Returns the packets between two times, if each workload publishes evenly. */
static double packets_between(const GArray *activities, double from, double until)
{
    double sum = 0;
    FOR_ITEMS (const Activity, one, activities) {
        double overlap = MIN(until, one->first + one->length) - MAX(from, one->first);
        if (overlap > 0)
            sum += fmin(one->amount, one->packets * overlap / one->length);
    }
    return ceil(sum - ROUNDING);
}

double workloads_packets_within(const Scenario *scenario, SimTime span)
{
    g_autoptr(GArray) activities = g_array_new(FALSE, FALSE, sizeof(Activity));
    double total = 0;
    FOR_PARTS (part, scenario->workloads) {
        PublishLoad load;
        if (!part->config || !publish_load(part->variant, part->config, span, &load) || !load.publications)
            continue;

        uint32_t topics = workload_topics_each(scenario, part);
        Activity activity = activity_of(part, load.packets_in_span * topics);
        activity.packets = load.packets * topics;
        g_array_append_val(activities, activity);
        total += activity.amount;
    }

    /* Consecutive workloads can fall into one span.  The fullest span begins or ends with a workload. */
    double most = simultaneous_peak(activities);
    for (guint i = 0; i < activities->len && most < total; i++) {
        const Activity *one = &g_array_index(activities, Activity, i);
        double end = one->first + one->length;
        most = fmax(most, packets_between(activities, one->first, one->first + (double)span));
        most = fmax(most, packets_between(activities, end - (double)span, end));
    }
    return most;
}
