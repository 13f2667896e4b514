/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says whether an update has changed the results of another version of Banyan. */
#pragma once
#include "experiment/database/writer.h"
#include "scenario/plan.h"

/* The key in `meta` with the number of the copy in earlier/ that has the results of the other version.  It stays until
 * the verdict has been printed, so that an interrupted update ends with one too. */
#define META_UPGRADED "upgraded"

/* Compares the finished and failed runs with those of the copy `number`, and prints a note.  A copy that cannot be read
 * is no error. */
bool verdict_print(const Writer *writer, const Plan *plan, uint64_t number, GError **error);
