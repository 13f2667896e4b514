/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/memory.h"

#include <malloc.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include "core/exhausted.h"

enum { BIG = 1 << 20 };         /* arrays with fewer bytes come from the heap */

void *big_new(size_t count, size_t size)
{
    size_t bytes;
    if (!g_size_checked_mul(&bytes, count, size)) g_error("%zu items of %zu bytes are too many", count, size);
    if (!bytes) return g_malloc0(1);
    /* Items of such a size may have a type that must start at a cache line. */
    if (bytes < BIG) return size % CACHE_LINE == 0 ? own_lines_new(bytes) : g_malloc0(bytes);
    void *memory = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) memory_exhausted(bytes);
    (void)madvise(memory, bytes, MADV_HUGEPAGE);
    return memory;
}

void big_free(void *memory, size_t count, size_t size)
{
    if (!memory) return;
    if (count * size < BIG) g_free(memory);
    else (void)munmap(memory, count * size);
}

#if !__GLIBC_PREREQ(2, 33)
#define mallinfo2 mallinfo
#endif

static gboolean is_limited(int resource)
{
    struct rlimit limit;
    return getrlimit(resource, &limit) != 0 || limit.rlim_cur != RLIM_INFINITY;
}

/* Extends the heap by RESERVED bytes and allows huge pages in the new part.  To force this growth, it allocates more
 * memory than the heap has free.  malloc() then requests M_TOP_PAD extra bytes from the kernel. */
void heap_use_huge_pages(void)
{
    enum { RESERVED = 1 << 30, PAD = 1 << 17, MAPPED = 1 << 25 };
    if (is_limited(RLIMIT_AS) || is_limited(RLIMIT_DATA)) return;       /* unused reserves would count, too */
    (void)mallopt(M_MMAP_THRESHOLD, MAPPED);
    (void)mallopt(M_TRIM_THRESHOLD, RESERVED + MAPPED);         /* free() must not shrink the heap again */
    (void)mallopt(M_TOP_PAD, RESERVED);
    char *before = sbrk(0);
    g_free(g_try_malloc(mallinfo2().keepcost + PAD));
    char *after = sbrk(0);
    (void)mallopt(M_TOP_PAD, PAD);
    size_t page = (size_t)sysconf(_SC_PAGESIZE), partial = -(uintptr_t)before % page;
    if (after > before + partial) (void)madvise(before + partial, (size_t)(after - before) - partial, MADV_HUGEPAGE);
}

void *own_lines_new(size_t size)
{
    enum { LINES = 128 };       /* bytes of two cache lines, because processors load lines in pairs */
    size_t whole = size_round_up(size, LINES);
    void *memory = aligned_alloc(LINES, whole);
    if (!memory) memory_exhausted(whole);
    return memset(memory, 0, whole);
}
