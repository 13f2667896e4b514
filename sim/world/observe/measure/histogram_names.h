/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The names of the stored histograms of latencies. */
#pragma once

#define HISTOGRAM_LATENCY "latency"               /* of the deliveries that delivery_ratio counts */
#define HISTOGRAM_LATENCY_DURING "latency_during" /* the same for delivery_ratio_during; since 1.5.0 */
