/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Prints warnings to standard error.  With the option --strict, they are errors. */
#pragma once
#include "report/summary/summary.h"
#include "scenario/plan.h"

extern gboolean warnings_strict;
extern bool warnings_runs_are_old; /* the command has found all its runs stored */

#define STRICT_OPTION \
    { \
        "strict", 0, 0, G_OPTION_ARG_NONE, &warnings_strict, "treat warnings as errors", NULL \
    }

#define SEARCH_STRICT_OPTION \
    { \
        "strict", 0, 0, G_OPTION_ARG_NONE, &warnings_strict, \
            "treat warnings as errors, and exit with 3 if the answer is not proven", NULL \
    }

/* Prints the warnings about a scenario.  With --strict, returns false and sets *error (SIM_ERROR_SCENARIO) instead. */
bool warnings_of_plan(const Plan *plan, GError **error);

/* Prints the warnings and notes about results. */
void warnings_of_results(const Samples *samples);

/* The same without the note on too few runs, for a table that has it as a footnote. */
void warnings_of_runs(const Samples *samples);

/* Prints warnings and notes (ResultNotice *), and counts the warnings for --strict. */
void warnings_print(const GPtrArray *notices);

/* Prints the notices (ResultNotice *) of an analysis command.  Its warnings are notes, except with --strict. */
void warnings_of_analysis(GPtrArray *notices);

/* With --strict, returns false and sets *error (SIM_ERROR_EXPECTATION) if the answer of a search is not proven, and
 * otherwise acts like warnings_conclude(). */
bool warnings_conclude_search(bool is_proven, GError **error);

/* With --strict, returns false and sets *error (SIM_ERROR_SCENARIO) if there was a warning about results. */
bool warnings_conclude(GError **error);
