/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gives the communication models the steps of the time series, and stores their values for these (model/series.h). */
#include <math.h>

#include "world/host/failure_free.h"
#include "world/host/series.h"
#include "world/observe/measure/rows.h"
#include "world/observe/recorder.h"

G_STATIC_ASSERT((int)MODEL_STEPS == (int)SERIES_STEPS);

static const World *world_with_failures(const ModelScope *scope)
{
    World *world = models_world_of(scope);
    return world->is_failure_free_copy ? failure_free_original(world) : world;
}

ModelSteps model_steps(const ModelScope *scope)
{
    const World *world = world_with_failures(scope);
    return (ModelSteps){ world_origin(world), series_span(world), series_steps(world) };
}

bool model_series_is_drawn(const ModelScope *scope, const char *metric)
{
    const World *world = world_with_failures(scope);
    if (!world->recording.series || !world->scenario->record.series_metrics)
        return false;

    g_auto(GStrv) drawn = parse_list(world->scenario->record.series_metrics);
    return g_strv_contains((const char *const *)drawn, metric);
}

void model_store_series(ModelScope *scope, ModelLevel level, const char *metric, const double values[MODEL_STEPS])
{
    World *world = models_world_of(scope);
    const char *name = models_series_name(scope, level, metric);
    for (uint32_t step = 0; step < series_steps(world); step++)
        if (!isnan(values[step]))
            series_add(world, name, series_time(world, step), values[step]);
}
