#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An extension that changes no rule has the runs.csv of the built-in GossipSub, byte for byte."""
import itertools
from pathlib import Path

from fixture import HAS_PYTHON, compiled, settings
from lab import HERE, SLOW, check, end, run, write

BASE = """[scenario]
replications = 1
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = random-regular
nodes = 30
degree = 10
[protocol]
kind = gossipsub
[workload news]
kind = publish
source = random
size = 20 kB
publications = 5
"""
CHURN = "[failure churn]\nkind = churn\nsession = 30 s\ndowntime = 5 s\n"
GROUPS = "[group g]\nmembers = 50 %\ntopics = 4\n[workload w]\nkind = publish\ngroup = g\nsource = random\n"
LINKS = ["network.upload=20Mbit/s", "protocol.over=connection"]
IN_C = compiled(f"{HERE}/unchanged.c")
PLUGINS = [IN_C, f"{HERE}/unchanged.py"] if HAS_PYTHON else [IN_C]
EXTENSIONS = list(itertools.product(PLUGINS, ["nothing", "push-all"]))


def table(*words):
    run("s.ini", "-j1", *words)
    return Path("out/runs.csv").read_text()


def same(what, sections, lines, options=(), extensions=EXTENSIONS):
    write("s.ini", BASE + sections)
    wanted = table(*settings(*lines))
    for plugin, kind in extensions:
        got = table(*settings(*lines, f"protocol.kind={kind}"), "--plugin", plugin, *options)
        check(got == wanted, f"{what}: {kind} of {Path(plugin).name}", wanted + got)


# Without `make validate`, each preset runs once with churn and connections, and once without both.
for preset in "none", "spec", "go", "rust", "js", "ethereum":
    for has_churn, has_links in itertools.product([False, True], repeat=2):
        if SLOW or has_churn == has_links:
            same(f"preset {preset}{', churn' * has_churn}{', connections' * has_links}", CHURN * has_churn,
                 [f"protocol.preset={preset}", *LINKS * has_links])

OTHERS = {
    "loss, without flooding": ("", ["protocol.flood-publish=no", "network.loss=10%"]),
    "groups": (GROUPS, ["protocol.flood-publish=no"]),
    "groups and validation": (GROUPS, [*LINKS, "protocol.preset=ethereum", "protocol.validation=20ms"]),
    "changing members": ("[group g]\nmembers = all\nsession = 5 s\ndowntime = 2 s\n", ["workload.news.group=g"]),
    "a dynamic overlay": (CHURN, ["overlay.kind=hyparview"]),
    "one-way neighbors": (CHURN, ["overlay.kind=cyclon"]),
    "one-way neighbors and a preset": (CHURN, ["overlay.kind=cyclon", "protocol.preset=go"]),
    "sybils": ("[failure m]\nkind = mute\nfraction = 30 %\n", ["protocol.preset=js", "protocol.sybils=25..29"]),
    "forgetting": ("", ["protocol.forget-after=300ms", "network.loss=5%"]),
    "node sets with both models": ("[nodes new]\nmembers = 0..14\nprotocol.idontwant = yes\n", []),
    "packets": ("", [*LINKS, "workload.news.packets=4", "protocol.idontwant=yes"]),
    "guarantees, and restarts with state": (CHURN + "keep-state = yes\n", ["record.guarantees=yes"]),
    "without settling": (CHURN, ["scenario.settle=0 s", "scenario.ties=by-number"]),
}
for name, (more, changes) in OTHERS.items():
    same(name, more, changes, extensions=EXTENSIONS if SLOW else EXTENSIONS[1::2])

for preset in "none", "ethereum":
    same(f"two threads, preset {preset}", CHURN, ["overlay.nodes=150", f"protocol.preset={preset}"], ["--threads=2"],
         [(IN_C, "push-all")])
end()
