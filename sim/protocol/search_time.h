/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An orphan in a deep tree asks many ancestors in turn, which can outlast all timers.  `drain = auto` allows for that.
 * This header is not installed. */
#pragma once
#include "protocol/protocol.h"

/* For a node of the protocol `tree` that is up, and has repair.  Returns about how long it needs to ask all candidates
 * for a parent once, ns; 0 if it is no orphan. */
double tree_search_time(Node *self);
