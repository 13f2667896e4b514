/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A histogram for few values and a short life, such as the latencies of one publication.
 *
 * It has the buckets of a Histogram and gives the same results.  A bitmap marks the buckets in use, so the others are
 * neither cleared nor read.  Histogram cannot have this bitmap, because plug-ins may fill its buckets themselves. */
#pragma once
#include "core/histogram_bucket.h"

enum { SPARSE_PAGE_BUCKETS = 64 };

/* A page is just small enough for the per-thread cache of glibc's malloc(). */
typedef struct {
    uint64_t used; /* one bit per bucket; buckets without their bit are not initialized */
    HistogramBucket buckets[SPARSE_PAGE_BUCKETS];
} SparsePage;

/* All fields are zero in an empty histogram. */
typedef struct {
    uint64_t count;
    uint64_t least, most;
    unsigned __int128 sum;
    SparsePage *pages[HISTOGRAM_BUCKETS / SPARSE_PAGE_BUCKETS];
} SparseHistogram;

/* Adds to one bucket.  The caller updates the totals. */
static ALWAYS_INLINE void sparse_bucket_add(SparseHistogram *histogram, uint32_t bucket, HistogramBucket more)
{
    SparsePage *page = histogram->pages[bucket / SPARSE_PAGE_BUCKETS];
    if (G_UNLIKELY(!page)) {
        page = g_new(SparsePage, 1);
        page->used = 0;
        histogram->pages[bucket / SPARSE_PAGE_BUCKETS] = page;
    }

    /* A branch on the bit would often be mispredicted. */
    static const HistogramBucket empty;
    uint32_t index = bucket % SPARSE_PAGE_BUCKETS;
    const HistogramBucket *const by_bit[] = { &empty, &page->buckets[index] };
    const HistogramBucket *before = by_bit[page->used >> index & 1];

    page->buckets[index] = (HistogramBucket){ before->count + more.count, before->above + more.above };
    page->used |= UINT64_C(1) << index;
}

static ALWAYS_INLINE void sparse_histogram_add(SparseHistogram *histogram, uint64_t value)
{
    if (G_UNLIKELY(!histogram->count++ || value < histogram->least))
        histogram->least = value;
    histogram->most = MAX(histogram->most, value);
    histogram->sum += value;

    HistogramPosition position = histogram_position(value);
    sparse_bucket_add(histogram, position.bucket, (HistogramBucket){ 1, position.above });
}

void sparse_histogram_merge(SparseHistogram *into, const SparseHistogram *from);
void histogram_merge_sparse(Histogram *into, const SparseHistogram *from);
void sparse_histogram_clear(SparseHistogram *histogram);

/* Sets values[i] to what histogram_rank() returns for ranks[i], in one pass.  The ranks must not decrease. */
void sparse_histogram_ranks(const SparseHistogram *histogram, const uint64_t *ranks, uint32_t count, double *values);
