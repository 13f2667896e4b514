/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The weights of the nodes, for failures. */
#pragma once
#include "failure/failure.h"

double failure_weight(const FailureScope *scope, NodeId node); /* 1 without [overlay] weights */

/* Moves nodes to the front that have `share` of the weight of all nodes of the run, as nearly as possible, and returns
 * their number.  They are random nodes, or the heaviest ones.  A larger share includes the nodes of a smaller one. */
uint32_t failure_choose_weight(FailureScope *scope, double share, bool heaviest, NodeId *nodes, uint32_t count);
