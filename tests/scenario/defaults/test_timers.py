#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default timers of trees and of Plumtree, and the time for settling."""
import re

from lab import check, end, equal, near, run, text, write

STUDY = """[scenario]
replications = {runs}
[network]
{network}
[overlay]
{overlay}
[protocol]
{protocol}
[workload w]
kind = publish
{workload}
{more}
"""


def study(overlay, protocol, network="latency = 50 ms", workload="", more="", runs=1):
    return write("study.ini", STUDY.format(**locals()))


def mean(path, metric, *words):
    return run(path, "-j", 1, *words)("SELECT avg(value) FROM metric WHERE name = ?", metric)[0][0]


def supplied(path, key):
    found = re.search(rf"{re.escape(key)} = (\S+ \w+)", text("check", path))
    return found and found[1]


# ---- trees ----

TREES = {"tree": ("kind = kary-tree\narity = 3", "kind = tree\nrepair = grandparent"),
         "tree-mesh": ("kind = kary-tree\narity = 3", "kind = tree-mesh\nrepair = grandparent"),
         "scribe": ("kind = pastry", "kind = scribe"),
         "splitstream": ("kind = pastry", "kind = splitstream")}
SLOW_LINKS = "latency = 10 ms\nupload = 1 Mbit/s"
LATE_CRASH = "[failure f]\nkind = crash\nfraction = 25 %\nat = 100.3 s"

# The last heartbeat left up to 1 s before the crash, and timeouts may be checked only at the next heartbeat.
for name, (overlay, protocol) in TREES.items():
    for size in ("1 kB", "500 kB"):
        path = study(overlay + "\nnodes = 12", protocol, SLOW_LINKS,
                     f"size = {size}\npublications = 2\ninterval = 200 s", LATE_CRASH)
        first = mean(path, "detection_first_ms")
        check(first and 2500 <= first <= 4520, f"{name} detects a crash after 3.5 s, with packets of {size}", first)

nice = study("kind = nice\nnodes = 12", "kind = nice", SLOW_LINKS, "size = 500 kB")
equal(supplied(nice, "overlay.timeout"), "3.5 s", "NICE, whose detections are not measured, has the same timeout")

FILE = "size = 1 MB\npublications = 1"
busy = study("kind = kary-tree\narity = 2\nnodes = 7", TREES["tree"][1] + "\nheartbeat = 1 s\nover = datagram",
             SLOW_LINKS, FILE)
equal(mean(busy, "false_suspicions"), 0, "a written heartbeat does not make a busy neighbor suspect")
check(mean(busy, "false_suspicions", "--set", "protocol.suspect-busy=yes") > 0,
      "although the file delays the heartbeats")

# ---- Plumtree ----

RING = "kind = ring\nnodes = 5"
PLUMTREE = "kind = plumtree"

# The tree is 2 - 1 - 0 - 4 - 3.  Without node 1, node 2 hears from node 3 after three hops, waits, and requests.
for latency in (5, 50, 700):
    path = study(RING, PLUMTREE, f"latency = {latency} ms", "publications = 2\ninterval = 10 s",
                 "[failure f]\nkind = crash\nnodes = 1\nat = 9 s")
    near(mean(path, "latency_max_ms"), (3 + 2 + 2) * latency, f"Plumtree waits one round trip of {2 * latency} ms",
         relative=0.01)

write("far.csv", "0, 10, 10\n10, 0, 80\n10, 80, 0\n")
TRIANGLE = "kind = ring\nnodes = 3"
for network, workload, wanted, what in (
        ("latency = matrix(far.csv, ms, one-way)", "", "160 ms", "the longest round trip of a matrix"),
        ("latency = 50 ms\naccess = 5 ms\nprocessing = 1 ms", "", "122 ms", "the delays at both ends"),
        ("latency = 50 ms\nupload = 8 Mbit/s", "size = 10 kB", "260 ms", "the upload of 16 packets"),
        ("latency = 50 ms\ndownload = 4 Mbit/s", "size = 10 kB", "420 ms", "a narrow downlink"),
        ("latency = 50 ms\nsites = 3\nsite-upload = 4 Mbit/s", "size = 10 kB", "420 ms", "a narrow link of a site"),
        ("latency = 0 ms\nsites = 1\nsite-upload = 4 Mbit/s", "size = 10 kB", "1 ms", "the unused link of one site"),
        ("latency = 50 ms\nlink-bandwidth = 4 Mbit/s", "size = 10 kB", "100 ms", "a bandwidth without effect"),
        ("latency = 50 ms", "size = 100 kB", "300 ms", "two round trips of slow start"),
        ("latency = 0 ms", "", "1 ms", "no latency at all")):
    equal(supplied(study(TRIANGLE, PLUMTREE, network, workload), "protocol.timeout1"), wanted, f"timeout1 for {what}")

for members, key, wanted in (("1", "access = 5 ms", "120 ms"), ("1", "processing = 1 ms", "102 ms"),
                             ("0 %", "access = 5 ms", "100 ms"), ("1..2", "download = 4 Mbit/s", "420 ms"),
                             ("1", "download = 4 Mbit/s", "100 ms")):
    path = study(TRIANGLE, PLUMTREE, workload="size = 10 kB", more=f"[nodes a]\nmembers = {members}\nnetwork.{key}")
    equal(supplied(path, "protocol.timeout1"), wanted, f"timeout1 if the set {members} has {key}")

SLOW_HALF = "[nodes a]\nmembers = 0..1\nnetwork.download = 4 Mbit/s\n"
FAST_HALF = "[nodes b]\nmembers = 2..3\nnetwork.download = 4 Gbit/s\n"
for network, halves in (("", SLOW_HALF + FAST_HALF), ("", FAST_HALF + SLOW_HALF), ("download = 4 Mbit/s", FAST_HALF)):
    path = study("kind = ring\nnodes = 4", PLUMTREE, "latency = 50 ms\n" + network, "size = 10 kB", halves)
    equal(supplied(path, "protocol.timeout1"), "420 ms", "of two halves, the slower one decides")

MESH = "kind = random-regular\ndegree = 5\nnodes = 100"
for source in ("0", "random"):
    path = study(MESH, PLUMTREE, "latency = uniform(10 ms, 100 ms)", f"publications = 20\nsource = {source}", runs=3)
    near(mean(path, "bytes_per_byte"), mean(path, "bytes_per_byte", "--set", "protocol.timeout1=5 s"),
         f"without failures, the short timers cost nothing, with source = {source}", relative=0.02)

# ---- settling ----

for overlay, protocol, wanted in (("hyparview", "flood", 60), ("nice", "nice", 300), ("narada", "reverse-path", 1200),
                                  ("cyclon\nperiod = 10 s", "flood", 300)):
    number, unit = supplied(study(f"nodes = 20\nkind = {overlay}", f"kind = {protocol}"), "scenario.settle").split()
    equal(float(number) * {"s": 1, "min": 60}[unit], wanted, f"{overlay.split()[0]} settles for {wanted} s")

narada = study("kind = narada\nnodes = 40", "kind = reverse-path", "latency = uniform(10 ms, 100 ms)", runs=2)
near(mean(narada, "latency_mean_ms"), mean(narada, "latency_mean_ms", "--set", "scenario.settle=1 h"),
     "Narada has converged by then", relative=0.1)
end()
