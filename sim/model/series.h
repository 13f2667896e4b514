/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The time series of the built-in models. */
#pragma once
#include "model/built_in.h"

typedef enum {
    MODEL_GAUGE,   /* the series has the value at the end of each step */
    MODEL_COUNTER, /* the value only grows; the series has its increase per second in each step */
} ModelSeriesKind;

typedef double (*ModelReading)(const void *subject);

/* For build(): samples read(subject) as the series METRIC[NAME] of this section, and adds it to the series METRIC. */
void model_series(ModelScope *scope, const char *metric, ModelSeriesKind kind, ModelReading read, const void *subject);

/* ---- series that a model computes at the end of the run ---- */

enum { MODEL_STEPS = 100 };

/* MODEL_STEPS steps divide the time from `start` to `start` + `span`.  The first `count` of them lie within the run. */
typedef struct {
    SimTime start, span;
    uint32_t count;
} ModelSteps;

/* The run without failures and loss has the steps of the real run. */
ModelSteps model_steps(const ModelScope *scope);

/* True if the run records series, and a [plot] draws this metric over time. */
bool model_series_is_drawn(const ModelScope *scope, const char *metric);

/* Stores a value for each step, except NaN, as the series METRIC[NAME] of this section or METRIC of the run. */
void model_store_series(ModelScope *scope, ModelLevel level, const char *metric, const double values[MODEL_STEPS]);
