/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/calendar.h"

#include <string.h>

/* Number of chunks per allocation.  The first allocation has SLAB_FIRST chunks, and each further one twice as many, up
 * to SLAB_MOST.  So small runs need little memory. */
enum { SLAB_FIRST = 32, SLAB_MOST = 512 };

G_STATIC_ASSERT(sizeof(Chunk) <= CHUNK_BYTES);

typedef struct { Chunk *chunks; uint32_t count; } Slab;

static void slab_add(Calendar *calendar)
{
    guint before = calendar->slabs->len;
    Slab *slab = g_new(Slab, 1);
    slab->count = before < 5 ? SLAB_FIRST << before : SLAB_MOST;
    slab->chunks = big_new(slab->count, CHUNK_BYTES);
    g_ptr_array_add(calendar->slabs, slab);
    for (uint32_t i = slab->count; i; i--) {
        Chunk *chunk = (Chunk *)((char *)slab->chunks + (size_t)(i - 1) * CHUNK_BYTES);
        chunk->next = calendar->free_chunks;
        calendar->free_chunks = chunk;
    }
}

static void slab_free(gpointer data)
{
    Slab *slab = data;
    big_free(slab->chunks, slab->count, CHUNK_BYTES);
    g_free(slab);
}

/* Frees a chunk; returns the next one. */
static inline Chunk *chunk_done(Calendar *calendar, Chunk *chunk)
{
    Chunk *next = chunk->next;
    chunk->next = calendar->free_chunks;
    calendar->free_chunks = chunk;
    return next;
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

static uint32_t list_count(const List *list) { return list->head ? list->earlier + list->count : 0; }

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
    calendar->near_count = calendar->far_count = calendar->farthest_count = 0;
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
    calendar->slabs = g_ptr_array_new_with_free_func(slab_free);
    lists_empty(calendar);
    limits_set(calendar);
}

void calendar_clear(Calendar *calendar)
{
    g_ptr_array_unref(calendar->slabs);
}

static void far_append(Calendar *calendar, List *list, Far event)
{
    if (list->count >= FAR_IN_CHUNK) list_extend(calendar, list);
    list->tail->far[list->count++] = event;
}

G_GNUC_NO_INLINE void calendar_add_far(Calendar *calendar, Far event)
{
    calendar->far_added++;
    int64_t block = (event.time >> calendar->width_bits) / BUCKETS;
    if (block / BLOCKS <= calendar->group_far) {
        far_append(calendar, &calendar->far[block % (2 * BLOCKS)], event);
        calendar->far_count++;
    } else {
        far_append(calendar, &calendar->farthest, event);
        calendar->farthest_count++;
    }
}

/* Moves all events before the end of group number `group` from the list `farthest` to the far ring.  A group is a time
 * span of BLOCKS * BUCKETS buckets. */
static void groups_move(Calendar *calendar, int64_t group)
{
    if (group <= calendar->group_far) return;
    calendar->group_far = group;
    List all = list_take(&calendar->farthest);
    calendar->farthest_count = 0;
    for (Chunk *chunk = all.head; chunk; chunk = chunk_done(calendar, chunk))
        for (uint32_t i = 0; i < chunk->count; i++) calendar_add_far(calendar, chunk->far[i]);
}

/* Moves all events before the end of block number `block` from the far ring to the near ring.  A block is a time span
 * of BUCKETS buckets. */
static void blocks_move(Calendar *calendar, int64_t block)
{
    int64_t from = calendar->block_near + 1;
    calendar->block_near = MAX(calendar->block_near, block);
    limits_set(calendar);
    for (int64_t b = from; b <= block && calendar->far_count; b++) {
        List list = list_take(&calendar->far[b % (2 * BLOCKS)]);
        for (Chunk *chunk = list.head; chunk; chunk = chunk_done(calendar, chunk)) {
            calendar->far_count -= chunk->count;
            for (uint32_t i = 0; i < chunk->count; i++) {
                const Far *far = &chunk->far[i];
                calendar_add(calendar, far->time, far->class, far->to, far->from, far->word);
            }
        }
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

/* Returns the number of the first bucket with an event in the far ring.  If the far ring is empty, searches the list
 * `farthest` instead. */
static int64_t first_far_bucket(const Calendar *calendar)
{
    if (!calendar->far_count) return least_bucket(calendar, &calendar->farthest);
    int64_t block = calendar->block_near + 1;
    while (!calendar->far[block % (2 * BLOCKS)].head) block++;
    return least_bucket(calendar, &calendar->far[block % (2 * BLOCKS)]);
}

/* Returns the number of the first bucket after the current bucket that contains an event.  Searches only the near ring,
 * which must not be empty. */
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
    return calendar->far_count || calendar->farthest_count ? first_far_bucket(calendar) : -1;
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
    groups_move(calendar, block / BLOCKS + 1);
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

void calendar_take(Calendar *calendar, int64_t bucket, Pending *out)
{
    List list = calendar_detach(calendar, bucket);
    chunks_copy(list.head, out);
    calendar_recycle(calendar, &list);
}

/* Returns the number of the bucket that is stored at index `slot` of the near ring. */
static int64_t bucket_of_slot(const Calendar *calendar, uint32_t slot)
{
    int64_t next = calendar->bucket + 1;
    return next + ((slot - next) & (2 * BUCKETS - 1));
}

static Far far_of(int64_t bucket, uint32_t width_bits, const Pending *p)
{
    return (Far){ (bucket << width_bits) + (p->key >> KEY_CLASS_BITS), pending_class(p),
                  p->to, p->from, p->word };
}

static void add_again(Calendar *calendar, Far event)
{
    calendar_add(calendar, event.time, event.class, event.to, event.from, event.word);
}

static void far_list_again(Calendar *calendar, List list)
{
    for (Chunk *chunk = list.head; chunk; chunk = chunk_done(calendar, chunk))
        for (uint32_t i = 0; i < chunk_count(&list, chunk); i++) add_again(calendar, chunk->far[i]);
}

void calendar_resize(Calendar *calendar, uint32_t width_bits)
{
    Calendar *old = g_memdup2(calendar, sizeof *calendar);
    SimTime next = (old->bucket + 1) << old->width_bits;        /* no pending event is earlier than `next` */
    lists_empty(calendar);
    calendar->width_bits = width_bits;
    calendar->bucket = (next >> width_bits) - 1;
    calendar->block_near = (calendar->bucket + 1) / BUCKETS + 1;
    calendar->group_far = calendar->block_near / BLOCKS + 1;
    limits_set(calendar);
    for (uint32_t i = 0; i < 2 * BUCKETS; i++) {
        uint32_t slot = (uint32_t)(old->bucket + 1 + i) & (2 * BUCKETS - 1);
        int64_t bucket = bucket_of_slot(old, slot);
        for (Chunk *chunk = old->near[slot].head; chunk; chunk = chunk_done(calendar, chunk))
            for (uint32_t e = 0; e < chunk_count(&old->near[slot], chunk); e++)
                add_again(calendar, far_of(bucket, old->width_bits, &chunk->near[e]));
    }
    for (uint32_t i = 0; i < 2 * BLOCKS; i++) far_list_again(calendar, old->far[i]);
    far_list_again(calendar, old->farthest);
    g_free(old);
}

static void visit_one(Far far, void (*visit)(void *, const Event *), void *data)
{
    visit(data, &(Event){ far.time, (EventClass)far.class, far.to, far.from, far.word });
}

static void visit_far(const List *list, void (*visit)(void *, const Event *), void *data)
{
    for (const Chunk *chunk = list->head; chunk; chunk = chunk->next)
        for (uint32_t i = 0; i < chunk_count(list, chunk); i++) visit_one(chunk->far[i], visit, data);
}

void calendar_visit(const Calendar *calendar, void (*visit)(void *data, const Event *event), void *data)
{
    for (uint32_t slot = 0; slot < 2 * BUCKETS; slot++)
        for (const Chunk *chunk = calendar->near[slot].head; chunk; chunk = chunk->next)
            for (uint32_t i = 0; i < chunk_count(&calendar->near[slot], chunk); i++)
                visit_one(far_of(bucket_of_slot(calendar, slot), calendar->width_bits, &chunk->near[i]), visit, data);
    for (uint32_t i = 0; i < 2 * BLOCKS; i++) visit_far(&calendar->far[i], visit, data);
    visit_far(&calendar->farthest, visit, data);
}

uint64_t calendar_bytes(const Calendar *calendar)
{
    uint64_t bytes = sizeof *calendar;
    for (guint i = 0; i < calendar->slabs->len; i++)
        bytes += (uint64_t)((const Slab *)calendar->slabs->pdata[i])->count * CHUNK_BYTES;
    return bytes;
}
