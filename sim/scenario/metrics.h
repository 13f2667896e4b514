/* SPDX-License-Identifier: GPL-3.0-or-later */
/* All metrics that a scenario and its results can name. */
#pragma once
#include "model/model.h"
#include "registry.h"

/* Returns an array of the metrics (const MetricName *) that a run can report.  It contains the metrics of communication
 * models only if `with_models` is true, and no metrics of failures.  Free the array. */
GPtrArray *metrics_declared(bool with_models);

/* One name of each metric that takes an argument, ended by NULL.  metrics_declared() lacks these. */
extern const char *const metric_examples[];

/* Returns the names of the protocols that declare this metric, separated by commas; NULL if there are none.  Free
 * it. */
char *metric_protocols(const char *name);

/* The message counters of a communication model: how many messages were delivered, dropped and so on.  The model puts
 * its own name in front, as in zmq_dropped.  The array ends with METRIC_END. */
const MetricName *accounting_metrics(const Model *model);

/* Returns the description of a metric, or NULL if the name is unknown.  Also accepts names with a suffix, such as
 * rpc_executions[print] or delivery_ratio[group.NAME], and all names that start with failure_. */
const MetricName *metric_find(const char *name);

/* True for the name of a built-in metric.  A measure or a [metric] cannot have it. */
bool metric_is_reserved(const char *name);

/* True for a metric that a plug-in declares, a metric of a measure, or a counter of an overlay. */
bool metric_is_added(const char *name);

/* True for a metric of the speed of the simulator, such as wall_s. */
bool metric_is_of_machine(const char *name);

/* True for these, and for `events_total`.  They can differ between two runs with the same results. */
bool metric_is_of_effort(const char *name);

/* Finds a metric that a communication model declares, but not a message counter such as zmq_dropped; NULL if none. */
const MetricName *metric_of_model(const char *name);

/* Finds a metric of a communication model.  This can also be a message counter, or the metric of a single section, such
 * as consumer_taken[reader].  Returns NULL if there is none. */
const MetricName *metric_of_communication(const char *name);

/* Returns the communication model that declares or counts a metric without brackets; NULL if there is none. */
const Model *metric_model(const char *name);

/* Like metric_find(), but reports an unknown name as an error in `key`, with a suggestion. */
const MetricName *metric_check(const Keys *keys, const char *key, const char *name);

/* The same for a key that cannot take percentile() and within(). */
const MetricName *metric_check_of_run(const Keys *keys, const char *key, const char *name);

/* Returns the full name of a metric of this model for a short name that a user wrote.  For example, `executions`
 * is rpc_executions, and dropped(peer-gone) is zmq_dropped_peer_gone.  NULL if there is no such metric.  Free it. */
char *metric_expand(const Model *model, const char *name);

/* Like suggest_from(), for a word that is none of the metrics in `names`.  Also searches their synonyms and labels. */
char *metric_hint(const char *word, const GPtrArray *names);

struct Layers;

/* Returns the names of the metrics that some variant can have, judged by its sections and its protocol.  Without
 * `layers`, returns all names.  Free the array. */
GPtrArray *metrics_of_scenario(const struct Layers *layers);
