/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/warnings.h"

#include <stdio.h>

#include "core/error.h"
#include "report/judge/result_warnings.h"

gboolean warnings_strict;
bool warnings_runs_are_old;
static guint found; /* number of warnings about results */

bool warnings_of_plan(const Plan *plan, GError **error)
{
    if (warnings_strict && *plan->warnings) {
        g_autofree char *all = g_strjoinv("\n", plan->warnings);
        return error_set(error, SIM_ERROR_SCENARIO, "%s", all);
    }

    for (char *const *warning = plan->warnings; *warning; warning++)
        g_printerr("warning: %s\n", *warning);
    return true;
}

void warnings_print(const GPtrArray *notices)
{
    (void)fflush(stdout);
    FOR_POINTERS (const ResultNotice, notice, notices) {
        if (notice->is_for_new_runs && warnings_runs_are_old)
            continue;

        g_autofree char *line = notice_line(notice);
        g_printerr("%s\n", line);
        found += notice->kind == NOTICE_WARNING;
    }
}

void warnings_of_results(const Samples *samples)
{
    g_autoptr(GPtrArray) notices = caution_notices(samples);
    warnings_print(notices);
}

void warnings_of_runs(const Samples *samples)
{
    g_autoptr(GPtrArray) notices = notices_new();
    notices_add_remarks(samples, NULL, notices);
    warnings_print(notices);
}

void warnings_of_analysis(GPtrArray *notices)
{
    for (guint i = 0; !warnings_strict && i < notices->len; i++)
        ((ResultNotice *)notices->pdata[i])->kind = NOTICE_NOTE;
    warnings_print(notices);
}

bool warnings_conclude_search(bool is_proven, GError **error)
{
    if (warnings_strict && !is_proven)
        return error_set(error, SIM_ERROR_EXPECTATION, "--strict: the answer is not proven");
    return warnings_conclude(error);
}

bool warnings_conclude(GError **error)
{
    if (!warnings_strict || !found)
        return true;
    return error_set(error, SIM_ERROR_SCENARIO, "--strict: the results have %u warning%s", found, found > 1 ? "s" : "");
}
