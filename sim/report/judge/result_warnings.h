/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Warnings about results: the remarks of the runs (world/observe/remark/remarks.h), and that the runs are too few. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"
#include "world/result.h"

/* True if some run has a remark on this topic (world/features/note_topics.h); on any, if it is NULL. */
bool runs_have_remark(const Samples *samples, const char *topic);

/* Appends the warnings and then the notes of the runs as ResultNotice *, without the topic `except`, which may be NULL. */
void notices_add_remarks(const Samples *samples, const char *except, GPtrArray *notices);

/* Returns all warnings and notes (ResultNotice *) for output that has no marks.  Free the array. */
GPtrArray *caution_notices(const Samples *samples);

/* Returns the remarks as texts (char *), without "too few runs": searches choose their own number of runs. */
GPtrArray *remark_texts(const Samples *samples);

/* Likewise for a single run, without the remark whose topic is `except`, which may be NULL. */
GPtrArray *remark_texts_of_run(const RunResult *result, const char *except);
