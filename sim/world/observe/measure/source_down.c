/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A period begins with a skipped publication, unless the last publisher of some workload is up.  It ends with the next
 * publication that is made, or else with the last one that is due. */
#include "world/observe/recorder.h"

#include "scenario/quantity.h"
#include "world/availability.h"
#include "world/observe/measure/rows.h"
#include "world/origin.h"

/* `latest` has the last publication that each workload has made, or NULL. */
static bool has_publisher(const World *world, const Publication *const *latest, SimTime time)
{
    for (guint i = 0; i <= world->scenario->workloads->len; i++)
        if (latest[i] && up_during(world, latest[i]->source, time, time))
            return true;
    return false;
}

void source_down_report(World *world)
{
    if (!world->recording.series || !quantity_has_source_series())
        return;

    g_autofree const Publication **latest = g_new0(const Publication *, world->scenario->workloads->len + 1);
    bool is_down = false;
    SimTime time = 0;
    FOR_DUE (publication, world) {
        time = publication->public.published;
        if (!publication->skipped)
            latest[publication->workload] = &publication->public;

        bool was_down = is_down;
        is_down = publication->skipped && (was_down || !has_publisher(world, latest, time));
        if (is_down != was_down)
            series_add(world, SERIES_SOURCE_DOWN, time, is_down);
    }

    if (is_down)
        series_add(world, SERIES_SOURCE_DOWN, time, false);
}
