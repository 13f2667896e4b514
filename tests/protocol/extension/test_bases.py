#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An extension of flood, gossip, tree or plumtree that changes no rule has the metrics of its base."""
import csv

from fixture import HAS_PYTHON, compiled, settings
from lab import HERE, check, end, equal, run, says, write

BASE = """[scenario]
replications = 1
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = random-regular
nodes = 30
degree = 4
[workload news]
kind = publish
source = random
size = 5 kB
publications = 12
"""
CHURN = "[failure churn]\nkind = churn\nsession = 30 s\ndowntime = 5 s\n"
GROUP = "[group g]\nmembers = 30 %\n[workload w]\nkind = publish\ngroup = g\n"
LOSS, DRAIN = "network.loss=5%", "scenario.drain=8s"
LINKS = ["protocol.over=connection", "network.upload=5Mbit/s"]
TREE = ["overlay.kind=kary-tree", "overlay.arity=3"]
TIERS = ["overlay.kind=two-tier", "overlay.core=5"]
REPAIR = ["protocol.repair=grandparent", "protocol.recover=yes"]

IN_C = compiled(f"{HERE}/bases.c")
IN_PYTHON = write("bases.py", "import banyan\n" + "".join(f"""
class Empty{base}(banyan.{base}):
    name = "empty-{base.lower()}"
class Neutral{base}(banyan.{base}):
    name = "neutral-{base.lower()}"
    def forward(self, publication, sender, peers):
        super().forward(publication, sender, peers)
""" for base in ("Flood", "Gossip", "Tree", "Plumtree")))


def values(kind, sections, lines, *options):
    has_degree = not any(line.startswith("overlay.kind") for line in lines)
    write("s.ini", (BASE if has_degree else BASE.replace("degree = 4\n", "")) + sections)
    run("s.ini", "-j1", *settings(*lines, f"protocol.kind={kind}"), *options)
    with open("out/runs.csv") as file:
        return next(csv.DictReader(file))


def same(prefix, base, sections, lines, *options):
    wanted = values(base, sections, lines)
    for plugin in [IN_C, IN_PYTHON] if HAS_PYTHON and not options else [IN_C]:
        got = values(f"{prefix}-{base}", sections, lines, "--plugin", plugin, *options)
        timers = ("events", "events_total") if plugin == IN_C and prefix == "neutral" else ()
        wrong = {name: (value, got.get(name)) for name, value in wanted.items()
                 if got.get(name) != value and name not in timers}
        check(not wrong, f"{prefix}-{base} of {plugin}: {' '.join(lines)}", str(wrong))


for case in [
    ("flood", CHURN, [LOSS, *LINKS]),
    ("flood", "", ["protocol.forward-probability=70%", "protocol.hop-limit=4", "protocol.forget-after=1s"]),
    ("flood", "[nodes shy]\nmembers = 0..9\nprotocol.forward-probability = 50 %\n", []),
    ("flood", "", TIERS),
    ("gossip", CHURN, ["overlay.kind=cyclon", "protocol.fanout=2.5", "protocol.distinct=no"]),
    ("gossip", "", ["protocol.mode=push-pull", "protocol.fanout=1", "protocol.round-bytes=12kB", LOSS]),
    ("tree", CHURN, [LOSS]),
    ("tree", "", ["overlay.kind=complete"]),
    ("tree", CHURN, [*TREE, *REPAIR, LOSS]),
    ("tree", CHURN + GROUP, [*TREE, *LINKS, "protocol.repair=backup", "protocol.prune=yes"]),
    ("plumtree", CHURN, ["overlay.kind=hyparview", "protocol.trees=per-source"]),
    ("plumtree", CHURN, ["protocol.batch=100ms", "protocol.repeat=1s", "protocol.threshold=1"]),
]:
    same("neutral", case[0], case[1], [*case[2], DRAIN])
same("neutral", "tree", CHURN, [*TREE, *REPAIR, DRAIN, "overlay.nodes=150"], "--threads=2")

# An empty subclass also drains as its base does, and is accepted where a rule is not.
REFUSED = [("gossip", "mode=pull", []), ("gossip", "mode=anti-entropy", []), ("gossip", "infect=forever", []),
           ("tree", "via-root=yes", [*TREE, *REPAIR]),
           ("tree", "use=all", ["overlay.kind=multi-tree", "overlay.trees=2", "overlay.arity=2"])]
for base, line, more in REFUSED:
    same("empty", base, CHURN, [f"protocol.{line}", *more])
    key, value = line.split("=")
    says(2, f"{key}: '{value}' is not supported with the rules", f"a rule is refused with {line}", "check", "s.ini",
         "--plugin", IN_C, *settings(f"protocol.{line}", *more, f"protocol.kind=neutral-{base}"))
same("empty", "plumtree", CHURN, [LOSS, *LINKS])

# Each of the 12 publications is forwarded at its source, and each copy that arrives is new or a duplicate.
for base in "flood", "gossip", "plumtree":
    row = values(f"neutral-{base}", "", [DRAIN], "--plugin", IN_C)
    equal(float(row["rule_calls"]), 12 + float(row["payload_messages"]), f"{base} calls a rule for each copy")
end()
