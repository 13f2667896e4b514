/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The files that `[record] trace` writes into a results directory.  Runs are given by their ids (numbering.h). */
#pragma once
#include "scenario/plan.h"

/* Returns the path of a run's trace relative to the results, such as "trace-mesh-0-3.tsv" for "trace.tsv"; NULL if the
 * run has no trace.  Free it. */
char *trace_name(const Plan *plan, uint64_t id);

/* Returns the path to which a run writes the trace `name`, and creates its directories.  Follows no symbolic link,
 * because it could lead out of the results: a link to a directory is an error, and output_begin_trace() frees the
 * name itself. */
char *trace_prepare(const char *directory, const char *name, GError **error);

/* Returns a temporary file in the results for the trace that --trace sends to `target`; NULL if the run can write to
 * `target` itself.  Free the path. */
char *trace_buffer(const char *directory, const Scenario *scenario, const char *target);

/* Copies that file to `target`, if a run has written it, and removes it. */
bool trace_forward(const char *buffer, const char *target, GError **error);
