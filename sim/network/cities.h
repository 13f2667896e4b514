/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What other modules need to know of the network `cities`. */
#pragma once
#include "network/network.h"

/* True if the network is `cities`, and all have the same weight.  Its draw() is called all the same. */
bool cities_are_equal(const Network *network, const void *config);
