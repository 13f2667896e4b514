/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The risk from failures that draw whole domains, such as racks.  A domain fails with all nodes that only it connects.
 *
 * `senders` is that of risk.h, and `below` has for each node how many others got their first copy through it. */
#pragma once
#include "world/failure_record.h"

typedef struct {
    NodeId source;
    const NodeId *senders;
    const uint32_t *below;
    bool has_spare_paths; /* the protocol also uses the other links of the overlay */
} FirstCopies;

/* Returns the most nodes that fail or are cut off with one node of a domain; NaN if this section has no larger domain. */
double domain_risk_behind(const World *world, const FailureRecord *record, FirstCopies copies);

/* Returns the chance that as many domains as this section has taken down by `until` hold all neighbors of a node
 * that other sections leave working. */
double domain_risk_of_isolation(const World *world, const FailureRecord *record, NodeId node, SimTime until);

/* Changes `below`, so that each domain is one event: its first node gets the nodes behind the whole domain, and the
 * others get none. */
void domain_risk_pool(const World *world, const FailureRecord *record, const NodeId *senders, uint32_t *below);
