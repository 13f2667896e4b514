# SPDX-License-Identifier: GPL-3.0-or-later
"""Metamorphic relations: each turns a scenario into a pair that must have the same deliveries and metrics.

With "-m slow", each relation is tried with all protocols in all networks; otherwise with one of these pairs."""
import copy
import functools
import itertools
import math
import random
import re

from lab import SLOW, check, end, run, write

SEED = 1
NODES = 24
MESH, TREE = "kind=random-regular;degree=6", "kind=kary-tree;arity=3"
SUBJECTS = {  # name: (protocol, overlay)
    "flood": ("kind=flood", MESH),
    "tree": ("kind=tree", TREE),
    "tree-on-mesh": ("kind=tree;spanning=latency", MESH),
    "tree-repair": ("kind=tree;repair=grandparent;recover=yes", TREE),
    "multi-tree": ("kind=tree;repair=root", "kind=multi-tree;trees=2;arity=3"),
    "tree-mesh": ("kind=tree-mesh;repair=grandparent", TREE),
    "unicast": ("kind=unicast", "kind=complete"),
    "gossip": ("kind=gossip", "kind=complete"),
    "gossip-cyclon": ("kind=gossip;mode=push-pull", "kind=cyclon"),
    "gossip-scamp": ("kind=gossip", "kind=scamp"),
    "rumour": ("kind=rumour", "kind=complete"),
    "gossipsub": ("kind=gossipsub", "kind=random-regular;degree=10"),
    "memberlist": ("kind=memberlist", "kind=complete"),
    "mesh-pull": ("kind=mesh-pull", MESH),
    "plumtree": ("kind=plumtree", MESH),
    "plumtree-hpv": ("kind=plumtree", "kind=hyparview"),
    "flood-swim": ("kind=flood", "kind=hyparview;detector=swim"),
    "scribe": ("kind=scribe", "kind=pastry"),
    "splitstream": ("kind=splitstream", "kind=pastry"),
    "lookup": ("kind=lookup", "kind=chord"),
    "bucket-broadcast": ("kind=bucket-broadcast", "kind=kademlia"),
    "nice": ("kind=nice", "kind=nice"),
    "reverse-path": ("kind=reverse-path", "kind=narada"),
    "turbine": ("kind=turbine;fanout=4", "kind=complete"),
    "rotor": ("kind=rotor", "kind=complete"),
    "raptorcast": ("kind=raptorcast", "kind=complete"),
}
CODED = {"turbine", "rotor", "raptorcast"}
WORLDS = {  # name: {section: keys}
    "crash": {},
    "lossy": {"network": "loss=2 %;jitter=uniform(0 ms, 4 ms);upload=2000000 bit/s"},
    "connection": {"network": "upload=2000000 bit/s", "protocol": "over=connection"},
}
OUTCOME = r"(delivery_ratio(_before|_during|_after)?|latency_(mean|max)_ms|hops_mean|delivery_gap_max_ms)$"


def keys(text):
    return dict(pair.split("=", 1) for pair in text.split(";") if pair)


def changed(scenario, changes):
    """A copy with other keys; the value - removes a key."""
    result = copy.deepcopy(scenario)
    for section, text in changes.items():
        merged = {**result.get(section, {}), **keys(text)}
        result[section] = {k: v for k, v in merged.items() if v != "-"}
    return result


def base(subject, world):
    protocol, overlay = SUBJECTS[subject]
    return changed(changed({}, {
        "scenario": f"replications=1;duration=40 s;seed={SEED};ties=by-number;settle=0 s;cost-window=run",
        "record": "deliveries=yes",
        "network": "latency=uniform(10 ms, 80 ms)",
        "overlay": f"{overlay};nodes={NODES}",
        "protocol": protocol,
        "workload w": "kind=publish;start=20 s;interval=410 ms;publications=20;size=1000 B"
                      + (";packets=8;needed=4" if subject in CODED else ""),
        "failure a": "kind=crash;nodes=2;at=22 s",
        "failure b": "kind=crash;count=3;spare=source;at=23 s;recover-after=3 s",
    }), WORLDS[world])


def text_of(scenario):
    return "".join(f"[{s}]\n" + "".join(f"{k} = {v}\n" for k, v in ks.items()) for s, ks in scenario.items())


@functools.cache
def simulate(text, where="1", options=()):
    """Returns the deliveries {(publication, node): (published, delivered)} and the metrics of one run."""
    rows = run(write("s.ini", text), "-j", 1, *options)
    (number,), = rows(f"SELECT id FROM run WHERE {where}")
    deliveries = rows("SELECT publication, node, published_s, delivered_s FROM delivery WHERE run = ?", number)
    metrics = rows("SELECT name, value FROM metric WHERE run = ? AND name NOT IN ('wall_s', 'events', 'events_per_s')",
                   number)
    return {(p, n): (a, b) for p, n, a, b in deliveries}, dict(metrics)


# ---- relations: each returns the arguments of difference(), or None if it does not apply ----

def same(changes, both=None, **rest):
    return lambda s: dict(a=changed(s, both or {}), b=changed(changed(s, both or {}), changes), **rest)


def shift(s):
    """All nodes join at 1 s or at 61 s; nodes that are present at 0 s may start with complete tables."""
    def by(t):
        return changed(s, {"overlay": f"join={t} s", "scenario": f"duration={40 + t} s",
                           "workload w": f"start={20 + t} s", "failure a": f"at={22 + t} s",
                           "failure b": f"at={23 + t} s"})
    return dict(a=by(1), b=by(61), metrics=OUTCOME + "|messages$|interruption_ms|delivery_gap_max_ms")


def scale_size(s):
    """Publications are so large that control messages, which do not scale, take no time."""
    if "over" in s["protocol"] or s["protocol"]["kind"] == "memberlist":
        return None  # segments and packets have a fixed size
    if "loss" in s["network"] and s["overlay"]["kind"] in ("hyparview", "pastry", "chord", "kademlia"):
        return None  # these use connections, where loss applies per segment
    a, b = (changed(s, {"workload w": f"size={100 * k} MB", "network": f"upload={200 * k} Gbit/s",
                        "protocol": "over=datagram"}) for k in (1, 4))
    return dict(a=a, b=b, metrics=OUTCOME)


def huge_bandwidth(s):
    if "upload" not in s["network"]:
        return dict(a=s, b=changed(s, {"network": "upload=1000000 Gbit/s;download=1000000 Gbit/s"}),
                    metrics=OUTCOME + "|messages$")

    # With equal uplinks, a relay gets a packet just when it has sent the last one, and a nanosecond breaks that tie.
    s = changed(s, {"network": "upload=uniform(1900000 bit/s, 2100000 bit/s)"})
    return dict(a=s, b=changed(s, {"network": "download=1000000 Gbit/s"}), metrics=OUTCOME + "|messages$")


def relabel(s):
    """Exact only for protocols that draw no random numbers."""
    if "upload" in s["network"] or s["overlay"]["kind"] != "random-regular":
        return None
    if s["protocol"]["kind"] not in ("flood", "tree", "plumtree"):
        return None
    draw = random.Random(SEED)
    links = [(i, (i + d) % NODES, draw.uniform(10, 80)) for i in range(NODES) for d in (1, 5)]
    names = draw.sample(range(NODES), NODES)

    def labelled(name, f):
        with open(f"{name}.csv", "w") as file:
            file.write("source,target,delay\n" + "".join(f"{f[a]},{f[b]},{t:.4f}\n" for a, b, t in links))
        return changed(s, {"overlay": f"kind=file;path={name}.csv;numbers=file;degree=-;nodes=-",
                           "network": "latency=link(delay, ms)", "workload w": f"source={f[0]}",
                           "failure a": f"nodes={f[1]}", "failure b": f"count=-;nodes={f[5]}"})
    return dict(a=labelled("a", range(NODES)), b=labelled("b", names), node=names, metrics=OUTCOME + "|messages$")


def reorder(s):
    return dict(a=s, b={name: dict(reversed(ks.items())) for name, ks in reversed(s.items())})


def group_of_all(s):
    if s["protocol"]["kind"] in ("scribe", "splitstream"):
        return None  # the root depends on the identifier of the group
    return dict(a=s, b=changed(s, {"group g": "members=100 %", "workload w": "group=g"}))


def first(section, text, **rest):
    return lambda s: dict(a=s, b={section: keys(text), **s}, **rest)


RELATIONS = {
    "shift": shift,
    "scale-size": scale_size,
    "crash-after-end": first("failure z", "kind=crash;fraction=50 %;at=41 s"),
    "crash-of-0": first("failure z", "kind=crash;fraction=0;at=21 s"),
    "late-failure": same({"failure z": "kind=churn;session=exponential(9 s);downtime=2 s;begin=up;at=26 s;"
                                       "spare=source"},
                         before=26, metrics="$^"),
    "huge-bandwidth": huge_bandwidth,
    "relabel": relabel,
    "reorder": reorder,
    "other-variant": same({"variant other": "overlay.nodes=30", "variant own": ""}, where="variant = 'own'"),
    "sweep-point": same({"failure b": "count=-", "sweep": "failure.b.count=5, 3"}, where="point LIKE '%3%'"),
    "longer-run": same({"scenario": "duration=67 s"}, before=40, metrics="$^"),
    "one-site": same({"network": "sites=1;site-upload=1000 bit/s"},
                     both={"network": "latency=0 ms;access=uniform(5 ms, 40 ms)"}),
    "site-per-node": same({"network": f"sites={NODES}"}),
    "observe": same({"record": "nodes=yes;guarantees=yes;shape=yes", "nodes half": "members=50 %"}),
    "warm-up": same({"scenario": "warmup=10 s"}, metrics=OUTCOME + "|interruption_ms|delivery_gap_max_ms"),
    "group-of-all": group_of_all,
    "threads": same({}, options=("--threads", "2")),
}


def difference(a, b, before=math.inf, node=range(NODES), metrics="", where="1", options=()):
    """Describes how two scenarios differ in their deliveries until `before`, or in the metrics that match a pattern."""
    (one, values), (two, others) = simulate(text_of(a)), simulate(text_of(b), where, options)
    one = {(p, node[n]): t - t0 for (p, n), (t0, t) in one.items() if t < before}
    two = {key: t - t0 for key, (t0, t) in two.items() if t < before}
    wrong = [key for key in one.keys() | two.keys() if abs(one.get(key, -1) - two.get(key, -1)) > 2e-5]
    if wrong or not one:
        return f"{len(wrong)} of {len(one)} deliveries differ"

    different = []
    for name, x in values.items():
        y = others.get(name)
        if re.match(metrics, name) and x != y and (x is None or y is None or not math.isclose(x, y, rel_tol=1e-4)):
            different.append(f"{name} {x} -> {y}")
    return "; ".join(different)


def main():
    for name, relation in RELATIONS.items():
        pairs = [(cell, pair) for cell in itertools.product(SUBJECTS, WORLDS) if (pair := relation(base(*cell)))]
        if not SLOW:
            pairs = [random.Random(name).choice(pairs)]

        faults = [f"{cell}: {fault}" for cell, pair in pairs if (fault := difference(**pair))]
        check(pairs and not faults, f"{name}: {len(pairs) - len(faults)} of {len(pairs)} pairs agree",
              "\n".join(faults))
    end()


main()
