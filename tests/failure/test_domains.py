# SPDX-License-Identifier: GPL-3.0-or-later
"""The key `domains` of crash, pause and churn, and place() in the key `nodes`."""
import collections
import itertools
import math

from by_hand import scenario
from lab import check, end, equal, near, says, write
from racks import MESH, NODES, RACK, SITE, TABLE, TREE, listed, reached, rows_of, same, tells, where

CRASH = "[failure f] kind = crash; "
RACKS = "domains = column(rack); "
BLOCK = [v * 5 // NODES + (v in (2, 4, 7, 9)) for v in range(NODES)]    # 0-1, 2-3, 4-6, 7-8 and 9-11


def victims(rows, kind="down"):
    """Returns the nodes that fail, for each run."""
    found = {run: set() for run, in rows("SELECT id FROM run")}
    for run, node in rows("SELECT run, node FROM event WHERE kind = ?", kind):
        found[run].add(node)
    return found


def draws(column, count, candidates):
    """Returns all sets of nodes that a draw can hit."""
    values = sorted({column[v] for v in candidates})
    return {frozenset(where(column, *some)) & frozenset(candidates) for some in itertools.combinations(values, count)}


def enumerated(what, overlay, keys, column, count, candidates=range(1, NODES)):
    runs = 150
    rows = rows_of(f"{overlay}seed = 5; [scenario] replications = {runs}; [workload w] publications = 1; start = 1 s; "
                   f"{CRASH}{keys}; count = {count}")
    links = rows("SELECT DISTINCT a, b FROM link")
    ratio_of = {down: (len(reached(links, down)) - 1) / (NODES - 1 - len(down))
                for down in draws(column, count, candidates)}
    hit = victims(rows)
    seen = collections.Counter(map(frozenset, hit.values()))
    equal(set(seen), set(ratio_of), f"{what}: the runs have all draws, and no others")

    share = 1 / len(ratio_of)
    check(all(abs(times - runs * share) < 4 * math.sqrt(runs * share) for times in seen.values()),
          f"{what}: they are equally likely", str(seen))
    ratios = rows("SELECT run, value FROM metric WHERE name = 'delivery_ratio'")
    check(len(ratios) == runs
          and all(math.isclose(ratio, ratio_of.get(frozenset(hit[run]), -1)) for run, ratio in ratios),
          f"{what}: each delivery ratio is that of a search in the graph")


enumerated("a rack of a tree", TREE, RACKS, RACK, 1)
enumerated("two racks of a mesh", MESH, RACKS, RACK, 2)
enumerated("a site of a mesh", MESH, "domains = sites", SITE, 1)
enumerated("two of five blocks", TREE, "domains = 5", BLOCK, 2)
enumerated("racks within `nodes`", TREE, RACKS + "nodes = 1..4", RACK, 1, range(1, 5))

# ---- the draw ----

rows = rows_of(TREE + "[scenario] replications = 10; [variant a] protocol.kind = tree; [variant b] overlay.arity = 3; "
               f"[sweep] failure.f.count = 0, 1, 2, 6; {CRASH}{RACKS}")
hit = victims(rows)
by_key = {(variant, point, replication): hit[run]
          for run, variant, point, replication in rows("SELECT id, variant, point, replication FROM run")}
points = sorted({point for _, point, _ in by_key})
check(all(by_key["a", point, r] == by_key["b", point, r] for point in points for r in range(10)),
      "all variants get the same draw")
check(all(by_key["a", small, r] < by_key["a", large, r] for small, large in zip(points, points[1:]) for r in range(10)),
      "a larger count selects a superset")
equal(by_key["a", points[-1], 0], set(range(1, NODES)), "all racks: only the source is spared")

rows = rows_of(TREE + f"[scenario] replications = 100; {CRASH}{RACKS}probability = 50 %; spare = none; "
               "at = uniform(1 s, 2 s); recover-after = uniform(1 s, 2 s)")
times = collections.defaultdict(list)
for run, kind, node, time in rows("SELECT run, kind, node, time_s FROM event"):
    times[run, kind, RACK[node]].append(time)
check(all(len(list_) == 2 and list_[0] == list_[1] for list_ in times.values()), "a drawn time holds for a whole rack")
check(len({list_[0] for list_ in times.values()}) == len(times), "each rack draws its own times")
near(len(times) / 2 / 600, 0.5, "`probability` draws racks", absolute=0.07)

equal({len({RACK[v] for v in down}) for down in victims(
    rows_of(TREE + f"[scenario] replications = 10; {CRASH}{RACKS}fraction = 50 %")).values()}, {3},
      "`fraction` draws racks")

write("gaps.csv", "name,rack\na,x\nb,\nc,\nd,y\ne,y\n")
equal(set(map(frozenset, victims(rows_of("[overlay] node-table = gaps.csv; nodes = 5; [scenario] replications = 30; "
                                         f"{CRASH}{RACKS}count = 1")).values())),
      {frozenset({1}), frozenset({2}), frozenset({3, 4})},
      "a node without a value is a domain, and that of the source alone is never drawn")

# ---- the same as without the key ----

BASE = MESH + "[network] latency = uniform(10 ms, 90 ms); loss = 2 %; "
for name, keys, event in (("crash", "at = 2 s; recover-after = 3 s", "down"),
                          ("pause", "at = 2 s; until = 5 s", "pause")):
    failure = f"{BASE}[failure f] kind = {name}; {keys}; "
    drawn = failure + RACKS + "count = 2; spare = source"
    nodes = sorted(victims(rows_of(drawn), event)[1])
    check(frozenset(nodes) in draws(RACK, 2, range(1, NODES)), f"{name}: whole racks are hit")
    same(f"{name}: drawn racks equal their nodes listed", drawn, failure + "nodes = " + listed(nodes))

CHURN = "[failure f] kind = churn; session = exponential(3 s); downtime = exponential(1 s); "
for keys in (CRASH + "fraction = 30 %; at = uniform(0 s, 5 s)", CRASH + "probability = 30 %",
             "[failure f] kind = pause; count = 3; until = 4 s", CHURN + "graceful = 0"):
    text = f"{BASE}[scenario] replications = 5; {keys}"
    same(f"one node per domain changes nothing: {keys}", text, f"{text}; domains = {NODES}")

for place, nodes in (("place(west)", where(SITE, "west")), ("place(west, n*)", where(SITE, "west", "north"))):
    same(f"nodes = {place}", f"{BASE}{CRASH}nodes = {place}", f"{BASE}{CRASH}nodes = {listed(nodes)}")
same("a draw among the nodes of a numbered site", f"[overlay] nodes = 12; [network] sites = 3; {CRASH}count = 2; "
     "nodes = place(1)", f"[overlay] nodes = 12; [network] sites = 3; {CRASH}count = 2; nodes = 4..7")

rows = rows_of(f"{BASE}{CRASH}count = 2; domains = Off")
equal(rows("SELECT value FROM metric WHERE name = 'failure_f_crashed_asked'")[0], (2,), "domains = Off counts nodes")

# ---- churn ----

rows = rows_of(TREE + f"[scenario] replications = 20; duration = 200 s; {CHURN}{RACKS}spare = none")
near(rows("SELECT avg(value) FROM metric WHERE name = 'failure_f_down_share'")[0][0], 1 / 4,
     "churn: nodes are down for downtime / (session + downtime)", absolute=0.015)
history = collections.defaultdict(list)
for run, node, kind, time in rows("SELECT run, node, kind, time_s FROM event ORDER BY time_s"):
    history[run, node].append((kind, time))
check(all((history[run, a] == history[run, b]) == (RACK[a] == RACK[b])
          for run in range(1, 21) for a in range(NODES) for b in range(a)), "churn: only the nodes of a rack agree")

write("outages.csv", "node,outage_start,outage_end\n0,2,6\n1,4,8\n")
TRACE = f"{TREE}[failure f] kind = churn; trace = outages.csv; nodes = 1..11; domains = sites; "
equal({node for node, in rows_of(TRACE + "mapping = in-order")("SELECT node FROM event")},
      set(where(SITE, "east", "west")) - {0}, "churn: a site follows a machine of the trace")

# ---- bad input ----

tells(2, f"{TABLE}{CRASH}count = 1; domains = column(rak)", "domains", "'rak'", "'rack'")
tells(2, f"{TABLE}{CRASH}count = 1; domains = rack", "domains", "column(rack)")
tells(2, f"{CRASH}count = 1; {RACKS}", "domains", "needs a node table")
tells(2, f"{CRASH}count = 1; domains = sites", "domains", "has no sites")
tells(2, f"{CRASH}count = 1; domains = 0", "domains", "a number of blocks")
tells(2, f"{CRASH}count = 1; domains = 4", "domains", "use 1 to 3")
tells(2, f"{TABLE}{CRASH}weight = 10 %; {RACKS}", "domains", "conflicts with 'weight'")
tells(2, TRACE + "mapping = by-name", "mapping", "conflicts with 'mapping'")
tells(0, f"{TABLE}{CRASH}{RACKS}count = 7", "count", "only 6 racks")
tells(0, f"{TABLE}{CRASH}{RACKS}nodes = place(west); count = 3", "count", "only 2 racks")
write("islands.edges", "0 1\n1 2\n2 3\n" + "".join(f"{v} {v + 1}\n" for v in range(4, 40000, 2)))
tells(0, f"[overlay] kind = file; path = islands.edges; disconnected = largest; numbers = position; "
      f"{CRASH}domains = 2; nodes = 2..39999; count = 2", "count", "only 1 block")
tells(0, f"{TABLE}{CRASH}{RACKS}nodes = 1, 2", "domains", "no effect")
tells(2, f"{TABLE}{CRASH}nodes = place(wets)", "nodes", "'wets'", "'west'")
tells(2, f"{TABLE}{CRASH}nodes = west", "nodes", "write place(west)")
tells(2, f"[nodes edge] members = 1..2; {CRASH}nodes = edge", "nodes", "write nodes(edge)")
tells(2, f"{TABLE}{CRASH}nodes = h-99", "nodes", "unknown node 'h-99'")

for racks, note in (("r1 R1 r2", "r1 and R1 differ only in capitals"), ("r1  r2", "such a node is a separate domain"),
                    ("r1 #N/A #N/A", "'#N/A' is read as the name of a domain")):
    write("typed.csv", "name,rack\n" + "".join(f"h{v},{rack}\n" for v, rack in enumerate(racks.split(" "))))
    says(0, note, f"the racks {racks} get a note", "check", "--strict",
         scenario(f"[overlay] node-table = typed.csv; {CRASH}{RACKS}count = 1"))
end()
