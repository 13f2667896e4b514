/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations of the files in report/answer/. */
#pragma once
#include "report/answer/answer.h"

/* ---- default_view.c ---- */

bool answer_contains(const GArray *indices, guint index);       /* `indices`: array of guint */

/* Returns PHASE_BEFORE, PHASE_DURING or PHASE_AFTER if this is the metric; else NULL. */
const char *answer_phase(const Samples *samples, guint metric);

/* ---- outlier_part.c ---- */

/* If a set of nodes or another part differs clearly from the whole in a `selected` metric, or with `also_latency` in
 * its latency, appends the metric of this part. */
void parts_add(const Samples *samples, guint point, bool also_latency, GArray *selected);

/* ---- choice.c ---- */

/* True if the variant that sends the fewest messages at this sweep point sends clearly more bytes than another. */
bool choice_needs_bytes(const Samples *samples, guint point);

/* True if the metric is not 0 in at least one run. */
bool choice_any_value(const Samples *samples, guint metric);
