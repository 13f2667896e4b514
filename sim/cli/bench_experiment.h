/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The workload `experiment` of `bench`: many small runs, measured as a whole command. */
#pragma once
#include <json-glib/json-glib.h>
#include <stdbool.h>
#include <stdint.h>

/* Measures the experiment, adds its figures to `results`, and prints them in `format`: table, lines or none.  If
 * `nodes` or `replications` is 0, uses the default. */
bool bench_experiment(uint32_t nodes, uint32_t replications, const char *format, JsonArray *results, GError **error);
