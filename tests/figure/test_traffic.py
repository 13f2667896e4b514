# SPDX-License-Identifier: GPL-3.0-or-later
"""A curve over time counts what its metric counts, and its texts do not mislead about dips or split runs."""
import re
import sqlite3
from pathlib import Path

from drawn import caption, points, texts
from lab import banyan, check, end, equal, near, query, text
from own_plots import CHAIN, draw

TREE = """[network]
latency = 20 ms
[overlay]
kind = kary-tree
arity = 4
nodes = 21
[protocol]
kind = tree
repair = grandparent
heartbeat = 100 ms
[workload w]
kind = publish
size = 10 B
rate = 10 /s
duration = 10 s
"""


def area(figure, curve=None):
    corners = points(figure, curve)
    return sum(y * (until - x) for (x, y), (until, _) in zip(corners[::2], corners[1::2]))


def total(metric):
    return query("out")("SELECT value FROM metric WHERE name = ?", metric)[0][0]


def rates():
    counts = "bytes", "control_bytes", "payload_bytes", "payload_messages", "publications"
    plots = {name: f"x = time; y = {name}" for name in (*counts, "all_messages_per_delivery")}
    draw(TREE, **plots)
    check(total("control_bytes") > total("payload_bytes"), "most bytes are heartbeats")
    for name in counts:
        title, = [words for words in texts(name) if "per second" in words]
        near(area(name) * (1000 if "kB" in title else 1), total(name), f"the area below {name} is its total",
             relative=0.001)
    check("heartbeats" in caption("all_messages_per_delivery"), "a cost by publication time says what it omits")

    with sqlite3.connect("out/results.db") as db:
        db.execute("UPDATE meta SET value = '1.6.0' WHERE key = 'version'")
    check("heartbeats" in banyan("plot", "out").stderr and "heartbeats" in caption("bytes"), "and so do older bytes")

    # The two floods of a ring of 11 nodes meet in two duplicates.  Most steps have no publication.
    draw(CHAIN.replace("chain", "ring") + "publications = 10\ninterval = 1 s\n[nodes far]\nmembers = 4..7\n",
         twice="x = time; y = duplicates", far="x = time; y = deliveries[nodes.far]")
    near(area("twice"), 2 * 10, "duplicates are a rate too", relative=0.001)
    near(area("far"), 4 * 10, "a set has no deliveries between its publications", relative=0.001)

    # Random intervals give each run its own steps.  The set has all receivers, and deliveries take almost no time.
    draw(CHAIN.replace("10 ms", "1 us") + "publications = 10\ninterval = exponential(1 s)\n[nodes every]\n"
         "members = 1..10\n", runs=10, whole="x = time; y = deliveries", part="x = time; y = deliveries[nodes.every]",
         made="x = time; y = publications")
    near(area("part"), area("whole"), "runs of different lengths do not raise the rate of a set", relative=0.05)
    near(area("made"), 10, "nor that of the publications", relative=0.1)


def dip_before_a_crash():
    # The publication of 4 s is in flight when five receivers crash.  Later, one of the five others is cut off.
    draw(CHAIN.replace("10 ms", "200 ms") + "publications = 6\ninterval = 1 s\n[failure f]\nkind = crash\n"
         "nodes = 5..9\nat = 4.9 s\n", dip="x = time; y = delivery_ratio")
    equal(min(y for _, y in points("dip")), 40, "the lowest step is before the crash")
    check("in flight" in caption("dip"), "which the caption explains", caption("dip"))

    text("report", "out", "--format", "md")
    lowest = re.search(r"At its lowest from the failure on\D*([\d.]+)",
                       Path("out/report.md").read_text(encoding="utf-8"))
    equal(float(lowest[1]), 80, "the report quotes the lowest step after it")

    draw(CHAIN.replace("10 ms", "10 ms\nloss = 10 %") + "publications = 10\ninterval = 1 s\n", summary="x = time")
    text("report", "out", "--format", "md")
    check("At its lowest, " in Path("out/report.md").read_text(encoding="utf-8"), "it invents no failure")


def split_runs():
    # If node 1 crashes, nobody gets a publication any more.
    crash = CHAIN + "publications = 20\ninterval = 1 s\n[failure f]\nkind = crash\nat = 4.5 s\n"
    draw(crash.replace("11", "3") + "count = 1\n", runs=7, ratio="x = time",
         missed="x = time; y = misses(delivery_ratio)")
    (cut,), = query("out")("SELECT count(*) FROM event WHERE kind = 'down' AND node = 1")
    for figure, good, bad in ("ratio", 100, 0), ("missed", 0, 100):
        groups = [(int(runs), float(share)) for runs, share in re.findall(r"(\d+) at about ([\d.]+)", caption(figure))]
        equal(groups, [(7 - cut, good), (cut, bad)], f"{figure}: the caption counts the runs that split")

    draw(crash.replace("10 ms", "10 ms\nloss = 1 %") + "nodes = 8\n", runs=7, ratio="x = time")
    check("split" not in caption("ratio"), "runs that only scatter do not split", caption("ratio"))


rates()
dip_before_a_crash()
split_runs()
end()
