/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a graph file says about the unit of its latencies. */
#pragma once
#include "graph/format/load.h"

/* Returns the unit at the end of a name such as "delay_ms" or "length (km)"; NULL if there is none. */
const char *latency_unit_in_name(const char *name);

/* Returns the note that the column's title or the format has another unit than `unit`; else NULL.  `unit` may be NULL.
 * Free the text. */
char *latency_unit_conflict(const Topology *topology, TopologyFormat format, const char *attribute, const char *unit);

/* Replaces a guessed unit by the one that the format defines. */
void link_advice_follow_format(LinkAdvice *advice, TopologyFormat format);
