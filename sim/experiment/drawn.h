/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The data for figures and replays.  Only the runs of one replication, the drawn one, keep it. */
#pragma once
#include "experiment/store.h"

/* True if recording this data in all replications costs much less than repeating the drawn one. */
bool drawn_is_cheap(const Plan *plan);

/* Sets *drawn to the replication closest to the mean, or to the first one if the scenario sets deliveries = first; to
 * UINT32_MAX if no replication is complete.  The candidates are the first `replications`, without the runs in
 * `surplus` (see Outcome). */
bool drawn_choose(Store *store, const Plan *plan, uint32_t replications, const char *surplus, uint32_t *drawn,
                  GError **error);

/* False if drawn_choose() would choose another replication than the stored one. */
bool drawn_is_typical(struct sqlite3 *db, const Plan *plan, uint32_t replications);

/* Deletes the data of all other replications, unless the scenario asks for it.  `lacking` has an element for each
 * variant and point; it is set to true if the drawn run does not have its data yet. */
bool drawn_select(Store *store, const Plan *plan, uint32_t drawn, bool *lacking, GError **error);
