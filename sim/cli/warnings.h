/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Prints warnings to standard error.  With the option --strict, they are errors. */
#pragma once
#include "report/samples.h"
#include "scenario/plan.h"

extern gboolean warnings_strict;

#define STRICT_OPTION \
    { \
        "strict", 0, 0, G_OPTION_ARG_NONE, &warnings_strict, "treat warnings as errors", NULL \
    }

/* Prints the warnings about a scenario.  With --strict, returns false and sets *error (SIM_ERROR_SCENARIO) instead. */
bool warnings_of_plan(const Plan *plan, GError **error);

/* Prints the warnings about results (report/caution.h), except the first `shown`, which the user has seen.  Then
 * prints the notes of the runs. */
void warnings_of_results(const Samples *samples, guint shown);

/* Prints the warnings about the [expect] sections. */
void warnings_of_expectations(const Plan *plan, const Samples *samples);

/* With --strict, returns false and sets *error (SIM_ERROR_SCENARIO) if there was a warning about results. */
bool warnings_conclude(GError **error);
