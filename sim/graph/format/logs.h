/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells a log of measurements from a table of links.  A log has a host beside a time or a latency. */
#pragma once
#include "core/table/sheet.h"

typedef struct {
    bool is_possible;
    bool is_likely;  /* the latencies do not look like nodes */
    char choice[24]; /* what must follow the file in empirical(…) to choose its measurements; can be empty */
    bool has_events; /* it has only names with times, and no measurements */
} LogEvidence;

/* `ends` are the columns that would be the ends of links.  The header need not have been taken. */
LogEvidence log_evidence(const Sheet *table, const guint ends[2]);

/* True if the last row has a date with a time of day in this column. */
bool log_has_timestamps(const Sheet *table, guint column);
