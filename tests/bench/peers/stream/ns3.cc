/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ns3 GRAPH PUBLICATIONS: the same as bare.c with the event engine of ns-3 and its priority queue. */
#include "stream.h"
#include <ns3/core-module.h>
#include <algorithm>
#include <vector>
using namespace ns3;

static graph tree;
static std::vector<int64_t> busy;
static uint64_t deliveries;
static int64_t sum, most;
static int32_t publications;

static void Receive(int32_t node, int32_t publication)
{
    int64_t now = Simulator::Now().GetNanoSeconds(), took = now - publication * INTERVAL_NS;
    int64_t leaves = std::max(busy[node], now);
    deliveries += node != 0;
    sum += took;
    most = std::max(most, took);
    for (int32_t i = tree.off[node]; i < tree.off[node + 1]; i++) {
        if (tree.nbr[i].v < node) continue;
        leaves += SEND_NS;
        Simulator::Schedule(NanoSeconds(leaves - now + tree.nbr[i].lat * INT64_C(1000)), &Receive, tree.nbr[i].v,
                            publication);
    }
    busy[node] = leaves;
    if (node == 0 && publication + 1 < publications)
        Simulator::Schedule(NanoSeconds(INTERVAL_NS), &Receive, 0, publication + 1);
}

int main(int argc, char **argv)
{
    if (argc != 3) return 2;
    tree = graph_load(argv[1]);
    publications = atoi(argv[2]);
    busy.assign(tree.n, 0);
    Simulator::SetScheduler(ObjectFactory("ns3::PriorityQueueScheduler"));
    Simulator::Schedule(Seconds(0), &Receive, 0, 0);
    double begun = now_s();
    Simulator::Run();
    report("ns3-engine", tree.n, publications, deliveries, deliveries, most / 1e3, sum / 1e3, 0, now_s() - begun);
    Simulator::Destroy();
}
