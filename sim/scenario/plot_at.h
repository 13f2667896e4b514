/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `at` of [plot], which selects values of the sweep. */
#pragma once
#include "scenario/plan.h"

/* True if two texts are the same value, such as "20 %" and "0.2". */
bool plot_at_equal(const char *a, const char *b);

/* Reports each item of `at` that is no value of the sweep. */
void plot_at_check(const Keys *keys, const char *at, const Plan *plan);
