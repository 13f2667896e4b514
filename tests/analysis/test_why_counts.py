# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan why` counts no node and no time twice, and does not take chance for a cause."""
from pathlib import Path

from by_hand import scenario
from lab import HERE, NETWORK, ask, check, end, equal, run, text, write

PLUGIN = "--plugin", f"{HERE}/cases/delays.py"


def chain(nodes, protocol, publications, more=""):
    runs = "" if "[scenario]" in more else "[scenario]\nreplications = 10\n"
    return write("s.ini", f"{runs}{NETWORK}[overlay]\nkind = chain\nnodes = {nodes}\n[protocol]\nkind = {protocol}\n"
                 f"[workload w]\nkind = publish\nstart = 1 s\ninterval = 1 s\npublications = {publications}\n{more}")


def alternating_culprits():
    """Node 1 cuts off three nodes from the first and third publication, and node 2 two nodes from the others."""
    crashes = "".join(f"[failure f{i}]\nkind = crash\nnodes = {node}\nat = {i}.9 s\nrecover-after = 500 ms\n"
                      for i, node in enumerate([1, 2, 1, 2]))
    culprits = ask("why", chain(5, "flood", 4, crashes))["culprits"]
    equal([(c["node"], c["missed"], c["nodes_hit"]) for c in culprits], [(1, 6, 3), (2, 4, 2)],
          "a node counts once for each culprit")


def cut_that_the_tree_has_noticed():
    """Node 1 and its two children lose the ten publications from 5 s on, because node 1 asks only the root."""
    for links in "0-1", "nodes(top)-nodes(left)":
        file = write("s.ini", "[scenario]\nreplications = 10\n"
                     f"{NETWORK}[overlay]\nkind = kary-tree\narity = 2\nnodes = 5\n[protocol]\nkind = tree\n"
                     "repair = root\nheartbeat = 100 ms\nretry = 100 ms\n[nodes top]\nmembers = 0..0\n"
                     "[nodes left]\nmembers = 1..1\n[workload w]\nkind = publish\ninterval = 1 s\npublications = 15\n"
                     f"[failure f]\nkind = link-cut\nlinks = {links}\nat = 4.5 s\n")
        answer = ask("why", file)
        equal([(c["cause"], c["missed"]) for c in answer["culprits"]], [("link_cut", 30)],
              f"{links}: the link is the cause, also when no copy is sent over it")
        check("no working path" not in text("why", file), "node 2 could still reach node 1")

    write("s.ini", Path("s.ini").read_text(encoding="utf-8").replace(links, "0-1, 0-3, 0-4, 1-2, 2-3, 2-4"))
    check("no working path" in text("why", "s.ini"), "unless all such links are cut")


def last_instant_of_a_cut():
    """The cut drops the publication of 3 s, and that of 4 s in its last nanosecond."""
    for source, links in (0, "0->1"), (1, "1->0"):
        file = scenario(f"[overlay] nodes = 2; [workload w] source = {source}; "
                        f"[failure f] kind = link-cut; links = {links}; at = 2.5 s; until = 4000000001 ns")
        equal([(c["link"], c["missed"]) for c in ask("why", file, "-j", 1)["culprits"]], [([0, 1], 2)],
              f"{links}: a cut is the culprit until it ends")


def pause_before_delivery():
    """The copy arrives at 1.05 s.  Its timer expires during the pause, so it is delivered at 4 s."""
    file = chain(2, "buffered", 1, "[failure p]\nkind = pause\nnodes = 1\nat = 1.5 s\nuntil = 4 s\n")
    answer = ask("why", file, "--node", 1, *PLUGIN)
    for field in "late", "story":
        equal({part: ms for part, ms in answer[field]["parts"].items() if ms},
              {"travelling": 50, "protocol": 450, "pause": 2500}, f"{field}: a pause is not protocol time")


def queue_at_the_end():
    """Each copy needs 2 s on an uplink, so the trial without the crash delivers most of them after the end."""
    file = chain(3, "flood", 3, "size = 250 kB\n[failure c]\nkind = crash\nnodes = 1\nat = 0 s\n"
                 "[scenario]\nreplications = 10\ndrain = 1 s\ndeadline = 1 min\n")
    answer = ask("why", file, "--set", "network.upload=1 Mbit/s")
    equal((answer["missed"], answer["undisturbed"]), (3, 0), "a trial empties its upload queues after the end")


def partition_at_the_end():
    """The run ends at 4 s.  Without its crash, node 1 would pass on the three copies after 5 s."""
    for verb, period, missed in ("ends", "at = 0 s\nuntil = 4.5 s", 3), ("begins", "at = 4.5 s", 0):
        file = chain(3, "flood", 3, "size = 250 kB\n[failure c]\nkind = crash\nnodes = 1\nat = 0 s\n"
                     f"[failure p]\nkind = partition\nnodes = 2\n{period}\n"
                     "[scenario]\nreplications = 10\ndrain = 1 s\ndeadline = 1 min\n")
        found = ask("why", file, "--set", "network.upload=1 Mbit/s")["disturbances"]
        equal([one["without"] for one in found if one["name"] == "failure.c"], [missed],
              f"no partition {verb} after the end of a trial")


def lost_copy_at_the_end():
    """The copy for node 1 leaves at 5 s, into a partition.  Without its crash, node 2 turns to the source meanwhile."""
    file = chain(3, "tree\nrepair = grandparent\nrecover = yes\ntimeout = 5 s", 1,
                 "size = 500 kB\n[failure p]\nkind = partition\nnodes = 1\nat = 0.5 s\n"
                 "[failure c]\nkind = crash\nnodes = 2\nat = 1.5 s\n[scenario]\nreplications = 10\ndrain = 1 s\n")
    found = ask("why", file, "--set", "network.upload=1 Mbit/s")["disturbances"]
    equal([one["without"] for one in found if one["name"] == "failure.c"], [1],
          "a trial goes on while a copy that will be lost is in its uplink")


def bad_luck():
    """Almost any other salt cures an unlucky run, but no salt is better on average."""
    file = chain(2, "lottery\nsalt = 1", 1, "[scenario]\nreplications = 200\n")
    rows = run(file, "-j", 1, *PLUGIN)
    (unlucky,), = rows("SELECT min(replication) FROM outcome WHERE metric = 'latency_max_ms' AND value > 1000")

    late = ask("why", file, "--only", f"default:0:{unlucky}", *PLUGIN)["late"]
    equal((late["latency_ms"], late["causes"], [suspect["name"] for suspect in late.get("rejected", [])]),
          (1050, [], ["protocol.salt"]), "a parameter that helps with only one seed is rejected")


alternating_culprits()
cut_that_the_tree_has_noticed()
last_instant_of_a_cut()
pause_before_delivery()
queue_at_the_end()
partition_at_the_end()
lost_copy_at_the_end()
bad_luck()

# The last of eight nodes is seven hops away in a chain, and four in a ring.
run(scenario("[overlay] nodes = 8; [variant ring] overlay.kind = ring; [variant chain]"), "-j", 1)
equal(ask("why", "out", "-j", 1)["variant"], "chain", "if nothing is missed, the slower variant is explained")
end()
