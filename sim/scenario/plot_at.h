/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `at` of [plot], which selects values of the sweep. */
#pragma once
#include "scenario/plan.h"

/* True if two texts are the same value, such as "20 %" and "0.2". */
bool plot_at_equal(const char *a, const char *b);

/* Returns the value of an item, "VALUE" or "KEY = VALUE", and sets *name to KEY or NULL.  Free both. */
char *plot_at_split(const char *item, char **name);

/* True if `name` is the key or its end, such as "nodes" for "overlay.nodes". */
bool plot_at_names(const char *name, const char *key);

/* Reports each item of `at` that is no value of the sweep. */
void plot_at_check(const Keys *keys, const char *at, const Plan *plan);
