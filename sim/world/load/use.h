/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The use of a node's token bucket, uplink, downlink or processor: what is asked of it, divided by what it can do.
 * It can exceed 1. */
#pragma once
#include "world/transport/access.h"

#define ALL_QUARTERS ((Quarters){ 0, 4 })
#define SECOND_HALF ((Quarters){ 2, 4 })
#define THIRD_QUARTER ((Quarters){ 2, 3 })
#define LAST_QUARTER ((Quarters){ 3, 4 })

static inline bool has_account(const World *world)
{
    return world->access && world->access->account.counts;
}

/* Returns NaN if the node has no such limit, or the run no account. */
double use_of(const World *world, Stage stage, NodeId node, Quarters quarters);

/* Returns "token bucket", "uplink", "downlink" or "processor". */
const char *use_name(Stage stage);

/* Says what is asked in the second half, such as "node 2 must send 6 Mbit/s over 4".  Free the text. */
char *use_text(const World *world, Stage stage, NodeId node);

/* The same for a node whose connections carry less than it must send. */
char *use_text_of_connections(const World *world, NodeId node);
