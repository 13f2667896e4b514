/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Collects the runs that an update reuses, from the present results and from their copies in earlier/.
 *
 * The copies are only read.  One that is not as Banyan has written it is passed over. */
#pragma once
#include "core/owner.h"
#include "experiment/database/writer.h"
#include "scenario/plan.h"

typedef struct {
    Owner *owner; /* of the list, and of what was needed to find it */
    GArray *list;
    uint64_t needed;      /* number of the reused runs */
    uint64_t from_copies; /* number of those that come from earlier/ */
    char *obstacle;       /* see ReusableRuns; NULL also if no run is missing */
} RunSources;

bool run_sources_find(RunSources *sources, const Writer *writer, const Plan *plan, GError **error);
void run_sources_clear(RunSources *sources);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RunSources, run_sources_clear)

/* True if a copy has a run that the plan asks for, and that the present results lack. */
bool run_sources_need_copies(const Writer *writer, const Plan *plan);

/* Copies the runs into `db`, which has empty tables and no open transaction; `path` names it in errors.  `present` is a
 * file with the content of the present results. */
bool run_sources_copy(const RunSources *sources, const Plan *plan, const char *present, sqlite3 *db, const char *path,
                      GError **error);
