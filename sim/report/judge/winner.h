/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides which of two compared rows is better by one metric, or higher if the metric has no direction. */
#pragma once
#include "report/judge/comparison.h"

/* Like baseline_findings() for the values that people see, but each finding has its `decision`.  Tables, figures and
 * the report all take their verdicts from here.  Free the array. */
Finding *decided_findings(const Samples *samples, Baseline baseline, guint metric);

/* The same for a single pair of rows. */
Finding decided_finding(const Samples *samples, RowPair rows, guint metric);
