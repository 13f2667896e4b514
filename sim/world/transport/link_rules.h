/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Links with their own loss, bandwidth or packet size, from sections such as [link 3-7]. */
#pragma once
#include "world/transport/channel.h"

void link_rules_report(World *world);       /* adds the metric link_messages for each section [link] */
uint64_t link_rule_messages(const World *world, const LinkRule *rule);      /* in both directions */
const LinkRule *link_rule_find(const World *world, NodeId from, NodeId to); /* NULL: the pair has no [link] */
const Loss *link_rule_loss(const World *world, NodeId from, NodeId to);     /* its own loss, or that of [network] */
SimTime link_rule_backlog(const World *world, NodeId from, NodeId to);      /* the wait of a new message, ns */

/* Returns `bytes` with the headers of all packets into which the link splits them.  `packets` may be NULL. */
uint64_t link_rule_bytes(const World *world, const LinkRule *rule, uint64_t bytes, uint64_t *packets);

/* If the link has a section [link], applies its settings to an attempt.  Returns false if no segment comes through.
 * Sets *own_loss to true if the section sets a loss, which replaces that of [network]. */
bool link_rules_pass(World *world, const Hop *hop, const Message *message, Attempt *attempt, bool *own_loss);
