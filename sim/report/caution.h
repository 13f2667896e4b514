/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Warnings about results: the remarks of the runs (world/remarks.h), and that the runs are too few. */
#pragma once
#include "report/samples.h"
#include "scenario/plan.h"
#include "world/result.h"

enum { CAUTIONS_SHOWN = 2 };    /* number of warnings that the overview has room for */
enum { CAUTION_CRASHES = 100 }; /* so many crashes in all runs of a setting are enough */

/* Returns the warnings as sentences (char *).  Free the array with g_ptr_array_unref(). */
GPtrArray *caution_list(const Samples *samples);

/* Likewise the notes of the runs (world/remark/note.h) and that of caution_few_runs().  They are no warnings. */
GPtrArray *caution_notes(const Samples *samples);

/* Returns the note that the runs are too few (report/doubt.h), or NULL if they are enough or a warning says so.  Free
 * it. */
char *caution_few_runs(const Samples *samples);

/* The warnings and notes of the runs, but not that these are too few.  For searches, which choose their own number. */
GPtrArray *caution_remarks(const Samples *samples);

/* Likewise for a single run, without the remark whose topic is `except`, which may be NULL. */
GPtrArray *caution_remarks_of_run(const RunResult *result, const char *except);

/* True for the metric that counts the crashes of a [failure] section. */
bool caution_counts_crashes(const char *metric);

/* True if runs with this delivery ratio have too few crashes.  If the damage of a crash varies widely, a few crashes
 * probably do not include the worst ones.  No interval can know about these. */
bool caution_few_crashes(const Estimate *reached, double crashes);

/* True if a run has a remark with this topic; NULL: with any topic. */
bool caution_has_topic(const Samples *samples, const char *topic);

/* Returns a warning "FILE:LINE: …" for each [expect] that asks for more nines than the runs support. */
GPtrArray *caution_expectations(const Plan *plan, const Samples *samples);
