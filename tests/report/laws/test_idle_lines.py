# SPDX-License-Identifier: GPL-3.0-or-later
"""A line that changes no run changes no interval.

Each generated scenario gets one variant for each line that should be idle.  With SLOW, there are 200 scenarios."""
import itertools
import random
from collections import defaultdict

from lab import SLOW, ask, check, end, query, write
from multicast import MESH, PROTOCOLS, TREE, failures

SETTINGS = [
    *PROTOCOLS[:9], (TREE, "flood"), ("ring", "flood"), ("complete", "flood"), ("complete", "gossip"),
    (TREE + "\noverlay.parents = 2", "flood"), ("chain", "tree\nprotocol.recover = yes"),
    (MESH, "flood\nprotocol.over = connection"),
]
FAILURES = [
    "", *(failures(1.03, 1)[kind] for kind in ("crash", "partition", "churn", "pause", "short-partition")),
    "[failure f]\nkind = crash\nnodes = 2\nat = 1.03 s\n", "[failure f]\nkind = crash\nprobability = 0.1 %\n",
    "[failure f]\nkind = slow\ncount = 1\nfactor = 3\n", "[failure f]\nkind = link-cut\nfraction = 5 %\n",
]
IDLE_LINES = [
    "scenario.deadline = 1000 s", "nodes.named.members = 1..5", "nodes.drawn.members = 25 %",
    "failure.none.kind = crash\nfailure.none.fraction = 0 %", "network.download = 100 Gbit/s",
    "network.upload = 100 Gbit/s\nnetwork.queue = 1 GB",
    *(f"nodes.{word}.members = 25 %" for word in ("crash", "publish", "ms")),
]
LIMITS = ["", "", "upload = 1 Mbit/s", "download = 2 Mbit/s", "link-bandwidth = 1 Mbit/s"]
QUEUE = "network.queue = 1 GB"
OF_PROTOCOL = {"flood": ["protocol.hop-limit = 500"], "gossip": ["protocol.hop-limit = 500", "protocol.keep = 500"]}
METRICS = "delivery_ratio", "delivery_ratio_failure", "atomic_ratio"


def generate(draw):
    """Returns a scenario, and the lines of its variants.  The first variant has none."""
    overlay, protocol = draw.choice(SETTINGS)
    limit = draw.choice(LIMITS)
    scenario = (f"[scenario]\nreplications = 4\nseed = {draw.randrange(1, 10**6)}\n"
                f"[network]\nlatency = {draw.choice(['20 ms', 'uniform(10 ms, 100 ms)'])}\n"
                f"loss = {draw.choice([0, 0, 1, 10])} %\n{limit}\n"
                f"[overlay]\nnodes = 16\nkind = {overlay.replace('overlay.', '')}\n"
                f"[protocol]\nkind = {protocol.replace('protocol.', '')}\n"
                f"[workload w]\nkind = publish\ninterval = 300 ms\npublications = {draw.choice([1, 10])}\n"
                f"{draw.choice(FAILURES)}")
    return with_variants(scenario, protocol, limit)


def with_variants(scenario, protocol, limit):
    """A line that lifts the limit is not harmless."""
    lines = ["", *IDLE_LINES, *OF_PROTOCOL.get(protocol.split()[0], [])]
    if limit:
        lines = [line for line in lines if limit.split()[0] not in line] + [QUEUE]
    return scenario + "".join(f"[variant v{i}]\n{line}\n" for i, line in enumerate(lines)), lines


def tolerance_of(line, keeps_hops):
    """The share of its width by which an interval may move.  Only a bandwidth changes times, and with them paths."""
    if "Gbit/s" not in line:
        return 0
    return 0.1 if keeps_hops else 0.2


def has_moved(before, after, tolerance):
    if not before or None in before:
        return before != after
    return max(abs(old - new) for old, new in zip(before, after)) > (before[1] - before[0]) * tolerance + 1e-12


def try_scenario(scenario, lines):
    """Returns the number of lines that have changed no run, and those of them that have changed an interval."""
    variants = ask("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1)["variants"]
    runs = defaultdict(list)
    for variant, *value in query("out")("SELECT variant, replication, metric, value FROM outcome "
                                        "WHERE metric IN (?, ?, ?) ORDER BY 2, 3", *METRICS):
        runs[variant].append(value)

    intervals = [[variant["metrics"].get(metric, {}).get("ci95") for metric in METRICS] for variant in variants]
    idle = [i for i in range(1, len(lines)) if runs[f"v{i}"] == runs["v0"]]
    hops = [variant["metrics"].get("hops_mean") for variant in variants]
    tolerances = [tolerance_of(line, own == hops[0]) for line, own in zip(lines, hops)]
    return len(idle), [f"{lines[i]}: {intervals[0]} becomes {intervals[i]}" for i in idle
                       if any(has_moved(*pair, tolerances[i]) for pair in zip(intervals[0], intervals[i]))]


def exact_tree(protocol, limit, more=""):
    return (f"[scenario]\nreplications = 4\n{more}\n[network]\nlatency = 10 ms\n{limit}\n"
            f"[overlay]\nnodes = 25\nkind = kary-tree\narity = 3\n[protocol]\nkind = {protocol}\n"
            "[workload w]\nkind = publish\npublications = 3\n[failure f]\nkind = crash\nnodes = 1\nat = 20 ms\n")


def exact_results_stay_exact():
    """Few generated scenarios are exact."""
    for protocol, limit in itertools.product(("tree", "flood"), LIMITS[1:]):
        _, moved = try_scenario(*with_variants(exact_tree(protocol, limit), protocol, limit))
        check(not moved, f"an exact {protocol} with {limit or 'no limit'} stays exact", moved)

    late = exact_tree("tree", LIMITS[2], "deadline = 60 ms")
    lines = ["", "nodes.drawn.members = 25 %"]
    check(try_scenario(f"{late}[variant v0]\n[variant v1]\n{lines[1]}\n", lines) == (1, []),
          "so does a tree that misses its deadline")


def shared_queues_are_not_exact():
    """The seed orders the simultaneous messages of several senders.  An idle limit must not hide that."""
    tree = exact_tree("flood\nhop-limit = 500", LIMITS[2]).replace("nodes = 1\nat = 20 ms", "nodes = 1, 9")
    for name, scenario in (("a mesh", tree.replace("kary-tree\narity = 3", "ring")),
                           ("a tree with two sources", tree.replace("publish\n", "publish\nsource = 0, 2\n")),
                           ("a tree with two workloads", tree + "[workload x]\nkind = publish\nsource = 2\n")):
        variant, = ask("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1)["variants"]
        low, high = variant["metrics"]["delivery_ratio"]["ci95"]
        check(low < high, f"equal runs of {name} with queues are not exact")


def a_used_set_is_not_harmless():
    """All leaves of a star are alike, so these runs are equal, although they have drawn their sets."""
    star = ("[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[overlay]\nkind = star\n"
            "nodes = 50\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n[nodes drawn]\nmembers = 2\n")
    for use, metric in (("", "delivery_ratio[nodes.drawn]"),
                        ("network.upload = 1 kbit/s", "delivery_ratio"),
                        ("protocol.forward-probability = 0", "delivery_ratio"),
                        ("[failure f]\nkind = crash\nnodes = nodes(drawn)", "delivery_ratio"),
                        ("[failure f]\nkind = mute\nnodes = nodes(others)", "delivery_ratio")):
        variant, = ask("run", write("s.ini", star + use), "-o", "out", "--fresh", "-j", 1)["variants"]
        low, high = variant["metrics"][metric]["ci95"]
        check(low < high, f"{metric} is not exact with {use!r}")


exact_results_stay_exact()
shared_queues_are_not_exact()
a_used_set_is_not_harmless()
generator = random.Random(1)
count = 200 if SLOW else 16
tried = 0
for number in range(count):
    text, added = generate(generator)
    idle_lines, broken = try_scenario(text, added)
    tried += idle_lines
    check(not broken, f"scenario {number}: {idle_lines} idle lines change no interval", "\n".join([*broken, text]))
check(tried >= 5 * count, f"{tried} lines were idle")
end()
