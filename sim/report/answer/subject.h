/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The subject of the answer is what the scenario cares about. */
#pragma once
#include "report/stored/samples.h"

/* Returns the indices (guint) of the metrics of choice_answer(), followed by those of the goals.  If there are none, it
 * returns those that the first [plot] draws.  Free the array. */
GArray *subject_metrics(const Samples *samples);
