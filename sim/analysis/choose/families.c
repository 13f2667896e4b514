/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of the families that `banyan choose` searches.  analysis/choose/families.h explains the notation. */
#include "analysis/choose/families.h"

/* clang-format off */
#define KEYS(...) (const FamilyKey[]){ __VA_ARGS__, { 0 } }
#define ROW(name, list) { .key = (name), .values = (list) }
#define ROW_IF(name, list, condition) { .key = (name), .values = (list), .when = (condition) }
#define OPTION(name, list) { .key = (name), .values = (list), .optional = true }

/* Rows that several families share.  `k` is the number of children or neighbors per node. */
#define TREES \
    ROW("overlay.kind", "*kary-tree, degree-bounded-tree, upload-tree"), \
    { .key = "k", .values = "1, 2, 3, 4, 6, 8, 12, 16", .start = "0.5 C" }, \
    ROW_IF("overlay.arity", "k", "overlay.kind = kary-tree"), \
    ROW_IF("overlay.mesh", "complete", "overlay.kind = degree-bounded-tree"), \
    ROW_IF("overlay.degree", "k + 1", "overlay.kind = degree-bounded-tree"), \
    ROW_IF("overlay.use", "20 %, 40 %, 60 %, *80 %, 90 %", "overlay.kind = upload-tree"), \
    ROW_IF("overlay.rate", "R", "overlay.kind = upload-tree")

#define MESHES(kinds, degrees) \
    ROW("overlay.kind", kinds), \
    ROW("k", degrees), \
    ROW_IF("overlay.degree", "k", "overlay.kind = random-regular"), \
    ROW_IF("overlay.active", "k", "overlay.kind = hyparview")

#define HEARTBEATS \
    ROW("protocol.heartbeat", "0.5 P, 1 P, *2 P, 4 P, 8 P, 16 P, 32 P"), \
    ROW("protocol.timeout", "2.5 protocol.heartbeat")

#define PASTRY(digit_bits) \
    ROW("overlay.kind", "pastry"), \
    ROW("overlay.digit-bits", digit_bits), \
    HEARTBEATS, \
    ROW("overlay.leaf-set", "4"), \
    ROW("overlay.keep-alive", "4 protocol.heartbeat")

#define TREE_REPAIR \
    { .key = "protocol.repair", .values = "none, *backup, grandparent", .directed = "none, *neighbor", \
      .optional = true }, \
    HEARTBEATS, \
    ROW("protocol.retry", "2 H"), \
    { .key = "protocol.max-degree", .values = "k + 2", .directed = "*-, k + 2", \
      .when = "overlay.kind != upload-tree" }, \
    ROW_IF("protocol.max-degree", "upload", "overlay.kind = upload-tree")

const Family families[] = {
    { "bucket-broadcast", "bucket-broadcast", FAMILY_PLAIN, KEYS(
        ROW("overlay.kind", "kademlia"),
        ROW("protocol.redundancy", "*1, 2, 3, 4")) },

    { "flood", "flood", FAMILY_PLAIN, KEYS(
        MESHES("random-regular, *hyparview", "3, *4, 6, 8")) },

    { "gossip", "gossip", FAMILY_PLAIN, KEYS(
        ROW("overlay.kind", "complete"),
        ROW("protocol.mode", "push, *push-pull, pull"),
        ROW("protocol.fanout", "1, *2, 3, 4, 6, 8, 12"),
        ROW("protocol.interval", "0.5 P, 1 P, *2 P, 4 P, 8 P"),
        ROW("protocol.keep", "2 W")) },

    { "gossipsub", "gossipsub", FAMILY_PLAIN, KEYS(
        MESHES("random-regular", "4, *6, 12, 20"),
        ROW("protocol.d", "1, *2, 3, 4, 6"),
        ROW("protocol.d-low", "protocol.d"),
        ROW("protocol.d-high", "protocol.d + 2"),
        ROW("protocol.heartbeat", "0.5 P, *1 P, 2 P, 4 P"),
        ROW("protocol.iwant-wait", "4 protocol.heartbeat"),
        ROW("protocol.mcache-gossip", "1, *3"),
        ROW("protocol.mcache-len", "255"),
        ROW("protocol.flood-publish", "no"),
        ROW("protocol.idontwant", "yes")) },

    { "mesh-pull", "mesh-pull", FAMILY_PLAIN, KEYS(
        MESHES("*random-regular, hyparview", "3, 4, 6, *8, 12, 16"),
        ROW("protocol.requests", "1, *2, 5, 16"),
        ROW("protocol.timeout", "1 H, 2 H, *4 H, 8 H, 16 H"),
        ROW("protocol.announce", "*immediate, both, periodic"),
        ROW("protocol.period", "1 P, *2 P, 4 P"),
        ROW("protocol.availability", "2 W")) },

    { "multi-tree", "tree", FAMILY_OWN_OVERLAY, KEYS(
        ROW("overlay.kind", "multi-tree"),
        { .key = "k", .values = "2, 4, 8, 16", .start = "0.5 C" },
        ROW("overlay.trees", "k"),
        ROW("overlay.arity", "k"),
        OPTION("protocol.recover", "no, *yes"),
        ROW("protocol.buffer", "2 W"),
        TREE_REPAIR) },

    { "nice", "nice", FAMILY_PLAIN, KEYS(
        ROW("overlay.kind", "nice"),
        ROW("overlay.k", "*2, 3, 5"),
        ROW("overlay.heartbeat", "0.5 P, 1 P, *2 P, 4 P, 8 P, 16 P, 32 P"),
        ROW("overlay.timeout", "2.5 overlay.heartbeat"),
        ROW("overlay.refine", "30 overlay.heartbeat"),
        ROW("scenario.settle", "10 overlay.refine"),
        ROW("protocol.nack", "no, *yes"),
        ROW("protocol.wait", "1 H"),
        ROW("protocol.keep", "1 h"),
        ROW("protocol.probability", "*-, 3 %, 10 %, 30 %"),
        ROW("protocol.discover", "overlay.refine")) },

    { "plumtree", "plumtree", FAMILY_PLAIN, KEYS(
        MESHES("random-regular, *hyparview", "3, *4, 6, 8"),
        ROW("protocol.timeout1", "0.5 H, 1 H, *2 H, 4 H, 8 H"),
        ROW("protocol.timeout2", "protocol.timeout1"),
        ROW("protocol.batch", "*-, 1 H, 2 H"),
        ROW("protocol.trees", "*-, per-source"),
        ROW("protocol.repeat", "*-, 2 H"),
        ROW("protocol.keep", "1 h")) },

    { "raptorcast", "raptorcast", FAMILY_OWN_OVERLAY | FAMILY_CODED, KEYS(
        ROW("overlay.kind", "complete")) },

    { "rotor", "rotor", FAMILY_OWN_OVERLAY | FAMILY_CODED, KEYS(
        ROW("overlay.kind", "complete")) },

    { "scribe", "scribe", FAMILY_PLAIN, KEYS(
        PASTRY("*1, 2, 3, 4"),
        ROW("protocol.max-degree", "-, *upload, 4")) },

    { "splitstream", "splitstream", FAMILY_PLAIN, KEYS(
        PASTRY("1, *2, 3, 4"),
        ROW("scenario.settle", "100 protocol.heartbeat"),
        ROW("protocol.stripes", "2 ^ overlay.digit-bits"),
        ROW("protocol.out-degree", "protocol.stripes + 2, *4 protocol.stripes")) },

    { "tree", "tree", FAMILY_PLAIN, KEYS(
        TREES,
        ROW("protocol.spanning", "*-, latency"),
        OPTION("protocol.recover", "no, *yes"),
        ROW("protocol.buffer", "2 W"),
        TREE_REPAIR,
        OPTION("protocol.new-root", "*-, yes")) },

    { "tree-mesh", "tree-mesh", FAMILY_PLAIN, KEYS(
        TREES,
        TREE_REPAIR,
        ROW("protocol.mesh-degree", "1, *3, 10"),
        ROW("protocol.refresh", "1 P, *2 P, 4 P, 8 P"),
        ROW("protocol.lag", "1 H, *2 H, 4 H, 8 H"),
        ROW("protocol.epoch", "16 P"),
        ROW("protocol.window", "2 W")) },

    { "turbine", "turbine", FAMILY_OWN_OVERLAY | FAMILY_CODED, KEYS(
        ROW("overlay.kind", "complete"),
        ROW("protocol.fanout", "4, *16, 200"),
        ROW("protocol.resend", "no, *yes")) },

    { "unicast", "unicast", FAMILY_PLAIN, KEYS(
        ROW("overlay.kind", "complete")) },

    { 0 }
};
/* clang-format on */
