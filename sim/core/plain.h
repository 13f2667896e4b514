/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The plain path is the specification of a run: one thread, events in the order of time, every copy through every
 * stage, and nothing from a cache.  Each shortcut, cache and parallel step must give its results, and must be off while
 * `plain_path` is true.  tests/combinations/test_plain.c compares both paths. */
#pragma once
#include <stdbool.h>

/* For tests and debugging; BANYAN_PLAIN=1 in the environment sets it.  Do not change it during a run. */
extern bool plain_path;
