/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Groups the remarks of runs (world/observe/remark/remarks.h) by their cause, so that each cause is printed once.
 *
 * A cause is a topic, but all topics about load form one.  It is called "overloaded" for the variants that have an
 * overloaded row (report/judge/overload.h), and "high load" for the others. */
#pragma once
#include "report/format/notice.h"
#include "report/stored/samples.h"
#include "world/result.h"

/* Appends a ResultNotice for each cause: first the warnings, then the notes, and the most frequent first.  A cause is a
 * warning if any of its remarks is.  Ignores the topic `except`, which may be NULL. */
void causes_of_results(const Samples *samples, const char *except, GPtrArray *notices);

/* Likewise for a single run. */
void causes_of_run(const RunResult *result, const char *except, GPtrArray *notices);

/* Names a variant and a sweep point, such as "tree, fraction = 40 %".  Leaves out each if it is -1, or if the results
 * have no other.  Free the text. */
char *cause_setting_text(const Samples *samples, int variant, int point);
