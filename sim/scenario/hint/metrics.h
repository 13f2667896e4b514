/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics that a hint may offer.  scenario/metrics.h declares the hints themselves. */
#pragma once
#include "scenario/layers.h"

/* Returns the names of the metrics that some variant can have, judged by its sections and its protocol.  Without
 * `layers`, returns all names.  Free the array. */
GPtrArray *metrics_of_scenario(const Layers *layers);
