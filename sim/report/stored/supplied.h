/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells users about `defaults`: which values it supplies, and when it would help. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Each returns one line (char *) per supplied value, such as "protocol.max-degree = 4  (variant tree)".  The
 * parentheses name the variants and sweep points, unless the value applies to all.  Free the array. */
GPtrArray *supplied_lines_of_plan(const Plan *plan);
GPtrArray *supplied_lines_of_results(const Samples *samples);

/* suggestion.c: adds a note if the scenario does not set `defaults`, and `defaults` would change a key that a warning
 * or note about the results names.  `after_summary`: the notes of the summary were printed too. */
void notices_suggest_defaults(const Plan *plan, const Samples *samples, bool after_summary, GPtrArray *notices);
