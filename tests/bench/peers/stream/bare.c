/* SPDX-License-Identifier: GPL-3.0-or-later */
/* bare GRAPH PUBLICATIONS: a stream down a static tree, and nothing else.  There is one event per delivery, in the
 * order of time, from a calendar queue.  The only metrics are the mean and the largest latency. */
#include "stream.h"

enum { WIDTH_BITS = 17, BUCKETS = 4096 }; /* 131 us per bucket; the ring covers 537 ms */

typedef struct {
    int64_t time;
    int32_t node, publication;
} Event;
typedef struct {
    Event *list;
    uint32_t count, room;
} Bucket;

static Bucket ring[BUCKETS];
static struct graph tree;
static int64_t *busy; /* for each node: when its uplink is free */
static uint64_t pending;

static inline void event_add(Event event)
{
    Bucket *bucket = &ring[(event.time >> WIDTH_BITS) % BUCKETS];
    if (bucket->count == bucket->room) {
        bucket->room = 2 * bucket->room + 4;
        Event *longer = realloc(bucket->list, bucket->room * sizeof(Event));
        if (!longer)
            abort();
        bucket->list = longer;
    }
    uint32_t i = bucket->count++;
    for (; i && bucket->list[i - 1].time > event.time; i--)
        bucket->list[i] = bucket->list[i - 1];
    bucket->list[i] = event;
    pending++;
}

static inline void forward(int32_t node, int32_t publication, int64_t now)
{
    int64_t leaves = busy[node] > now ? busy[node] : now;
    for (int32_t i = tree.off[node]; i < tree.off[node + 1]; i++) {
        // NOLINTNEXTLINE(clang-analyzer-core.UndefinedBinaryOperatorResult): graph_load() has filled all links
        if (tree.nbr[i].v < node)
            continue;
        leaves += SEND_NS;
        event_add((Event){ leaves + tree.nbr[i].lat * INT64_C(1000), tree.nbr[i].v, publication });
    }
    busy[node] = leaves;
}

int main(int argc, char **argv)
{
    if (argc != 3)
        return 2;
    tree = graph_load(argv[1]);
    busy = calloc((size_t)tree.n, sizeof *busy);
    int32_t publications = (int32_t)strtol(argv[2], NULL, 10), made = 0;
    uint64_t deliveries = 0;
    int64_t sum = 0, most = 0;
    double begun = now_s();
    for (int64_t b = 0; made < publications || pending; b++) {
        if (made < publications && made * INTERVAL_NS >> WIDTH_BITS == b) {
            forward(0, made, made * INTERVAL_NS);
            made++;
        }
        Bucket *bucket = &ring[b % BUCKETS];
        for (uint32_t i = 0; i < bucket->count; i++) {
            Event event = bucket->list[i];
            int64_t took = event.time - event.publication * INTERVAL_NS;
            sum += took;
            if (took > most)
                most = took;
            forward(event.node, event.publication, event.time);
        }
        deliveries += bucket->count;
        pending -= bucket->count;
        bucket->count = 0;
    }
    report("bare-stream", tree.n, publications, deliveries, deliveries, (double)most / 1e3, (double)sum / 1e3, 0,
           now_s() - begun);
    return 0;
}
