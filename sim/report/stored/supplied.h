/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells users about `defaults`: which values it supplies, and when it would help. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Each returns one line (char *) per supplied value, such as "protocol.max-degree = 4  (variant tree)".  The
 * parentheses name the variants and sweep points, unless the value applies to all.  Free the array. */
GPtrArray *supplied_lines_of_plan(const Plan *plan);
GPtrArray *supplied_lines_of_results(const Samples *samples);

/* suggestion.c: adds a note if the newest defaults would change something, unless the scenario has `defaults = 1`. */
void notices_suggest_defaults(const Plan *plan, const Samples *samples, GPtrArray *notices);
