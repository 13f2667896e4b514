/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A shard is the part of a run that one thread handles: some of the nodes, with a World of their own.
 *
 * Each shard has its own engine, current time, message bodies, counters and histograms.  All shards share the arrays
 * with one item per node, because a node only changes its own items.  The counts of the shards are added to the World
 * of the whole run when they are needed.
 */
#pragma once
#include "world/mail.h"

/* Which thread runs which nodes.  The nodes are divided into blocks of consecutive numbers.  The blocks are assigned
 * round-robin, so that all threads have a similar amount of work. */
typedef struct Division {
    World **shards;
    uint32_t count;
    uint32_t block_bits;        /* a block has 2^block_bits nodes.  The minimum is 64, so that two threads never write
                                 * to the same word of a bit array. */
    uint32_t window_bits;       /* the threads exchange messages every 2^window_bits ns of simulated time */
} Division;

typedef struct Shard {
    uint32_t index;
    bool stopped;               /* true while this thread waits for thread 0 to sample the metrics */
    Mail *mail;                 /* for each other thread: the messages that this thread sends to it */
    GArray *unused;             /* array of uint32_t: publications that this thread no longer uses */
} Shard;

void shards_new(World *world, uint32_t count);
void shards_free(World *world);

/* Each thread has its own World, called a shard.  With only one thread, the shard is `world` itself. */
static inline uint32_t shard_count(const World *world) { return world->division ? world->division->count : 1; }
static inline World *shard_at(World *world, uint32_t i) { return world->division ? world->division->shards[i] : world; }
World *shard_of(World *world, NodeId node);

/* Starts a publication: its source sends it.  Does nothing if the source is down. */
void shard_publish(World *shard, uint32_t publication);

/* Prepares all threads for a new publication.  `world` is the World of the whole run. */
void shards_begin(World *world, uint32_t publication);

/* If no thread uses the publication any more, collects its counts and, if possible, evaluates it. */
void shards_finish(World *world, uint32_t publication);

/* Adds the counters of all threads to those of the whole run, and resets the counters of the threads. */
void shards_add_counters(World *world);

/* Adds all results of the threads to those of the whole run.  Call it after the last event. */
void shards_add_all(World *world);
