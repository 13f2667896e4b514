/* SPDX-License-Identifier: GPL-3.0-or-later */
#pragma once
#include "scenario/scenario.h"

/* True if the first try of drain = auto has its length from the rule of 100 uploads.  Only such a try may be too long
 * (world/observe/drain/first_try.h). */
bool first_try_counts_uploads(const Scenario *scenario);
