/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Exchanges the links of a small regular graph, as exchange() in overlay/random_regular.c does, but several times as
 * fast.  Both draw the same random numbers, and give the same graph. */
#pragma once
#include "core/random.h"
#include "graph/graph.h"

/* Tries `attempts` exchanges of two random links.  The graph has no loops, parallel links or latencies.  Returns false,
 * and does nothing, if it has too many nodes or too high a degree. */
bool regular_mix(Graph *graph, uint64_t attempts, Random *random);
