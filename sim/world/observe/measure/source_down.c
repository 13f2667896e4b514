/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/source_down.h"

#include "scenario/quantity.h"
#include "world/availability.h"
#include "world/features/standby.h"
#include "world/observe/measure/rows.h"
#include "world/observe/protocol_metrics.h"
#include "world/observe/recorder.h"
#include "world/origin.h"

GArray *stream_sources(const World *world, const GPtrArray *stream)
{
    GArray *sources = g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_autofree uint64_t *is_listed = g_new0(uint64_t, world->words + 1);
    for (guint i = 0; i < stream->len; i++) {
        NodeId source = ((const PublicationState *)stream->pdata[i])->public.source;
        if (!bit_get(is_listed, source))
            g_array_append_val(sources, source);
        bit_set(is_listed, source);
    }
    return sources;
}

bool stream_has_stopped(const World *world, const PublicationState *publication, const GArray *sources)
{
    if (!publication->skipped || workload_has_standby(world, publication->workload))
        return publication->skipped;

    for (guint i = 0; i < sources->len; i++)
        if (up_at(world, g_array_index(sources, NodeId, i), publication->public.published))
            return false;
    return true;
}

/* Returns the number of publications of a workload that had a source, and sets *due to that of all. */
static guint count_with_source(const World *world, guint workload, guint *due)
{
    g_autoptr(GPtrArray) stream = g_ptr_array_new();
    for (guint i = 0; i < world->publishing->due->len; i++)
        if (publication_due(world, i)->counted && publication_due(world, i)->workload == workload)
            g_ptr_array_add(stream, publication_due(world, i));

    g_autoptr(GArray) sources = stream_sources(world, stream);
    guint count = 0;
    for (guint i = 0; i < stream->len; i++)
        count += !stream_has_stopped(world, stream->pdata[i], sources);

    *due = stream->len;
    return count;
}

void source_up_report(World *world, Report *report)
{
    if (!world->scenario->failures->len && !world->seen.all.skipped)
        return;

    extern const Metric metric_recovery;
    const GPtrArray *sections = world->scenario->workloads;
    guint first = world->result->metrics->len, with_source = 0, all = 0;
    for (guint w = 0; w < sections->len; w++) {
        g_autofree char *name = g_strdup_printf("source_up_ratio[workload.%s]", ((Part *)sections->pdata[w])->name);
        guint due, count = count_with_source(world, w, &due);
        report_ratio(report, name, count, due);
        with_source += count;
        all += due;
    }

    report_ratio(report, "source_up_ratio", with_source, all);
    metric_rows_yield(world, &metric_recovery, first);
}

/* ---- the series ---- */

/* `latest` has the last publication that each workload has made, or NULL. */
static bool has_publisher(const World *world, const Publication *const *latest, SimTime time)
{
    for (guint i = 0; i <= world->scenario->workloads->len; i++)
        if (latest[i] && up_during(world, latest[i]->source, time, time))
            return true;
    return false;
}

/* A period begins with a skipped publication, unless the last publisher of some workload is up.  It ends with the next
 * publication that is made, or else with the last one that is due. */
void source_down_report(World *world)
{
    if (!world->recording.series || !quantity_has_source_series())
        return;

    g_autofree const Publication **latest = g_new0(const Publication *, world->scenario->workloads->len + 1);
    bool is_down = false;
    SimTime time = 0;
    for (guint i = 0; i < world->publishing->due->len; i++) {
        const PublicationState *publication = publication_due(world, i);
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
