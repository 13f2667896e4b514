/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For tests with many small scenarios: a common text, and what a row changes in it. */
#pragma once
#include "run_text.h"

/* `changes` has lines of a variant, and then further sections.  ";" ends a line. */
static inline Plan *plan_variant(const char *common, const char *changes)
{
    g_autofree char *text = g_strconcat(common, ";[variant v];", changes, NULL);
    g_test_message("%s", changes);
    return plan_text(g_strdelimit(text, ";", '\n'));
}

static inline RunResult *run_variant(const char *common, const char *changes)
{
    g_autoptr(Plan) plan = plan_variant(common, changes);
    return run_plan(plan, 0, true);
}

/* Fails unless two threads give the rows of one.  The second thread gets nodes only if there are more than 64. */
static inline void assert_threads_agree(const char *common, const char *changes)
{
    g_autoptr(Plan) plan = plan_variant(common, changes);
    g_autoptr(RunResult) alone = run_plan_threads(plan, 0, true, 1);
    g_autoptr(RunResult) shared = run_plan_threads(plan, 0, true, 2);
    g_autofree char *expected = result_rows(alone);
    g_autofree char *found = result_rows(shared);
    g_assert_cmpstr(found, ==, expected);
}
