# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the scenarios of laws.py: files, streams and small messages, on slow links and with failures."""
import dataclasses
import random
from collections.abc import Iterator

Keys = dict[str, object]

COUNT = 40
NETS = [("lan", "0.2 ms", 200), ("campus", "uniform(1 ms, 5 ms)", 100), ("country", "uniform(5 ms, 40 ms)", 50),
        ("wan", "uniform(10 ms, 100 ms)", 20), ("world", "uniform(50 ms, 300 ms)", 20)]
LOADS = ["alerts", "chat", "file", "file", "pieces", "video", "fine", "blocks", "mixed", "mixed"]
SMALL_LOADS = ("alerts", "chat")
LIMITS = ["upload", "upload", "download", "both", "minority", "sites"]
FAILURES = ["none", "crash0", "crash", "restart", "churn", "churn", "partition", "loss"]


@dataclasses.dataclass
class Workload:
    text: str
    last: float       # time of the last publication, s
    span: float       # time in which failures matter, s
    rate: float = 0   # Mbit/s


@dataclasses.dataclass
class Scenario:
    name: str
    about: str
    seed: int
    nodes: int
    network: Keys
    workload: Workload
    node_sets: str
    failure: str
    has_loss: bool
    rows: dict[str, Keys]

    def text(self, setting: str, changes: dict[str, Keys], runs: int) -> str:
        """`setting` is given, calm or swapped; `changes` maps the rows to run to further keys."""
        network = section("network", self.network)
        node_sets = self.node_sets
        if setting == "given" and self.has_loss:
            network += "loss = 1 %\n"
        if setting == "swapped":
            network, node_sets = swapped(network), swapped(node_sets)

        return "".join([f"# {self.about}\n",
                        section("scenario", dict(seed=self.seed + 1, replications=runs)),
                        section("record", dict(series="no", stretch="no")), network,
                        section("overlay", dict(nodes=self.nodes)), self.workload.text, node_sets,
                        self.failure if setting == "given" else "",
                        *(section("variant " + row, self.rows[row] | more) for row, more in changes.items())])


def section(title: str, keys: Keys) -> str:
    return f"[{title}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())


def swapped(text: str) -> str:
    return "download".join(part.replace("download", "upload") for part in text.split("upload"))


def publish(name: str, **keys: object) -> str:
    return section("workload " + name, dict(kind="publish", **keys))


def draw_workload(rng: random.Random, load: str, mbits: int) -> Workload:
    if load == "alerts":
        return Workload(publish("w", size="200 B", interval="2 s", publications=16), 30, 30)
    if load == "chat":
        source = rng.choice(["random", "0..2"])
        return Workload(publish("w", size="300 B", interval="500 ms", publications=41, source=source), 20, 20)
    if load in ("file", "pieces"):
        megabytes = rng.choice([5, 20, 100] if load == "file" else [5, 20])
        more = {"packets": 32} if load == "pieces" else {}
        return Workload(publish("w", size=f"{megabytes} MB", publications=1, **more), 0, max(2, 48 * megabytes / mbits))
    if load == "video":
        return Workload(publish("w", size="12 kB", rate="1 Mbit/s", duration="12 s"), 12, 12, 1)
    if load == "fine":
        return Workload(publish("w", size="1 kB", rate="1 Mbit/s", duration="4 s"), 4, 4, 1)
    if load == "blocks":
        megabytes = rng.choice([1, 2])
        text = publish("w", size=f"{megabytes} MB", interval="30 s", publications=6, source=rng.choice(["0", "random"]))
        return Workload(text, 150, 150, megabytes * 8 / 30)

    status = publish("status", size="200 B", interval="500 ms", publications=41)
    return Workload(status + publish("file", size=f"{rng.choice([5, 10, 30])} MB", publications=1, start="5 s"), 20, 20)


def draw_failure(rng: random.Random, kind: str, span: float) -> str:
    at = f"{span / 3:.1f} s"
    churns = [("10 min", "1 min"), ("exponential(5 min)", "exponential(1 min)"),
              ("exponential(2 min)", "exponential(20 s)")]
    failures: dict[str, Keys] = {
        "crash0": dict(kind="crash", at="0 s", fraction=f"{rng.choice([10, 20, 30])} %"),
        "crash": dict(kind="crash", at=at, fraction=f"{rng.choice([10, 20])} %"),
        "restart": {"kind": "crash", "at": at, "fraction": "20 %", "recover-after": f"{span / 4:.1f} s"},
        "churn": dict(zip(("kind", "session", "downtime"), ("churn", *rng.choice(churns)))),
        "partition": dict(kind="partition", fraction="30 %", at=at, until=f"{span * 7 / 12:.1f} s")}
    return section("failure f", failures[kind]) if kind in failures else ""


def draw_limits(rng: random.Random, limit: str, mbits: int, nodes: int, rate: float) -> Keys:
    """There is no overload: a link of a site carries 4 copies of the stream for each node."""
    fast = f"{mbits} Mbit/s"
    faster = f"{5 * mbits} Mbit/s"
    site_link = rng.choice(["site-upload", "site-download"])
    limits: dict[str, Keys] = {
        "unlimited": {}, "upload": {"upload": fast}, "download": {"download": fast}, "minority": {"upload": fast},
        "both": {"upload": fast, "download": faster},
        "sites": {"sites": 4, site_link: f"{max(mbits, 4 * nodes * rate):g} Mbit/s",
                  **rng.choice([{}, {"upload": faster}])}}
    return limits[limit]


def row(overlay: Keys, **protocol: object) -> Keys:
    return ({f"overlay.{key}": value for key, value in overlay.items()}
            | {f"protocol.{key}": value for key, value in protocol.items()})


def draw_rows(rng: random.Random, load: str) -> dict[str, Keys]:
    kary = dict(kind="kary-tree", arity=rng.choice([2, 3, 4]))
    tree = rng.choice([kary, kary, kary, dict(kind="degree-bounded-tree", degree=4),
                       dict(kind="multi-tree", trees=2, arity=4)])
    mesh = dict(kind="random-regular", degree=rng.choice([4, 6, 8]))
    repair = rng.choice(["grandparent", "grandparent", "root", "backup"])
    every = {"plain": row(tree, kind="tree"),
             "repaired": row(tree, kind="tree", repair=repair),
             "recovering": row(tree, kind="tree", repair=repair, recover="yes"),
             "pull": row(mesh, kind="mesh-pull"),
             "flood": row(mesh, kind="flood"),
             "gossipsub": row(dict(kind="random-regular", degree=8), kind="gossipsub"),
             "plumtree": row(dict(kind="hyparview"), kind="plumtree"),
             "treemesh": row(kary, kind="tree-mesh", repair="grandparent"),
             "scribe": row(dict(kind="pastry"), kind="scribe"),
             "nice": row(dict(kind="nice"), kind="nice"),
             "gossip": row(dict(kind="cyclon"), kind="gossip", fanout=rng.choice([3, 4])),
             "rumour": row(dict(kind="ring"), kind="rumour", k=10)}

    names = ["plain", "repaired", "recovering", "pull", rng.choice(["flood", "gossipsub", "treemesh"])]
    if load in SMALL_LOADS:
        names[3:] = ["gossip", rng.choice(["pull", "flood", "rumour"])]
    names.append(rng.choice(["plumtree", "plumtree", "scribe", "nice"]))
    for name in ("plumtree", "scribe", "nice", "gossip"):  # the default, which a partition requires beside static rows
        every[name]["network.connection-timeout"] = "3.5 s"
    return {name: every[name] for name in names}


def generate(seed: int) -> Iterator[Scenario]:
    rng = random.Random(seed)

    def shuffled_cycle(items: list) -> list:
        return [item for _ in range(COUNT) for item in rng.sample(items, len(items))][:COUNT]

    combinations = zip(*map(shuffled_cycle, (NETS, LOADS, LIMITS, FAILURES)))
    for number, ((net, latency, mbits), load, limit, failure) in enumerate(combinations):
        is_small = load in SMALL_LOADS
        nodes = 24 if load == "fine" else rng.choice([60, 100] if is_small else [24, 32, 40])
        workload = draw_workload(rng, load, mbits)
        if (is_small or load == "fine") and rng.random() < 0.6:
            limit = "unlimited"

        network = {"latency": latency} | draw_limits(rng, limit, mbits, nodes, workload.rate)
        node_sets = ""
        if limit == "minority":
            slow = f"{max(mbits / 10, 16 * workload.rate):g} Mbit/s"
            node_sets = section("nodes slow", {"members": "20 %", "network.upload": slow})

        # Leaves need a scenario of their own, because only trees have `relay`.
        rows = draw_rows(rng, load)
        if rows["plain"]["overlay.kind"] == "kary-tree" and rng.random() < 0.3 and is_small:
            rows = {name: rows[name] for name in ("plain", "repaired", "recovering")}
            node_sets += section("nodes phones", {"members": "80 %", "protocol.relay": "no"})
            load += " with leaves"

        yield Scenario(f"s{number:02}", f"{net}, {load}, {limit}, {failure}", seed, nodes, network, workload, node_sets,
                       draw_failure(rng, failure, workload.span), failure == "loss", rows)
