/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A step of Fisher-Yates swaps the last open item with a random one, its pick.  The steps are taken in rounds, each for
 * the last eighth of the open items, the tail.  Steps with a pick in the tail touch only items whose own step is still
 * to come, so one thread takes these few first.  The other steps depend on each other only if they have the same pick,
 * so each thread takes those with picks in its own range, in their order. */

#include <stdatomic.h>
#include <stdbool.h>

#include "core/memory.h"
#include "core/parallel.h"

enum { TAIL_SHARE = 8 };
enum { THREADS_MOST = 8 };         /* each thread reads all picks, so more gain nothing */
enum { BATCH = 1024, AHEAD = 24 }; /* steps that are selected at a time, and that are prefetched */

typedef struct {
    Random random; /* before the first step */
    uint32_t *items;
    uint32_t open;  /* step s is that of item open - 1 - s */
    uint32_t steps; /* the length of the tail */
    uint32_t *picks;
    atomic_bool redrawn; /* random_below() has rejected a number, so the later picks are wrong */
} Round;

/* Returns the stream as it is after `count` more numbers.  These are generated in pairs. */
static Random skipped(Random random, uint64_t count)
{
    uint64_t drawn = random.drawn + count;
    random.drawn = drawn - drawn % 2;
    if (drawn % 2)
        (void)random_bits(&random);
    return random;
}

static void picks_draw(void *data, uint32_t begin, uint32_t end)
{
    Round *round = data;
    Random random = skipped(round->random, begin);
    for (uint32_t step = begin; step < end; step++)
        round->picks[step] = (uint32_t)random_below(&random, round->open - step);

    if (random.drawn != round->random.drawn + end)
        atomic_store(&round->redrawn, true);
}

/* Takes the steps whose pick is from `begin` to `end` - 1. */
static void steps_take(void *data, uint32_t begin, uint32_t end)
{
    const Round *round = data;
    const uint32_t *picks = round->picks;
    uint32_t *items = round->items;
    uint32_t last = round->open - 1;
    uint32_t own[BATCH];

    for (uint32_t first = 0; first < round->steps; first += BATCH) {
        uint32_t count = 0;
        for (uint32_t step = first, after = MIN(first + BATCH, round->steps); step < after; step++) {
            own[count] = step;
            count += picks[step] - begin < end - begin;
        }

        for (uint32_t i = 0; i < MIN(count, AHEAD); i++)
            __builtin_prefetch(&items[picks[own[i]]], 1);
        for (uint32_t i = 0; i < count; i++) {
            if (i + AHEAD < count)
                __builtin_prefetch(&items[picks[own[i + AHEAD]]], 1);
            uint32_t step = own[i];
            uint32_t pick = picks[step];
            uint32_t kept = items[last - step];
            items[last - step] = items[pick];
            items[pick] = kept;
        }
    }
}

static uint32_t threads_for(uint32_t open)
{
    enum { STEP_COST = 2 }; /* a step usually misses the cache */
    return MIN(parallel_threads((uint64_t)(open / TAIL_SHARE) * STEP_COST), THREADS_MOST);
}

void parallel_shuffle(Random *random, uint32_t *items, uint32_t count)
{
    uint32_t room = threads_for(count) > 1 ? count / TAIL_SHARE : 0;
    uint32_t *picks = big_new(room, sizeof *picks);

    for (uint32_t threads = threads_for(count); threads > 1; threads = threads_for(count)) {
        Round round = { .random = *random, .items = items, .open = count, .steps = count / TAIL_SHARE, .picks = picks };
        parallel_run(threads, round.steps, picks_draw, &round);
        if (atomic_load(&round.redrawn))
            break;

        count -= round.steps;
        steps_take(&round, count, round.open);
        parallel_run(threads, count, steps_take, &round);
        *random = skipped(*random, round.steps);
    }

    big_free(picks, room, sizeof *picks);
    random_shuffle(random, items, count);
}
