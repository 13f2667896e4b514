# SPDX-License-Identifier: GPL-3.0-or-later
"""A tree behaves, and is described, alike with and without `repair`, `recover` and `prune`."""
from lab import banyan, check, end, equal, run, says, write

HEAD = "[scenario]\nreplications = 1\n[network]\nlatency = 100 ms\n"
BINARY = "kind = kary-tree\narity = 2\nnodes = 7"
CHAIN = "kind = chain\nnodes = 3"
LEAVES = "[failure c]\nkind = churn\nnodes = 1\nbegin = up\nsession = 5.5 s\ndowntime = 1 h\ngraceful = 100 %"


def tree(overlay, keys, rest="", workload="group = g", group="members = all"):
    return write("s.ini", f"{HEAD}[overlay]\n{overlay}\n[protocol]\nkind = tree\n{keys}\n"
                 + (f"[group g]\n{group}\n" if group else "") + f"[workload w]\nkind = publish\n{workload}\n{rest}\n")


def metrics(file):
    return dict(run(file, "-j", 1, "--set=network.crashed-nodes=reset")("SELECT name, value FROM metric"))


def screen(*words):
    done = banyan(*words)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def test_mesh_without_a_source():
    """It has no tree, so no node has a neighbor to send to."""
    for keys in "repair = neighbor", "repair = grandparent", "repair = none":
        file = tree("kind = ring\nnodes = 6", f"prune = yes\n{keys}", workload="group = g\npublications = 0")
        equal(metrics(file)["messages"], 0, f"prune without publications, {keys}")


def test_broken_connections_count_without_repair():
    """The parent and both children of node 1 notice its crash after one latency."""
    for keys in "", "prune = yes", "recover = yes":
        found = metrics(tree(BINARY, f"over = connection\n{keys}", "[failure a]\nkind = crash\nnodes = 1\nat = 4.5 s"))
        equal((found["detections"], found["detected_share"]), (3, 1), f"detections with '{keys}'")


def test_no_suspicions_without_repair():
    """Without repair, no node suspects or replaces another."""
    names = "detected_share", "detections", "false_suspicions", "false_victims", "repairs"
    crash = "[failure a]\nkind = crash\nnodes = 1\nat = 4.5 s"
    for transport, wanted in ("", ["missing"] * 5), ("over = connection", [1, 3, 0, 0, "missing"]):
        for keys in "prune = yes", "recover = yes":
            found = metrics(tree(BINARY, f"{transport}\n{keys}", crash))
            equal([found.get(name, "missing") for name in names], wanted, f"the fields with '{keys}' and '{transport}'")


def test_graceful_without_farewell():
    status, shown = screen("check", tree(CHAIN, "repair = grandparent", LEAVES), "--strict")
    check(status == 0 and "no farewell" in shown and "over = connection" in shown, "a note with repair", shown)

    _, shown = screen("check", tree(CHAIN, "repair = grandparent\nover = connection", LEAVES))
    check("no farewell" not in shown, "no note if connections close", shown)


def test_graceful_without_detection():
    """Only repair detects failures."""
    for keys in "", "recover = yes", "prune = yes":
        graceful = metrics(tree(CHAIN, keys, LEAVES))
        status, shown = screen("check", "s.ini", "--strict")
        check(status != 0 and "graceful" in shown and "no farewell" not in shown, f"a warning with '{keys}'", shown)

        crash = metrics(tree(CHAIN, keys, LEAVES.replace("100 %", "0 %")))
        differing = [name for name in crash if crash[name] != graceful[name] and name not in ("wall_s", "events_per_s")]
        equal(differing, [], f"and no effect with '{keys}'")


def test_copies_on_their_way_to_a_crashed_root():
    file = tree(CHAIN, "via-root = yes", "[failure a]\nkind = crash\nnodes = 0", workload="source = 2", group="")
    status, shown = screen("run", file, "-j", 1, "-o", "out", "--fresh")
    check(status == 0 and "deliver()" not in shown, "a built-in protocol is not told to call deliver()", shown)


def test_spanning_on_a_complete_overlay():
    says(0, "a complete overlay always gives a star", "the warning gives the reason", "check",
         tree("kind = complete\nnodes = 5", "spanning = latency"))


def test_tiny_retry():
    changing = "members = all\nsession = 2 s\ndowntime = 2 s"
    says(2, "[protocol] retry: a period below 1 us", "grafts that repeat every nanosecond are refused", "check",
         tree(BINARY, "prune = yes\nretry = 1 ns", group=changing))
    equal(metrics(tree(BINARY, "prune = yes\nretry = 1 ns"))["grafts"], 0, "given grafts are not repeated")


for name, test in list(globals().items()):
    if name.startswith("test_"):
        test()
end()
