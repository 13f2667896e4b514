#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default timers of trees, Plumtree and mesh-pull, and the time for settling."""
import re

from lab import banyan, check, end, equal, near, run, text, write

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
PULL = "kind = mesh-pull"

# The tree is 2 - 1 - 0 - 4 - 3.  Without node 1, node 2 hears from node 3 after three hops, waits, and requests.
for latency in (5, 50, 700):
    path = study(RING, PLUMTREE, f"latency = {latency} ms", "publications = 2\ninterval = 10 s",
                 "[failure f]\nkind = crash\nnodes = 1\nat = 9 s")
    near(mean(path, "latency_max_ms"), (3 + 2 + 2) * latency + 1,
         f"Plumtree waits one round trip of {2 * latency} ms, and 1 ms", absolute=0.01)

# The same beside a distant link that this repair does not use.
path = study(RING, PLUMTREE, workload="publications = 2\ninterval = 10 s",
             more="[failure f]\nkind = crash\nnodes = 1\nat = 9 s\n[link 0-2]\nlatency = 1 s")
near(mean(path, "latency_max_ms"), 7 * 50 + 1, "the wait follows the link of the announcement", absolute=0.01)
near(mean(path, "latency_max_ms", "--set", "protocol.timeout1=20 ms"), 5 * 50 + 20, "a written wait is fixed",
     absolute=0.01)
write("set.ini", open(path, encoding="utf-8").read() + "[nodes a]\nmembers = 2\nprotocol.timeout1 = 20 ms\n")
near(mean("set.ini", "latency_max_ms"), 5 * 50 + 20, "also that of a node set", absolute=0.01)

# The request for a publication comes two round trips after it was sent.
path = study(RING, PLUMTREE, "latency = 10 s", "publications = 2\ninterval = 100 s",
             "[failure f]\nkind = crash\nnodes = 1\nat = 99 s")
equal(mean(path, "delivery_ratio", "--set", "scenario.drain=200 s"), 1,
      "a node keeps a publication for distant neighbors")

# The margin is 1 ms, twice the jitter's p99, and the time to send and process 16 packets.
TRIANGLE = "kind = ring\nnodes = 3"
for network, workload, wanted, what in (
        ("latency = 50 ms\naccess = 5 ms\nprocessing = 1 ms", "", "17 ms", "processing"),
        ("latency = 50 ms\njitter = uniform(0 ms, 100 ms)", "", "199 ms", "jitter"),
        ("latency = 50 ms\nupload = 8 Mbit/s", "size = 10 kB", "161 ms", "the upload of 16 packets"),
        ("latency = 50 ms\ndownload = 4 Mbit/s", "size = 10 kB", "321 ms", "a narrow downlink"),
        ("latency = 50 ms\nsites = 3\nsite-upload = 4 Mbit/s", "size = 10 kB", "321 ms", "a narrow link of a site"),
        ("latency = 0 ms\nsites = 1\nsite-upload = 4 Mbit/s", "size = 10 kB", "1 ms", "the unused link of one site"),
        ("latency = 50 ms\nlink-bandwidth = 4 Mbit/s", "size = 10 kB", "1 ms", "a bandwidth without effect"),
        ("latency = 0 ms", "", "1 ms", "no latency at all")):
    equal(supplied(study(TRIANGLE, PLUMTREE, network, workload), "protocol.timeout1"), wanted, f"timeout1 for {what}")

check("timeout1-trips = 3" in text("check", study(TRIANGLE, PLUMTREE, workload="size = 100 kB")),
      "slow start adds two round trips for 100 kB")

# The round trips take 20, 20, 20, 40, 60 and 160 ms, and log2(4) / 2 is 1.
write("far.csv", "0, 10, 10, 10\n10, 0, 20, 30\n10, 20, 0, 80\n10, 30, 80, 0\n")
path = study("kind = ring\nnodes = 4", PLUMTREE, "latency = matrix(far.csv, ms, one-way)", "source = 0..1")
equal(supplied(path, "protocol.timeout1"), "31 ms", "sources that share the tree wait by the median round trip")

for members, key, wanted in (("1", "processing = 1 ms", "17 ms"), ("0 %", "processing = 1 ms", "1 ms"),
                             ("1..2", "download = 4 Mbit/s", "321 ms"), ("1", "download = 4 Mbit/s", "1 ms")):
    path = study(TRIANGLE, PLUMTREE, workload="size = 10 kB", more=f"[nodes a]\nmembers = {members}\nnetwork.{key}")
    equal(supplied(path, "protocol.timeout1"), wanted, f"timeout1 if the set {members} has {key}")

SLOW_HALF = "[nodes a]\nmembers = 0..1\nnetwork.download = 4 Mbit/s\n"
FAST_HALF = "[nodes b]\nmembers = 2..3\nnetwork.download = 4 Gbit/s\n"
for network, halves in (("", SLOW_HALF + FAST_HALF), ("", FAST_HALF + SLOW_HALF), ("download = 4 Mbit/s", FAST_HALF)):
    path = study("kind = ring\nnodes = 4", PLUMTREE, "latency = 50 ms\n" + network, "size = 10 kB", halves)
    equal(supplied(path, "protocol.timeout1"), "321 ms", "of two halves, the slower one decides")

for slow, fast, wanted in (("60 %", "40 %", "321 ms"), ("40 %", "60 %", "1 ms")):
    write("classes.csv", f"{slow}, 4 Gbit/s, 4 Mbit/s\n{fast}, 4 Gbit/s, 4 Gbit/s\n")
    path = study(TRIANGLE, PLUMTREE, "latency = 50 ms\nclasses = classes.csv", "size = 10 kB")
    equal(supplied(path, "protocol.timeout1"), wanted, f"timeout1 if a class of {slow} has narrow downlinks")

for classes, more, what in (("node 0, 4 Gbit/s, 4 Mbit/s\n100 %, 4 Gbit/s, 4 Gbit/s\n", "", "names one node"),
                            ("100 %, 4 Gbit/s, 4 Mbit/s\n", FAST_HALF.replace("2..3", "1..2"), "loses most to a set")):
    write("classes.csv", classes)
    path = study(TRIANGLE, PLUMTREE, "latency = 50 ms\nclasses = classes.csv", "size = 10 kB", more)
    equal(supplied(path, "protocol.timeout1"), "1 ms", f"a slow class does not count if it {what}")

THIRDS = "".join(f"[nodes n{i}]\nmembers = {i}..{i}\nnetwork.download = 4 Mbit/s\n" for i in (0, 1))
equal(supplied(study(TRIANGLE, PLUMTREE, workload="size = 10 kB", more=THIRDS), "protocol.timeout1"), "321 ms",
      "the shares of several slow sets add up")

MESH = "kind = random-regular\ndegree = 5\nnodes = 100"
write("cities.csv", "name,latitude,longitude\nBerlin,52.5,13.4\nParis,48.9,2.4\nLondon,51.5,-0.1\nNew York,40.7,-74.0\n"
      "Seattle,47.6,-122.3\nTokyo,35.7,139.7\nSydney,-33.9,151.2\nLima,-12.0,-77.0\n")
for latency in ("uniform(10 ms, 100 ms)", "lognormal(50 ms, 0.8)", "cities(cities.csv)"):
    for protocol, source, key in ((PLUMTREE, "0", "timeout1"), (PLUMTREE, "random", "timeout1"),
                                  (PULL, "0", "timeout")):
        path = study(MESH, protocol, f"latency = {latency}", f"publications = 20\nsource = {source}", runs=2)
        near(mean(path, "bytes_per_byte"), mean(path, "bytes_per_byte", "--set", f"protocol.{key}=9 s"),
             f"without failures, the timers cost little: {protocol}, {latency}, source = {source}",
             relative=0.15 if source == "random" and not latency.startswith("uniform") else 0.02)

# A stream needs handshakes, and slow start for large messages.
# A tree sends each byte once, and adds a few for control.
for over in ("stream", "zeromq", "queue"):
    for protocol in PLUMTREE, PULL:
        path = study("kind = random-regular\ndegree = 4\nnodes = 30", f"{protocol}\nover = {over}",
                     "latency = uniform(10 ms, 50 ms)", "publications = 4\nsize = 200 kB")
        near(mean(path, "bytes_per_byte"), 1, f"nor over a stream: {protocol}, over = {over}", relative=0.15)

# In slow start, a packet waits behind the others of its burst, or of a fast stream.
for workload in ("size = 1 MB\npackets = 64\npublications = 1", "size = 20 kB\ninterval = 10 ms\npublications = 40"):
    path = study("kind = random-regular\ndegree = 6\nnodes = 40", PLUMTREE, "latency = lognormal(50 ms, 0.8)", workload,
                 runs=2)
    near(mean(path, "bytes_per_byte"), mean(path, "bytes_per_byte", "--set", "protocol.timeout1=60 s"),
         f"nor behind other packets: {workload.splitlines()[1]}", relative=0.1)

# ---- Plumtree's first flood ----

# A flood sends a copy over each of the 250 links in both directions, except back over the 99 links of the tree.
TREE, FLOOD = 99, 2 * 250 - 99
for protocol, count, workload, more, each, what in (
        ("", 1, "", "", TREE, "the first publication finds a tree"),
        ("", 1, "size = 2 MB", "", TREE, "also a large one"),
        ("", 1, "size = 10 kB\npackets = 10", "", 10 * TREE, "and one of ten packets"),
        ("first-flood = off", 1, "", "", FLOOD, "unless the key forbids it"),
        ("", 1, "", "[variant cold]\nscenario.settle = 0 s", FLOOD, "or the nodes do not settle"),
        ("trees = per-source", 3, "source = 3..5", "", TREE, "each of a few sources has its tree"),
        ("trees = per-source", 11, "source = 1..11", "", FLOOD, "but not each of many")):
    path = study(MESH, f"{PLUMTREE}\n{protocol}", "latency = uniform(10 ms, 100 ms)\nupload = 10 Mbit/s",
                 f"publications = {count}\ninterval = 5 s\n{workload}", more)
    equal(mean(path, "payload_messages"), count * each, what)

for last, is_idle in (10, False), (11, True):
    path = study("kind = ring\nnodes = 12", f"{PLUMTREE}\ntrees = per-source\nfirst-flood = 2 s",
                 workload=f"source = 1..{last}\npublications = {last}")
    said = banyan("run", path, "-o", f"sources-{last}", "-j", 1).stderr
    equal("first-flood has no effect" in said, is_idle, f"a note tells if a written flood builds none of {last} trees")

# ---- mesh-pull ----

# Node 1 hears of the piece after 50 ms.  Its requests are lost until the link returns, and an answer takes 100 ms.
# It waits 2 round trips and 1 ms, and then twice as long each time, but at most 2 s.
for until, waits in (("200 ms", [201]), ("500 ms", [201, 402]), ("6 s", [201, 402, 804, 1608, 2000, 2000])):
    path = study("kind = complete\nnodes = 2", PULL + "\nannounce = immediate", workload="publications = 1",
                 more=f"[failure f]\nkind = link-down\ntarget = 0-1\nat = 40 ms\nuntil = {until}")
    near(mean(path, "latency_max_ms"), 50 + sum(waits) + 100, f"mesh-pull repeats a request {len(waits)} times",
         absolute=0.01)
near(mean(path, "latency_max_ms", "--set", "protocol.timeout=700 ms"), 50 + 9 * 700 + 100, "a written timeout is fixed",
     absolute=0.01)
write("set.ini", open(path, encoding="utf-8").read() + "[nodes a]\nmembers = 1\nprotocol.timeout = 700 ms\n")
near(mean("set.ini", "latency_max_ms"), 50 + 9 * 700 + 100, "also that of a node set", absolute=0.01)

SILENT = "[failure f]\nkind = mute\nnodes = 0\nkeeps = all\nat = 40 ms\nuntil = 200 ms"
path = study("kind = complete\nnodes = 2", PULL + "\nannounce = immediate\nover = connection",
             workload="publications = 1", more=SILENT)
near(mean(path, "latency_max_ms"), 50 + 2000 + 100, "over connections, it waits at least 2 s", absolute=0.01)

# ---- settling ----

for overlay, protocol, wanted in (("hyparview", "flood", 60), ("nice", "nice", 300), ("narada", "reverse-path", 1200),
                                  ("cyclon\nperiod = 10 s", "flood", 300)):
    number, unit = supplied(study(f"nodes = 20\nkind = {overlay}", f"kind = {protocol}"), "scenario.settle").split()
    equal(float(number) * {"s": 1, "min": 60}[unit], wanted, f"{overlay.split()[0]} settles for {wanted} s")

narada = study("kind = narada\nnodes = 40", "kind = reverse-path", "latency = uniform(10 ms, 100 ms)", runs=2)
near(mean(narada, "latency_mean_ms"), mean(narada, "latency_mean_ms", "--set", "scenario.settle=1 h"),
     "Narada has converged by then", relative=0.1)
end()
