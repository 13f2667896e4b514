# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan why` against a second computation of its rule, against stored runs, and against cases worked out by hand."""
import heapq
import os
import re
from collections import Counter, defaultdict

from lab import IDLE, NETWORK, SLOW, ask, check, end, equal, run, says, text, write

CRASH = "[failure c]\nkind = crash\nfraction = 15 %\nspare = source\n"
PAUSE = "[failure p]\nkind = pause\nfraction = 20 %\nspare = source\nat = 5.05 s\n"
CUT = "[failure l]\nkind = link-cut\nfraction = 15 %\n"


def scenario(overlay, protocol, more="", network="", workload="", settings="", nodes=120):
    return write("s.ini", f"[scenario]\nreplications = 1\n{settings}\n[network]\nlatency = uniform(10 ms, 100 ms)\n"
                 f"{network}\n[overlay]\nnodes = {nodes}\nkind = {overlay}\n[protocol]\nkind = {protocol}\n"
                 f"[workload news]\nkind = publish\npublications = 3\n{workload}\n{more}")


def shortest_paths(links, source):
    near = defaultdict(list)
    for a, b, latency in links:
        near[a].append((b, latency))
        near[b].append((a, latency))
    paths, heap = {}, [(0, [source])]
    while heap:
        time, path = heapq.heappop(heap)
        if path[-1] not in paths:
            paths[path[-1]] = path
            for other, latency in near[path[-1]]:
                heapq.heappush(heap, (time + latency, path + [other]))
    return paths


def by_the_rule(file):
    """In a tree, the first hop that was not completed is charged.  The trace tells which hops were completed."""
    rows = run(file, "--only", "default:0:0", "--trace", "trace.tsv", "--set", "record.deliveries=yes")
    down = {node for node, in rows("SELECT node FROM event WHERE kind = 'down'")}
    cut = {tuple(sorted(link)) for link in rows("SELECT node, other FROM event WHERE kind = 'cut'")}
    with open("trace.tsv", encoding="utf-8") as trace:
        lines = [line.split() for line in trace]
    arrived = {(int(f[5]), int(f[3]), int(f[2])) for f in lines if f[1] == "message"}
    causes, culprits = Counter(), Counter()
    for number, source in rows("SELECT publication, source FROM publication"):
        sender = dict(rows("SELECT node, sender FROM delivery WHERE publication = ?", number))
        for node, path in shortest_paths(rows("SELECT a, b, latency_ms FROM link"), source).items():
            if node == source or node in down or node in sender:
                continue
            a, b = next((a, b) for a, b in zip(path, path[1:]) if (number, a, b) not in arrived or b in down)
            link = tuple(sorted((a, b)))
            cause, culprit = (("node_down", b) if (number, a, b) in arrived else ("link_cut", link) if link in cut
                              else ("never_sent", None) if sender.get(a) == b else ("loss", link))
            causes[cause] += 1
            culprits[cause, culprit] += culprit is not None
    return dict(causes), dict(+culprits)


def at_the_edge(file):
    """In a flood with one disturbance, the first drop at the nearest node on the shortest path is charged."""
    rows = run(file, "--only", "default:0:0", "--trace", "trace.tsv", "--trace-drops", "--set", "record.deliveries=yes")
    down = {node for node, in rows("SELECT node FROM event WHERE kind = 'down'")}
    drops, causes, culprits = {}, Counter(), Counter()
    with open("trace.tsv", encoding="utf-8") as trace:
        for f in (line.split() for line in trace if "\tdrop\t" in line):
            to, sender = int(f[2]), int(f[3])
            drops.setdefault((int(f[5]), to), (f[8], to if to in down else tuple(sorted((to, sender)))))
    for number, source in rows("SELECT publication, source FROM publication"):
        reached = {node for node, in rows("SELECT node FROM delivery WHERE publication = ?", number)} | {source}
        for node, path in shortest_paths(rows("SELECT a, b, latency_ms FROM link"), source).items():
            if node not in down and node not in reached:
                blame = next(drops[number, v] for v in reversed(path) if (number, v) in drops)
                causes[blame[0]] += 1
                culprits[blame] += 1
    return dict(causes), dict(culprits)


MESH = "random-regular\ndegree = 3"
CASES = ("crashes", CRASH, ""), ("cuts", CUT, ""), ("loss", "", "loss = 20 %"), ("all", CRASH + CUT, "loss = 10 %")
for overlay, protocol in ("kary-tree\narity = 3", "tree"), ("random-tree", "tree"), (MESH, "flood"):
    for name, more, network in CASES if protocol == "tree" else CASES[:3]:
        for seed in range(1, 11 if SLOW else 2):
            harder = more.replace("15", "35") if protocol == "flood" else more
            file = scenario(overlay, protocol, harder, network, settings=f"seed = {seed}")
            wanted, got = (by_the_rule if protocol == "tree" else at_the_edge)(file), ask("why", file)
            culprits = {(c["cause"], c.get("node", tuple(c.get("link", ())))): c["missed"] for c in got["culprits"]}
            check(wanted[0] and (got["causes"], culprits) == wanted, f"{overlay.split()[0]} with {name}, seed {seed}",
                  f"{got['causes']} {culprits}\n{wanted}")


def adds_up(file, what):
    stored = run(file)("SELECT denominator - numerator, denominator FROM metric WHERE name = 'delivery_ratio'")[0]
    got = ask("why", file, "--node", 7)
    equal((sum(got["causes"].values()), got["missed"], got["expected"]), (stored[0], *stored),
          f"{what}: the causes add up")
    charged = sum(d["missed"] - d["late"] for d in got["disturbances"])
    own = sum(got["causes"].get(cause, 0) for cause in ("never_sent", "too_late", "run_ended", "not_delivered"))
    if charged + own != got["missed"] and not {"no_route", "carrier"} & set(got["causes"]):
        check(False, f"{what}: each other miss has a disturbance", got)
    for times in filter(None, (got["late"], got["story"] if "parts" in got["story"] else None)):
        parts = times["parts"].values()
        if min(parts) < 0 or abs(sum(parts) - times["latency_ms"]) > 1e-6:
            check(False, f"{what}: the parts add up to the latency", times)
    return got


CHURN = "[failure churn]\nkind = churn\nsession = exponential(20 s)\ndowntime = exponential(2 s)\nspare = source\n"
NEEDS = {"scribe": "pastry", "splitstream": "pastry", "lookup": "chord", "bucket-broadcast": "kademlia", "nice": "nice",
         "reverse-path": "narada", "memberlist": "complete"}
for protocol in re.findall(r"^  ([a-z][a-z0-9-]*)", text("list", "protocols"), re.M):
    overlay = NEEDS.get(protocol, "random-regular\ndegree = 4")
    adds_up(scenario(overlay, protocol, CRASH + "at = 5.1 s\n" + CHURN, "loss = 15 %", "start = 5 s\nsize = 500 B",
                     "deadline = 1 s\ndrain = 2 s", nodes=40), protocol)
    adds_up(scenario(overlay, protocol, PAUSE + "[group g]\nmembers = 50 %\n", "loss = 15 %",
                     "start = 5 s\nsize = 500 B\ngroup = g\npackets = 4\nneeded = 3", "drain = 2 s", nodes=20),
            f"{protocol} with a group, a code and a pause")
adds_up(scenario("hyparview", "plumtree", CRASH + "at = 5.05 s\n", workload="start = 5 s"), "a live overlay")
adds_up(scenario(MESH, "flood", CRASH + "[group g]\nmembers = 50 %\n", "loss = 30 %", "group = g"), "a group")
adds_up(scenario(MESH, "flood", CRASH.replace("spare = source", ""), "loss = 30 %", "source = random-up"),
        "random sources")
adds_up(scenario(MESH, "flood", CRASH, "loss = 30 %", "packets = 4\nneeded = 3"), "a code")
adds_up(scenario(MESH, "flood", CRASH, "loss = 30 %", settings="warmup = auto"), "a detected warm-up")
adds_up(scenario(MESH, "flood\nover = connection", CRASH + CUT, "loss = 3 %\nupload = 1 Mbit/s"), "connections")
for cause, more, network, protocol in (
        ("partition", "[failure p]\nkind = partition\ngroups = 2\n", "", "tree"),
        ("withheld", "[failure m]\nkind = mute\nfraction = 20 %\nspare = source\n", "", "tree"),
        ("queue_full", "", "upload = 1 Mbit/s\nqueue = 1 kB", "tree"),
        ("carrier", CUT, "", "tree\nover = rpc\nover-deadline = 1 s")):
    got = adds_up(scenario("kary-tree\narity = 4", protocol, more, network, "size = 1 kB"), cause)
    equal(list(got["causes"]), [cause], f"{cause} is the only cause")


# A chain 0 - 1 - ... - 9 with 100 ms per hop: node n is reached after n * 100 ms.
def chain(settings="", more="", network="", protocol="flood"):
    return write("chain.ini", f"[scenario]\nreplications = 1\n{settings}\n[network]\nlatency = 100 ms\n{network}\n"
                 f"[overlay]\nkind = chain\nnodes = 10\n[protocol]\nkind = {protocol}\n"
                 f"[workload news]\nkind = publish\npublications = 1\nstart = 0 s\nsize = 1000 B\n{more}")


SEVENTH = "[failure c]\nkind = crash\nnodes = 7\n"
equal(ask("why", chain("duration = 350 ms"))["causes"], {"run_ended": 6}, "the run ends after three hops")
equal(ask("why", chain("duration = 350 ms", SEVENTH))["causes"], {"run_ended": 3, "node_down": 2},
      "the end of the run is not blamed for what a crash would stop anyway")
equal(ask("why", chain("deadline = 350 ms", SEVENTH))["causes"], {"too_late": 5}, "a crash beyond the deadline")
equal(ask("why", chain("deadline = 850 ms", SEVENTH))["causes"], {"node_down": 2}, "and one within it")
equal(ask("why", chain(protocol="flood\nhop-limit = 4"))["causes"], {"limit": 5}, "a limit of hops")
story = ask("why", chain(network="upload = 80 kbit/s\nprocessing = 7 ms\nheader = 0 B"), "--node", 3)["story"]
equal([story[key] for key in ("path", "latency_ms", "waiting_ms", "queueing_ms", "sending_ms", "travelling_ms")],
      [[0, 1, 2, 3], 621, 0, 21, 300, 300], "the time of a path is divided: 3 * (7 + 100 + 100) ms")
for words in ("would have come along 0 → 1 → 2 → 3 → 4 → 5 → 6 → 7 → 8, but node 7 was down (since 0 s).",
              "7 not sent: node 7 was down"):
    says(0, words, "the story of a miss", "why", chain(more=SEVENTH), "--node", 8)
says(0, "node 7 was down at the time of publication 0", "a node that was down", "why", "chain.ini", "--node", 7)
for failed, node in (0, 1), (1, 3):
    restart = write("restart.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 5 ms\n[overlay]\n"
                    "kind = kary-tree\narity = 2\nnodes = 7\n[protocol]\nkind = tree\nrepair = root\nnew-root = no\n"
                    "[workload news]\nkind = publish\ninterval = 100 ms\nduration = 5 s\n[failure power]\n"
                    f"kind = crash\nnodes = {failed}\nat = 1.05 s\nrecover-after = 1040 ms\n")
    says(0, f"node {failed} had restarted at 2.09 s", "a running node is not said to be down", "why", restart,
         "--node", node, "--publication", 21)
says(0, "node 1 was down (since 1.05 s)", "but it was before its restart", "why", restart, "--node", 3,
     "--publication", 20)
got = ask("why", chain())
equal((got["missed"], got["expected"]), (0, 9), "nothing is missed")

write("towns.csv", "source,target\nOslo,Riga\nRiga,Kiel\nKiel,Visby\n")
towns = write("towns.ini", "[scenario]\nreplications = 10\n" + NETWORK +
              "[overlay]\nkind = file\npath = towns.csv\n[protocol]\nkind = flood\n[workload news]\n"
              "kind = publish\nsource = Oslo\npublications = 10\n[failure c]\nkind = crash\nnodes = Riga\n"
              "[variant whole]\nfailure.c.at = 1 h\n[variant broken]\n")
says(0, "Oslo → Riga → Kiel → Visby, but node Riga was down", "names of nodes", "why", towns, "--node", "Visby")
says(0, "banyan why out", "run points to why", "run", towns, "-o", "out", "--fresh")
text("report", "out")
with open("out/report.html", encoding="utf-8") as page:
    check("node Riga was down (since 0" in page.read(), "the report page has the reason")
equal(ask("why", "out")["variant"], "broken", "of stored results, it takes the variant that misses most")
equal(ask("why", "out", "--only", "whole:0:3")["missed"], 0, "--only chooses another run")
write("towns.csv", "source,target\nOslo,Riga\nRiga,Kiel\nKiel,Oslo\n")
says(2, "towns.csv", "a changed input file is refused", "why", "out")
os.remove("towns.csv")
says(2, "cannot be run here", "a missing input file is refused", "why", "out")
says(2, "--node: '10' is out of range", "an unknown node", "why", chain(), "--node", 10)
says(2, "no such publication", "an unknown publication", "why", chain(), "--publication", 1)
says(2, "has no publications", "a scenario without publications", "why",
     write("idle.ini", IDLE))

file = scenario(MESH, "flood", CRASH + CUT, "loss = 10 %")
rows = run(file, "--only", "default:0:0", "--trace", "drops.tsv", "--trace-drops")
stored = {name[8:]: n for name, n in rows("SELECT name, value FROM metric WHERE name LIKE 'dropped%' AND value > 0")}
run(file, "--only", "default:0:0", "--trace", "plain.tsv")
with open("drops.tsv", encoding="utf-8") as long, open("plain.tsv", encoding="utf-8") as plain:
    header, *lines = long.readlines()
    equal(header.split()[:2], ["time_ns", "event"], "--trace-drops writes a header")
    equal(dict(Counter(line.split()[8] for line in lines if "\tdrop\t" in line)), stored, "and a line for each drop")
    equal([line for line in lines if "\tdrop\t" not in line], plain.readlines(), "and changes no other line")
says(2, "--trace-drops: there is no trace", "--trace-drops needs a trace", "run", file, "--trace-drops")
end()
