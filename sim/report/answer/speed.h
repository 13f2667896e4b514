/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether the answer may call the winners of a table "faster".  Otherwise it names what that table measures.
 *
 * A row can lead in the deliveries in time only because it misses fewer, or in the 99th percentile although most of its
 * deliveries take longer.  So the latencies of `run` must confirm the word. */
#pragma once
#include "report/judge/decision.h"
#include "report/stored/row_pair.h"

/* The arrays have a value for WINNER_BASE, and one for WINNER_OTHER. */
typedef struct {
    bool has_won[WINNER_DEPENDS];
    bool is_confirmed[WINNER_DEPENDS]; /* in one of these rows, its latency is lower, and not by chance */
    bool is_contradicted;              /* some winner lacks the lower latency, or has the higher median */
} SpeedEvidence;

/* Adds one row of the table.  Ignores it unless `winner` is one of the two rows. */
void speed_evidence_add(SpeedEvidence *evidence, const Samples *samples, RowPair rows, Winner winner);

/* Also true for a table without a winner. */
bool speed_is_evident(const SpeedEvidence *evidence);
