/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A failure that silences or cuts off a source costs all deliveries at once.  If it hits few nodes at random, many runs
 * in a row can miss the source, so the confidence interval has to allow for it (report/interval/delivery_interval.h).
 *
 * Crashes do not count, because a source that is down does not publish. */
#pragma once
#include "world/publications.h"

/* Returns the share of the deliveries that such failures cost on average; 0 if one of them has hit a source in this
 * run, so that the results show the cost; NaN if the run has no such failure. */
double source_risk(const World *world);
