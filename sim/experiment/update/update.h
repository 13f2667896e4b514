/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `run --update`: replaces stored results by those of their runs that an edited scenario still has.
 *
 * The results are archived first, and then replaced in one transaction.  So a crash or a full disk loses no run, and
 * programs that have results.db open see either the old or the new content. */
#pragma once
#include "experiment/writer.h"
#include "scenario/plan.h"

/* `overrides` has the values of --set, one per line.  Starts the writer, and prints a note. */
bool update_results(Writer *writer, const Plan *plan, const char *overrides, GError **error);
