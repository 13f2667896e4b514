/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/warnings.h"

#include "core/error.h"

gboolean warnings_strict;

bool warnings_of_plan(const Plan *plan, GError **error)
{
    if (warnings_strict && *plan->warnings) {
        g_autofree char *all = g_strjoinv("\n", plan->warnings);
        return error_set(error, SIM_ERROR_SCENARIO, "%s", all);
    }
    for (char *const *warning = plan->warnings; *warning; warning++) g_printerr("warning: %s\n", *warning);
    return true;
}
