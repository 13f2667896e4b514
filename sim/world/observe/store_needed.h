/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a run records the size that its note on a small store advises. */
#pragma once
#include <stdint.h>

/* A histogram with one value: that size, as a count or in ns.  The note of the run with the largest stands for all. */
#define HISTOGRAM_STORE_NEEDED "store_needed"

/* The value if no safe size is enough. */
#define STORE_NEEDED_UNSAFE (UINT64_C(1) << 62)
