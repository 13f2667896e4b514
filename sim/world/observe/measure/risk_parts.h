/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The risks that observe/risk.c combines. */
#pragma once
#include "world/failure_record.h"

/* domain_risk.c: failures that draw whole domains, such as racks.  A domain fails with all nodes that only it connects.
 * `senders` is that of risk.h, and `below` has for each node how many others got their first copy through it. */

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

/* set_risk.c: the risk from crashes that are drawn from a set of nodes.  Only the nodes of the set have that risk. */

/* Returns for each node the chance that such a crash hits it until `until`, as this run estimates it.  Free the array. */
double *set_risk_of_nodes(const World *world, SimTime until);

/* Returns the chance that such crashes hit all neighbors of a node until then. */
double set_risk_of_isolation(const World *world, NodeId node, SimTime until);

/* site_risk.c: the risk that a site of a mesh with `by-site` loses all its links to other sites.
 *
 * Each run draws anew which nodes have these links.  So a run can tell how likely its failures were to cut them all, also
 * if they have not.  For example, a site has 30 nodes and three links, and 6 of its nodes crash.  The chance is then
 * 6/30 * 5/30 * 4/30 = 0.44 %, a little less than the exact C(6, 3) / C(30, 3).  Two crashes cannot cut three links.
 *
 * Returns the number of receivers that the unseen event (report/interval/interval.h) must include for this risk; NaN if
 * the failures cannot cut off any site.  Call it after the run. */
double site_risk_behind(const World *world);

/* source_risk.c: a failure that silences or cuts off a source costs all deliveries at once.  If it hits few nodes
 * at random, many runs in a row can miss the source, so the confidence interval has to allow for it
 * (report/interval/delivery_interval.h).  Crashes do not count, because a source that is down does not publish.
 *
 * Returns the share of the deliveries that such failures cost on average; 0 if one of them has hit a source in this
 * run, so that the results show the cost; NaN if the run has no such failure. */
double source_risk(const World *world);
