/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Facts about built-in metrics that have a text as their value.  Like those of core/facts.h, they stand below the table
 * of the metrics:
 *
 *     METRIC_TEXTS(names, { "copies_per_delivery", METRIC_PER, "delivery" })
 *
 * They are not part of the contract for plug-ins. */
#pragma once
#include "core/facts.h"

typedef enum {
    METRIC_FILE_NAME, /* the name of its figure files, if that is not its label; released names never change */
    METRIC_PER,       /* it is a mean per this thing, so it shares no axis with a total of the same unit */
    METRIC_ALIAS_OF,  /* it has the same value as this metric */
} MetricTextKind;

typedef struct {
    const char *metrics; /* names of metrics, separated by blanks */
    MetricTextKind kind;
    const char *text;
} MetricText;

#define METRIC_TEXTS(names, ...) FACTS_DECLARE(MetricText, metric_texts_add, names, __VA_ARGS__)

void metric_texts_add(const MetricName *names, const MetricText *rows, size_t count);

/* Returns NULL if the metric does not declare this fact, or is NULL. */
const char *metric_text(const MetricName *metric, MetricTextKind kind);
