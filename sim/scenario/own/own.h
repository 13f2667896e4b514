/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Optional metrics: measures, counters of a dynamic overlay, sections [metric NAME], and guarantees.  The name of a
 * built-in metric is refused.  Stored results can have one, which Banyan has gained since; there it is the user's. */
#pragma once
#include "scenario/make.h"

/* Finds a [metric], a metric of a measure or a counter of an overlay, also that of a part; NULL if there is none. */
const MetricName *own_metric_find(const char *name);

/* ---- measures.c ---- */

typedef enum { MEASURE_MEAN, MEASURE_MIN, MEASURE_MAX, MEASURE_P50, MEASURE_P99, MEASURE_METRICS } MeasureMetric;

/* Returns MEASURE_METRICS metrics for each entry of `measures`, in a table that is never freed; NULL for NULL. */
const MetricName *metrics_of_measures(const MetricName *measures);

/* Returns the name of one of these metrics, such as "error_mean" for the measure "error".  It is never freed. */
const char *measure_metric(const char *measure, MeasureMetric metric);

/* Returns the tables (const MetricName *) with the metrics of the measures of all protocols and overlays, and with the
 * counters of all overlays.  Free the array. */
GPtrArray *measures_tables(void);

/* Finds a metric in these tables, also that of a set of nodes; NULL if there is none. */
const MetricName *measures_find(const char *name);

/* Reports measures whose metrics would take a name that is in use, and measures in a run on sockets. */
void fits_measures(const Making *making);

/* ---- ratios.c ---- */

/* True if the metric is that of a section [metric]. */
bool ratio_is_declared(const char *name);

/* A section [metric NAME]. */
typedef struct {
    const char *name;
    char *of, *per;
    bool per_second; /* `per` is no metric, but the simulated time after the warm-up */
    bool is_varied;  /* a variant, a case, [sweep] or --set gives one of its keys */
} Ratio;

/* Makes the sections [metric NAME] of a file known to metric_find(), in place of those of an earlier file. */
void ratios_declare(const Ini *file);

/* Adds all such metrics (const MetricName *) to the array. */
void ratios_list(GPtrArray *declared);

/* Checks a section [metric NAME], and adds it to the scenario. */
void ratio_fill(const Making *making, const Section *section);

/* Returns the number of the first sections [metric] that count as settings of a run.  The others can be computed from
 * its stored metrics and the file alone, so they may change without new runs. */
guint ratios_bound_to_runs(const Scenario *scenario);

/* Sets Record.series_metrics, and Record.counters where a section [plot] draws a counter of a built-in protocol over time,
 * also in a [metric]. */
void counters_follow_plots(const Plan *plan);

/* ---- recorded.c ---- */

/* Like metric_find(), but only for the metrics of guarantees.  `name` may be NULL. */
const MetricName *guarantee_find(const char *name);

/* The same for the metrics of the shape of the overlay. */
const MetricName *shape_metric_find(const char *name);

/* True if the value of a key of this kind of section names metrics; look_names() returns them. */
bool key_names_metrics(const char *kind, const char *key);

/* Reports a metric of an unknown set, and warns of a guarantee or a property of the shape that no run measures. */
void recorded_check_named(const Plan *plan, Faults *faults);

/* [record] switches these measurements on by the size of the scenario. */
bool stretch_is_recorded(const Scenario *scenario);

/* Also false if the network has no physical links. */
bool stress_is_recorded(const Scenario *scenario);
