/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A shard is the part of a run that one thread handles: some of the nodes, with a World of their own.
 *
 * Each shard has its own engine, current time, message bodies, counters and histograms.  All shards share the arrays
 * with one item per node, because a node only changes its own items.  The counts of the shards are added to the World
 * of the whole run when they are needed.
 */
#pragma once
#include "world/mail.h"

/* The division of the nodes among the shards.  A block contains nodes with consecutive numbers.  The blocks are
 * assigned to the shards in turn, so that all shards have similar work. */
typedef struct Division {
    World **shards;
    uint32_t count;
    uint32_t block_bits;        /* a block has 2^block_bits nodes, and at least 64.  So two threads never write to the
                                 * same word of a bit array. */
    uint8_t *shard_of;          /* for each block: index of its shard */
    uint32_t window_bits;       /* the shards exchange messages after each 2^window_bits ns of the run */
} Division;

typedef struct Shard {
    uint32_t index;
    bool stopped;               /* true while the shard waits for the first thread to sample the metrics */
    Mail *mail;                 /* messages to each shard; the item for this shard itself is not used */
    GArray *unused;             /* array of uint32_t: publications that this shard does not use any more */
} Shard;

void shards_new(World *world, uint32_t count);
void shards_free(World *world);

/* A run on one thread has one shard: `world` itself. */
static inline uint32_t shard_count(const World *world) { return world->division ? world->division->count : 1; }
static inline World *shard_at(World *world, uint32_t i) { return world->division ? world->division->shards[i] : world; }
World *shard_of(World *world, NodeId node);

/* Starts a publication: its source sends it.  Does nothing if the source is down. */
void shard_publish(World *shard, uint32_t publication);

/* Prepares the shards for a new publication.  `world` is the World of the whole run. */
void shards_begin(World *world, uint32_t publication);

/* If no shard uses the publication any more, collects its counts and, if possible, evaluates it. */
void shards_finish(World *world, uint32_t publication);

/* Adds to the counters of the whole run what the shards have counted since the last call of this function. */
void shards_add_counters(World *world);

/* Adds all counts of the shards to the whole run.  Call it after the last event. */
void shards_add_all(World *world);
