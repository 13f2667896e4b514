/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/container/sparse_histogram.h"

G_STATIC_ASSERT(HISTOGRAM_STEPS % SPARSE_PAGE_BUCKETS == 0);

static uint32_t page_of(uint64_t value)
{
    return histogram_position(value).bucket / SPARSE_PAGE_BUCKETS;
}

static uint64_t used_buckets(const SparsePage *page)
{
    return page ? page->used : 0;
}

void sparse_histogram_merge(SparseHistogram *into, const SparseHistogram *from)
{
    if (!from->count)
        return;

    uint32_t last = page_of(from->most);
    for (uint32_t p = page_of(from->least); p <= last; p++) {
        const SparsePage *page = from->pages[p];
        for (uint64_t used = used_buckets(page); used; used &= used - 1) {
            uint32_t i = (uint32_t)__builtin_ctzll(used);
            sparse_bucket_add(into, p * SPARSE_PAGE_BUCKETS + i, page->buckets[i]);
        }
    }

    if (!into->count || from->least < into->least)
        into->least = from->least;
    into->most = MAX(into->most, from->most);
    into->count += from->count;
    into->sum += from->sum;
}

void histogram_merge_sparse(Histogram *into, const SparseHistogram *from)
{
    if (!from->count)
        return;

    uint32_t last = page_of(from->most);
    for (uint32_t p = page_of(from->least); p <= last; p++) {
        const SparsePage *page = from->pages[p];
        if (!page)
            continue;

        HistogramBucket *buckets = histogram_bucket(into, p * SPARSE_PAGE_BUCKETS);
        for (uint64_t used = page->used; used; used &= used - 1) {
            uint32_t i = (uint32_t)__builtin_ctzll(used);
            HistogramBucket more = page->buckets[i];
            buckets[i].count += more.count;
            buckets[i].above += more.above;
        }
    }

    if (!into->count || from->least < into->least)
        into->least = from->least;
    if (!into->count || from->most > into->most)
        into->most = from->most;
    into->count += from->count;
    into->sum += from->sum;
}

void sparse_histogram_clear(SparseHistogram *histogram)
{
    uint32_t last = page_of(histogram->most);
    for (uint32_t p = page_of(histogram->least); p <= last; p++)
        g_clear_pointer(&histogram->pages[p], g_free);

    histogram->count = histogram->least = histogram->most = 0;
    histogram->sum = 0;
}

void sparse_histogram_ranks(const SparseHistogram *histogram, const uint64_t *ranks, uint32_t count, double *values)
{
    uint64_t cumulative = 0;
    uint32_t found = 0;
    uint32_t last = page_of(histogram->most);

    for (uint32_t p = page_of(histogram->least); p <= last; p++) {
        const SparsePage *page = histogram->pages[p];
        for (uint64_t used = used_buckets(page); used; used &= used - 1) {
            uint32_t i = (uint32_t)__builtin_ctzll(used);
            cumulative += page->buckets[i].count;
            while (found < count && ranks[found] <= cumulative)
                values[found++] = histogram_bucket_mean(p * SPARSE_PAGE_BUCKETS + i, &page->buckets[i]);
        }
    }

    while (found < count)
        values[found++] = (double)histogram->most;
}
