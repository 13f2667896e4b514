/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The overload rule of all commands, tables and figures (docs/network.md).
 *
 * A run is overloaded if it has an overloaded or overflowing node, or a utilization above PEAK_LOAD_EXCESSIVE without
 * REMARK_LOAD_PASSED.  A row, which is a variant at a sweep point, is overloaded if most of its runs are. */
#pragma once
#include "report/stored/samples.h"
#include "world/result.h"

#define OVERLOAD_MEANING "a link or processor is full, and delays grow or messages are lost"

/* True if the rule reads this metric. */
bool overload_is_shown_by(const char *metric);

/* `result` may be NULL. */
bool overload_of_result(const RunResult *result);

/* The highest utilization of a link or processor in a run; 0 if none was measured, or if `result` is NULL. */
double overload_peak_load(const RunResult *result);

/* True if a row with so many overloaded runs is overloaded. */
bool overload_is_usual(guint overloaded, guint runs);

bool overload_of_row(const Samples *samples, RowId row);

/* The number of overloaded runs of a row. */
guint overload_run_count(const Samples *samples, RowId row);
