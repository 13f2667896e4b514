#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three laws that hold for the built-in protocols with defaults only, on random networks and workloads.

1. A variant that differs only in its protocol or overlay changes no run of another variant.
2. Without failures, loss or limits, a protocol delivers at least 99.5 %, unless it is probabilistic by design.
3. Without failures, at a load of up to 70 %, no neighbor is declared dead, and no connection breaks.

Set SEED for other scenarios.
"""
import os
import random
import re

from lab import SLOW, check, end, equal, run, text, write

SEED = int(os.environ.get("SEED", 1))
ROUNDS = 6 if SLOW else 1
MAX_LOAD = 0.7

# Each protocol with its usual overlay.  Keys only select a mechanism that has timers.
DESIGNS = {
    "broker": ("complete", "protocol.brokers = 3\n"),
    "bucket-broadcast": ("kademlia", ""),
    "flood": ("hyparview", ""),
    "gossip": ("cyclon", ""),
    "gossipsub": ("random-regular", ""),
    "lookup": ("chord", ""),
    "managed-flood": ("random-regular", ""),
    "memberlist": ("complete", ""),
    "mesh-pull": ("random-regular", ""),
    "nice": ("nice", ""),
    "plumtree": ("hyparview", ""),
    "raptorcast": ("complete", ""),
    "reverse-path": ("narada", ""),
    "rotor": ("complete", ""),
    "rumour": ("complete", ""),
    "scribe": ("pastry", ""),
    "splitstream": ("pastry", ""),
    "tree": ("kary-tree", "protocol.repair = grandparent\n"),
    "tree-mesh": ("kary-tree", "protocol.repair = grandparent\n"),
    "turbine": ("complete", ""),
    "unicast": ("complete", ""),
}
PROBABILISTIC = {"gossip", "rumour", "memberlist"}
ONLY_SMALL = {"memberlist"}  # a publication must fit into one of its packets
LATENCIES = ["200 us", "20 ms", "uniform(10 ms, 100 ms)", "uniform(50 ms, 400 ms)"]
LARGE_SIZES = [20_000, 200_000, 2_000_000]
# A partition loses messages, so a comparison has to name its transport.
FAILURES = ["kind = crash\nfraction = 20 %\nat = 3 s",
            "kind = partition\nfraction = 30 %\nat = 2 s\nuntil = 12 s\n[protocol]\nover = datagram"]

PLUG_IN = """import banyan


class Relay(banyan.Protocol):
    def publish(self, publication):
        for neighbor in self.neighbors:
            self.send(neighbor, publication)

    def receive(self, sender, publication):
        if self.deliver(publication):
            self.publish(publication)
"""

OVERLAY_KEYS = {"kary-tree": "overlay.arity = 3\n", "random-regular": "overlay.degree = 6\n"}


def variant(protocol, more=""):
    overlay, keys = DESIGNS[protocol]
    keys += OVERLAY_KEYS.get(overlay, "")
    return f"[variant {protocol}]\nprotocol.kind = {protocol}\noverlay.kind = {overlay}\n{keys}{more}"


def draw_study(rng, size, interval=1):
    return (f"[scenario]\nreplications = 2\nseed = {rng.randrange(1, 10**6)}\n"
            f"[network]\nlatency = {rng.choice(LATENCIES)}\n"
            f"[overlay]\nnodes = {rng.choice([20, 40, 80] if SLOW else [16, 24])}\n"
            f"[workload w]\nkind = publish\nsize = {size} B\ninterval = {interval} s\n")


def designs_for(size):
    return [protocol for protocol in DESIGNS if size <= 1000 or protocol not in ONLY_SMALL]


def results(study, *words):
    """Returns {variant: {metric: [its value in each run]}}, without what depends on the machine."""
    rows = run(write("study.ini", study), "-j", 1, *words)
    found = {}
    for name, metric, value in rows("SELECT variant, name, value FROM metric JOIN run ON run.id = metric.run "
                                    "WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY replication"):
        found.setdefault(name, {}).setdefault(metric, []).append(value)
    return found


def rivals_are_independent(rng, size):
    study = draw_study(rng, size) + f"[failure f]\n{rng.choice(FAILURES)}\n"
    protocols = rng.sample(designs_for(size), len(designs_for(size)))
    plug_in = "[variant relay]\nprotocol.kind = relay\noverlay.kind = ring\n"
    together = results(study + "".join(map(variant, protocols)) + plug_in, "--plugin", write("relay.py", PLUG_IN))

    for few in (protocols[first::4] for first in range(4)):
        apart = results(study + "".join(map(variant, few)))
        for protocol in few:
            changed = [metric for metric, runs in apart[protocol].items() if together[protocol].get(metric) != runs]
            check(not changed, f"{protocol}, {size} B: rivals change no run", f"{changed}\n{study}")


def undisturbed_streams_arrive(rng, size):
    study = draw_study(rng, size)
    protocols = [protocol for protocol in designs_for(size) if protocol not in PROBABILISTIC]
    found = results(study + "".join(map(variant, protocols)))

    for protocol in protocols:
        ratios = found[protocol]["delivery_ratio"]
        check(sum(ratios) / len(ratios) >= 0.995, f"{protocol}, {size} B: the stream arrives", f"{ratios}\n{study}")


def busy_nodes_stay_alive(rng, size):
    """The bandwidth of each design is that with which its busiest uplink would have the highest permitted load."""
    interval = rng.choice([0.2, 1] if size <= 1000 else [2, 20])
    study = draw_study(rng, size, interval)
    protocols = designs_for(size)
    unlimited = results(study + "".join(map(variant, protocols)))

    def limited(protocol):
        bits_per_s = 8 * max(unlimited[protocol]["load_bytes_max"]) / (10 * interval)
        return variant(protocol, f"network.upload = {bits_per_s / MAX_LOAD:.0f} bit/s\n")

    found = results(study + "".join(map(limited, protocols)))
    for protocol in protocols:
        harm = {metric: found[protocol].get(metric, []) for metric in ("false_suspicions", "connections_broken")}
        check(not any(map(any, harm.values())), f"{protocol}, {size} B: no neighbor is given up",
              f"{harm}\n{study}{limited(protocol)}")


equal(sorted(re.findall(r"^  (\S+)", text("list", "protocols"), re.M)), sorted(DESIGNS), "each protocol has a design")
for law in (rivals_are_independent, undisturbed_streams_arrive, busy_nodes_stay_alive):
    for number in range(ROUNDS):
        generator = random.Random(f"{SEED} {law.__name__} {number}")
        for packet_size in (1000, generator.choice(LARGE_SIZES)):
            law(generator, packet_size)
end()
