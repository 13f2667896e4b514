/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics that a protocol declares itself: Protocol.counters and Protocol.values. */
#pragma once
#include "protocol/measured.h"
#include "world/world_private.h"

/* Call it before and after start().  What a plug-in counts there is kept, although the nodes settle. */
void protocol_metrics_start(World *world, NodeId node, bool has_returned);

void protocol_metrics_warmup(World *world);                 /* the warm-up ends now: sets the counters to 0 */
void protocol_metrics_report(World *world, Report *report);
void protocol_metrics_of_set(World *world, uint32_t set, Report *report);      /* for the nodes of one set */

/* Adds the protocol's metrics of each node to ProtocolNodes.values.  Skips nodes that are down or run elsewhere. */
void protocol_values_add(World *world);

/* ProtocolNodes.values has the sums, and then for each metric the number of nodes whose value is NaN. */
uint32_t protocol_values_length(const World *world);

/* `metric` has added the rows of the result from index `first` on.  If it is built in, removes those whose name a
 * plug-in declares too: in a Metric, or in the protocol of this run. */
void metric_rows_yield(World *world, const Metric *metric, guint first);
