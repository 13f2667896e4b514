/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells which communication models a row uses, for tables that compare several. */
#pragma once
#include "report/stored/settings.h"

/* Stands in place of a metric of a model or section that the row lacks. */
#define MODEL_NOT_USED "not used"

/* True if `metric` belongs to a communication model, and so does not depend on publications. */
bool model_owns_metric(const char *metric);

/* True if `metric` belongs to a communication model, or to one of its sections, that this row does not declare. */
bool model_is_unused(const Samples *samples, RowId row, const char *metric);

/* True if a communication model carries the protocol of this row.  Its headers and retransmissions are then in no cost. */
bool row_has_carrier(const Samples *samples, RowId row);

/* True if this metric is such a cost. */
bool cost_omits_traffic(const Samples *samples, RowId row, const char *metric);
