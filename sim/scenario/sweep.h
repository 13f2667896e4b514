/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the values of one key of [sweep].  They are a list or a range:
 *
 *     2, 4, 8            0 % .. 50 % step 10 %            1000 .. 16000 factor 2
 *
 * Ranges use decimal arithmetic, so a step of 0.1 gives 0.3 and not 0.30000000000000004.
 */
#pragma once
#include "scenario/plan.h"

/* Returns the values, at least one; free them with g_strfreev().  A list may contain the same value twice only if
 * `zipped` is true.  If `text` is invalid, returns NULL and sets *error (SIM_ERROR_SYNTAX or RANGE). */
char **sweep_values(const char *text, ParamType type, bool zipped, GError **error);

/* Returns the index of the axis with this key, or -1.  The list ends with a NULL key. */
int axis_index(const Axis *axes, const char *key);
