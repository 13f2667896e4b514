/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes a point of the sweep: as JSON for the results, and as a label for people. */
#pragma once
#include "scenario/plan.h"

/* Converts a value to JSON.  Counts, numbers and shares become numbers: 20 % is 0.2.  All other values
 * become strings.  If `param` is NULL, the value becomes a string.  Free it. */
char *point_value(const Param *param, const char *text);

/* Fills point->json and point->label from point->values; params[i] describes axis i, or is NULL. */
void point_describe(Point *point, const Axis *axes, uint32_t axis_count, const Param *const *params);
