/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The time series of the built-in models. */
#pragma once
#include "model/model.h"

typedef enum {
    MODEL_GAUGE,   /* the series has the value at the end of each step */
    MODEL_COUNTER, /* the value only grows; the series has its increase per second in each step */
} ModelSeriesKind;

typedef double (*ModelReading)(const void *subject);

/* For build(): samples read(subject) as the series METRIC[NAME] of this section, and adds it to the series METRIC. */
void model_series(ModelScope *scope, const char *metric, ModelSeriesKind kind, ModelReading read, const void *subject);
