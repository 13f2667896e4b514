/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the defaults that Banyan has derived from a scenario. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Each returns one line (char *) per supplied value, such as "protocol.max-degree = 4  (variant tree)".  The
 * parentheses name the variants and sweep points, unless the value applies to all.  Free the array. */
GPtrArray *supplied_lines_of_plan(const Plan *plan);
GPtrArray *supplied_lines_of_results(const Samples *samples);
