# SPDX-License-Identifier: GPL-3.0-or-later
"""`stagger` and `graceful` of a crash."""
from by_hand import metrics, scenario
from lab import check, end, run, says

MESH = "[network] latency = uniform(10 ms, 100 ms); [overlay] kind = random-regular; degree = 3; nodes = 12; "
ROLLING = "[failure f] kind = crash; at = 1 s; stagger = 2 s; "


def results(text):
    return run(scenario(MESH + text + "; [record] deliveries = yes"), "-j1")


def downs(text, kind="down"):
    return results(text)("SELECT node, time_s FROM event WHERE kind = ? ORDER BY time_s, node", kind)


def order(text):
    return [node for node, _ in downs(text)]


check(downs(ROLLING + "nodes = 7, 2..3, 7, 5") == [(7, 1), (2, 3), (3, 5), (5, 7)], "the written order holds")
check(downs(ROLLING + "nodes = 9, 1, 10, 5; domains = 3") == [(9, 1), (10, 1), (1, 3), (5, 5)], "also for domains")

LONG = "; [workload w] publications = 30"
for keys in "count = 8", "probability = 70 %", "nodes = random(8)", "nodes = nodes(s); [nodes s] members = 8":
    found = downs(ROLLING + keys + LONG)
    nodes = [node for node, _ in found]
    check([time for _, time in found] == list(range(1, 2 * len(found), 2)) and nodes != sorted(nodes),
          f"drawn nodes crash in a random order: {keys}", found)
    check(sorted(nodes) == order(f"{ROLLING}stagger = 0 s; {keys}{LONG}"), "and are the same as without stagger")
check(order(ROLLING + "count = 8" + LONG)[:3] == order(ROLLING + "count = 3" + LONG), "more begin with the same")

for protocol in ("kind = flood", "kind = tree; repair = grandparent; recover = yes",
                 "kind = plumtree; over = connection"):
    common = f"[workload w] publications = 50; interval = 200 ms; [protocol] {protocol}; "
    single = "".join(f"[failure f{node}] kind = crash; nodes = {node}; at = {at} s; recover-after = 3 s; "
                     for node, at in ((7, 1), (2, 3), (5, 5)))
    one, several = (sorted(results(common + failures)("SELECT * FROM delivery"))
                    for failures in (ROLLING + "nodes = 7, 2, 5; recover-after = 3 s", single))
    check(one and one == several, f"it delivers the same as one section for each node: {protocol}")


def unwritten(text):
    """Returns the file without the length of its stream."""
    name = scenario(text)
    with open(name, encoding="utf-8") as file:
        lines = [line for line in file if not line.startswith("publications")]
    with open(name, "w", encoding="utf-8") as file:
        file.writelines(lines)
    return name


# The last of n turns begins at 1 s + (n - 1) * 2 s, and ends 5 s later.  The stream lasts 10 s longer.
for keys, turns in (("nodes = 1..9", 9), ("count = 4", 4), ("nodes = 1..10; fraction = 50 %", 5),
                    ("nodes = 4..11; domains = 3", 2), ("nodes = nodes(s); [nodes s] members = 6", 6),
                    ("nodes = members(g); [group g] members = 1..7", 7),
                    ("nodes = nodes(brokers); [protocol] kind = broker; brokers = 3", 3)):
    rows = run(unwritten(f"{MESH}{ROLLING}recover-after = 5 s; {keys}"), "-j1")
    (restart,), = rows("SELECT max(time_s) FROM event WHERE kind = 'up'")
    (due,), = rows("SELECT denominator FROM metric WHERE name = 'delivery_ratio_all'")
    check(restart == 2 * turns + 4 and due == 11 * (restart + 10), f"the stream outlasts it: {keys}", (restart, due))

CONNECTED = "[protocol] over = connection; [failure f] kind = crash; at = 1 s; count = 10; "
check(len(downs(CONNECTED + "graceful = 100 %", "leave")) == 10, "all nodes leave gracefully")
left, crashed = (downs(CONNECTED + "graceful = 50 %", kind) for kind in ("leave", "down"))
check(left and crashed and sorted(left + crashed) == downs(CONNECTED), "or some of the same nodes")

# Node 2 learns of the departure of its parent after one latency, and of a crash only after the timeout.
REPAIR = ("[protocol] kind = tree; repair = grandparent; over = connection; [network] crashed-nodes = silent; "
          "[failure f] kind = crash; nodes = 1; at = 2.5 s; ")
check(metrics(REPAIR)["delivery_ratio"] < metrics(REPAIR + "graceful = 100 %")["delivery_ratio"] == 1,
      "a graceful departure is repaired at once")

for status, keys, part in ((0, "nodes = 1", "stagger: has no effect"),
                           (0, "count = 2; graceful = 100 %", "graceful: has no effect"),
                           (2, "count = 2; stagger = 3", "stagger: unit missing")):
    says(status, part, keys, "check", scenario(ROLLING + keys))
says(0, 'the nodes of "s" (6 nodes) crash in turn from 1 s, one every 2 s, and stay down ', "the set-up names a set",
     "run", scenario(MESH + ROLLING + "nodes = nodes(s); [nodes s] members = 1..6" + LONG), "-o", "named", "-j1")
says(0, "stagger", "explain knows another word", "explain", "rolling")
end()
