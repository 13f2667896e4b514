// SPDX-License-Identifier: GPL-3.0-or-later
// A stream of 1 Mbit/s over uplinks of 20 Mbit/s with 1 % loss, without churn or metrics: flooded over a random graph of
// degree 8, or sent down a 4-ary tree without repair.  Every message is an event, in exact order of time.  With -DNS3 it
// runs on the event engine of ns-3, otherwise on a calendar queue.
//
// usage: PROGRAM flood|tree NODES PUBLICATIONS
//
// Prints the messages, the deliveries to other nodes than the source, and the sum of their latencies in ns.
#include <algorithm>
#include <cassert>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <vector>
#ifdef NS3
#include <ns3/object-factory.h>
#include <ns3/simulator.h>
#endif

constexpr int DEGREE = 8, ARITY = 4;
constexpr int64_t MS = 1000000, TRANSMISSION = 4 * MS, INTERVAL = 80 * MS; // for publications of 10 kB

struct Node {
    int64_t uplink_free;
    uint32_t degree, neighbor[DEGREE], latency[DEGREE];
};

static std::vector<Node> nodes;
static std::vector<uint64_t> seen;
static uint32_t node_count, publications;
static uint64_t messages, deliveries, latencies;

static void schedule(int64_t time, uint32_t to, uint32_t from, uint32_t publication);

static uint32_t draw()
{
    static uint64_t state = 1;
    state = state * 6364136223846793005ull + 1442695040888963407ull;
    return state >> 32;
}

static void receive(int64_t now, uint32_t v, uint32_t from, uint32_t publication)
{
    uint64_t bit = (uint64_t)publication * node_count + v;
    if (seen[bit / 64] >> bit % 64 & 1)
        return;
    seen[bit / 64] |= 1ull << bit % 64;
    deliveries += v != from;
    latencies += now - publication * INTERVAL;

    if (v == from && publication + 1 < publications)
        schedule(now + INTERVAL, 0, 0, publication + 1);

    Node &node = nodes[v];
    node.uplink_free = std::max(node.uplink_free, now);
    for (uint32_t i = 0; i < node.degree; i++) {
        if (node.neighbor[i] == from)
            continue;
        messages++;
        node.uplink_free += TRANSMISSION;
        if (draw() > UINT32_MAX / 100)
            schedule(node.uplink_free + node.latency[i], node.neighbor[i], v, publication);
    }
}

#ifdef NS3
using ns3::Simulator;

static void schedule(int64_t time, uint32_t to, uint32_t from, uint32_t publication)
{
    Simulator::Schedule(ns3::TimeStep(time) - Simulator::Now(), receive, time, to, from, publication);
}

static void simulate()
{
    Simulator::SetScheduler(ns3::ObjectFactory("ns3::PriorityQueueScheduler"));
    schedule(0, 0, 0, 0);
    Simulator::Run();
}
#else
// A bucket covers about 1 ms, which is less than any delay.
constexpr int BUCKET_BITS = 20, BUCKETS = 512;

struct Event {
    uint32_t offset, to, from, publication;
};

static std::vector<Event> ring[BUCKETS];
static int64_t pending, current;

static void schedule(int64_t time, uint32_t to, uint32_t from, uint32_t publication)
{
    uint64_t bucket = time >> BUCKET_BITS;
    assert(bucket - current < BUCKETS);
    ring[bucket % BUCKETS].push_back({ (uint32_t)time % (1 << BUCKET_BITS), to, from, publication });
    pending++;
}

// A counting sort by the leading bits, then an insertion sort.
static void sort(const std::vector<Event> &events, std::vector<Event> &sorted)
{
    static std::vector<uint32_t> start;
    int bits = std::min(32 - __builtin_clz(events.size() | 1), BUCKET_BITS), shift = BUCKET_BITS - bits;
    start.assign((1 << bits) + 1, 0);
    sorted.resize(events.size());

    for (const Event &event : events)
        start[(event.offset >> shift) + 1]++;
    for (int digit = 0; digit < 1 << bits; digit++)
        start[digit + 1] += start[digit];
    for (const Event &event : events)
        sorted[start[event.offset >> shift]++] = event;

    for (size_t i = 1; i < sorted.size(); i++) {
        Event event = sorted[i];
        size_t j = i;
        for (; j && sorted[j - 1].offset > event.offset; j--)
            sorted[j] = sorted[j - 1];
        sorted[j] = event;
    }
}

static void simulate()
{
    std::vector<Event> sorted;
    for (schedule(0, 0, 0, 0); pending; current++) {
        sort(ring[current % BUCKETS], sorted);
        ring[current % BUCKETS].clear();
        pending -= sorted.size();

        for (const Event &event : sorted)
            receive(current << BUCKET_BITS | event.offset, event.to, event.from, event.publication);
    }
}
#endif

static void add_link(uint32_t a, uint32_t b)
{
    uint32_t latency = 10 * MS + draw() % (90 * MS);
    for (auto [from, to] : { std::pair(a, b), std::pair(b, a) }) {
        Node &node = nodes[from];
        node.neighbor[node.degree] = to;
        node.latency[node.degree++] = latency;
    }
}

static void add_random_cycle()
{
    std::vector<uint32_t> order(node_count);
    for (uint32_t i = 0; i < node_count; i++) {
        order[i] = i;
        std::swap(order[i], order[draw() % (i + 1)]);
    }

    for (uint32_t i = 0; i < node_count; i++)
        add_link(order[i], order[(i + 1) % node_count]);
}

int main(int argc, char **argv)
{
    if (argc != 4)
        return 2;

    node_count = atoi(argv[2]);
    publications = atoi(argv[3]);
    nodes.resize(node_count);
    seen.resize((uint64_t)node_count * publications / 64 + 1);
    if (strcmp(argv[1], "tree") == 0) {
        for (uint32_t v = 1; v < node_count; v++)
            add_link((v - 1) / ARITY, v);
    } else {
        for (int cycle = 0; cycle < DEGREE / 2; cycle++)
            add_random_cycle();
    }

    simulate();
    printf("%" PRIu64 " %" PRIu64 " %" PRIu64 "\n", messages, deliveries, latencies);
}
