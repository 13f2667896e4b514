/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A limit is a hazard only if some run has reached half of it. */
#pragma once
#include "report/interval/exposure.h"

/* True if the key is a limit, and the stored metrics show that all runs stayed far from this value. */
bool limit_is_far(const RunSet *runs, const Section *section, const Param *param, const char *text);

/* The same for a limit on a time metric, in its unit. */
bool time_limit_is_far(const RunSet *runs, const char *metric, double limit);

/* The same for the time that a run leaves to its last publication. */
bool end_is_far(const RunSet *runs);

/* The same for the deadline of publications; true if there is none. */
bool deadline_is_far(const RunSet *runs);
