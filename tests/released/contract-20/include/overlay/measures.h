/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measurements of a live overlay.  They give the same metrics and series as those of a protocol. */
#pragma once
#include "core/metric_name.h"
#include "core/node.h"

/* Only for metrics: adds a value to LiveOverlay.measures[i].  The value must be finite. */
void overlay_measure_value(Node *self, uint32_t i, double value);

/* Only for metrics: adds `amount` to LiveOverlay.counters[i]. */
void overlay_counter_add(Node *self, uint32_t i, uint64_t amount);

/* Only for metrics: reports that this node considers `other` failed.  It needs LiveOverlay.detects, with which broken
 * connections no longer count as detections. */
void overlay_found_down(Node *self, NodeId other);
