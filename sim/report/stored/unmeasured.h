/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Why results lack a metric that Banyan knows. */
#pragma once
#include "report/stored/samples.h"

#define NOT_MEASURED "not measured"

/* Returns the reason for one row with its remedy, as a clause about the metric, such as "it needs shape = yes in
 * [record]".  Free it. */
char *unmeasured_reason(const Samples *samples, RowId row, const char *metric);

/* Returns "no run has a value of 'METRIC'", with the reason of the row that lacks the least.  Free it. */
char *unmeasured_message(const Samples *samples, const char *metric);
