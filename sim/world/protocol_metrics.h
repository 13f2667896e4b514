/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics that a protocol declares itself: Protocol.counters and Protocol.values. */
#pragma once
#include "world/world_private.h"

void protocol_metrics_prepare(World *world);
void protocol_metrics_free(World *world);
void protocol_metrics_add(World *world, World *shard);      /* moves the counters of a shard to the whole run */
void protocol_metrics_warmup(World *world);                 /* the warm-up ends now: sets the counters to 0 */
void protocol_metrics_report(World *world, Report *report);

/* Number of metrics in a table. */
uint32_t protocol_metrics_count(const MetricName *names);

/* Adds the values of the nodes that are up and run in this process to world->protocol_values. */
void protocol_values_add(World *world);
