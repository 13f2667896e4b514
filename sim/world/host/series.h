/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The time series of the communication models: what waits in them, and what their sections have declared. */
#pragma once
#include "model/series.h"
#include "world/world_private.h"

typedef struct ModelSeries ModelSeries;

/* A value that one section contributes to a series.  The texts must stay valid during the run. */
typedef struct {
    const char *metric, *section;
    ModelSeriesKind kind;
    ModelReading read;
    const void *subject;
} SeriesSource;

ModelSeries *model_series_new(const World *world); /* the run owns it */
void model_series_add(ModelSeries *series, const SeriesSource *source);

/* Adds a point to each series.  Needs World.models. */
void models_sample(World *world);

/* ---- for the series that a model computes at the end of a run (models.c) ---- */

World *models_world_of(const ModelScope *scope);

/* Returns the name of a series in the result, which owns the text. */
const char *models_series_name(ModelScope *scope, ModelLevel level, const char *metric);
