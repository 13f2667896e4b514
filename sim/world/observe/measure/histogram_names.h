/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The names of the stored histograms that reports and figures read. */
#pragma once
#include <stdint.h>

#define HISTOGRAM_LATENCY "latency"               /* of the deliveries behind latency_p99_ms */
#define HISTOGRAM_LATENCY_DURING "latency_during" /* the same for delivery_ratio_during; since 1.5.0 */
#define HISTOGRAM_LATENCY_WORST "latency_worst"   /* the same for latency_worst_p99_ms; since 2.2.0 */
#define HISTOGRAM_CATCH_UP "catch_up"             /* from the restart, for the gaps that are filled; since 2.1.0 */

/* A histogram with one value: the number of messages sent before time 0.  A run has it only if there were any. */
#define HISTOGRAM_SETTLE_MESSAGES "settle_messages"

/* A histogram with one value: the size that the note on a small store advises, as a count or in ns.  The note of the
 * run with the largest stands for all. */
#define HISTOGRAM_STORE_NEEDED "store_needed"

/* One value: the size of the store for a catch-up, if an outage has outlasted it and gaps have remained. */
#define HISTOGRAM_STORE_OUTLASTED "store_outlasted"

/* The value if no safe size is enough. */
#define STORE_NEEDED_UNSAFE (UINT64_C(1) << 62)
