/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/calendar.h"

#include <stdlib.h>
#include <string.h>

#include "core/exhausted.h"

/* Chunks are allocated in large pieces, called slabs.  The first slab has SLAB_FIRST chunks.  Each further slab is
 * twice as large, up to SLAB_MOST chunks.  Smaller slabs come from the heap. */
enum { SLAB_FIRST = 32, SLAB_MOST = 512 };

G_STATIC_ASSERT(sizeof(Chunk) <= CHUNK_BYTES);

static size_t slab_chunks(guint slab) { return slab < 5 ? SLAB_FIRST << slab : SLAB_MOST; }

/* Puts a chunk on the list of free chunks.  Returns the chunk that followed it. */
static inline Chunk *chunk_done(Calendar *calendar, Chunk *chunk)
{
    Chunk *next = chunk->next;
    chunk->next = calendar->free_chunks;
    calendar->free_chunks = chunk;
    return next;
}

/* Chunks need no zeroes.  A short run uses a small part of each, so clearing them would take longer than using them. */
static char *slab_new(size_t chunks)
{
    if (chunks == SLAB_MOST) return big_new(chunks, CHUNK_BYTES);
    char *slab = aligned_alloc(CACHE_LINE, chunks * CHUNK_BYTES);
    if (!slab) memory_exhausted(chunks * CHUNK_BYTES);
    return slab;
}

static void slab_free(char *slab, size_t chunks)
{
    if (chunks == SLAB_MOST) big_free(slab, chunks, CHUNK_BYTES);
    else free(slab);
}

static void slab_add(Calendar *calendar)
{
    size_t count = slab_chunks(calendar->slabs->len);
    char *slab = slab_new(count);
    g_ptr_array_add(calendar->slabs, slab);
    while (count--) chunk_done(calendar, (Chunk *)(slab + count * CHUNK_BYTES));
}

static void list_extend(Calendar *calendar, List *list)
{
    if (!calendar->free_chunks) slab_add(calendar);
    Chunk *chunk = calendar->free_chunks;
    calendar->free_chunks = chunk->next;
    memory_fetch(calendar->free_chunks, 4 * CACHE_LINE);
    chunk->next = NULL;
    if (list->head) {
        list->earlier += list->count;
        list->tail->count = list->count;
        list->tail->next = chunk;
    } else {
        list->head = chunk;
    }
    list->tail = chunk;
    list->count = 0;
}

G_GNUC_NO_INLINE void calendar_extend(Calendar *calendar, uint32_t slot)
{
    list_extend(calendar, &calendar->near[slot]);
    calendar->near_used[slot / 64] |= 1ull << slot % 64;
}

static const List empty = { NULL, NULL, NEAR_IN_CHUNK, 0 };

/* The number of events in a chunk of the list. */
static inline uint32_t chunk_count(const List *list, const Chunk *chunk)
{
    return chunk == list->tail ? list->count : chunk->count;
}

/* Returns the events of a list and leaves the list empty. */
static List list_take(List *list)
{
    List taken = *list;
    if (taken.tail) taken.tail->count = taken.count;
    *list = empty;
    return taken;
}

static void lists_empty(Calendar *calendar)
{
    for (int i = 0; i < 2 * BUCKETS; i++) calendar->near[i] = empty;
    for (int i = 0; i < 2 * BLOCKS; i++) calendar->far[i] = empty;
    calendar->farthest = empty;
    memset(calendar->near_used, 0, sizeof calendar->near_used);
    memset(calendar->near_wide, 0, sizeof calendar->near_wide);
    memset(calendar->near_changes, 0, sizeof calendar->near_changes);
    calendar->near_count = calendar->far_count = 0;
}

/* Returns the last time in ns before the start of bucket number `bucket`, at most INT64_MAX. */
static SimTime last_before(__int128 bucket, uint32_t width_bits)
{
    __int128 start = bucket * ((__int128)1 << width_bits);
    return start > INT64_MAX ? INT64_MAX : (SimTime)start - 1;
}

/* Updates `late_last`, `near_last` and `width_mask`.  Call it when the width, the bucket or the block changes. */
static void limits_set(Calendar *calendar)
{
    calendar->width_mask = (1u << calendar->width_bits) - 1;
    calendar->late_last = last_before((__int128)calendar->bucket + 1, calendar->width_bits);
    calendar->near_last = last_before((__int128)(calendar->block_near + 1) * BUCKETS, calendar->width_bits);
}

void calendar_init(Calendar *calendar, uint32_t width_bits)
{
    calendar->width_bits = width_bits;
    calendar->bucket = -1;
    calendar->block_near = calendar->group_far = 1;
    calendar->slabs = g_ptr_array_new();
    lists_empty(calendar);
    limits_set(calendar);
}

void calendar_clear(Calendar *calendar)
{
    for (guint i = 0; i < calendar->slabs->len; i++) slab_free(calendar->slabs->pdata[i], slab_chunks(i));
    g_ptr_array_unref(calendar->slabs);
}

G_GNUC_NO_INLINE void calendar_add_far(Calendar *calendar, Event event)
{
    int64_t block = (event.time >> calendar->width_bits) / BUCKETS;
    bool in_ring = block / BLOCKS <= calendar->group_far;
    List *list = in_ring ? &calendar->far[block % (2 * BLOCKS)] : &calendar->farthest;
    if (list->count >= FAR_IN_CHUNK) list_extend(calendar, list);
    list->tail->far[list->count++] = event;
    calendar->far_count += in_ring;
    calendar->far_added++;
}

static inline void add_event(Calendar *calendar, Event event)
{
    calendar_add(calendar, event.time, event.class, event.to, event.from, event.word);
}

/* Removes all events from `list` and adds them to the calendar again.  Events that are now due soon move to a list for
 * earlier times. */
static void redistribute(Calendar *calendar, List *list)
{
    for (Chunk *chunk = list_take(list).head; chunk; chunk = chunk_done(calendar, chunk))
        for (uint32_t i = 0; i < chunk->count; i++) add_event(calendar, chunk->far[i]);
}

/* Moves the events of all blocks up to number `block` from the array `far` to the array `near`. */
static void blocks_move(Calendar *calendar, int64_t block)
{
    int64_t from = calendar->block_near + 1;
    calendar->block_near = MAX(calendar->block_near, block);
    limits_set(calendar);
    for (int64_t b = from; b <= block && calendar->far_count; b++) {
        List *list = &calendar->far[b % (2 * BLOCKS)];
        calendar->far_count -= list_count(list);
        redistribute(calendar, list);
    }
}

static int64_t least_bucket(const Calendar *calendar, const List *list)
{
    int64_t least = INT64_MAX;
    for (const Chunk *chunk = list->head; chunk; chunk = chunk->next)
        for (uint32_t i = 0; i < chunk_count(list, chunk); i++)
            least = MIN(least, chunk->far[i].time >> calendar->width_bits);
    return least;
}

/* Returns the number of the first bucket that contains an event.  Call it only if the array `near` has no events. */
static int64_t first_far_bucket(const Calendar *calendar)
{
    if (!calendar->far_count) return least_bucket(calendar, &calendar->farthest);
    int64_t block = calendar->block_near + 1;
    while (!calendar->far[block % (2 * BLOCKS)].head) block++;
    return least_bucket(calendar, &calendar->far[block % (2 * BLOCKS)]);
}

/* Returns the number of the first bucket that contains an event.  Call it only if the array `near` has events. */
static int64_t first_near_bucket(const Calendar *calendar)
{
    int64_t bucket = calendar->bucket + 1;
    for (;;) {
        uint32_t slot = (uint32_t)bucket & (2 * BUCKETS - 1);
        uint64_t used = calendar->near_used[slot / 64] >> slot % 64;
        if (used) return bucket + __builtin_ctzll(used);
        bucket += 64 - slot % 64;
    }
}

int64_t calendar_next(const Calendar *calendar)
{
    if (calendar->near_count) return first_near_bucket(calendar);
    return calendar->far_count || calendar->farthest.head ? first_far_bucket(calendar) : -1;
}

bool calendar_is_busy(const Calendar *calendar, uint32_t events)
{
    return calendar->near_count >= events && calendar_count(calendar, first_near_bucket(calendar)) >= events;
}

int64_t calendar_first(Calendar *calendar, SimTime end)
{
    int64_t bucket = calendar_next(calendar);
    if (bucket < 0 || bucket > end >> calendar->width_bits) return -1;
    int64_t block = bucket / BUCKETS;
    if (block / BLOCKS + 1 > calendar->group_far) {                 /* a new group begins: fill the array `far` */
        calendar->group_far = block / BLOCKS + 1;
        redistribute(calendar, &calendar->farthest);
    }
    calendar->block_near = MAX(calendar->block_near, block - 1);    /* earlier blocks have no events */
    blocks_move(calendar, block + 1);
    return bucket;
}

uint32_t calendar_count(const Calendar *calendar, int64_t bucket)
{
    return list_count(&calendar->near[bucket & (2 * BUCKETS - 1)]);
}

bool calendar_is_wide(const Calendar *calendar, SimTime first, SimTime last)
{
    uint64_t end = (uint64_t)(last >> calendar->width_bits);            /* unsigned, because it can be INT64_MAX */
    for (uint64_t bucket = (uint64_t)(first >> calendar->width_bits); bucket <= end; bucket++) {
        uint32_t slot = (uint32_t)bucket & (2 * BUCKETS - 1);
        if (calendar->near_wide[slot / 64] >> slot % 64 & 1) return true;
    }
    return false;
}

List calendar_detach(Calendar *calendar, int64_t bucket)
{
    uint32_t slot = (uint32_t)bucket & (2 * BUCKETS - 1);
    uint64_t bit = 1ull << slot % 64;
    List list = list_take(&calendar->near[slot]);
    calendar->near_count -= list_count(&list);
    calendar->near_used[slot / 64] &= ~bit;
    calendar->near_wide[slot / 64] &= ~bit;
    calendar->changes_nodes = calendar->near_changes[slot / 64] & bit;
    calendar->near_changes[slot / 64] &= ~bit;
    calendar->bucket = bucket;
    limits_set(calendar);
    return list;
}

void calendar_recycle(Calendar *calendar, List *events)
{
    if (events->head) {
        events->tail->next = calendar->free_chunks;
        calendar->free_chunks = events->head;
    }
    *events = empty;
}

uint32_t chunks_copy(const Chunk *chunks, Pending *out)
{
    uint32_t count = 0;
    for (const Chunk *chunk = chunks; chunk; count += chunk->count, chunk = chunk->next)
        memcpy(&out[count], chunk->near, chunk->count * sizeof(Pending));
    return count;
}

void calendar_resize(Calendar *calendar, uint32_t width_bits)
{
    g_autofree Calendar *old = g_memdup2(calendar, sizeof *calendar);
    SimTime next = (old->bucket + 1) << old->width_bits;        /* no pending event is earlier than `next` */
    lists_empty(calendar);
    calendar->width_bits = width_bits;
    calendar->bucket = (next >> width_bits) - 1;
    calendar->block_near = (calendar->bucket + 1) / BUCKETS + 1;
    calendar->group_far = calendar->block_near / BLOCKS + 1;
    limits_set(calendar);
    for (uint64_t i = 0, bucket = (uint64_t)old->bucket + 1; i < 2 * BUCKETS; i++, bucket++) {
        List *list = &old->near[bucket % (2 * BUCKETS)];
        for (Chunk *chunk = list_take(list).head; chunk; chunk = chunk_done(calendar, chunk))
            for (uint32_t e = 0; e < chunk->count; e++)
                add_event(calendar, pending_event(&chunk->near[e], (SimTime)(bucket << old->width_bits)));
    }
    for (uint32_t i = 0; i < 2 * BLOCKS; i++) redistribute(calendar, &old->far[i]);
    redistribute(calendar, &old->farthest);
}

static void visit_far(const List *list, void (*visit)(void *, const Event *), void *data)
{
    for (const Chunk *chunk = list->head; chunk; chunk = chunk->next)
        for (uint32_t i = 0; i < chunk_count(list, chunk); i++) visit(data, &chunk->far[i]);
}

void calendar_visit(const Calendar *calendar, void (*visit)(void *data, const Event *event), void *data)
{
    for (uint64_t i = 0, bucket = (uint64_t)calendar->bucket + 1; i < 2 * BUCKETS; i++, bucket++) {
        const List *list = &calendar->near[bucket % (2 * BUCKETS)];
        for (const Chunk *chunk = list->head; chunk; chunk = chunk->next)
            for (uint32_t e = 0; e < chunk_count(list, chunk); e++) {
                Event event = pending_event(&chunk->near[e], (SimTime)(bucket << calendar->width_bits));
                visit(data, &event);
            }
    }
    for (uint32_t i = 0; i < 2 * BLOCKS; i++) visit_far(&calendar->far[i], visit, data);
    visit_far(&calendar->farthest, visit, data);
}

uint64_t calendar_bytes(const Calendar *calendar)
{
    uint64_t bytes = sizeof *calendar;
    for (guint i = 0; i < calendar->slabs->len; i++) bytes += slab_chunks(i) * CHUNK_BYTES;
    return bytes;
}
