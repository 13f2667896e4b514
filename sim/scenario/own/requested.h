/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics that runs measure only on request, because that takes time: quorum(67 %) with quorum_time(67 %), and
 * upload_peak_mbit_s.  The scenario or the command line requests one by naming it. */
#pragma once
#include "scenario/layers.h"

#define UPLOAD_PEAK "upload_peak_mbit_s"

typedef struct {
    uint32_t numerator, denominator; /* the share of the members */
    MetricName reached, time;        /* quorum() and quorum_time() */
    MetricName worst, worst_time;    /* quorum_worst() and quorum_time_worst() */
} Quorum;

/* Returns the quorum of one of these metrics, in any spelling; NULL for other names.  It is never freed. */
const Quorum *quorum_find(const char *call);
const MetricName *quorum_metric_find(const char *name); /* needs the usual spelling */

/* Returns the remedy for a misspelt quorum; NULL for other words.  Free it. */
char *quorum_hint(const char *word);

/* Returns the text with each quorum in its usual spelling, which is that of the results.  Free it. */
char *quorums_respell(const char *text);

/* Respells the value of an option in place, and makes all later plans request its metrics.  *option may be NULL. */
void requested_by_option(char **option);

/* Returns the item of Record.requested that a metric needs, also for a part; NULL if it needs none. */
const char *request_of_metric(const char *metric);

/* Returns Record.requested for a file and its merged settings (Ini *). */
const char *requested_metrics(const Ini *file, const GPtrArray *settings);
