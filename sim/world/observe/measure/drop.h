/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The longest drop in the delivery ratio after a failure (docs/results.md has the rule). */
#pragma once
#include "world/observe/measure/phases.h"

/* Sets World.seen.delivery_drop.  `phases` is the result of phases_of(). */
void drop_measure(World *world, const PublishedWhen *phases);
