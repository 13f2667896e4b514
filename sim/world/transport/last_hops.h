/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Remembers for each receiver the link and the latency of the last hop to it.  A node of a tree gets nearly all messages
 * from its parent.  After a repair, the overlay has no link between them that could store their latency. */
#pragma once
#include "world/world_private.h"

typedef struct LastHop {
    NodeId sender; /* its number + 1; 0: none yet */
    uint32_t link;
    SimTime latency;
} LastHop;
