/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether the smaller of two interruptions is a real lead.  `winner` is the row that has it. */
#pragma once
#include "report/stored/samples.h"

/* True if the winner's value is still growing, and one of its streams ends sooner after the failure. */
bool lead_has_shorter_stream(const Samples *samples, RowId winner, RowId rival);

/* True if the winner has the larger limit of lateness, but does not deliver more within that limit. */
bool lead_has_lenient_limit(const Samples *samples, RowId winner, RowId rival);

/* True if the winner's value may grow faster, so that a longer stream would reverse the order. */
bool lead_is_shrinking(const Samples *samples, RowId winner, RowId rival);
