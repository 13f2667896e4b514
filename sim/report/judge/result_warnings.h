/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Warnings about results: the remarks of the runs (world/observe/remark/remarks.h), and that the runs are too few. */
#pragma once
#include "report/format/notice.h"
#include "report/stored/samples.h"
#include "scenario/plan.h"
#include "world/result.h"

/* Appends the warnings and then the notes of the runs as ResultNotice *, without the topic `except`, which may be NULL. */
void notices_add_remarks(const Samples *samples, const char *except, GPtrArray *notices);

/* Returns all warnings and notes (ResultNotice *) for output that has no marks.  Free the array. */
GPtrArray *caution_notices(const Samples *samples);

/* Returns the remarks as texts (char *), without "too few runs": searches choose their own number of runs. */
GPtrArray *remark_texts(const Samples *samples);

/* Likewise for a single run, without the remark whose topic is `except`, which may be NULL. */
GPtrArray *remark_texts_of_run(const RunResult *result, const char *except);

/* Returns a warning if an [expect] asks for more nines than the runs support; otherwise NULL.  Free it. */
char *expectation_warning(const Expect *expect, const Plan *plan, const Samples *samples);

/* Without such a warning, returns a note if the interval of a delivery ratio still reaches below a goal of 99 % or more,
 * or if a lower bound meets an upper limit, as "FILE:LINE: …"; otherwise NULL.  Free it. */
char *expectation_unproven_note(const Expect *expect, const Plan *plan, const Samples *samples);

/* True if a higher value could miss the expectation, so that a lower bound does not prove it. */
bool expectation_has_upper_limit(const Expect *expect);

/* True if a value in this row is a lower bound, and the true one could miss the expectation. */
bool expectation_rests_on_bound(const Expect *expect, const Samples *samples, guint variant, guint point);

#define ONLY_LOWER_BOUND "is only a lower bound, because the measurement ended first"

/* Returns the warnings of all [expect] sections, as "FILE:LINE: …". */
GPtrArray *expectation_warnings(const Plan *plan, const Samples *samples);
