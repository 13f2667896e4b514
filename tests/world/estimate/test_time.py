# SPDX-License-Identifier: GPL-3.0-or-later
"""The time that `check` predicts, against recorded measurements.  tests/bench/waits/run measures on this machine."""
from __future__ import annotations

import os
import pathlib
import re

from lab import HERE, check, end, equal, text, write

os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
STREAM = ("[scenario]\nreplications = 1\n[network]\nlatency = uniform(10 ms, 100 ms)\nupload = 20 Mbit/s\nloss = 1 %\n"
          "[workload video]\nkind = publish\nrate = 1 Mbit/s\nsize = 10 kB\nduration = 60 s\n"
          "[failure churn]\nkind = churn\nsession = 5 min\ndowntime = 1 min\nspare = source\n[overlay]\nnodes = 2000\n")
MESH = "kind = random-regular\ndegree = 8\n[protocol]\n"
TREE = "kind = kary-tree\narity = 4\n[protocol]\nkind = tree\nrepair = grandparent\n"
DATAGRAMS = "--set=protocol.over=datagram"


def seconds(scenario: str, *words: str) -> float:
    found = re.search(r"Time +about ([\d.]+) s on 1 core", text("check", write("s.ini", scenario), *words))
    assert found
    return float(found[1])


# CPU seconds of tests/bench/peers/ordinary/run, on an Intel Xeon at 2 GHz.
for name, keys, measured in [("repaired tree", TREE, 0.33), ("flood", MESH + "kind = flood\n", 0.47),
                             ("mesh-pull", MESH + "kind = mesh-pull\n", 2.5),
                             ("Plumtree", "kind = hyparview\n[protocol]\nkind = plumtree\n", 2.8)]:
    estimate = seconds(STREAM + keys)
    check(measured / 2 <= estimate <= 2 * measured, f"{name}: within a factor of two", estimate)

# 1,000 nodes need 0.03 s for the heartbeats of 100 s.
settling = seconds(STREAM + TREE, "--set=scenario.settle=5000 s") - seconds(STREAM + TREE)
check(1.5 <= settling <= 6, "the heartbeats while the nodes settle count", settling)

# 1,400 publications need 200 s to leave in batches of 35 every 5 s.  So tries of 10, 20, 40, 80 and 160 s do 1.55 times
# the work of the last one.
BURST = ("[scenario]\nreplications = 1\n[network]\nlatency = 1 ms\n"
         "[overlay]\nkind = complete\nnodes = 280\n[protocol]\nkind = managed-flood\nbatch = 5 s\nbatch-limit = 35\n"
         "[workload w]\nkind = publish\npublications = 1400\ninterval = 0 s\n")
tries = seconds(BURST) / seconds(BURST, "--set=scenario.drain=300 s")
check(abs(tries / 2.55 - 1) < 0.1, "the tries of drain = auto count", tries)
quick = BURST.replace("batch = 5 s", "batch = 50 ms")
equal(seconds(quick), seconds(quick, "--set=scenario.drain=10 s"), "unless the first is long enough")

# CPU seconds of tests/bench/commands/run on a busy machine, without link-time optimization.
for name, measured in ("file-mesh", 3.7), ("file-gossip", 0.6), ("many-pieces", 2.6):
    estimate = seconds(pathlib.Path(f"{HERE}/../../bench/commands/{name}.ini").read_text(encoding="utf-8"), DATAGRAMS)
    check(measured / 4 <= estimate <= 2 * measured, f"{name}: the lists of pieces count", estimate)

FILE = pathlib.Path(f"{HERE}/../../bench/commands/file-tree.ini").read_text(encoding="utf-8")
check(seconds(FILE, DATAGRAMS) < seconds(FILE, DATAGRAMS, "--set=scenario.drain=8000 s") / 3,
      "a first try that is given up counts in part")

# CPU seconds of whole commands on a busy machine.  The first two have a second try, which waits for stragglers.
NETWORK = "[scenario]\nreplications = 1\n[network]\nlatency = uniform(10 ms, 100 ms)\n"
CRASH = "[failure f]\nkind = crash\nat = 2 s\nfraction = 10 %\n"
for name, keys, measured in [
        ("a crash in a large overlay", "[overlay]\nkind = hyparview\nnodes = 10000\n[protocol]\nkind = plumtree\n"
         f"[workload w]\nkind = publish\npublications = 10\n{CRASH}", 2.8),
        ("a tree that recovers", f"upload = 20 Mbit/s\nloss = 1 %\n[overlay]\nnodes = 200\n{TREE}recover = yes\n"
         "[workload w]\nkind = publish\nrate = 500 kbit/s\nsize = 10 kB\nduration = 60 min\n"
         "[failure f]\nkind = churn\nsession = 20 min\ndowntime = 1 min\n", 7.1),
        ("pieces on connections", f"upload = 10 Mbit/s\n[overlay]\nnodes = 50\n{MESH}kind = mesh-pull\n"
         "over = connection\n[workload w]\nkind = publish\npublications = 1\nsize = 100 MB\npackets = 400\n", 0.94)]:
    estimate = seconds(NETWORK + keys)
    check(measured / 2 <= estimate <= 2 * measured, f"{name}: within a factor of two", estimate)

# A connection divides a large publication into pieces of a fixed size, and each piece is an event.
WHOLE = (f"{NETWORK}[overlay]\nkind = kary-tree\narity = 4\nnodes = 1000\n[protocol]\nkind = tree\nover = connection\n"
         "[workload w]\nkind = publish\npublications = 1\nsize = 100 MB\n")
doubled = seconds(WHOLE, "--set=workload.w.size=200 MB") / seconds(WHOLE)
check(1.7 <= doubled <= 2.2, "twice the bytes on connections take twice the time", doubled)

# CPU seconds of whole commands on a busy machine.  Under churn, drain = auto tries these runs up to four times, and
# waits for minutes.
for name, measured in ("churn-tree", 11.2), ("churn-protocols", 3.9):
    estimate = seconds(pathlib.Path(f"{HERE}/../../bench/waits/{name}.ini").read_text(encoding="utf-8"))
    check(measured / 2 <= estimate <= 2 * measured, f"{name}: the tries under churn count", estimate)

# CPU seconds of tests/bench/survey/run.  In each, one part that grows faster than the events takes most of the time.
FLOOD = "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 20\ninterval = 200 ms\n"
LARGE = f"[overlay]\nkind = random-regular\ndegree = 8\nnodes = 10000\n{FLOOD}"
ROUTERS = "[scenario]\nreplications = 1\n[network]\nlatency = barabasi-albert(10000, 2)\n"
for name, scenario, measured in [
        ("paths between routers", ROUTERS + LARGE, 1.1),
        ("betweenness", f"{NETWORK}{LARGE}[failure f]\nkind = attack\nby = betweenness\ncount = 9\n", 3.2),
        ("the routes of Narada", NETWORK.replace("\n", "\nsettle = 60 s\n", 1) +
         f"[overlay]\nkind = narada\nnodes = 500\n{FLOOD}", 0.5)]:
    estimate = seconds(scenario)
    check(measured / 3 <= estimate <= 3 * measured, f"{name}: within a factor of three", estimate)

# Such a run needs 25 MB.  A table of all distances would have 400 MB.
megabytes = re.search(r"Memory +about (\d+) MB", text("check", write("s.ini", ROUTERS + LARGE)))
check(megabytes and int(megabytes[1]) < 75, "a sparse overlay needs few paths between routers", megabytes)

# 500 node sets need 131 MB, and 0.9 s.
write("hosts.csv", "name,site\n" + "".join(f"h{i},s{i % 500}\n" for i in range(1000)))
SETS = (f"{NETWORK}[overlay]\nkind = kary-tree\narity = 2\nnode-table = hosts.csv\n[nodes site]\n"
        f"members = each(column(site))\n{FLOOD.replace('= 20', '= 200', 1)}{CRASH}")
megabytes = re.search(r"Memory +about (\d+) MB", text("check", write("s.ini", SETS)))
check(megabytes and 131 / 2 <= int(megabytes[1]) <= 2 * 131, "node sets need memory", megabytes)
check(0.9 / 2 <= seconds(SETS) <= 2 * 0.9, "and time", seconds(SETS))

write("own.py", "import banyan\nclass Own(banyan.Protocol):\n    name = 'own'\n"
      "    def publish(self, publication): pass\n    def receive(self, sender, message): pass\n")
OWN = NETWORK + LARGE.replace("kind = flood", "kind = own")
check(re.search(r'Time +Banyan cannot know .* "own"', text("check", write("s.ini", OWN), "--plugin", "own.py")),
      "the time of a plug-in is not promised")
check(seconds(NETWORK + LARGE, "--plugin", "own.py") > 0, "unless no run uses it")

# A closed loop takes its plan from a second run without the failures.
HOSTS = (f"{NETWORK}[overlay]\nnodes = 1000\n{TREE}[workload w]\nkind = publish\npublications = 20000\n"
         "[process a]\nnode = 0\n[process b]\nnode = 1\n")
RPC = "[rpc s]\nserver = a\n[rpc-client c]\nprocesses = b\nrpc = s\n"
SOCKET = "[socket-server s]\nprocesses = a\n[socket-client c]\nprocesses = b\nserver = s\n"
for name, failure, client, runs in [("a closed loop", CRASH, RPC, 2), ("a socket client", CRASH, SOCKET, 2),
                                    ("an open loop", CRASH, RPC + "loop = open\n", 1), ("no failure", "", RPC, 1)]:
    ratio = seconds(HOSTS + failure + client) / seconds(HOSTS + failure)
    equal(round(ratio), runs, f"{name}: the number of runs")

REAL = ("[scenario]\nrun-on = sockets\nreplications = 1\nsettle = 10 s\nduration = 20 s\n[network]\nlatency = 1 ms\n"
        "[overlay]\nkind = ring\nnodes = 3\n[protocol]\nkind = flood\n")
check(30 <= seconds(REAL) <= 35, "a run on sockets takes as long as it settles and lasts", seconds(REAL))
end()
