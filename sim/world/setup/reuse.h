/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lets runs use the overlay, the network and the latencies of earlier runs.
 *
 * An object is reused only if all inputs of the function that computed it are equal.  A plan has one `config` for
 * equal sections, so its address stands for the keys.  What a plug-in computes is never used again, because it may
 * depend on more than its arguments. */
#pragma once
#include <stdint.h>

/* The cache hits of this thread. */
typedef struct {
    uint64_t overlays, networks, latencies;
} ReuseCounts;

/* The runs that this thread does between these two calls share their set-up.  No plan of these runs may be freed in
 * between, and no World may be left at reuse_end().  Pairs can be nested.  A process that ends needs no reuse_end(). */
void reuse_begin(void);
void reuse_end(void);

ReuseCounts reuse_counts(void); /* counts since the outermost reuse_begin() */
