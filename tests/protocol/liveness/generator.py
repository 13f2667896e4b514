# SPDX-License-Identifier: GPL-3.0-or-later
"""A random scenario with failures that end, and the promises that its protocol must keep.

  calm     before any failure, every publication reaches every member
  heals    long after the last failure, new publications reach every member
  catches  the publications made during the failures arrive too
  idle     at the end, an idle network sends little more than before the failures

Trees and Plumtree must also keep the rules for their structure (protocol/structure.h).

Timeouts exceed the round trip, no link is overloaded, and only nodes that the protocol can replace stay down.
"""
import random

# The plan of a run, in seconds after the overlay has settled.  The last failure ends by 140 s.
CALM, FAIL, AFTER, ALONE, END = 0, 80, 400, 425, 500
IDLE_BEFORE, IDLE_AFTER = (40, 80), (460, 500)

CRASHES = ["crash", "crash", "churn", "pause", "blinks"]
NETWORK = ["partition", "isolate", "loss", "blackout"]
LATENCIES = ["1 ms", "20 ms", "100 ms", "300 ms", "uniform(1 ms, 300 ms)", "uniform(10 ms, 90 ms)", "euclidean(200 ms)"]


def listed(nodes):
    return ", ".join(map(str, sorted(nodes)))


def ini(sections):
    return "\n".join(f"[{name}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                     for name, keys in sections.items())


class Case:
    def __init__(self, seed, index, family):
        self.random = random.Random(f"{seed}/{index}")
        self.pick = self.random.choice
        self.nodes = self.pick([2, 3, 4, 5, 7, 9, 12, 16, 23, 33])
        self.network = {"latency": self.pick(LATENCIES)}
        if self.chance(.4):
            self.vary(self.network, upload="1 Mbit/s|uniform(1 Mbit/s, 10 Mbit/s)", download="2 Mbit/s")

        self.overlay, self.protocol, self.set_keys = {}, {}, {}
        self.promises = {"calm", "heals", "idle"}
        self.failures = CRASHES + NETWORK
        self.longest = 40       # longest failure, s
        self.victims = None     # if set: failures hit only one set of at most this many nodes
        self.replaces = False   # the design replaces nodes that never return
        self.needed = [0]       # except these and the sources
        self.sees_last = False  # it notices a loss without a later publication of the same source
        self.structure = "always"  # "settled": its repairs have ended when the run ends
        self.has_group = False
        self.sources = None
        self.settle = 120

        family(self)
        self.text = ini(self.sections())

    def chance(self, share):
        return self.random.random() < share

    def vary(self, section, **keys):
        """Gives about half of the keys one of their values."""
        for key, values in keys.items():
            if self.chance(.5):
                section[key.replace("_", "-")] = self.pick(values.split("|"))

    def connections(self):
        if self.chance(.35):
            self.protocol["over"] = "connection"
            self.vary(self.network, connection_timeout="5 s|10 s", crashed_nodes="silent")

    def graph(self, trees=True):
        """A static overlay that is always connected."""
        kinds = [{"kind": "complete"}, {"kind": "barabasi-albert", "edges": min(2, self.nodes - 1)}]
        if 2 < self.nodes < 20:
            kinds.append({"kind": "ring"})
        if trees:
            kinds += [{"kind": "kary-tree", "arity": 2}, {"kind": "kary-tree", "arity": 3}, {"kind": "random-tree"},
                      {"kind": "multi-tree", "trees": 2, "arity": self.pick([2, 3])}]
        self.overlay = self.pick(kinds)

    def differ(self, **keys):
        """Sometimes gives a node set its own values for these keys of the protocol."""
        if self.chance(.4):
            self.vary(self.set_keys, **{"protocol." + key: values for key, values in keys.items()})

    def failure(self, pool):
        kind = self.pick(self.failures)
        length = self.pick([seconds for seconds in (.05, .5, 2, 5, 12, 40) if seconds <= self.longest])
        at = FAIL + self.pick([0, 1, 2.5, 5, 5, 10, 15])
        span = {"at": f"{at} s", "until": f"{at + length:g} s"}
        nodes = self.random.sample(pool, self.random.randint(1, max(1, len(pool) // 2)))

        # A source can have the only copy of a publication, or one that waits for the end of its pause.
        has_only_copy = "catches" in self.promises and set(nodes) & set(self.sources)
        if kind == "pause" and has_only_copy:
            kind = "crash"
        state = {"nodes": listed(nodes), "keep-state": "yes" if self.chance(.4) or has_only_copy else "no"}
        churn = {"kind": "churn", **state, "begin": "up", "at": f"{FAIL} s", "until": f"{FAIL + 20} s"}

        return {
            "crash": {"kind": "crash", **state, "at": self.pick([f"{at} s", f"uniform({at} s, {at + 3} s)"]),
                      "recover-after": self.pick([f"{length} s", f"uniform(0 s, {length} s)"])},
            "churn": {**churn, "session": "exponential(6 s)", "downtime": f"uniform(0 s, {length} s)",
                      "graceful": self.pick([0, .5])},
            "blinks": {**churn, "session": "exponential(3 s)", "downtime": "uniform(1 ms, 100 ms)"},
            "pause": {"kind": "pause", "nodes": listed(nodes), **span},
            "partition": {"kind": "partition", "nodes": listed(nodes), **span},
            "isolate": {"kind": "partition", "nodes": nodes[0], **span},
            "loss": {"kind": "loss", "nodes": listed(nodes), "loss": self.pick(["20 %", "50 %", "100 %"]),
                     "ends": self.pick(["any", "from", "to"]), **span},
            "blackout": {"kind": "loss", "loss": "100 %", **span},
        }[kind]

    def failure_sections(self):
        pool = self.random.sample(range(self.nodes), min(self.victims or self.nodes, self.nodes))
        sections = {f"failure f{i}": self.failure(pool) for i in range(self.pick([1, 1, 2, 3]))}

        if "isolate" in self.failures and self.chance(.2):   # a node restarts while it cannot be reached
            node = self.pick([source for source in self.sources if source in pool] or pool)
            sections["failure apart"] = {"kind": "partition", "nodes": node, "at": f"{FAIL + 50} s",
                                         "until": f"{FAIL + 54} s"}
            sections["failure back"] = {"kind": "crash", "nodes": node, "at": f"{FAIL + 51} s", "recover-after": "1 s",
                                        "keep-state": "yes" if "catches" in self.promises else "no"}

        spare = [node for node in pool if node not in self.sources + self.needed]
        if self.replaces and self.nodes > 6 and not self.has_group and spare and self.chance(.35):
            gone = spare[:self.random.randint(1, self.nodes // 3)]
            sections["failure gone"] = {"kind": "crash", "nodes": listed(gone),
                                        "at": f"uniform({FAIL} s, {FAIL + self.pick([1, 30])} s)"}
            self.promises.discard("catches")
        return sections

    def workload_sections(self):
        sections = {}
        common = {"kind": "publish", "source": listed(self.sources), "size": "200 B"}
        if self.has_group and self.nodes > 6:
            sections["group some"] = {"members": "50 %"}
            common["group"] = "some"

        for name, start, count in ("calm", CALM, 8), ("catches", FAIL, 24), ("heals", AFTER, 8):
            sections["workload " + name] = {**common, "start": f"{start} s", "publications": count,
                                            "interval": self.pick(["300 ms", "1 s", "1700 ms"])}

        if "group" in common and self.chance(.7):   # during the failures, members come and go, or join for good
            sections["group restless"] = {"members": "all", "join": f"uniform({FAIL} s, {FAIL + 20} s)",
                                          "session": "uniform(1 ms, 20 s)"}
            sections["group late"] = {"members": "50 %", "join": f"uniform({FAIL} s, {FAIL + 30} s)"}
            sections["workload catches"]["group"] = "restless"
            sections["workload heals"]["group"] = "late"

        if self.protocol["kind"] == "plumtree" and self.structure == "settled":   # overlaps can break its tree
            for turn, source in enumerate(self.sources):
                sections[f"workload alone{turn}"] = {**common, "source": source, "start": f"{ALONE + 7 * turn} s",
                                                     "publications": 2, "interval": "14 s"}

        if self.sees_last:
            source = sections["workload heals"]["source"] = self.random.randrange(self.nodes)
            self.needed.append(source)
        return sections

    def sections(self):
        drawn = self.random.sample(range(self.nodes), 2)
        self.sources = self.sources or self.pick([[0], drawn[:1], drawn])
        sections = {
            "scenario": {"seed": self.random.randrange(10**6), "replications": 1,
                         "ties": self.pick(["random", "by-number"]), "settle": f"{self.settle} s",
                         "duration": f"{END} s"},
            "network": self.network,
            "overlay": {**self.overlay, "nodes": self.nodes},
            "protocol": self.protocol,
        }
        if self.set_keys:
            sections["nodes special"] = {"members": f"{self.nodes // 2}..{self.nodes - 1}", **self.set_keys}
        return {**sections, **self.workload_sections(), **self.failure_sections()}
