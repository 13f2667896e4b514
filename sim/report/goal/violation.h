/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the first violation of the guarantees that a scenario asks about. */
#pragma once
#include "report/goal/goals.h"

/* Returns one text (char *) for each guarantee that `answer` or an [expect] names, and that a run violates.  If an
 * expectation about it fails, the text is about a run of that variant and sweep point.  `goals` may be NULL.  Free
 * the array. */
GPtrArray *violation_texts(Samples *samples, const Plan *plan, const Goals *goals);
