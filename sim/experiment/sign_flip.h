/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sign-flip test for paired differences.  It detects a consistent sign even if one large difference inflates the
 * variance of Student's test.
 *
 * Source: J. A. Hartigan, "Using subsample values as typical values", JASA 64, 1969. */
#pragma once
#include "experiment/statistics.h"

enum { FEWEST_PAIRS = 6, MOST_PAIRS = 200 }; /* fewer cannot reach 5 %; with more, Student's test is as good */

/* `paired` holds Student's test of the `differences`.  Lowers its p-value to that of the sign-flip test, if this is
 * smaller.  If only this test is significant, also moves the end of the interval that faces 0, so that the interval
 * excludes 0 exactly if p < 1 - confidence. */
void sign_flip_sharpen(Paired *paired, const double *differences, double confidence);
