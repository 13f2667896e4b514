/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Numbers of the runs of a plan.
 *
 * The runs of the first replication have the lowest numbers: first all points of the first variant, then
 * all points of the next variant, and so on.  The runs of the other replications follow.
 */
#pragma once
#include "experiment/experiment.h"
#include "experiment/store.h"

/* Number of runs per replication: variants × points. */
static inline uint64_t numbering_groups(const Plan *plan)
{
    return (uint64_t)plan->variant_count * plan->point_count;
}

/* The largest number of replications that the plan allows. */
uint32_t numbering_replications(const Plan *plan);

/* Returns the key of a run in results.db.  Do not free the strings in the key; the plan owns them.  A run has the same
 * key on every machine, so results of several machines can be merged. */
RunKey numbering_key(const Plan *plan, uint64_t run);

/* Returns the key of the run with this id, also if the plan does not have its replication. */
RunKey numbering_key_of_id(const Plan *plan, uint64_t id);

/* Names the run with this id for people, as in "tree, fraction = 30 %, replication 0".  Free the text. */
char *numbering_name(const Plan *plan, uint64_t id);

/* Sets *run to the number of the run with this id.  Returns false if the plan has no such run. */
bool numbering_run(const Plan *plan, uint64_t id, uint64_t *run);

/* Parses a text such as "mesh:0:3" (variant, sweep point, replication) and sets *run to the number of this run.  If
 * there is no such run, returns false and sets *error. */
bool numbering_find(const Plan *plan, const char *text, uint64_t *run, GError **error);

/* Appends to `text` why a run failed, the seed of the run, and the command that repeats the run. */
void numbering_explain(const Experiment *experiment, uint64_t run, const char *why, GString *text);
