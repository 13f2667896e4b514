/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys that limit a queue or a store (KEY_CAPACITY).  `why` lifts them, both to find causes and to find remedies. */
#pragma once
#include "scenario/effect/effects.h"

/* Returns the value of a key; infinity if it has none, and NaN if it is no plain number. */
double capacity_amount(const Param *param, const void *field);

/* True if a capacity applies, and is below `lift` for some nodes.  In [protocol], it sets subject->part to the
 * configuration of these nodes. */
bool capacity_can_be_lifted(Subject *subject, const Param *param, const char *lift);
