/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentence on goals, for `run`, `compare` and the report:
 *
 *     The goal is a delivery ratio of at least 99 %.  By nodes crashed: tree meets it at 0 %, and misses it from 10 % to
 *     50 %; mesh meets it from 0 % to 30 % (not proven at 30 %), and misses it at 40 % and 50 %. */
#pragma once
#include "report/stored/samples.h"

/* Needs samples->goal_rows, and the `verdicts` of the same expectation_judge().  Free the text. */
char *goal_sentence(const Samples *samples, const GArray *verdicts);

/* Returns a limit with all its digits, without the unit of `scale`.  Free it. */
char *goal_digits(double value, Scale scale);
