/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The scenario of stored results, and the command that computes them again. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Returns the scenario of the samples with these values, as plan_parse_stored() does; NULL if it is damaged. */
Plan *repeat_plan(Samples *samples);

/* The same, but NULL if the scenario has no [expect] section. */
Plan *repeat_plan_if_expecting(Samples *samples);

/* Reads the scenario with its input files.  Returns NULL and sets *error if these or the plug-ins are missing or have
 * changed. */
Plan *stored_plan(Samples *samples, GError **error);

/* Returns the command, for the directory of the scenario.  Free it. */
char *repeat_command(const Samples *samples);

/* Says why the command may not give the stored numbers; NULL if it does.  Free the text. */
char *repeat_caveat(const Samples *samples);
