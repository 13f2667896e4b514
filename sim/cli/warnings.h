/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Prints warnings to standard error.  With the option --strict, they are errors. */
#pragma once
#include "scenario/plan.h"

extern gboolean warnings_strict;

#define STRICT_OPTION \
    { "strict", 0, 0, G_OPTION_ARG_NONE, &warnings_strict, "treat warnings as errors", NULL }

/* Prints the warnings about a scenario.  With --strict, returns false and sets *error (SIM_ERROR_SCENARIO) instead. */
bool warnings_of_plan(const Plan *plan, GError **error);
