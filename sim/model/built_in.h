/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the account of the items (model/completion.h) needs from the run, besides model/model.h. */
#pragma once
#include "model/model.h"

/* For build() in the run without failures and loss: returns the result of build() for this section in the real run, which
 * has ended.  Returns NULL in the real run. */
const void *model_with_failures(const ModelScope *scope);

/* Call it after model_without_failures().  Returns the time at which that run has stopped; this is before model_end() only
 * if the run was too large. */
SimTime model_plan_horizon(const ModelScope *scope);

typedef enum { MODEL_OF_SECTION, MODEL_OF_RUN } ModelLevel;

/* Stores a metric of this section, or adds to its total, but not both.  `denominator` is 0 unless it is a ratio. */
void model_store(ModelScope *scope, ModelLevel level, const char *metric, double value, double denominator);

/* Says that 1.1.0 had this metric, but not for such a run.  Its column then follows the released ones. */
void model_mark_extended(ModelScope *scope, ModelLevel level, const char *metric);
