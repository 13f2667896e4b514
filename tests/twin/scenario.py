# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws small scenarios that have no random choices of their own, and writes them for Banyan.  Times are in ns."""
import math
from dataclasses import dataclass

MS = 10**6
S = 10**9
NEVER = math.inf

TIME_KEYS = ("at", "until", "recover-after", "start", "interval", "deadline", "warmup", "settle", "duration", "drain",
             "heartbeat", "timeout", "retry")

# The probability that a scenario has each feature.
FEATURES = dict(upload=.35, download=.25, queue=.4, header=.15, group=.35, deadline=.3, warmup=.25, workloads=.35,
                sources=.4, crash=.6, keep=.25, leave=.15, pause=.3, partition=.3, cut=.3, short=.3, repair=.45,
                recover=.35)


@dataclass
class Workload:
    name: str
    sources: list       # they take turns
    size: int
    count: int
    start: int
    interval: int
    members: list       # None: all nodes

    @property
    def times(self):
        return [self.start + i * self.interval for i in range(self.count)]

    def keys(self):
        return dict(kind="publish", source=self.sources, publications=self.count, start=self.start,
                    interval=self.interval, size=f"{self.size} B", group=self.members and "g")


@dataclass
class Failure:
    """The kind `leave` is written as churn that lasts 2 ns, with one graceful departure of each node after 1 ns."""
    kind: str
    at: int
    until: float
    nodes: list
    links: list
    keeps_state: bool

    @property
    def begin(self):
        return self.at + 1 if self.kind == "leave" else self.at

    @property
    def window(self):
        """The time that counts as "during the failure"."""
        return self.at, self.at + 2 if self.kind == "leave" else self.until

    def keys(self):
        keys = dict(kind=self.kind, nodes=self.nodes, at=self.at, until=self.window[1])
        if self.kind == "crash":
            keys |= {"until": None, "recover-after": self.until - self.at,
                     "keep-state": "yes" if self.keeps_state else None}
        elif self.kind == "cut":
            keys |= dict(kind="link-cut", nodes=None, links=[f"{a}-{b}" for a, b in self.links])
        elif self.kind == "leave":
            keys |= dict(kind="churn", begin="up", graceful=1, session="1 ns", downtime=f"{self.until - self.begin} ns")
        return keys


def section(title, keys):
    """Leaves out the keys without a value, and adds the unit to times."""
    text = f"[{title}]\n"
    for key, value in keys.items():
        if isinstance(value, list):
            value = ", ".join(map(str, value))
        if value not in (None, NEVER):
            text += f"{key} = {value}{' ns' if key in TIME_KEYS else ''}\n"
    return text


class Scenario:
    def __init__(self, random):
        self.random = random
        self.features = {name for name, probability in FEATURES.items() if random.random() < probability}
        self.nodes = range(random.randint(4, 14))
        self.seed = random.randint(1, 3)
        self.ties = random.choice(["random", "by-number"])
        self.latency = [[0 if a == b else self.time(.005, .2) for b in self.nodes] for a in self.nodes]

        self.draw_protocol()
        self.draw_access_links()
        self.draw_overlay()
        self.draw_workloads()
        self.draw_times()
        self.failures = [self.draw_failure(kind) for kind in ("crash", "leave", "pause", "partition", "cut")
                         if self.has(kind) for _ in range(random.choice([1, 1, 2, 3]))]

    def has(self, *features):
        return self.features.issuperset(features)

    def due_times(self, workload=None):
        """The planned times of the publications after the warm-up, of one workload or of all."""
        workloads = [workload] if workload else self.workloads
        return sorted(time for one in workloads for time in one.times if time >= self.warmup)

    def time(self, low_s, high_s):
        """Times are not round, so that no two events coincide."""
        return self.random.randint(int(low_s * S), int(high_s * S))

    def some_nodes(self, fewest, most):
        return sorted(self.random.sample(self.nodes, self.random.randint(fewest, most)))

    def draw_protocol(self):
        random = self.random
        self.recovers = self.has("repair", "recover")
        self.protocol = random.choice([{"kind": "flood"}, {"kind": "flood", "hop-limit": random.randint(1, 4)},
                                       {"kind": "tree", "spanning": "hops"}, {"kind": "tree", "spanning": "latency"}])

        if self.recovers:       # it is judged by its promise, which needs time, bandwidth and failures that end
            self.features -= {"upload", "download", "deadline", "short"}
            self.protocol = dict(kind="tree", repair=random.choice(["grandparent", "root"]), recover="yes", buffer=100)
        elif self.has("repair"):
            heartbeat = self.time(.3, 1)
            self.protocol = {"kind": "tree", "repair": random.choice(["grandparent", "root"]), "clock": "synchronous",
                             "heartbeat": heartbeat, "timeout": int(heartbeat * random.uniform(2.1, 4)),
                             "retry": self.time(.2, 1), "max-degree": 0, "new-root": "no", "suspect-busy": "yes"}

    def draw_access_links(self):
        def rates(feature):
            return [int(10 ** self.random.uniform(4.9, 7)) if self.has(feature) else None for _ in self.nodes]

        self.upload = rates("upload")
        self.download = rates("download")
        self.is_limited = self.has("upload") or self.has("download")
        self.queue = self.random.randint(2000, 12000) if self.has("queue") and self.is_limited else NEVER
        self.header = self.random.randint(1, 100) if self.has("header") else 0

    def draw_overlay(self):
        """The overlay is a kary-tree if it has an arity, and otherwise a file."""
        random, count = self.random, len(self.nodes)
        self.members = self.some_nodes(2, count - 1) if self.has("group") else None
        self.group_overlay = random.choice(["all", "pruned", "members"]) if self.members else "all"

        if self.group_overlay == "members" or self.has("repair", "sources"):
            self.arity = random.randint(1, 3)
            self.links = {((child - 1) // self.arity, child) for child in self.nodes[1:]}
            return

        self.arity = None
        self.links = {(random.randrange(child), child) for child in self.nodes[1:]}
        for _ in range(random.choice([0, 2, count, 2 * count])):
            self.links.add(tuple(sorted(random.sample(self.nodes, 2))))

    def draw_workloads(self):
        random = self.random
        common_source = self.some_nodes(1, 1)
        self.workloads = [
            Workload(name=f"w{i}", sources=self.some_nodes(1, 3) if self.has("sources") else common_source,
                     size=random.randint(100, 3000), count=random.choice([1, 4, 9, 16, 24]), start=self.time(0, 2),
                     interval=self.time(.05, .8), members=self.members if i == 0 or random.random() < .7 else None)
            for i in range(random.randint(2, 3) if self.has("workloads") else 1)]
        self.last_publication = max(workload.times[-1] for workload in self.workloads)

    def draw_times(self):
        stream_s = self.last_publication / S
        self.deadline = self.time(.1, 2) if self.has("deadline") else NEVER
        self.warmup = self.time(0, stream_s / 2) if self.has("warmup") else 0
        self.settle = 2 * self.protocol.get("timeout", 0)

        self.duration = self.drain = None
        if self.has("short"):
            endings = [(self.time(stream_s, stream_s + 3), None), (None, self.time(0, 3))]
            self.duration, self.drain = self.random.choice(endings)

    def draw_failure(self, kind):
        random = self.random
        at = self.time(0, self.last_publication / S + .5) if random.random() < .9 else 0
        must_end = kind == "leave" or (self.recovers and kind != "crash")
        lengths = [self.time(.01, .3), self.time(.3, 3), self.time(1, 6), self.time(4, 8) if must_end else NEVER]
        until = at + random.choice(lengths)

        nodes = self.some_nodes(1, len(self.nodes) // 2 if kind == "partition" else 2)
        links = random.sample(sorted(self.links), random.randint(1, 2))
        keeps_state = kind == "crash" and until < NEVER and self.has("keep") and random.random() < .7
        return Failure(kind, at, until, nodes, links, keeps_state)

    def text(self):
        sections = {
            "scenario": dict(replications=1, seed=self.seed, ties=self.ties, deadline=self.deadline,
                             warmup=self.warmup or None, settle=self.settle or None, duration=self.duration,
                             drain=self.drain),
            "network": dict(latency="matrix(latency.csv, ns, one-way, form = matrix)", placement="in-order",
                            queue=f"{self.queue} B" if self.queue < NEVER else None, header=f"{self.header} B",
                            classes="rates.csv" if self.is_limited else None),
            "overlay": dict(kind="file", path="graph.txt", format="edgelist"),
            "protocol": self.protocol,
            "record": dict(deliveries="yes", nodes="yes"),
        }
        if self.arity:
            sections["overlay"] = dict(kind="kary-tree", arity=self.arity, nodes=len(self.nodes))
        if self.members:
            sections["group g"] = dict(members=self.members, overlay=self.group_overlay)

        sections |= {f"workload {workload.name}": workload.keys() for workload in self.workloads}
        sections |= {f"failure f{i}": failure.keys() for i, failure in enumerate(self.failures)}
        return "".join(section(title, keys) for title, keys in sections.items())

    def files(self):
        """Returns {name: text} for s.ini and the files that it reads."""
        def rate(value):
            return f"{value} bit/s" if value else "unlimited"

        rates = "".join(f"node {node}, {rate(self.upload[node])}, {rate(self.download[node])}\n" for node in self.nodes)
        return {"s.ini": self.text(),
                "graph.txt": "".join(f"{a} {b}\n" for a, b in sorted(self.links, key=max)),
                "latency.csv": "".join(",".join(map(str, row)) + "\n" for row in self.latency),
                "rates.csv": "100 %, unlimited, unlimited\n" + rates}
