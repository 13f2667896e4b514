/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/warnings.h"

#include <stdio.h>

#include "core/error.h"
#include "report/caution.h"
#include "report/expectation.h"

gboolean warnings_strict;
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

static void print_from(const GPtrArray *cautions, guint first)
{
    (void)fflush(stdout);
    for (guint i = first; i < cautions->len; i++)
        g_printerr("warning: %s\n", (char *)cautions->pdata[i]);
    found += cautions->len;
}

static void print_notes(const GPtrArray *notes)
{
    for (guint i = 0; i < notes->len; i++)
        g_printerr("note: %s\n", (char *)notes->pdata[i]);
}

void warnings_of_results(const Samples *samples, guint shown)
{
    g_autoptr(GPtrArray) cautions = caution_list(samples), notes = caution_notes(samples);
    print_from(cautions, shown);
    print_notes(notes);
}

void warnings_of_expectations(const Plan *plan, const Samples *samples)
{
    g_autoptr(GPtrArray) cautions = caution_expectations(plan, samples), notes = expectation_notes(plan, samples);
    print_from(cautions, 0);
    print_notes(notes);
}

bool warnings_conclude(GError **error)
{
    if (!warnings_strict || !found)
        return true;
    return error_set(error, SIM_ERROR_SCENARIO, "--strict: the results have %u warning%s", found, found > 1 ? "s" : "");
}
