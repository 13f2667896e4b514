/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measurements of a protocol: any real values, such as the error of an estimate or the length of a queue.
 *
 * For each entry NAME of Protocol.measures, a run has the metrics NAME_mean, NAME_min, NAME_max, NAME_p50 and NAME_p99,
 * and the series NAME_mean and NAME_max. */
#pragma once
#include "core/node.h"

/* Only for metrics: adds a value to measures[i] of the protocol.  The value must be finite. */
void node_measure(Node *self, uint32_t i, double value);
