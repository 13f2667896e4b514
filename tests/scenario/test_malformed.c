/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Errors name their line, their key and a fix. */
#include "given.h"

typedef struct {
    const char *text;
    const char *start;          /* start of the error message: "11: [overlay] degree: " */
    const char *part;           /* another part of the message */
    unsigned count;             /* number of all error messages */
} Row;

#define SOCKETS "[variant real]\nscenario.run-on = sockets\n"

static const Row rows[] = {
    /* syntax */
    { "nodes = 3\n" WHOLE, "1: ", "is not in a section", 1 },
    { WHOLE "[overlay\n", "11: ", "']' missing", 1 },
    { WHOLE "[]\n", "11: ", "section name missing", 1 },
    { WHOLE "[failure a b]\n", "11: [failure a b] ", "a name without spaces", 1 },
    { WHOLE "[failure a,b]\n", "11: [failure a,b] ", "invalid character in the section name", 1 },
    { WHOLE "[record] series = no\n", "11: ", "move 'series = no' to its own line", 1 },
    { WHOLE "size\n", "11: [workload news] ", "'=' missing", 1 },
    { WHOLE "= 3\n", "11: [workload news] ", "key missing", 1 },
    { WHOLE "size =\n", "11: [workload news] size: ", "value missing", 1 },
    { WHOLE "size = # large\nstart = 1\n", "11: [workload news] size: ", "value missing", 2 },
    { WHOLE "[record]\nser\x01ies = no\n", "12: ", "control character (byte 1)", 1 },
    { WHOLE "[scenario]\ntitle = \x81\n", "12: ", "not UTF-8 text", 1 },
    { "", "1: [overlay] ", "section missing", 4 },
    { NETWORK TREE NEWS, "1: [protocol] ", "section missing", 1 },
    { TREE FLOOD NEWS, "1: [network] ", "section missing", 1 },

    /* sections */
    { WHOLE "[recrod]\n", "11: [recrod] ", "did you mean 'record'?", 1 },
    { WHOLE "[overlay]\nkind = star\n", "11: [overlay] ", "repeated; move its keys to the section in line 3", 1 },
    { WHOLE "[workload news]\nkind = publish\n", "11: [workload news] ", "the section in line 9", 1 },
    { WHOLE "[failure]\nkind = crash\nfraction = 0.1\n", "11: [failure] ", "write [failure NAME]", 1 },
    { WHOLE "[record all]\n", "11: [record all] ", "write [record]", 1 },
    { WHOLE "[variant]\n", "11: [variant] ", "write [variant NAME]", 1 },
    { WHOLE "[group all]\nmembers = 3\n", "11: [group all] ", "'all' is reserved", 1 },

    /* topics and GossipSub */
    { WHOLE "[group g]\nmembers = all\ntopics-per-node = 2\n", "13: [group g] topics-per-node: ", "add 'topics'", 1 },
    { WHOLE "[group g]\nmembers = all\ntopics = 2\ntopics-per-node = 3\n", "14: [group g] topics-per-node: ",
      "use at most 2", 1 },
    { NETWORK TREE NEWS "[protocol]\nkind = gossipsub\nsybils = 5..9999\n", "11: [protocol] sybils: ",
      "unknown node 9999", 1 },
    { NETWORK TREE NEWS "[protocol]\nkind = gossipsub\npreset = ethereum\nd = 5\n", "12: [protocol] d: ",
      "smaller than 'd-low', which is 6 here", 1 },

    /* keys */
    { WHOLE "kind = publish\n", "11: [workload news] kind: ", "repeated; line 10 sets it to 'publish'", 1 },
    { WHOLE "Kind = publish\n", "11: [workload news] Kind: ", "repeated; line 10 sets it to 'publish'", 1 },
    { WHOLE "sise = 2 kB\n", "11: [workload news] sise: ", "did you mean 'size'?", 1 },
    { WHOLE "[scenario]\ntitel = x\n", "12: [scenario] titel: ", "did you mean 'title'?", 1 },
    { WHOLE "[network]\n", "11: [network] ", "repeated", 1 },
    { NETWORK "jiter = 1 ms\n" TREE FLOOD NEWS, "3: [network] jiter: ", "did you mean 'jitter'?", 1 },
    { NETWORK TREE "degree = 3\n" FLOOD NEWS, "7: [overlay] degree: ", "unknown key of 'kary-tree'", 1 },
    { NETWORK TREE FLOOD "fanout = 3\n" NEWS, "9: [protocol] fanout: ", "unknown key of 'flood'", 1 },
    { NETWORK "[overlay]\nkind = hyparview\nnodes = 9\n[protocol]\nkind = tree\n" NEWS, "7: [protocol] kind: ",
      "'tree' needs a static overlay, but 'hyparview' is not one; use 'plumtree' or a static overlay", 1 },
    { NETWORK TREE "mesh = ring\n" FLOOD NEWS, "7: [overlay] mesh: ", "unknown key of 'kary-tree'", 1 },
    { NETWORK TREE FLOOD "[workload news]\nsize = 1 kB\n", "9: [workload news] kind: ",
      "'kind' is missing; use one of: publish", 1 },
    { NETWORK "[overlay]\nnodes = 3\n" FLOOD NEWS, "3: [overlay] kind: ", "'kind' is missing", 1 },
    { NETWORK "[overlay]\nkind = kary-tree\narity = 2\n" FLOOD NEWS, "3: [overlay] nodes: ", "'nodes' is missing", 1 },
    { NETWORK "[overlay]\nkind = kary-tree\nnodes = 15\n" FLOOD NEWS, "4: [overlay] arity: ", "'arity' is missing", 1 },
    { "[network]\nloss = 0\n" TREE FLOOD NEWS, "1: [network] latency: ", "'latency' is missing", 1 },

    /* kinds */
    { NETWORK "[overlay]\nkind = kary-three\nnodes = 15\narity = 2\n" FLOOD NEWS, "4: [overlay] kind: ",
      "did you mean 'kary-tree'?", 1 },
    { NETWORK TREE "[protocol]\nkind = goossip\n" NEWS, "8: [protocol] kind: ", "did you mean 'gossip'?", 1 },
    { NETWORK TREE FLOOD "[workload news]\nkind = publsh\n", "10: [workload news] kind: ",
      "did you mean 'publish'?", 1 },
    { WHOLE "[failure f]\nkind = crsh\ncount = 1\n", "12: [failure f] kind: ", "did you mean 'crash'?", 1 },
    { "[network]\nlatency = matrx(x)\n" TREE FLOOD NEWS, "2: [network] latency: ", "did you mean 'matrix'?", 1 },
    { "[network]\nlatency = unifrom(1 ms, 2 ms)\n" TREE FLOOD NEWS, "2: [network] latency: ",
      "did you mean 'uniform'?", 1 },
    { "[network]\nlatency = fast\n" TREE FLOOD NEWS, "2: [network] latency: ", "unknown network or distribution", 1 },
    { NETWORK "[overlay]\nkind = shortest-path-tree\nnodes = 8\nmesh = rign\n" FLOOD NEWS, "6: [overlay] mesh: ",
      "did you mean 'ring'?", 1 },
    { NETWORK "[overlay]\nkind = shortest-path-tree\nnodes = 8\nmesh = minimum-spanning-tree\n" FLOOD NEWS,
      "6: [overlay] mesh: ", "needs a mesh itself", 1 },
    { NETWORK TREE FLOOD "over = tcp\n" NEWS, "9: [protocol] over: ", "unknown value 'tcp'", 1 },

    /* values */
    { "[network]\nlatency = 50\n" TREE FLOOD NEWS, "2: [network] latency: ",
      "unit missing in '50'; use ns, us, ms", 1 },
    { "[network]\nlatency = 50 m\n" TREE FLOOD NEWS, "2: [network] latency: ", "unknown unit 'm' in a duration", 1 },
    { "[network]\nlatency = 0x10 ms\n" TREE FLOOD NEWS, "2: [network] latency: ", "unknown unit 'x10 ms'", 1 },
    { "[network]\nlatency = -1 ms\n" TREE FLOOD NEWS, "2: [network] latency: ", "out of range", 1 },
    { "[network]\nlatency = uniform(9 ms, 1 ms)\n" TREE FLOOD NEWS, "2: [network] latency: ",
      "first value is larger", 1 },
    { "[network]\nlatency = normal(9 ms)\n" TREE FLOOD NEWS, "2: [network] latency: ",
      "write normal(MEAN, DEVIATION)", 1 },
    { "[network]\nlatency = matrix(none.txt, ms, rtt)\n" TREE FLOOD NEWS, "2: [network] latency: ", "not found", 1 },
    { NETWORK "loss = 120 %\n" TREE FLOOD NEWS, "3: [network] loss: ", "out of range", 1 },
    { NETWORK "loss = nan\n" TREE FLOOD NEWS, "3: [network] loss: ", "is not a share", 1 },
    { NETWORK "reorder = maybe\n" TREE FLOOD NEWS, "3: [network] reorder: ", "unknown value 'maybe'", 1 },
    { NETWORK "placement = anywhere\n" TREE FLOOD NEWS, "3: [network] placement: ", "random, distinct, in-order", 1 },
    { NETWORK "[overlay]\nkind = kary-tree\nnodes = 1e-3\narity = 2\n" FLOOD NEWS, "5: [overlay] nodes: ",
      "not a whole number", 1 },
    { NETWORK "[overlay]\nkind = kary-tree\nnodes = 0\narity = 2\n" FLOOD NEWS, "5: [overlay] nodes: ",
      "out of range", 1 },
    { NETWORK "[overlay]\nkind = kary-tree\nnodes = 15\narity = 0\n" FLOOD NEWS, "6: [overlay] arity: ", "1 to 1", 1 },
    { WHOLE "[scenario]\nreplications = 0\n", "12: [scenario] replications: ", "out of range", 1 },
    { WHOLE "[scenario]\nseed = -1\n", "12: [scenario] seed: ", "not a whole number", 1 },
    { WHOLE "[scenario]\nprecision = 0\n", "12: [scenario] precision: ", "out of range", 1 },
    { WHOLE "[scenario]\nprecision = 60 %\n", "12: [scenario] precision: ", "50 %", 1 },
    { WHOLE "[scenario]\ndrain = 10\n", "12: [scenario] drain: ", "unit missing", 1 },
    { WHOLE "[scenario]\nduration = 0 s\n", "12: [scenario] duration: ", "out of range", 1 },
    { WHOLE "[scenario]\nwarmup = automatic\n", "12: [scenario] warmup: ", "is not a duration", 1 },
    { WHOLE "[record]\ndeliveries = all\n", "12: [record] deliveries: ", "first, yes, no", 1 },
    { WHOLE "[record]\ntrace = ../.bashrc\n", "12: [record] trace: ", "'../.bashrc' is not allowed", 1 },
    { WHOLE "[record]\ntrace = /etc/passwd\n", "12: [record] trace: ", "not allowed", 1 },
    { WHOLE "[record]\ntrace = results.db\n", "12: [record] trace: ", "not allowed", 1 },
    { WHOLE "[scenario]\nprecision-metric = latency\n", "12: [scenario] precision-metric: ",
      "did you mean 'latency_mean_ms'?", 1 },
    { WHOLE "source = 3..1\n", "11: [workload news] source: ", "range '3..1' is reversed", 1 },
    { WHOLE "source = random(x)\n", "11: [workload news] source: ", "not a whole number", 1 },

    /* across sections */
    { WHOLE "source = 15\n", "11: [workload news] source: ", "unknown node 15; use 0 to 14", 1 },
    { WHOLE "source = random(16)\n", "11: [workload news] source: ", "16 nodes selected, but there are only 15", 1 },
    { WHOLE "source = members(odd)\n", "11: [workload news] source: ",
      "unknown group 'odd'; add a section [group odd]", 1 },
    { WHOLE "group = odd\n[group even]\nmembers = 3\n", "11: [workload news] group: ", "use one of: even", 1 },
    { WHOLE "group = evn\n[group even]\nmembers = 3\n", "11: [workload news] group: ", "did you mean 'even'?", 1 },
    { WHOLE "[group g]\nmembers = 16\n", "12: [group g] members: ", "16 nodes selected", 1 },
    { WHOLE "[group g]\nmembers = 10..20\n", "12: [group g] members: ", "unknown node 20", 1 },
    { WHOLE "[group g]\nmembers = 0\n", "12: [group g] members: ", "no nodes selected", 1 },
    { WHOLE "[group g]\nmembers = 1 %\n", "12: [group g] members: ",
      "1 % of 15 nodes selects no node; use 6.67 % or more", 1 },
    { WHOLE "[group g]\nmembers = members(g)\n", "12: [group g] members: ", "'members(g)' is not supported here", 1 },
    { WHOLE "[group g]\noverlay = all\n", "11: [group g] members: ", "'members' is missing", 1 },
    { WHOLE "[group a]\nmembers = 3\noverlay = members\n[group b]\nmembers = 3\n", "13: [group a] overlay: ",
      "not supported with several groups", 1 },
    { NETWORK "[overlay]\nkind = hypercube\ndimension = 3\n" FLOOD NEWS
      "[group g]\nmembers = 3\noverlay = members\n", "12: [group g] overlay: ", "has a fixed number of nodes", 1 },
    { WHOLE "[failure f]\nkind = crash\nnodes = 3, 99\n", "13: [failure f] nodes: ", "unknown node 99", 1 },
    { WHOLE "[failure f]\nkind = crash\n", "12: [failure f] ", "no nodes selected", 1 },
    { WHOLE "[failure f]\nkind = crash\nfraction = 1 %\ncount = 1\n", "14: [failure f] count: ",
      "conflicts with 'fraction'", 1 },
    { NETWORK "[overlay]\nkind = hypercube\nnodes = 9\ndimension = 3\n" FLOOD NEWS, "5: [overlay] nodes: ",
      "9 conflicts with the other keys, which result in 8 nodes", 1 },
    { NETWORK "[overlay]\nkind = random-regular\nnodes = 15\ndegree = 3\n" FLOOD NEWS, "6: [overlay] degree: ",
      "must be even", 1 },
    { NETWORK "[overlay]\nkind = random-regular\nnodes = 4\ndegree = 4\n" FLOOD NEWS, "6: [overlay] degree: ",
      "use a degree below", 1 },
    { WHOLE "[scenario]\nduration = 5 s\n", "12: [scenario] duration: ",
      "is at 9 s, after the end of the run (5 s)", 1 },
    { WHOLE "publications = 10\ninterval = 1 s\n[scenario]\nduration = 5 s\n", "14: [scenario] duration: ",
      "after the end of the run", 1 },
    { WHOLE "[scenario]\nduration = 9 s\nwarmup = 9 s\n", "13: [scenario] warmup: ",
      "before the warm-up (9 s) is over", 1 },
    { WHOLE "[scenario]\nwarmup = 20 s\n", "12: [scenario] warmup: ", "ends at 19 s", 1 },
    { NETWORK TREE FLOOD, "1: [workload] ", "add [workload NAME]", 1 },
    { NETWORK TREE FLOOD "[scenario]\nseed = 2\n", "9: [workload] ", "'duration' in [scenario]", 1 },
    { WHOLE "[scenario]\nprecision = 1 %\nreplications = 9\nreplications-max = 5\n",
      "14: [scenario] replications-max: ",
      "replications (9) is more than replications-max (5)", 1 },

    /* variants */
    { WHOLE "[variant a]\noverlay.arty = 3\n", "12: [variant a] overlay.arty: ", "did you mean 'arity'?", 1 },
    { WHOLE "[variant a]\nxyz = 3\n", "12: [variant a] xyz: ", "section.key", 1 },
    { WHOLE "[variant a]\noverlya.arity = 3\n", "12: [variant a] overlya.arity: ", "mean 'overlay.arity'?", 1 },
    { WHOLE "[variant a]\noverlay.x.arity = 3\n", "12: [variant a] overlay.x.arity: ", "write overlay.arity", 1 },
    { WHOLE "[variant a]\nworkload.size = 3 B\n", "12: [variant a] workload.size: ", "mean 'workload.news.size'?", 1 },
    { WHOLE "[variant a]\nexpect.x.value = 3\n", "12: [variant a] expect.x.value: ", "cannot be set here", 1 },
    { WHOLE "[variant a]\nscenario.seed = 3\n", "12: [variant a] scenario.seed: ",
      "same value in all runs", 1 },
    { WHOLE "[variant a]\nprotocol.fanout = 3\n", "12: [protocol] fanout: ", "unknown key of 'flood'", 1 },
    { WHOLE "[variant a]\noverlay.arity = two\n[variant b]\noverlay.arity = two\n", "14: [overlay] arity: ",
      "not a whole number", 2 },
    { WHOLE "[variant a]\noverlay.arity = two\n", "12: [overlay] arity: ", "not a whole number", 1 },
    { WHOLE "[variant a]\noverlay.arity =\n", "12: [variant a] overlay.arity: ", "value missing", 1 },
    { WHOLE "[variant a]\noverlay.kind = rign\n", "12: [overlay] kind: ", "did you mean 'ring'?", 1 },
    { WHOLE "[variant a]\nfailure.f.at = 3 s\n", "12: [failure f] kind: ", "'kind' is missing", 1 },
    { WHOLE "[variant a]\n[variant a]\n", "12: [variant a] ", "repeated", 1 },
    { WHOLE "[variant a]\noverlay.kind = hypercube\noverlay.dimension = 3\n", "5: [overlay] nodes: ",
      "15 conflicts with the other keys, which result in 8 nodes", 1 },

    /* the sweep */
    { WHOLE "[sweep]\n", "11: [sweep] ", "no keys", 1 },
    { WHOLE "[sweep]\noverlay.arty = 1, 2\n", "12: [sweep] overlay.arty: ", "did you mean 'arity'?", 1 },
    { WHOLE "[sweep]\nprotocol.fanout = 1, 2\n", "12: [protocol] fanout: ", "unknown key of 'flood'", 1 },
    { WHOLE "[sweep]\noverlay.arity = 1,, 2\n", "12: [sweep] overlay.arity: ", "empty value", 1 },
    { WHOLE "[sweep]\noverlay.arity = 2, 2\n", "12: [sweep] overlay.arity: ", "'2' is repeated", 1 },
    { WHOLE "[sweep]\nnetwork.loss = 0.2, 20 %\n", "12: [sweep] network.loss: ", "are the same value", 1 },
    { WHOLE "[sweep]\noverlay.arity = 2, two\n", "12: [overlay] arity: ", "not a whole number", 1 },
    { WHOLE "[sweep]\nnetwork.loss = 0 .. 1\n", "12: [sweep] network.loss: ", "step missing in '0 .. 1'", 1 },
    { WHOLE "[sweep]\noverlay.arity = 4 .. 1 step 1\n", "12: [sweep] overlay.arity: ", "reversed", 1 },
    { WHOLE "[sweep]\noverlay.arity = 1 .. 4 step 0\n", "12: [sweep] overlay.arity: ", "step is 0", 1 },
    { WHOLE "[sweep]\noverlay.arity = 1 .. 4 factor 1\n", "12: [sweep] overlay.arity: ", "use more than 1", 1 },
    { WHOLE "[sweep]\nnetwork.latency = 1 ms .. 8 ms factor 2 ms\n", "12: [sweep] network.latency: ",
      "unit after the factor", 1 },
    { WHOLE "[sweep]\nnetwork.latency = 1 ms .. 8 kB step 1 ms\n", "12: [sweep] network.latency: ", "do not match", 1 },
    { WHOLE "[sweep]\nnetwork.latency = x .. 8 ms step 1 ms\n", "12: [sweep] network.latency: ",
      "'x' is not a number", 1 },
    { WHOLE "[sweep]\noverlay.arity = 1 .. 100000 step 1\n", "12: [sweep] overlay.arity: ",
      "more than 10000 values", 1 },
    { WHOLE "[sweep]\noverlay.arity = 1 .. 1000 step 1\nworkload.news.publications = 1 .. 1000 step 1\n",
      "13: [sweep] workload.news.publications: ", "more than 100000 combinations", 1 },
    { WHOLE "[sweep]\nscenario.seed = 1, 2\n", "12: [sweep] scenario.seed: ", "same value in all runs", 1 },
    { WHOLE "[sweep]\noverlay.nodes = 8, 3\n[group g]\nmembers = 4\n", "14: [group g] members: ",
      "4 nodes selected, but there are only 3", 1 },

    /* runs on sockets */
    { WHOLE SOCKETS "protocol.kind = flod\n", "13: [protocol] kind: ", "did you mean 'flood'?", 1 },
    { WHOLE SOCKETS "network.upload = 1 Mbit/s\n", "13: [network] upload: ",
      "run-on = sockets does not support bandwidth", 1 },
    { WHOLE SOCKETS "network.processing = 1 ms\n", "13: [network] processing: ",
      "does not support processing times", 1 },
    { WHOLE SOCKETS "protocol.over = connection\n", "13: [protocol] over: ", "does not support simulated connections", 1 },
    { WHOLE SOCKETS "protocol.over = stream\n", "13: [protocol] over: ", "does not support communication models", 1 },
    { WHOLE SOCKETS "scenario.warmup = 1 s\n", "13: [scenario] warmup: ", "does not support a warm-up", 1 },
    { WHOLE SOCKETS "workload.news.packets = 4\n", "13: [workload news] packets: ",
      "does not support coded publications", 1 },
    { WHOLE SOCKETS "workload.news.size = 70 kB\n", "13: [workload news] size: ", "messages of more than 65 kB", 1 },
    { WHOLE SOCKETS "protocol.kind = gossip\nprotocol.clock = synchronous\n", "14: [protocol] clock: ",
      "does not support synchronous rounds", 1 },
    { WHOLE SOCKETS "[process p]\nnode = 1\n", "13: [process p] ", "does not support communication models", 1 },

    /* expectations and plots */
    { WHOLE "[expect e]\nmetric = delivery_ratio\nop = ge\n", "11: [expect e] value: ", "'value' is missing", 1 },
    { WHOLE "[expect e]\nmetric = delivery_ratio\nvalue = 1\n", "11: [expect e] op: ", "'op' is missing", 1 },
    { WHOLE "[expect e]\nmetric = delivery_ration\nop = ge\nvalue = 1\n", "12: [expect e] metric: ",
      "did you mean 'delivery_ratio'?", 1 },
    { WHOLE "[expect e]\nmetric = delivery_ratio\nop = about\nvalue = 1\n", "13: [expect e] op: ", "eq, ne, lt", 1 },
    { WHOLE "[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = all\n", "14: [expect e] value: ",
      "is not a number", 1 },
    { WHOLE "[expect e]\nmetric = delivery_ratio\nop = within\nvalue = 1\n", "14: [expect e] value: ",
      "LOW .. HIGH", 1 },
    { WHOLE "[expect e]\nmetric = delivery_ratio\nop = within\nvalue = 1 .. 0\n", "14: [expect e] value: ",
      "reversed", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = le\nvalue = 9\nuse = pooled\n", "15: [expect e] use: ",
      "needs a ratio", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = le\nvalue = 9\nof = mesh\n", "15: [expect e] of: ",
      "unknown variant 'mesh'; this scenario has no [variant] sections, so remove 'of'", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = lt\nagainst = tree\n[variant trees]\n[variant mesh]\n",
      "14: [expect e] against: ",
      "unknown variant 'tree'; did you mean 'trees'?", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = lt\nof = mesh\nagainst = mesh\n[variant tree]\n[variant mesh]\n",
      "15: [expect e] against: ",
      "two different variants", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = le\nvalue = 9\nwhere = overlay.arity=2\n", "15: [expect e] where: ",
      "remove 'where'", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = le\nvalue = 9\nwhere = overlay.arty=2\n[sweep]\n"
            "overlay.arity = 2, 3\n",
      "15: [expect e] where: ", "did you mean 'overlay.arity'?", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = le\nvalue = 9\nwhere = overlay.arity=4\n[sweep]\n"
            "overlay.arity = 2, 3\n",
      "15: [expect e] where: ", "use one of: 2, 3", 1 },
    { WHOLE "[expect e]\nmetric = hops_max\nop = le\nvalue = 9\nwhere = overlay.arity\n[sweep]\noverlay.arity = 2, 3\n",
      "15: [expect e] where: ", "key=value", 1 },
    { WHOLE "[expect e]\nmetrik = hops_max\nop = le\nvalue = 9\n", "12: [expect e] metrik: ",
      "did you mean 'metric'?", 1 },
    { WHOLE "[plot p]\ny = delivery-ratio\n", "12: [plot p] y: ", "did you mean 'delivery_ratio'?", 1 },
    { WHOLE "[plot p]\ny = delivery_ratio\nx = overlay.arity\n", "13: [plot p] x: ", "unknown x axis", 1 },
    { WHOLE "[plot p]\nx = cdf(latncy)\n", "12: [plot p] x: ", "did you mean 'latency'?", 1 },
    { WHOLE "[plot p]\nx = pdf(latency)\n", "12: [plot p] x: ", "unknown value 'pdf'", 1 },
    { WHOLE "[plot p]\nx = overlay\nat = 20 %\n", "13: [plot p] at: ", "no [sweep]", 1 },
    { WHOLE "[plot p]\nformat = gif\n", "12: [plot p] format: ", "unknown value 'gif'", 1 },
    /* the communication models */
    { OF_MODELS "[process server]\n[rpc print]\nserver = sever\n", "11: [rpc print] server: ",
      "did you mean 'server'?", 1 },
    { OF_MODELS "[process w]\ncount = 4\n[rpc print]\nserver = w[4]\n", "12: [rpc print] server: ",
      "use w[0] to w[3]", 1 },
    { OF_MODELS "[process w]\nnode = 15\n", "10: [process w] node: ", "unknown node 15", 1 },
    { OF_MODELS "[process s]\n[rpc print]\nserver = s\naddress = n0\n", "12: [rpc print] address: ", "nNODE:PORT", 1 },
    { OF_MODELS "[process s]\n[rpc print]\nserver = s\naddress = n99:111\n", "12: [rpc print] address: ",
      "unknown node 99", 1 },
    { OF_MODELS "[process s]\n[rpc p]\nserver = s\n[rpc-client c]\nprocesses = s\nrpc = p\nretryable = GONE\n",
      "15: [rpc-client c] retryable: ",
      "unknown status 'GONE'", 1 },
    { OF_MODELS "[process s]\n[rpc p]\nserver = s\n[rpc-client c]\nprocesses = s\nrpc = p\nquorum = 2\n",
      "15: [rpc-client c] quorum: ", "spread = all", 1 },
    { OF_MODELS "[process s]\n[rpc p]\nserver = s\nservice_tim = 5 ms\n", "12: [rpc p] service_tim: ",
      "did you mean 'service-time'?", 1 },
    { OF_MODELS "[process p]\n[producer x]\nprocesses = p\nto = nowhere\n", "12: [producer x] to: ",
      "unknown [zmq] or [queue]", 1 },
    { OF_MODELS "[process p]\n[failure f]\nkind = process-crash\ntarget = q\n", "12: [failure f] target: ",
      "unknown [process] 'q'", 1 },
    { OF_MODELS "[process p]\n[failure f]\nkind = link-cut\nlinks = 3\n", "12: [failure f] links: ",
      "'3' is not a link", 1 },
    { OF_MODELS "[process p]\n[link 0-15]\nlatency = 1 ms\n", "10: [link 0-15] ", "unknown node 15", 1 },
    { OF_MODELS "[process p]\n[link 3]\nlatency = 1 ms\n", "10: [link 3] ", "'3' is not a link", 1 },
    { "[network]\nlatency = 50 ms\n" TREE "[process p]\n", "1: [scenario] duration: ", "'duration' is missing", 1 },
    { "[scenario]\nduration = 1 s\n[network]\nlatency = 50 ms\n[overlay]\nkind = hyparview\nnodes = 9\n[process s]\n"
      "[rpc p]\nserver = s\nroute = overlay\n",
      "11: [rpc p] route: ", "'hyparview' has none", 1 },
};

static void every_error_names_its_line(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *faults = NULL;
        g_autoptr(Plan) plan = given_plan(rows[i].text, NULL, &faults);
        if (plan) g_error("row %zu has no error:\n%s", i, rows[i].text);
        g_auto(GStrv) lines = g_strsplit(faults, "\n", -1);
        bool found = false;
        for (guint k = 0; lines[k]; k++)
            found |= g_str_has_prefix(lines[k], rows[i].start) && strstr(lines[k], rows[i].part);
        bool counted = g_strv_length(lines) == rows[i].count;
        if (!found || !counted)
            g_error("row %zu: expected '%s…%s' in\n%s\nfor\n%s", i, rows[i].start, rows[i].part, faults, rows[i].text);
    }
    g_assert_cmpuint(G_N_ELEMENTS(rows), >=, 80);
}

static void errors_of_set_have_no_line(void)
{
    static const struct { const char *text, *set, *fault; } sets[] = {
        { WHOLE, "overlay.arity", "--set: overlay.arity: '=' missing" },
        { WHOLE, "overlay.arity=", "--set: overlay.arity: value missing" },
        { WHOLE, "overlay.arty=3", "--set: overlay.arty: unknown key of 'kary-tree'; did you mean 'arity'?" },
        { WHOLE, "overlay.arity=x", "--set: [overlay] arity: 'x' is not a whole number" },
        { WHOLE, "sweep.overlay.arity=x", "--set: sweep.overlay.arity: cannot be set here" },
        { WHOLE, "scenario.title=\xff", "--set: not UTF-8 text" },
        { WHOLE "[sweep]\noverlay.arity = 2, 3\n", "overlay.arity=4",
          "--set: overlay.arity: conflicts with [sweep] in 12" }, /* given_plan() removes the path */
        { WHOLE "[sweep]\nscenario.first_replication = 2, 3\n", NULL,
          "12: [sweep] scenario.first-replication: must have the same value" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(sets); i++) {
        g_autofree char *faults = NULL;
        g_autoptr(Plan) plan = given_plan(sets[i].text, sets[i].set, &faults);
        g_assert_null(plan);
        g_test_message("%s", faults);
        g_assert_true(g_str_has_prefix(faults, sets[i].fault));
        g_assert_null(strchr(faults, '\n'));
    }
}

static void all_errors_are_reported_at_once_by_line(void)
{
    g_autofree char *faults = NULL;
    g_autoptr(Plan) plan = given_plan("[network]\nlatency = 5\nlos = 1 %\n[overlya]\nkind = star\nnodes = 3\n" FLOOD NEWS
                                      "[variant a]\noverlay.kind = star\noverlay.nodes = 0\n"
                                      "[variant b]\noverlay.kind = strr\n", NULL, &faults);
    g_assert_null(plan);
    g_auto(GStrv) lines = g_strsplit(faults, "\n", -1);
    int last = 0;
    for (guint i = 0; lines[i]; i++) {
        int line = (int)g_ascii_strtoll(lines[i], NULL, 10);
        g_test_message("%s", lines[i]);
        g_assert_cmpint(line, >=, last);
        last = line;
    }
    g_assert_cmpuint(g_strv_length(lines), ==, 5);
}

static void long_values_are_shortened(void)
{
    g_autofree char *value = g_strnfill(1000000, 'x'), *faults = NULL;
    g_autofree char *text = g_strconcat(WHOLE "size = ", value, "\n[overlay]\n", value, " = 3\n", NULL);
    g_autoptr(Plan) plan = given_plan(text, NULL, &faults);
    g_assert_null(plan);
    g_assert_nonnull(strstr(faults, "11: [workload news] size: 'xxx"));
    g_assert_cmpuint(strlen(faults), <, 3000);
}

static void a_missing_file_is_named(void)
{
    g_autoptr(GError) error = NULL;
    g_assert_null(plan_read("/no/such/file.ini", NULL, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_FILE);
    g_assert_nonnull(strstr(error->message, "/no/such/file.ini"));
}

#define CASE(name) g_test_add_func("/malformed/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(every_error_names_its_line);
    CASE(errors_of_set_have_no_line);
    CASE(all_errors_are_reported_at_once_by_line);
    CASE(long_values_are_shortened);
    CASE(a_missing_file_is_named);
    int status = g_test_run();
    given_remove();
    return status;
}
