/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The workload static-stream of `banyan bench`, for the programs that run it without Banyan.  Node 0 is the root, and
 * children have higher numbers than their parent.  Each node has a first-in first-out uplink. */
#pragma once
#include "../graph.h"

#define INTERVAL_NS INT64_C(50000000)
#define SEND_NS INT64_C(5000000) /* 12.5 kB at 20 Mbit/s */
