/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/interruption_series.h"

#include "scenario/quantity.h"

/* The successor of the last publication can be due after the run, so the last step has no end. */
static SimTime end_of_step(const World *world, uint32_t step)
{
    return step + 1 < SERIES_STEPS ? publication_step_time(world, step) : SIM_NEVER;
}

static void integrate_pending(const World *world, InterruptionSeries *series, SimTime next)
{
    OnTime counts = series->pending;
    double missed = (double)(counts.receivers - counts.on_time - counts.late) / (double)counts.receivers;
    double late = (double)counts.late / (double)counts.receivers;

    for (SimTime time = series->until; time < next;) {
        SimTime end = MIN(end_of_step(world, series->step), next);
        if (end <= time) {
            series->step++;
            continue;
        }

        series->missed[series->step] += missed * (double)(end - time);
        series->late[series->step] += late * (double)(end - time);
        time = end;
    }
}

void interruption_series_add(const World *world, InterruptionSeries *series, OnTime counts, SimTime next)
{
    series->pending.receivers += counts.receivers;
    series->pending.on_time += counts.on_time;
    series->pending.late += counts.late;
    if (next == series->until)
        return;

    if (series->pending.on_time < series->pending.receivers)
        integrate_pending(world, series, next);
    series->pending = (OnTime){ 0 };
    series->until = next;
}

void interruption_series_report(World *world, const InterruptionSeries *series)
{
    if (!world->recording.series || !quantity_has_interruption_series())
        return;

    SimTime start = series->from;
    for (uint32_t step = 0; step < SERIES_STEPS; step++) {
        SimTime end = MIN(end_of_step(world, step), series->until);
        if (end <= start)
            continue;

        double time = scenario_seconds(world, end);
        SeriesRow rows[] = { { SERIES_MISSED, time, series->missed[step] / (double)(end - start) },
                             { SERIES_LATE, time, series->late[step] / (double)(end - start) } };
        g_array_append_vals(world->result->series, rows, G_N_ELEMENTS(rows));
        start = end;
    }
}
