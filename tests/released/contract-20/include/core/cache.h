/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Loads memory into the cache of the processor before it is needed. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum { CACHE_LINE = 64 };       /* size of a cache line, bytes */

/* Starts to load one cache line, and does not wait for it.  The address need not be valid. */
static inline void line_fetch(const void *address)
{
    __builtin_prefetch(address);
    __asm__ volatile("");       /* stops gcc from removing functions that only prefetch */
}

/* Like line_fetch(), for all cache lines of the given memory range. */
static inline void memory_fetch(const void *memory, size_t bytes)
{
    if (!bytes) return;
    uintptr_t last = (uintptr_t)memory + bytes - 1;
    for (uintptr_t at = (uintptr_t)memory; at < last; at += CACHE_LINE) line_fetch((const void *)at);
    line_fetch((const void *)last);
}
