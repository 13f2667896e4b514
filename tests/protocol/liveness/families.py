# SPDX-License-Identifier: GPL-3.0-or-later
"""The families of random scenarios.  Each function fills a Case, and says what its design does not promise."""
from generator import CRASHES


def repair(case, ways):
    way = case.protocol["repair"] = case.pick(ways)
    if way == "none":
        return
    beat = case.pick([1, 1, 2, 3])
    case.protocol["heartbeat"] = f"{beat} s"
    case.vary(case.protocol, timeout=f"{2.5 * beat} s|{5 * beat} s", clock="synchronous", retry="700 ms|2 s")
    if way != "neighbor":   # with a limit, the neighbors may all be full
        case.vary(case.protocol, max_degree="0|1|2|3|initial", new_root="no|yes", join="given|latency")
        case.replaces = True
        if case.protocol.get("new-root") != "no":
            case.needed = []
    if case.protocol.get("join") == "latency":
        case.vary(case.protocol, improve="10 s|60 s")
        case.settle = 300
        if "catches" not in case.promises:   # a move to a nearer parent can lose a publication in flight
            case.protocol["improve"] = "100000 h"
    if case.protocol.get("join") != "latency" or "catches" not in case.promises:   # else a move may be under way
        case.structure = "settled"


def tree(case):
    case.graph()
    case.protocol = {"kind": "tree"}
    if case.chance(.65):
        case.protocol.update(recover="yes", buffer=200)
        case.promises.add("catches")
    elif case.chance(.7):
        case.protocol["prune"] = "yes"
        case.has_group = True
    repair(case, ["none", "grandparent", "grandparent", "root", "backup", "neighbor"])
    case.vary(case.protocol, via_root="no|yes", recover_last="no|yes", use="all", spanning="latency|random")
    case.sees_last = case.protocol["repair"] != "none" and case.protocol.get("recover-last") != "no"
    if case.overlay["kind"] == "kary-tree" and case.nodes > 8 and case.chance(.3):
        case.network["sites"] = 3
        case.overlay["by-site"] = "yes"
    if case.protocol["repair"] != "none":
        case.differ(retry="800 ms|3 s", clock="periodic|synchronous")
    if "catches" in case.promises:
        case.differ(buffer="100|400")
    case.connections()


def core_size(case):
    return min(case.pick([1, 2, 3, 5]), case.nodes)


def broker(case):
    """Nodes that never return can include all brokers, so none is taken away."""
    case.overlay = {"kind": "complete"}
    case.protocol = {"kind": "broker", "brokers": core_size(case)}
    beat = case.pick([1, 1, 2, 3])
    case.protocol["heartbeat"] = f"{beat} s"
    case.vary(case.protocol, timeout=f"{2.5 * beat} s|{5 * beat} s", clock="synchronous", retry="700 ms|2 s")
    if case.chance(.7):
        case.protocol["retain"] = "10 min"
        case.promises.add("catches")
        case.sees_last = True
    else:
        case.has_group = True
    if case.nodes > 8 and case.chance(.3):
        case.network["sites"] = 3
    case.differ(retry="800 ms|3 s", clock="periodic|synchronous")
    case.connections()


def two_tier(case):
    """No core node is replaced, because its clients can have no other."""
    core = core_size(case)
    case.overlay = {"kind": "two-tier", "core": core, "uplinks": min(case.pick([1, 2]), core)}
    case.vary(case.overlay, attach="nearest")
    case.protocol = case.pick([{"kind": "flood"}, {"kind": "gossip", "mode": "anti-entropy", "fanout": 2},
                               {"kind": "tree"}])
    if case.protocol["kind"] == "tree":
        repair(case, ["none", "grandparent", "neighbor"])
        case.protocol.pop("max-degree", None)   # a small limit leaves no room for the clients
        case.replaces = False
    case.connections()


def tree_mesh(case):
    case.graph()
    case.protocol = {"kind": "tree-mesh", "backlog": "1 h"}
    case.promises.add("catches")
    repair(case, ["none", "grandparent", "root", "backup"])
    case.protocol["mesh-degree"] = case.pick([1, 2, 4])
    case.vary(case.protocol, epoch="2 s|8 s", subset="2|5", refresh="2 s", lag="0 s|2 s")
    case.differ(mesh_degree="1|3", refresh="3 s", lag="1 s")
    case.connections()


def mesh_pull(case):
    case.graph(trees=False)
    case.protocol = {"kind": "mesh-pull", "backlog": "1 h", "period": "2 s"}
    case.vary(case.protocol, announce="periodic", schedule="rarest-first", requests="1|3", timeout="1 s|4 s",
              override="no")
    case.differ(announce="both|periodic", requests="1|8", timeout="3 s", availability="100|300")
    case.promises.add("catches")
    case.connections()


def plumtree(case):
    case.graph(trees=False)
    case.protocol = {"kind": "plumtree"}
    case.vary(case.protocol, timeout1="200 ms|2 s", timeout2="1 s", batch="200 ms", threshold="1|3", trees="per-source",
              repeat="1 s")
    case.differ(timeout1="500 ms", batch="0 s|400 ms", repeat="2 s")
    case.structure = "settled"
    case.connections()


def gossipsub(case):
    """Every neighbor outside the mesh gets every announcement, so delivery does not depend on luck.  Scores stay
    off: they may shut a node out for hours by design."""
    case.graph(trees=False)
    case.protocol = {"kind": "gossipsub", "d-lazy": 100, "scores": "no",
                     "preset": case.pick(["none", "none", "spec", "go", "rust", "js", "ethereum"])}
    if case.chance(.5):
        case.protocol.update({"d": 3, "d-low": 2, "d-high": 4})
    case.vary(case.protocol, flood_publish="no|yes", prune_backoff="5 s|20 s", mcache_len="8", validation="off|50 ms")
    case.has_group = case.overlay["kind"] == "complete"   # elsewhere, the members may have no path of members
    case.connections()


def memberlist(case):
    """So many retransmissions that a miss by chance is negligible."""
    case.overlay = {"kind": "complete"}
    case.protocol = {"kind": "memberlist", "retransmit-mult": 25, "rejoin-interval": case.pick(["10 s", "30 s"])}
    case.vary(case.protocol, probe_interval="2 s", indirect_checks="0|1", disable_tcp_pings="yes", suspicion_mult="2|6",
              gossip_to_the_dead_time="5 s", push_pull_interval="10 s", gossip_nodes="2|5")
    case.replaces, case.needed = True, []


def detector(case):
    if case.chance(.25):
        case.overlay.update(case.pick([{"detector": "heartbeat", "detector-period": "3 s"},
                                       {"detector": "swim", "detector-period": "2 s", "detector-timeout": "700 ms"}]))


def hyparview(case):
    """Only `rejoin` promises a connected overlay."""
    case.overlay = {"kind": "hyparview", "rejoin": case.pick(["10 s", "20 s"])}
    case.vary(case.overlay, active="4|7", passive="6|12", arwl="3|8", shuffle_period="4 s|20 s", keep_alive="5 s",
              resend="no", refill="no", contact="0|1", search="paper|iroh")
    case.vary(case.network, connection_timeout="5 s", crashed_nodes="silent")
    case.protocol = {"kind": case.pick(["flood", "plumtree"])}
    case.replaces, case.needed = True, [0, 1]
    detector(case)


def cyclon(case):
    """Links are directed and move, so a flood is reliable only with many nodes.  A split is never repaired."""
    case.nodes = case.pick([30, 45])
    case.overlay = {"kind": "cyclon"}
    case.vary(case.overlay, cache="16|25", shuffle="5|12", period="6 s", timeout="1 s", retry="yes", acknowledge="yes",
              select="random", walk="2|8", bootstrap="ring|star")
    case.protocol = {"kind": "flood"}
    case.longest, case.victims, case.settle = 5, 8, 300


def scamp(case):
    """A node that restarts loses its view, which can split a directed overlay; so few nodes fail."""
    case.nodes = case.pick([12, 20, 33])
    case.overlay = {"kind": "scamp"}
    case.vary(case.overlay, c="6", heartbeat="5 s", lease="30 s|60 s")
    case.protocol = {"kind": "flood"}
    case.victims = 1


def structured(case, kinds):
    """Rings do not merge after a split.  So no failure of the network lasts until a connection breaks, and fewer nodes
    fail than a node has successors or leaves on one side."""
    kind = case.pick(kinds)
    case.overlay = {"kind": kind}
    case.vary(case.overlay, ids="even")
    if kind == "chord":
        case.overlay.update({"stabilise": case.pick(["3 s", "10 s"]), "fix-fingers": case.pick(["3 s", "10 s"])})
        case.vary(case.overlay, successors="8|12", virtual="1|2")
    elif kind == "pastry":
        case.vary(case.overlay, digit_bits="1|2|3", leaf_set="8|12", keep_alive="5 s|15 s")
    else:
        case.overlay["refresh"] = case.pick(["20 s", "40 s"])
        case.vary(case.overlay, k="5|8", alpha="1|5", failures="2|3", timeout="2 s")
    case.network["connection-timeout"] = "120 s"
    case.victims = 3
    case.replaces = kind != "kademlia"   # Kademlia evicts only the contacts that a lookup happens to ask
    case.needed = []
    if case.chance(.3):   # one node that is cut off for longer must find its way back
        case.network["connection-timeout"] = "3 s"
        case.failures, case.victims = CRASHES + ["isolate"] * 4, 1
        detector(case)


def lookup(case):
    structured(case, ["chord", "pastry", "kademlia"])
    case.protocol = {"kind": "lookup"}


def bucket_broadcast(case):
    structured(case, ["kademlia"])
    case.protocol = {"kind": "bucket-broadcast", "redundancy": case.pick([1, 1, 3])}


def group_timers(case):
    beat = case.pick([2, 3, 5])
    case.protocol.update(heartbeat=f"{beat} s", timeout=f"{beat * case.pick([1.5, 2.5, 3.5, 3.5]):g} s")
    case.has_group = case.chance(.3)


def scribe(case):
    structured(case, ["pastry", "pastry", "chord", "kademlia"])
    case.protocol = {"kind": "scribe"}
    case.vary(case.protocol, max_degree="1|2|4", improve="0 s|15 s")
    group_timers(case)


def splitstream(case):
    """With ample capacity, because the search for spare capacity is not simulated."""
    structured(case, ["pastry"])
    bits = case.overlay["digit-bits"] = case.pick([1, 2, 3])
    case.protocol = {"kind": "splitstream", "stripes": 2**bits, "out-degree": 2**bits * case.pick([2, 4])}
    group_timers(case)


def narada(case):
    """A changing route can lose a publication, so reverse-path runs on a mesh that is not improved."""
    case.overlay = {"kind": "narada", "ways": "told", "refresh": "5 s", "timeout": case.pick(["20 s", "40 s"])}
    case.vary(case.overlay, contacts="1|3", hold="200 ms|2 s", repair="5 s", repair_most="20 s", ping="3 s",
              neighbor_timeout="15 s", patience="1 s")
    case.protocol = {"kind": case.pick(["flood", "reverse-path"])}
    if case.protocol["kind"] == "reverse-path":
        case.overlay["improve"] = "100000 h"
    case.replaces, case.needed = True, []
    detector(case)


def nice(case):
    beat = case.pick([2, 3, 5])
    case.overlay = {"kind": "nice", "heartbeat": f"{beat} s", "refine": case.pick(["10 s", "15 s"])}
    case.vary(case.overlay, k="2|4", timeout=f"{2.5 * beat} s|{5 * beat} s", hysteresis="5 %|30 %")
    case.protocol = {"kind": "nice"}
    case.vary(case.protocol, nack="yes", probability="0|10 %")
    case.replaces, case.needed = True, []
    case.settle = 300
    detector(case)


def pull_gossip(case):
    """Only a node that pulls is sure to get everything.  So a node that only pushes must be the only source."""
    case.graph(trees=False)
    mode = case.pick(["pull", "push-pull", "anti-entropy"])
    case.protocol = {"kind": "gossip", "mode": mode, "fanout": case.pick([1, 2])}
    case.vary(case.protocol, clock="poisson|synchronous", interval="500 ms", round_bytes="1 kB")
    case.promises.add("catches")
    if case.chance(.3):
        case.sources = [0]
        case.set_keys = {"members": "0..0", "protocol.mode": "push"}
    else:
        case.differ(mode="pull|push-pull|anti-entropy", fanout="3", interval="700 ms")
    case.connections()


def managed_flood(case):
    """Without `cancel-after` and `hop-limit`, which give up nodes by design."""
    case.graph(trees=False)
    case.protocol = {"kind": "managed-flood"}
    case.vary(case.protocol, hold="100 ms|uniform(0 s, 500 ms)", push="0|1|sqrt", batch="200 ms", send_window="1|4")
    case.differ(hold="0 s|300 ms", push="0|all", batch="0 s|500 ms")
    case.connections()


def fixed_routes(case):
    """These repair nothing, but deliver again when all nodes and links are back."""
    case.protocol = {"kind": case.pick(["flood", "reverse-path", "unicast", "turbine", "rotor", "raptorcast"])}
    case.overlay = {"kind": "complete"}
    if case.protocol["kind"] in ("flood", "reverse-path"):
        case.graph()
    case.connections()


# A family that appears several times is drawn more often.
FAMILIES = [tree] * 8 + [tree_mesh, mesh_pull, gossipsub, hyparview, lookup, scribe, nice] * 2 + [
    plumtree, memberlist, cyclon, scamp, bucket_broadcast, splitstream, narada, pull_gossip, managed_flood,
    fixed_routes, broker, broker, two_tier]

# The kinds that no family draws, and why.
STATIC = "static, so it has no state that could heal"
PROMISES_NOTHING = {
    "protocol": {"rumour": "nodes lose interest by chance, before all have the publication"},
    "overlay": dict.fromkeys(["binomial-tree", "chain", "degree-bounded-tree", "erdos-renyi", "file", "geometric",
                              "grid", "hypercube", "k-out", "minimum-spanning-tree", "random-regular",
                              "shortest-path-tree", "star", "torus", "upload-tree", "watts-strogatz"], STATIC),
}
