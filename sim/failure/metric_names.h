/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The format of the names that failure_note() stores: failure_SECTION_WHAT, and failure_SECTION_WHAT_asked for the
 * requested value.  These metrics have no MetricName of their own, so WHAT ends with the unit. */
#pragma once
#include <glib.h>
#include <stdbool.h>
#include <string.h>

#include "core/facts.h"

#define FAILURE_METRIC_PREFIX "failure_"
#define FAILURE_METRIC_ASKED "_asked"
#define FAILURE_METRIC_SOURCES_APART "sources_apart" /* the share of the sources outside the largest partition */
#define FAILURE_METRIC_SOURCES_APART_SINCE "0.8.0"

typedef struct {
    const char *names; /* each WHAT, also with FAILURE_METRIC_ASKED, separated by blanks */
    const char *when;  /* the section stores them only under this condition (core/condition.h); NULL: any may */
} FailureMetrics;

/* Declares all that a built-in kind stores.  If several rows have a name, all their conditions must hold. */
#define FAILURE_METRICS(kind, ...) \
    FACTS_DECLARE(FailureMetrics, failure_metrics_add, &(kind).variant, __VA_ARGS__, { NULL, NULL })

/* clang-format off */
/* The rows of a kind that takes nodes down.  The world stores these metrics. */
#define FAILURE_DOWNTIME_METRICS(when) \
    { "nodes downs down_share weight_share", when }, { "weight_share", "overlay.weights is set" }, \
    { "nodes downs down_share weight_share", "it can hit something before the end of the run" }
/* clang-format on */

/* A complete overlay keeps no list of its links. */
#define FAILURE_IF_LISTED_LINKS "overlay.kind != complete or overlay.by-site = yes"

void failure_metrics_add(const Variant *kind, const FailureMetrics *rows, size_t count);

/* Returns row number i among those of a built-in kind that have this WHAT; NULL after the last. */
const FailureMetrics *failure_metrics_row(const Variant *kind, const char *what, unsigned i);

static inline bool failure_metric_ends_with(const char *metric, const char *ending)
{
    return g_str_has_prefix(metric, FAILURE_METRIC_PREFIX) && g_str_has_suffix(metric, ending);
}

static inline bool failure_metric_counts_crashes(const char *metric)
{
    return failure_metric_ends_with(metric, "_downs");
}

static inline bool failure_metric_is_in_ms(const char *metric)
{
    return failure_metric_ends_with(metric, "_ms") || failure_metric_ends_with(metric, "_ms" FAILURE_METRIC_ASKED);
}

/* If `metric` is a requested share, returns the name of the realized one; else NULL.  Free it. */
static inline char *failure_metric_realized_share(const char *metric)
{
    if (!failure_metric_ends_with(metric, "_share" FAILURE_METRIC_ASKED))
        return NULL;
    return g_strndup(metric, strlen(metric) - strlen(FAILURE_METRIC_ASKED));
}
