/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Random streams.
 *
 * Every part of a run takes random numbers from its own stream, which has a name.
 * So a protocol that takes more random numbers does not change the failures or the
 * network, and two protocols can be compared under the same failures.
 *
 * Source: J. K. Salmon, M. A. Moraes, R. O. Dror, D. E. Shaw, "Parallel random
 * numbers: as easy as 1, 2, 3", SC 2011 (Philox2x64-10, from Random123).
 */
#pragma once
#include <stdint.h>

/* The state of one random stream.  It owns no memory, so it can be copied. */
typedef struct {
    uint64_t key;           /* hash of the seed and the name of the stream */
    uint64_t index;         /* distinguishes the streams with the same name */
    uint64_t drawn;         /* random numbers taken so far */
    uint64_t spare;         /* numbers are generated in pairs; this is the second one of the last pair */
} Random;

/* Returns the random stream with this name and index.  The same arguments give the same stream on every machine.  Names
 * have the form directory/kind, for example "failure/crash". */
Random random_stream(uint64_t seed, const char *name, uint64_t index);

/* Like random_stream(), but faster for code that needs millions of streams with one name.  `key` is the result of
 * random_key(). */
Random random_keyed(uint64_t key, uint64_t index);
/* Returns the argument `key` for random_keyed(). */
uint64_t random_key(uint64_t seed, const char *name);

#define RANDOM_STEP UINT64_C(0x9e3779b97f4a7c15)   /* the increment of the generator SplitMix64 */

/* A hash function without collisions.  It is one step of the random generator SplitMix64. */
static inline uint64_t random_hash(uint64_t x)
{
    x += RANDOM_STEP;
    x = (x ^ x >> 30) * 0xbf58476d1ce4e5b9u;
    x = (x ^ x >> 27) * 0x94d049bb133111ebu;
    return x ^ x >> 31;
}

/* The seed for one replication of an experiment.  `seed` is the seed of the whole experiment. */
uint64_t random_replication_seed(uint64_t seed, uint64_t replication);

/* A random number of 64 bits. */
uint64_t random_bits(Random *random);

/* Returns the number that random_bits() would return first for the stream random_keyed(key, index). */
uint64_t random_first(uint64_t key, uint64_t index);
/* Replaces each number x in the list by random_first(key, x).  This is faster than one call per number. */
void random_firsts(uint64_t key, uint64_t *numbers, uint32_t count);

/* A uniform random number in [0, 1), a multiple of 2^-53. */
double random_unit(Random *random);

/* A uniform random number in (0, 1), without 0 and 1, for quantile functions. */
double random_open(Random *random);
/* Converts 64 random bits to a number between 0 and 1, as random_open() does. */
static inline double random_open_from(uint64_t bits) { return ((double)(int64_t)(bits >> 12) + 0.5) * 0x1p-52; }

/* A uniform random whole number in [0, bound), without bias; bound > 0. */
uint64_t random_below(Random *random, uint64_t bound);

/* Shuffles `count` numbers in place (Fisher-Yates). */
void random_shuffle(Random *random, uint32_t *items, uint32_t count);

/* Chooses `take` different random numbers from [0, count) and stores them in `out`, in
 * ascending order.  Every subset has the same probability.  `take` is at most `count`.
 * Expected time and memory: O(take). */
void random_sample(Random *random, uint32_t count, uint32_t take, uint32_t *out);
