/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Metrics that several protocols measure: entries for Protocol.counters and Protocol.values. */
#pragma once
#include <stdint.h>

#include "core/metric_name.h"

#define METRIC_GRAFTS { "grafts", "links", "links added (grafts)", BETTER_NEITHER, 0, \
    "requests (GRAFT) to add a link to the tree or mesh that carries publications" }
#define METRIC_PRUNES { "prunes", "links", "links removed (prunes)", BETTER_NEITHER, 0, \
    "notifications (PRUNE) that remove a link from the tree or mesh that carries publications" }
#define METRIC_REQUESTS { "requests", "publications", "publications requested", BETTER_NEITHER, 0, \
    "requests for a missing publication; a message that requests several counts once for each" }
#define METRIC_REQUEST_TIMEOUTS { "request_timeouts", "requests", "requests without an answer", BETTER_LOWER, 0, \
    "requests for a missing publication that were not answered in time" }
#define METRIC_JOINS { "joins", "messages", "join messages", BETTER_NEITHER, 0, \
    "requests for a parent in a tree, sent when a node starts or loses its parent" }
#define METRIC_FORWARDING_SHARE { "forwarding_share", "%", "nodes with children", BETTER_HIGHER, 0, \
    "share of the nodes that have a child in any tree at the end of the run, and so forward publications" }

/* Returns the length of a list of metric names.  The list may be NULL. */
static inline uint32_t protocol_metrics_count(const MetricName *names)
{
    uint32_t count = 0;
    while (names && names[count].name)
        count++;
    return count;
}
