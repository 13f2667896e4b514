/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Links with their own loss, bandwidth or packet size, from sections such as [link 3-7]. */
#pragma once
#include "world/world_private.h"

void link_rules_prepare(World *world);
void link_rules_free(World *world);
void link_rules_report(World *world);       /* adds the metric link_messages for each such link */

/* Applies the link's own settings to a message, if there are any.  Returns false if the message is lost; otherwise
 * updates hop->latency.  Sets *own_loss to true if the link's loss replaces the loss of the network. */
bool link_rules_pass(World *world, Hop *hop, const Message *message, bool *own_loss);
