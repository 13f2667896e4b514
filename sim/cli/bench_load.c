/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/bench.h"
#include "protocol/built_in.h"

/* The protocol of the workload `timers`, which measures the speed of timers.  Each node sends heartbeats to its
 * neighbors.  When a heartbeat arrives, the receiver restarts its timeout for the sender. */
enum { WATCHED_MOST = 8, TAG_BEAT = WATCHED_MOST };

#define BEAT (1000 * SIM_MS)
#define TIMEOUT (60 * SIM_S)

typedef struct {
    uint64_t timeouts[WATCHED_MOST];    /* for each neighbor, the timer of its timeout */
    uint32_t turn;                      /* number of heartbeats sent; determines which neighbor gets the next one */
} Watcher;

static void watcher_start(Node *self)
{
    Watcher *state = node_state(self);
    node_after(self, (SimTime)random_below(node_random(self), BEAT), TAG_BEAT);
    for (uint32_t i = 0; i < MIN(node_degree(self), WATCHED_MOST); i++)
        state->timeouts[i] = node_after(self, TIMEOUT, i);
}

static void watcher_timer(Node *self, uint32_t tag)
{
    Watcher *state = node_state(self);
    if (tag != TAG_BEAT) return;
    Message beat = { .publication = PUBLICATION_NONE, .size = 16 };
    uint32_t degree = MIN(node_degree(self), WATCHED_MOST);
    if (degree) node_send_neighbor(self, state->turn++ % degree, &beat);
    node_after(self, BEAT, TAG_BEAT);
}

static void watcher_receive(Node *self, NodeId from, const Message *message)
{
    Watcher *state = node_state(self);
    if (message->publication != PUBLICATION_NONE) (void)node_deliver(self, message);
    for (uint32_t i = 0; i < MIN(node_degree(self), WATCHED_MOST); i++) {
        if (node_neighbor(self, i) != from) continue;
        (void)node_cancel(self, state->timeouts[i]);
        state->timeouts[i] = node_after(self, TIMEOUT, i);
    }
}

static void watcher_publish(Node *self, const Message *publication)
{
    node_send_neighbors(self, NODE_NONE, publication);
}

static const Protocol watcher = {
    .variant = { .name = "watcher", .summary = "heartbeats and timeouts", .source = "none; for measurements" },
    .state_size = sizeof(Watcher),
    .start = watcher_start, .publish = watcher_publish, .receive = watcher_receive, .timer = watcher_timer,
};

#define LATENCY "[network]\nlatency = uniform(10 ms, 100 ms)\n"
#define MESH LATENCY "[overlay]\nkind = random-regular\ndegree = 8\n"
#define TREE LATENCY "[overlay]\nkind = kary-tree\narity = 2\n[protocol]\nkind = tree\n"
#define FLOOD "[protocol]\nkind = flood\n"
#define CHURN \
    "[failure churn]\nkind = churn\nsession = exponential(10 min)\ndowntime = exponential(2 min)\nspare = source\n"
#define PUBLISH "[workload w]\nkind = publish\n"

/* A scenario that only builds an overlay with about 8 links per node. */
#define SETUP(overlay) .setup = true, \
    .text = "[scenario]\nduration = 1 ns\n" LATENCY "[overlay]\n" overlay "\n" FLOOD PUBLISH

/* A scenario with three publications.  They start when the overlay has run for some time. */
#define PROTOCOL(overlay, protocol, start) .publications = { 3, 3, 3, 3, 3 }, .nodes_most = 100000, \
    .text = "[scenario]\ndrain = 15 s\n" LATENCY "[overlay]\nkind = " overlay "\n[protocol]\nkind = " protocol "\n" \
            PUBLISH "start = " start "\n"

/* The one-way latencies between eight regions and their numbers of nodes, as in scenarios/block-race.ini. */
#define REGIONS "[network]\nlatency = matrix(regions.csv, ms, one-way, diagonal=use, weights=nodes.csv)\n"

static const BenchFile region_files[] = {
    { "regions.csv", "from,au,eu,ea,wa,ae,aw,za,sa\n"
                     "au,2,165,110,180,150,110,220,190\neu,165,2,125,60,70,110,95,140\n"
                     "ea,110,125,4,110,140,100,175,175\nwa,180,60,110,5,110,150,110,145\n"
                     "ae,150,70,140,110,2,60,130,100\naw,110,110,100,150,60,2,160,100\n"
                     "za,220,95,175,110,130,160,7,190\nsa,190,140,175,145,100,100,195,7\n" },
    { "nodes.csv", "region,nodes\nau,290\neu,5599\nea,1059\nwa,161\nae,2894\naw,1240\nza,47\nsa,36\n" },
    { "slot.classes", "nodes 0..29, 1 Gbit/s, 1 Gbit/s, supernode\n100 %, 25 Mbit/s, 50 Mbit/s, home\n" },
    { 0 }
};

#define ETHEREUM "kind = gossipsub\npreset = ethereum\nvalidation = 5 ms\nover = connection\nover-start = warm\n"
#define COLUMNS "[group columns]\nmembers = all\ntopics = 128\ntopics-per-node = 8\n"
#define BLOCK_AND_COLUMNS \
    "[workload block]\nkind = publish\npublications = 1\nstart = 5 s\nsize = 100 kB\n" \
    PUBLISH "group = columns\nstart = 5 s\ninterval = 12 s\nsize = 45380 B\n"
#define SHREDS "workload.w.packet-groups = 8\nworkload.w.packets = 64\nworkload.w.needed = 32\n"

/* A stream of 2 Mbit/s over uplinks of 20 Mbit/s. */
#define UPLINKS LATENCY "upload = 20 Mbit/s\n"
#define VIDEO PUBLISH "size = 12.5 kB\ninterval = 50 ms\n"
#define STREAM_SIZES .publications = { 1000, 100, 10, 1, 1 }, .nodes_most = 1000, .stretch = true
#define VARIANT(protocol) "[variant " protocol "]\nprotocol.kind = " protocol "\n"
#define ON_TREE "overlay.kind = kary-tree\noverlay.arity = 4\n"
#define WIDE_UPLINKS "network.upload = 200 Mbit/s\n"    /* for roots and leaders with many children */

const BenchLoad bench_loads[] = {
    { "flood", MESH FLOOD PUBLISH, .publications = { 1000, 200, 50, 10, 1 } },
    { "gossip", MESH "[protocol]\nkind = gossip\nfanout = 4\n" PUBLISH, .publications = { 1000, 200, 50, 5, 1 } },
    { "tree", TREE PUBLISH, .publications = { 5000, 500, 50, 10, 1 } },
    { "timers", "[scenario]\nduration = DURATION s\n" MESH FLOOD PUBLISH "size = 1 B\n", .protocol = &watcher },
    { "storm", MESH FLOOD PUBLISH "source = random\ninterval = 1 ms\n", .publications = { 1000, 200, 50, 10, 2 } },
    { "rough", LATENCY "loss = 1 %\nupload = 10 Mbit/s\ndownload = 50 Mbit/s\n"
      "[overlay]\nkind = random-regular\ndegree = 8\n" FLOOD CHURN PUBLISH, .publications = { 1000, 200, 20, 5, 1 } },
    { "live", LATENCY "[overlay]\nkind = hyparview\n[protocol]\nkind = plumtree\n" CHURN PUBLISH,
      .publications = { 1000, 200, 20, 5, 1 } },
    { "stream", TREE PUBLISH "interval = 100 ms\n", .publications = { 100000, 10000, 1000, 100, 10 } },
    { "static-stream", UPLINKS "[overlay]\nkind = kary-tree\narity = 4\n[protocol]\nkind = tree\n" VIDEO,
      STREAM_SIZES },
    { "live-stream", "[scenario]\ndeadline = 3 s\ndrain = 4 s\n" UPLINKS
      "[overlay]\nkind = random-regular\ndegree = 8\n"
      FLOOD "[failure sessions]\nkind = churn\nsession = exponential(10 min)\ndowntime = exponential(1 min)\n"
      "spare = source\n"
      VARIANT("tree") ON_TREE "protocol.repair = backup\nprotocol.max-degree = 6\nprotocol.recover = yes\n"
      "protocol.heartbeat = 250 ms\nprotocol.retry = 300 ms\n"
      VARIANT("tree-mesh") ON_TREE VARIANT("mesh-pull") VARIANT("plumtree") "overlay.kind = hyparview\n"
      VARIANT("gossipsub") VARIANT("gossip") VARIANT("flood")
      VARIANT("scribe") "overlay.kind = pastry\n" WIDE_UPLINKS VARIANT("splitstream") "overlay.kind = pastry\n"
      VARIANT("nice") "overlay.kind = nice\n" WIDE_UPLINKS
      VIDEO "start = 20 s\n", STREAM_SIZES },
    { "calls", .text = "[scenario]\nduration = 3000 s\n" LATENCY "[overlay]\nkind = ring\n" FLOOD
      "[process server]\nnode = 0..99\ncount = 100\n[process client]\nnode = 100..199\ncount = 100\n"
      "[rpc s]\nserver = server\nsemantics = maybe\nthreads = 0\n"
      "[rpc-client c]\nprocesses = client\nrpc = s\narrivals = 0 s\ncalls = 10000\n" PUBLISH },
    { "repair", PROTOCOL("kary-tree\narity = 4", "tree\nrepair = grandparent\nrecover = yes", "20 s") },
    { "gossipsub", PROTOCOL("random-regular\ndegree = 20", "gossipsub", "20 s") },
    /* One slot of Ethereum: a block, and 128 columns of 21 blobs. */
    { "ethereum", "[scenario]\ndrain = 7 s\n" LATENCY "upload = 200 Mbit/s\ndownload = 200 Mbit/s\n"
      "[overlay]\nkind = random-regular\ndegree = 70\n[protocol]\n" ETHEREUM COLUMNS "all-topics = 10 %\n"
      BLOCK_AND_COLUMNS, .nodes_most = 1000 },
    { "slot", "[scenario]\ndeadline = 4 s\ndrain = 5 s\n" REGIONS "classes = slot.classes\n"
      "[overlay]\nkind = random-regular\ndegree = PEERS\n[protocol]\n" ETHEREUM COLUMNS "all-topics = 0..29\n"
      BLOCK_AND_COLUMNS, .nodes_most = 10000, .files = region_files },
    { "race", "[scenario]\ndrain = 5 s\n" REGIONS "upload = 1 Gbit/s\ndownload = 1 Gbit/s\n"
      "[overlay]\nkind = random-regular\ndegree = 30\nweights = lognormal(1, 1.83)\n[protocol]\nkind = turbine\n"
      "[failure crashes]\nkind = crash\nat = 4900 ms\nweight = 20 %\nspare = source\n"
      "[variant gossipsub]\nprotocol.kind = gossipsub\nprotocol.preset = ethereum\nprotocol.over = connection\n"
      "protocol.over-start = warm\n"
      "[variant turbine]\n" SHREDS
      "[variant rotor]\nscenario.drain = 10 s\nprotocol.kind = rotor\n" SHREDS
      "[variant raptorcast]\nprotocol.kind = raptorcast\nworkload.w.packets = 640\nworkload.w.needed = 256\n"
      PUBLISH "start = 5 s\nsize = 2 MB\n", .nodes_most = 10000, .files = region_files },
    { "connections", "[network]\nlatency = uniform(10 ms, 110 ms)\nupload = 25 Mbit/s\ndownload = 50 Mbit/s\n"
      "[overlay]\nkind = random-regular\ndegree = 8\n" FLOOD "over = connection\n" PUBLISH "size = 100 kB\n",
      .publications = { 50, 5, 1, 1, 1 }, .nodes_most = 100000 },
    { "plumtree", PROTOCOL("hyparview", "plumtree", "20 s") },
    { "cyclon", PROTOCOL("cyclon", "gossip\nfanout = 6", "20 s") },
    { "nice", PROTOCOL("nice\njoin = uniform(0 s, 100 s)", "nice", "120 s") },
    { "scribe", PROTOCOL("pastry", "scribe", "20 s") },
    { "splitstream", PROTOCOL("pastry", "splitstream", "20 s") },
    { "kademlia", PROTOCOL("kademlia", "bucket-broadcast", "20 s") },
    { "random-regular", SETUP("kind = random-regular\ndegree = 8") },
    { "erdos-renyi", SETUP("kind = erdos-renyi\ndegree = 8") },
    { "barabasi-albert", SETUP("kind = barabasi-albert\nedges = 4") },
    { "watts-strogatz", SETUP("kind = watts-strogatz\ndegree = 8\nrewiring = 10 %") },
    { "kary-tree", SETUP("kind = kary-tree\narity = 8") },
    { "grid", SETUP("kind = grid\nwidth = 1000\nheight = HEIGHT") },
    { .name = NULL }
};

char *bench_load_text(const BenchLoad *load, uint32_t nodes, uint32_t publications)
{
    /* By default, the run has about five million events: two per node and second. */
    g_autofree char *duration = g_strdup_printf("%u", publications ? publications : MAX(2500000 / nodes, 5));
    g_autofree char *count = g_strdup_printf("\nnodes = %u\n[protocol]", nodes);
    g_autofree char *height = g_strdup_printf("%u", nodes / 1000);
    g_autofree char *peers = g_strdup_printf("%u", MIN(nodes / 4 * 2, 200));
    GString *text = g_string_new(load->text);

    /* Other simulators do the same runs, so these have a fixed start and end. */
    if (!g_str_has_prefix(text->str, "[scenario]")) g_string_prepend(text, "[scenario]\ndrain = 10 s\n");
    g_string_replace(text, "[scenario]\n", "[scenario]\nsettle = 0 s\nties = by-number\ncost-window = run\n", 1);

    g_string_replace(text, "PEERS", peers, 0);
    g_string_replace(text, "DURATION", duration, 0);
    g_string_replace(text, "HEIGHT", height, 0);
    g_string_replace(text, "\n[protocol]", count, 0);
    size_t i = 0;
    for (uint64_t size = 1000; size < nodes && i + 1 < G_N_ELEMENTS(load->publications); size *= 10) i++;
    bool given = publications && !load->protocol && !load->setup;
    g_string_append_printf(text, "publications = %u\n[record]\ndeliveries = no\n%s",
                           given ? publications : MAX(load->publications[i], 1), load->stretch ? "" : "stretch = no\n");
    return g_string_free(text, FALSE);
}
