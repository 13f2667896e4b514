/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For built-in protocols with synchronous rounds.  Not part of the contract for plug-ins. */
#pragma once
#include "core/node.h"

/* The value of node_now() % interval at which rounds start, so that one starts at time 0 of the scenario.  In ns. */
SimTime node_round_phase(const Node *self, SimTime interval);
