/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The estimates of `banyan check` differ by at most a factor of two from messages and memory of a run. */
#include <malloc.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "experiment/synthetic.h"
#include "run_text.h"

#define LIVE(kind, protocol, nodes, more) \
    "[overlay]\nkind = " kind "\nnodes = " nodes "\n" more "[protocol]\nkind = " protocol "\n" \
    "[workload news]\nkind = publish\npublications = 10\ninterval = 5 s\nstart = 10 s\n"

#define REPAIRED(overlay) \
    "[overlay]\nkind = " overlay "\nnodes = 100\n[protocol]\nkind = tree\nrepair = grandparent\n" \
    "[workload news]\nkind = publish\npublications = 10\n"

#define CRASHES(share) "[failure crashes]\nkind = crash\nfraction = " share "\nat = 0 s\nspare = source\n"
#define CHURN \
    "[failure churn]\nkind = churn\nsession = exponential(2 min)\ndowntime = exponential(20 s)\nspare = source\n"
#define GOSSIP(keys) \
    "[overlay]\nkind = random-regular\ndegree = 8\nnodes = 300\n[protocol]\nkind = gossip\n" keys \
    "[workload news]\nkind = publish\npublications = 20\n"
#define MANAGED(keys, workload) \
    "[overlay]\nkind = random-regular\ndegree = 8\nnodes = 200\n[protocol]\nkind = managed-flood\n" keys \
    "[workload news]\nkind = publish\nsource = random\n" workload

static const char head[] = "[scenario]\nsettle = 0 s\n"
                           "replications = 1\ndrain = 5 s\n[network]\nlatency = uniform(10 ms, 100 ms)\n";
static const struct { const char *name, *text; } scenarios[] = {
    { "tree", "[overlay]\nkind = kary-tree\narity = 4\nnodes = 1000\n[protocol]\nkind = tree\n"
              "[workload news]\nkind = publish\npublications = 10\n" },
    { "mesh with crashes", "[overlay]\nkind = random-regular\ndegree = 8\nnodes = 5000\n[protocol]\nkind = flood\n"
                            "[workload news]\nkind = publish\npublications = 10\n[failure crashes]\nkind = crash\n"
                            "fraction = 40 %\nat = 0 s\n" },
    { "tree with repair", "[overlay]\nkind = kary-tree\narity = 4\nnodes = 50000\n[protocol]\nkind = tree\n"
                               "repair = grandparent\nheartbeat = 2 s\n[workload news]\nkind = publish\npublications = 5\n" },
    { "a repaired tree for each source", REPAIRED("random-regular\ndegree = 6") "source = random\n" },
    { "a repaired tree for each source that is up", REPAIRED("random-regular\ndegree = 6") "source = random-up\n" },
    { "one repaired tree for all sources", REPAIRED("kary-tree\narity = 4") "source = random\n" },
    { "several repaired trees", REPAIRED("multi-tree\ntrees = 4\narity = 4") },
    { "workloads with the same source",
      REPAIRED("random-regular\ndegree = 6") "[workload b]\nkind = publish\n[workload c]\nkind = publish\n" },
    { "gossipsub between two nodes", LIVE("complete", "gossipsub", "2", "") },
    { "updates that share packets",
      "[overlay]\nkind = complete\nnodes = 30\n[protocol]\nkind = memberlist\n"
      "[workload news]\nkind = publish\npublications = 200\ninterval = 50 ms\nsize = 50 B\n" },
    { "gossip", "[overlay]\nkind = random-regular\ndegree = 12\nnodes = 2000\n[protocol]\nkind = gossip\nfanout = 5\n"
                "[workload news]\nkind = publish\npublications = 10\n" },
    { "the buffers of plumtree",
      "[overlay]\nkind = kary-tree\narity = 4\nnodes = 1000\n[protocol]\nkind = plumtree\n"
      "[workload news]\nkind = publish\npublications = 2000\ninterval = 4 ms\n" },
    { "complete within each site",
      "sites = 4\n[overlay]\nkind = complete\nby-site = yes\nnodes = 3000\n[protocol]\nkind = flood\n"
      "[workload news]\nkind = publish\npublications = 1\n" },
    { "large mesh", "[overlay]\nkind = random-regular\ndegree = 8\nnodes = 200000\n[protocol]\nkind = flood\n"
                    "[workload news]\nkind = publish\npublications = 1\n" },
    { "full membership", "[overlay]\nkind = narada\nnodes = 400\nrefresh = 2 s\n[protocol]\nkind = reverse-path\n"
                             "[workload news]\nkind = publish\npublications = 200\ninterval = 10 ms\nstart = 4 s\n" },
    { "unicast with slow uploads", "upload = 8 Mbit/s\n[overlay]\nkind = star\nnodes = 20000\n[protocol]\nkind = unicast\n"
                                    "[workload news]\nkind = publish\npublications = 100\ninterval = 10 ms\n[record]\ndeliveries = no\n" },
    { "short queue", "upload = 8 Mbit/s\nqueue = 100 kB\n[overlay]\nkind = star\nnodes = 20000\n[protocol]\nkind = unicast\n"
                       "[workload news]\nkind = publish\npublications = 100\ninterval = 10 ms\n[record]\ndeliveries = no\n" },
    { "flooding with slow uploads", "upload = 2 Mbit/s\n[overlay]\nkind = random-regular\ndegree = 8\nnodes = 20000\n[protocol]\nkind = flood\n"
                                      "[workload news]\nkind = publish\npublications = 10\ninterval = 0 s\nsource = random\n[record]\ndeliveries = no\n" },
    { "fast access links", "upload = 10 Mbit/s\ndownload = 50 Mbit/s\n[overlay]\nkind = random-regular\ndegree = 8\nnodes = 100000\n"
                                    "[protocol]\nkind = flood\n[workload news]\nkind = publish\npublications = 3\n[record]\ndeliveries = no\n" },
    { "hyparview", LIVE("hyparview", "plumtree", "1000", "") },
    { "hyparview, large", LIVE("hyparview", "flood", "20000", "") },
    { "cyclon", LIVE("cyclon", "gossip", "1000", "period = 2 s\ntimeout = 1 s\n") },
    { "chord", LIVE("chord", "flood", "500", "stabilise = 5 s\n") },
    { "pastry", LIVE("pastry", "scribe", "1000", "") },
    { "splitstream", LIVE("pastry", "splitstream", "500", "") },
    { "kademlia", LIVE("kademlia", "flood", "1000", "") },
    { "narada", LIVE("narada", "flood", "200", "") },
    { "nice", LIVE("nice", "nice", "1000", "") },
    { "bullet", LIVE("kary-tree", "tree-mesh", "1000", "arity = 9\n") },
    { "heartbeats", LIVE("random-regular", "flood", "1000", "degree = 6\ndetector = heartbeat\n") },
    { "swim", LIVE("random-regular", "gossip", "1000", "degree = 6\ndetector = swim\n") },
    { "all trees at the same time",
      "[overlay]\nkind = multi-tree\ntrees = 4\narity = 4\nnodes = 1000\n[protocol]\nkind = tree\n"
      "use = all\n[workload news]\nkind = publish\npublications = 10\n" },
    { "coded publications",
      "[overlay]\nkind = multi-tree\ntrees = 4\narity = 4\nnodes = 1000\n[protocol]\nkind = tree\n"
      "[workload news]\nkind = publish\npublications = 10\npackets = 4\nneeded = 3\n" },
    { "tree with crashes",
      "[overlay]\nkind = kary-tree\narity = 4\nnodes = 5000\n[protocol]\nkind = tree\n[workload news]\n"
      "kind = publish\npublications = 50\nsource = 0\n"
      CRASHES("30 %") },
    { "tree under churn",
      "[overlay]\nkind = random-tree\nnodes = 1000\n[protocol]\nkind = flood\n[workload news]\n"
      "kind = publish\npublications = 100\ninterval = 30 s\n[failure churn]\nkind = churn\n"
      "session = exponential(5 min)\ndowntime = exponential(2 min)\nspare = source\n" },
    { "broken mesh",
      "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 5000\n[protocol]\nkind = flood\n"
      "[workload news]\nkind = publish\npublications = 50\nsource = random-up\n"
      CRASHES("60 %") },
    { "late crashes",
      "[overlay]\nkind = hyparview\nnodes = 500\n[protocol]\nkind = flood\n"
      "[workload news]\nkind = publish\nstart = 500 s\n"
      "[failure crashes]\nkind = crash\nat = 490 s\nfraction = 90 %\nspare = source\n" },
    { "tree over queues",
      "[overlay]\nkind = kary-tree\narity = 4\nnodes = 800\n[protocol]\nkind = tree\nover = queue\n"
      "[workload news]\nkind = publish\npublications = 10\ninterval = 100 ms\n" },
    { "pull", GOSSIP("mode = pull\nfanout = 1\n") },
    { "push-pull", GOSSIP("mode = push-pull\ninfect = forever\nfanout = 1\n") },
    { "anti-entropy", GOSSIP("mode = anti-entropy\nfanout = 1\n") },
    { "push in 5 rounds", GOSSIP("infect = forever\nrounds = 5\n") },
    { "small fanout", GOSSIP("fanout = 1.3\n") },
    { "rumour",
      "[overlay]\nkind = complete\nnodes = 1000\n[protocol]\nkind = rumour\n[workload news]\n"
      "kind = publish\n" },
    { "mesh-pull",
      "[overlay]\nkind = random-regular\ndegree = 3\nnodes = 1000\n[protocol]\nkind = mesh-pull\n"
      "announce = both\n[workload news]\nkind = publish\n" },
    { "gossipsub, one publication",
      "[overlay]\nkind = random-regular\ndegree = 24\nnodes = 200\n[protocol]\nkind = gossipsub\n"
      "gossip-factor = 1\n[workload news]\nkind = publish\npublications = 1\nstart = 1 s\n" },
    { "gossipsub at a high rate",
      "[overlay]\nkind = random-regular\ndegree = 20\nnodes = 1000\n[protocol]\nkind = gossipsub\n"
      "[workload news]\nkind = publish\npublications = 600\ninterval = 8 ms\nsource = random\nstart = 1 s\n" },
    { "managed flood, announcements", MANAGED("push = sqrt\n", "") },
    { "managed flood, cancelling", MANAGED("hold = uniform(0 s, 1 s)\ncancel-after = 1\n", "") },
    { "managed flood, batches",
      MANAGED("push = 0\nbatch = exponential(500 ms)\nsend-window = 4\n", "publications = 300\ninterval = 20 ms\n") },
    { "buckets", LIVE("kademlia", "bucket-broadcast\nredundancy = 3", "500", "refresh = 1 h\n") },
    { "chord with virtual nodes", LIVE("chord", "lookup", "100", "virtual = 20\n") },
    { "many publications under churn",
      "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 100\n[protocol]\nkind = flood\n"
      "[workload news]\nkind = publish\npublications = 4000\ninterval = 10 ms\n"
      CHURN },
    { "publications that brokers retain",
      "[overlay]\nnodes = 20\n[protocol]\nkind = broker\nbrokers = 3\nretain = 10 min\nover = datagram\n"
      "[workload news]\nkind = publish\nrate = 100 /s\nduration = 500 s\n" },
    { "warm-up",
      "[scenario]\nsettle = 0 s\nreplications = 1\nwarmup = 80 s\nduration = 110 s\n[network]\nlatency = 10 ms\n"
      "[overlay]\nkind = cyclon\nnodes = 500\n[protocol]\nkind = flood\n[workload news]\nkind = publish\n"
      "publications = 100\n" },
    { "guarantees of a small group",
      "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 20000\n[protocol]\nkind = flood\n[group g]\nmembers = 10\n"
      "overlay = members\n[workload w]\nkind = publish\ngroup = g\nsource = members(g)\npublications = 20000\n"
      "interval = 1 ms\n[record]\nguarantees = yes\n" },
    { "memberlist with crashes",
      "[scenario]\nsettle = 0 s\n"
      "replications = 1\nduration = 20 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = complete\nnodes = 600\n"
      "[protocol]\nkind = memberlist\n[workload w]\nkind = publish\npublications = 1\nsize = 100 B\n" CRASHES("30 %") },
    { "stress of links under churn",
      "[scenario]\nsettle = 0 s\nreplications = 1\n[network]\nlatency = barabasi-albert(3000, 2)\n[overlay]\n"
      "kind = random-regular\ndegree = 4\nnodes = 100\n[protocol]\nkind = flood\n[workload news]\n"
      "kind = publish\npublications = 1000\ninterval = 100 ms\n"
      CHURN },
};

/* The peak memory of `banyan run`, in bytes. */
static double memory_of(const char *text)
{
    g_autofree char *path = NULL;
    int status;
    close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
    g_file_set_contents(path, text, -1, NULL);
    g_autofree char *directory = g_strconcat(path, ".results", NULL);
    malloc_trim(0);             /* the memory of this process at fork() counts for the child */
    pid_t child = fork();
    if (child == 0) {
        execl(g_getenv("BANYAN"), "banyan", "run", path, "-o", directory, "-j", "1", "--format", "none", NULL);
        _exit(127);
    }
    struct rusage usage;
    g_assert_cmpint(wait4(child, &status, 0, &usage), ==, child);
    g_assert_cmpint(status, ==, 0);
    g_unlink(path);
    synthetic_remove(g_steal_pointer(&directory));
    return (double)usage.ru_maxrss * 1024;
}

static void within_a_factor_of_two(gconstpointer number)
{
    size_t i = GPOINTER_TO_SIZE(number);
    bool complete = g_str_has_prefix(scenarios[i].text, "[scenario]");
    g_autofree char *text = g_strconcat(complete ? "" : head, scenarios[i].text, NULL);
    g_autoptr(Plan) plan = plan_text(text);
    uint64_t bytes;
    double estimated;
    world_estimate(plan->scenarios[0], &bytes, &estimated);
    g_autoptr(RunResult) result = run_plan(plan, 0, false);
    double sent = metric_value(result, "messages"), taken = g_getenv("BANYAN") ? memory_of(text) : NAN;
    g_test_message("%s: %.0f messages, %.0f estimated; %.1f MB, %.1f estimated", scenarios[i].name, sent, estimated, taken / 1e6,
                   (double)bytes / 1e6);
    g_assert_true(sent <= 2 * estimated && estimated <= 2 * sent);
#ifndef __SANITIZE_ADDRESS__
    g_assert_true(isnan(taken) || (taken <= 2 * (double)bytes && (double)bytes <= 2 * taken));
#endif
    if (isnan(taken)) g_test_skip("BANYAN is not set, so no memory was measured");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(scenarios); i++) {
        g_autofree char *path = g_strdup_printf("/estimate/%s/within_a_factor_of_two", scenarios[i].name);
        g_test_add_data_func(path, GSIZE_TO_POINTER(i), within_a_factor_of_two);
    }
    return g_test_run();
}
