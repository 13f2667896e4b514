# SPDX-License-Identifier: GPL-3.0-or-later
"""The protocols, overlays, networks, failures and transports."""
import re
from functools import partial

from features import CHURN, COMPLETE, MESH, RUN, TREE, Feature, multicast

OVERLAY_OF_PROTOCOL = {
    "bucket-broadcast": "kademlia", "lookup": "chord", "nice": "nice", "reverse-path": "narada", "scribe": "pastry",
    "splitstream": "pastry", "tree": TREE, "tree-mesh": TREE,
    **dict.fromkeys("broker gossip memberlist raptorcast rotor rumour turbine unicast".split(), COMPLETE),
    **dict.fromkeys("flood gossipsub managed-flood mesh-pull plumtree".split(), MESH),
}
TIMERS = {
    "broker": "brokers=3;retain=10 min;over=datagram",
    "plumtree": "timeout1=1 s;timeout2=500 ms;keep=10 s",
    "splitstream": "heartbeat=10 s;timeout=30 s;suspect-busy=yes",
}
DYNAMIC_OVERLAYS = "chord cyclon hyparview kademlia narada nice pastry scamp".split()

GENERATORS = [
    MESH, TREE, "barabasi-albert;edges=4", "chain", "degree-bounded-tree;degree=4", "erdos-renyi;degree=16", "ring",
    "geometric;degree=24", "k-out;degree=8", "multi-tree;trees=4;arity=4", "minimum-spanning-tree;degree=8",
    "random-tree", "shortest-path-tree;degree=8", "star", "two-tier;core=20;uplinks=2;attach=nearest",
    "upload-tree;rate=1Mbit/s", "watts-strogatz;degree=8;rewiring=0.1",
]

SOME, DRAWN, OFTEN = "fraction=10 %;at=1 s", "fraction=10 %;at=1 s;spare=source", "exponential(5 s)"
FAILURES = [
    f"arrivals;rate=2000 /s;session={OFTEN}", f"attack;{SOME}", f"attack;adaptive=yes;{SOME}",
    f"attack;by=betweenness;{SOME}", f"churn;session={OFTEN};downtime=1 s", f"crash;{SOME}", f"mute;{DRAWN}",
    "correlated;interval=10 s;downtime=1 s;groups=20;spare=none", f"delayer;delay=1 s;{DRAWN}", f"link-cut;{SOME}",
    f"flap;up={OFTEN};down=1 s", f"free-rider;{DRAWN}", f"loss;loss=5 %;{DRAWN}", f"pause;{DRAWN};until=2 s",
    "partition;groups=2;at=1 s;until=2 s", "region;around=5;radius=20 ms;at=1 s", f"slow;factor=3;{DRAWN}",
    f"spammer;rate=10 /s;{DRAWN}", f"spike;factor=3;{DRAWN};until=2 s",
]

PYTHON_FLOOD = """import banyan


class Mine(banyan.Protocol):
    def publish(self, publication):
        self.spread(publication, self.id)

    def receive(self, sender, publication):
        if self.deliver(publication):
            self.spread(publication, sender)

    def spread(self, publication, sender):
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication)
"""


def kind_of(keys):
    return keys.split(";")[0]


def on_overlay(overlay, network=""):
    """Returns `multicast`, with the keys that a dynamic overlay needs."""
    if overlay not in DYNAMIC_OVERLAYS:
        return partial(multicast, overlay=overlay, network=network)
    return partial(multicast, overlay=overlay, network=f"connection-timeout=3.5 s;{network}", scenario="settle=60 s")


def protocols():
    for name, overlay in sorted(OVERLAY_OF_PROTOCOL.items()):
        is_cheap = overlay in (COMPLETE, MESH) or name == "tree"
        nodes = {"reverse-path": 50, "memberlist": 300}.get(name, 5000 if is_cheap else 1000)
        protocol = f"{name};{TIMERS.get(name, '')}"
        yield Feature(f"protocol {name}: nodes", nodes, partial(on_overlay(overlay), protocol=protocol),
                      is_quadratic=overlay == "narada")

        lossy = partial(on_overlay(overlay, "loss=1 %"), 100, protocol=protocol)
        yield Feature(f"protocol {name}: publications", min(nodes, 2000) // 2,
                      lambda size, lossy=lossy: lossy(publications=size))

    yield Feature("python flood: nodes", 5000, partial(multicast, protocol="mine", scenario="settle=0 s;drain=10 s"),
                  [RUN + " --plugin m.py"], {"m.py": lambda size: [PYTHON_FLOOD]})


def overlays():
    for name in DYNAMIC_OVERLAYS:
        yield Feature(f"overlay {name}, churn: nodes", 50 if name == "narada" else 600,
                      partial(on_overlay(name), more=CHURN), is_quadratic=name == "narada")

    for keys in GENERATORS:
        yield Feature(f"generator {kind_of(keys)}: nodes", 30000,
                      partial(multicast, overlay=keys, publications=1, network="upload=10 Mbit/s"))
    yield Feature("generator torus: nodes", 30000,
                  lambda size: multicast(0, f"torus;width=100;height={size // 100}", publications=1))


def networks():
    for latency in "barabasi-albert({}, 2)", "waxman({}, 50 ms)", "euclidean(100 ms)", "transit-stub(domains = 4)":
        yield Feature(f"network {latency.split('(')[0]}: nodes", 1000, partial(multicast, latency=latency))

    # Here each router sends to many others.
    yield Feature("dense gossip on routers: nodes", 300,
                  partial(multicast, overlay=COMPLETE, protocol="gossip", latency="barabasi-albert({}, 2)",
                          more="[record];stress=no"))
    yield Feature("dense flood on routers: nodes", 2000,
                  lambda size: multicast(size, latency=f"barabasi-albert({size // 10}, 2)"))


def failures():
    for keys in FAILURES:
        name = " ".join([kind_of(keys), *re.findall("adaptive|betweenness", keys)])
        is_quadratic = "betweenness" in name
        yield Feature(f"failure {name}: nodes", 1000 if is_quadratic else 5000,
                      partial(multicast, more=f"[failure f];kind={keys}"), is_quadratic=is_quadratic)

    for name in "heartbeat", "swim":
        yield Feature(f"detector {name}: nodes", 1000,
                      partial(multicast, overlay=f"{TREE};detector={name}", protocol="tree;repair=grandparent",
                              more=CHURN))

    standby = "source=0;standby=1, 2;takeover-after=500 ms;[failure f];kind=crash;nodes=0;at=1 s"
    yield Feature("standby, flood: nodes", 5000, partial(multicast, more=standby))
    yield Feature("standby, repaired tree: nodes", 2000,
                  partial(multicast, overlay=TREE, protocol="tree;repair=grandparent", more=standby))
    yield Feature("extra links: nodes", 20000, partial(multicast, overlay=f"{TREE};extra-links=100 %"))
    yield Feature("one-way cut: nodes", 5000,
                  lambda size: multicast(size, more=f"[failure f];kind=link-cut;at=1 s;"
                                                    f"links=0..{size // 2}->{size // 2 + 1}..{size - 1}"))


def transports():
    for over in "connection stream zeromq queue rpc".split():
        yield Feature(f"over {over}: nodes", 200,
                      partial(multicast, protocol=f"flood;over={over}", network="upload=20 Mbit/s"))
    yield Feature("over connection: kB", 1000,
                  lambda size: multicast(200, MESH, "flood;over=connection", 2, network="upload=100 Mbit/s;loss=1 %",
                                         more=f"size={size} kB"))

    for name, overlay in ("flood", MESH), ("gossipsub", MESH), ("tree", TREE):
        yield Feature(f"large messages, {name}: nodes", 500,
                      partial(multicast, overlay=overlay, protocol=f"{name};over=connection",
                              network="upload=100 Mbit/s", more="size=100 kB"))


def records():
    for key in "deliveries stress nodes guarantees shape".split():
        yield Feature(f"record {key}: nodes", 5000,
                      partial(multicast, latency="transit-stub(domains=4)", more=f"[record];{key}=yes"))


def shapes():
    """Scenarios that are large in something else than nodes and publications."""
    def backlog(size):
        return (f"[scenario];defaults=3;replications=1;duration={2 * size + 1000} ms;[network];latency=10 ms;"
                "[overlay];kind=complete;nodes=16;[protocol];kind=gossip;infect=forever;rounds=3;interval=100 ms;"
                f"round-bytes=1 kB;keep=1000000;[workload w];kind=publish;source=random;publications={size};"
                "interval=2 ms;size=100 B")

    yield Feature("backlog of gossip: publications", 2000, backlog)
    yield Feature("gossip between sites: nodes", 10000,
                  partial(multicast, overlay=COMPLETE, protocol="gossip;other-sites=10 %", publications=10,
                          latency="10 ms", scenario="drain=10 s", network="access=1 ms;sites=4"))


def deployments():
    def study(nodes, sites, **keys):
        return multicast(nodes, publications=100, scenario="answer=quorum_time(2/3), upload_peak_mbit_s",
                         network=f"sites={sites};access=1 ms;upload=1 Gbit/s", **keys,
                         more="[nodes at];members=each(sites);"
                              "[failure f];kind=crash;nodes=nodes(at-1);at=2 s;recover-after=10 s")

    designs = {"broker": partial(study, overlay=COMPLETE, protocol="broker;brokers=10;retain=10 min;over=datagram"),
               "two-tier": partial(study, overlay="two-tier;core=20;uplinks=2;attach=nearest")}
    for name, design in designs.items():
        yield Feature(f"{name}, quorum and each: nodes", 400, partial(design, sites=10))
        yield Feature(f"{name}, quorum and each: sites", 10, partial(design, 400))


FEATURES = [*protocols(), *overlays(), *networks(), *failures(), *transports(), *records(), *shapes(),
            *deployments()]
