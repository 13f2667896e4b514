/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How files of measured latencies mark a probe that got no answer.  All their readers use this rule.
 *
 * A word such as "timeout" or a negative number is always a failed probe.  A 0 is one too, unless the user keeps it, or
 * no other measurement can take its place.  A note says what became of it. */
#pragma once
#include <stdbool.h>

typedef enum { PROBE_ANSWERED, PROBE_MISSING, PROBE_NEGATIVE, PROBE_ZERO, PROBE_OUTCOMES } ProbeOutcome;

/* A cell that is no number and no known word counts as answered, so that its reader reports it. */
ProbeOutcome probe_outcome(const char *cell);

bool probe_timed_out(const char *cell);

/* True if the cell says that there is no latency, such as N/A, a dash or an x. */
bool latency_is_missing(const char *cell);

#define PROBE_KEEP_ZEROS "if it means no delay, add zero = keep"
