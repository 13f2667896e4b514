# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares scenarios/iroh-gossip.ini with measurements of iroh-gossip 0.101 (iroh/reference.csv).

The tolerances were fixed before the first comparison.  Each value outside its tolerance is printed."""
from __future__ import annotations

import csv
import pathlib
from typing import Callable

from lab import HERE, SLOW, check, end, equal, run, write

# For each metric: is our value close enough to the library's?
TOLERANCES: dict[str, Callable[[float, float], bool]] = {
    "delivery_percent": lambda ours, theirs: abs(ours - theirs) <= 1,
    "latency_p50_ms": lambda ours, theirs: abs(ours - theirs) <= 0.10 * theirs,
    "copies_per_delivery": lambda ours, theirs: abs(ours - theirs) <= 0.10 * theirs,
    "control_messages": lambda ours, theirs: abs(ours - theirs) <= 0.15 * theirs,
    "latency_p99_ms": lambda ours, theirs: abs(ours - theirs) <= 0.20 * theirs,
    "recovery_s": lambda ours, theirs: abs(ours - theirs) <= max(2, 0.25 * theirs),
}
SAMPLE = ("one", "many", "closed30", "churn")

# The mean time from the first failure until all later publications reach 99 % of their receivers.
RECOVERY = """
    WITH failed AS (SELECT run, min(time_s) AS start FROM event JOIN run ON run = id WHERE variant = ? GROUP BY run),
    missed AS (SELECT run, start, (SELECT max(published_s) FROM publication WHERE run = failed.run
        AND published_s >= start AND delivered < 0.99 * expected) AS last FROM failed)
    SELECT coalesce(avg(iif(last IS NULL, 0, (SELECT min(published_s) FROM publication WHERE run = missed.run
        AND published_s > last) - start)), 9e999) FROM missed"""


def library() -> dict[tuple[str, int, str], float]:
    lines = pathlib.Path(HERE, "iroh/reference.csv").read_text(encoding="utf-8").splitlines()
    rows = csv.DictReader(line for line in lines if not line.startswith("#"))
    return {(row["experiment"], int(row["nodes"]), row["metric"]): float(row["mean"])
            for row in rows if row["metric"] in TOLERANCES}


def scenario() -> str:
    settings = pathlib.Path(HERE, "../../scenarios/iroh-gossip.ini").read_text(encoding="utf-8").split("[variant")[0]
    head, *variants = pathlib.Path(HERE, "iroh/experiments.ini").read_text(encoding="utf-8").split("[variant ")
    chosen = [variant for variant in variants if SLOW or variant.split("]")[0] in SAMPLE]
    return write("iroh.ini", settings + "[variant ".join([head, *chosen]))


def simulated(nodes: int) -> dict[tuple[str, int, str], float]:
    rows = run(scenario(), f"--set=overlay.nodes={nodes}", "--set=scenario.drain=10 s",
               "--set=record.deliveries=yes")
    values = {}
    for (variant,) in rows("SELECT DISTINCT variant FROM run"):
        mean = dict(rows("SELECT name, avg(value) FROM metric JOIN run ON run = id WHERE variant = ? GROUP BY name",
                         variant))
        pings = rows("SELECT avg(messages) FROM traffic JOIN run ON run = id WHERE variant = ? AND kind = 'KEEPALIVE'",
                     variant)[0][0]
        ours = {
            "delivery_percent": 100 * mean["delivery_ratio"],
            "latency_p50_ms": mean["latency_p50_ms"],
            "latency_p99_ms": mean["latency_p99_ms"],
            "copies_per_delivery": mean["payload_messages"] / mean["deliveries"],
            "control_messages": mean["control_messages"] - pings,
            "recovery_s": rows(RECOVERY, variant)[0][0],
        }
        values.update({(variant, nodes, metric): value for metric, value in ours.items()})
    return values


ours = simulated(100)
if SLOW:
    ours.update(simulated(500))
theirs = {case: value for case, value in library().items() if case in ours}

outside = [case for case in theirs if not TOLERANCES[case[2]](ours[case], theirs[case])]
for experiment, nodes, metric in outside:
    case = (experiment, nodes, metric)
    print(f"# {experiment}, {nodes} nodes, {metric}: {ours[case]:.4g}, the library {theirs[case]:.4g}")

equal(len(theirs), 122 if SLOW else 21, "the number of comparisons")
agreed = len(theirs) - len(outside)
check(agreed >= (113 if SLOW else 19), f"{agreed} of them are within their tolerance")
end()
