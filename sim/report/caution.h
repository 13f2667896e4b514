/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Warnings about results: the remarks of the runs (world/remarks.h), and that the runs are too few. */
#pragma once
#include "report/samples.h"
#include "scenario/plan.h"

enum { CAUTIONS_SHOWN = 2 };            /* number of warnings that the overview has room for */

/* Returns the warnings as sentences (char *).  Free the array with g_ptr_array_unref(). */
GPtrArray *caution_list(const Samples *samples);

/* Likewise the notes of the runs (world/remark/note.h), which are no warnings. */
GPtrArray *caution_notes(const Samples *samples);

/* True if a run has a remark with this topic; NULL: with any topic. */
bool caution_has_topic(const Samples *samples, const char *topic);

/* Returns a warning "FILE:LINE: …" for each [expect] that asks for more nines than the runs support. */
GPtrArray *caution_expectations(const Plan *plan, const Samples *samples);
