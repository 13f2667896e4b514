/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A name in [plot] means what it means after --metric. */
#include "shown.h"

#define ONE_SERVER "; rpc_utilisation[api]: 0.2; messages: 5"
#define TWO_SERVERS ONE_SERVER "; rpc_utilisation[web]: 0.6"
#define TWO_CLIENTS "; rpc_success_ratio[p]: 0.9; rpc_success_ratio[q]: 0.8; messages: 5"
#define OTHER "; row b; rpc_utilisation[api]: 0.5; messages: 7"

static const FigureCase sections[] = {
    { "the only one", "y = rpc_utilisation" ONE_SERVER, "value: 20" },
    { "each of several", "y = rpc_utilisation" TWO_SERVERS, "value: 20 60; draws api; draws web" },
    { "a total comes first", "y = rpc_success_ratio; rpc_success_ratio: 0.85" TWO_CLIENTS, "value: 85" },
    { "the answer", "x = variant; [scenario]; answer = rpc_utilisation" TWO_SERVERS, "value: 20 60" },
    { "a difference", "x = difference; y = rpc_utilisation" ONE_SERVER OTHER, "value: 30" },
    { "the x axis", "x = rpc_utilisation; y = messages" ONE_SERVER OTHER, "x: 20 50" },
    { "which has room for one", "x = rpc_utilisation; y = messages" TWO_SERVERS,
      "fails with rpc_utilisation[api], rpc_utilisation[web]" },
    { "the runs", "x = box(runs(rpc_utilisation))" ONE_SERVER, "value: 20" },
    { "their misses", "x = box(runs(misses(rpc_success_ratio))); rpc_success_ratio[p]: 0.9", "value: 10" },
    { "each gets misses()", "y = bars(misses(rpc_success_ratio))" TWO_CLIENTS, "value: 10 20" },
    { "the next metric keeps its label", "y = rpc_utilisation, messages; y-label = Load, \"Sent, all\"" TWO_SERVERS,
      "draws Load; draws Sent, all" },
    { "and its range", "y = bars(rpc_utilisation, messages); y-range = auto, 0 .. 80" TWO_SERVERS, "draws \t80\t80" },
    { "not over time", "x = time; y = rpc_utilisation" ONE_SERVER,
      "fails with do not record 'rpc_utilisation' over time" },
};

static const FigureCase counts[] = {
    { "one that never occurred is 0", "y = zmq_dropped_peer_gone; zmq_dropped: 0", "value: 0" },
    { "but not without its model", "y = zmq_dropped_peer_gone; messages: 1", "fails with zmq_dropped_peer_gone" },
};

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(sections);
    ADD_FIGURES(counts);
    return g_test_run();
}
