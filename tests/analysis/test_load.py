# SPDX-License-Identifier: GPL-3.0-or-later
"""The notes of `banyan run` about load, on scenarios whose load has a closed form."""
from lab import HERE, ask, check, end, equal, run, text, write


def case(name, runs=1, *words):
    return run(f"{HERE}/cases/{name}.ini", "--set", f"scenario.replications={runs}", *words)


def values(rows, metric):
    return [value for value, in rows("SELECT value FROM metric WHERE name = ? ORDER BY run", metric)]


def notes(rows, part):
    return len(rows("SELECT 1 FROM remark WHERE topic LIKE 'note: %' AND instr(text, ?)", part))


for name in "overload-link", "full-link":
    rows = case(name)
    equal((values(rows, "overloaded_nodes"), notes(rows, "[link 0-1]")), ([1], 1), f"{name}: the link is named")

rows = case("overload-idle-connections", 20)
equal((values(rows, "overloaded_nodes"), notes(rows, "connections carry")), ([0] * 20, 0), "idle connections")

rows = case("overload-collapse")
check(min(values(rows, "overloaded_nodes")) > 0, "a collapse is an overload")

# The root of a binary tree needs 160 % of its uplink.  It feeds its two children at half of it, so they need 100 %.
rows = run(write("relays.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 1 ms\nupload = 100 kbit/s\n"
                 "[overlay]\nkind = kary-tree\narity = 2\nnodes = 7\n[protocol]\nkind = tree\n"
                 "[workload w]\nkind = publish\ninterval = 100 ms\npublications = 200\n"))
equal(notes(rows, "3 nodes are near or above their limit"), 1, "the count includes nodes that are just full")

UNCHECKED = "the stream is too short"
rows = case("overload-short")
equal((notes(rows, UNCHECKED), notes(rows, "needs 32 Mbit/s"), values(rows, "overloaded_nodes")), (1, 1, []),
      "a short stream gets a note, but no verdict")
for key, wanted in ("network.upload=1 Gbit/s", 1), ("network.upload=unlimited", 0), ("workload.s.publications=1", 0):
    equal(notes(case("overload-short", 1, "--set", key), UNCHECKED), wanted, f"the note with {key}")

equal(notes(case("overload-sweep", 2), UNCHECKED), 4, "both variants are too short at one sweep point")
table = text("compare", "out", "--metric", "upload_use_max")
check("+160" in table and "to 160" not in table, "a difference of utilizations is not limited to 100 points", table)

rows = case("pull-timeout")
check(values(rows, "delivery_ratio")[0] > 0.99 or notes(rows, "longer timeout"),
      "an overload does not hide the timeout that causes it")


def stream(upload, overlay, protocol, workload="rate = 1 Mbit/s"):
    return write("s.ini", f"[scenario]\nreplications = 3\n[network]\nlatency = uniform(10 ms, 50 ms)\n"
                 f"upload = {upload} kbit/s\n[overlay]\nnodes = 10\nkind = {overlay}\n[protocol]\nkind = {protocol}\n"
                 f"[workload s]\nkind = publish\nsize = 10 kB\nduration = 5 s\n{workload}\n"
                 "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 50 %\n")


def gets_worse(file):
    """The oracle of overload: a stream four times as long is much slower, or delivers less."""
    latency, ratio = [], []
    for seconds in 40, 160:
        found = run(file, "--replications=1", f"--set=workload.s.duration={seconds}s")
        latency += values(found, "latency_mean_ms")
        ratio += values(found, "delivery_ratio")
    return latency[1] > 1.5 * latency[0] or ratio[1] < ratio[0] - 0.03


def is_marked(file, *words):
    return "! Overloaded" in text("run", file, "--fresh", *words)


def verdicts(file):
    """Whether run, tune and choose find an overload."""
    with open(file, encoding="utf-8") as original:
        scenario = original.read() + "[variant mine]\n"
    tuned = ask("tune", write("t.ini", scenario + "[variant ample]\nnetwork.upload = 1 Gbit/s\n"), "--fresh")
    chosen = ask("choose", write("c.ini", scenario + "[variant ample]\nnetwork.upload = 1 Gbit/s\n"), "--fresh")
    rows = [row for row in tuned["settings"] + chosen["families"] if "mine" in (row.get("variant"), row.get("family"))]
    return [is_marked(file)] + [row["verdict"] == "overloaded" for row in rows]


MESH = "random-regular\ndegree = 6"
for what, grows, setting in (("a queue that flow control keeps steady", False, (2000, MESH, "mesh-pull")),
                             ("a slight overload behind a long latency", True, (980, "chain", "tree"))):
    file = stream(*setting)
    check(min(values(run(file), "upload_use_max")) > 1.015, f"{what}: the utilization is above 100 %")
    equal([gets_worse(file), *verdicts(file)], [grows] * 4, f"{what}: all commands agree with a long run")

file = stream(930, "chain", "tree", "interval = exponential(80 ms)")
check(gets_worse(file) and is_marked(file, "--replications=40"), "random intervals do not hide an overload")

file = stream(700, MESH, "mesh-pull")
check(gets_worse(file) and is_marked(file), "flow control does not hide an overload")

# 25 publications of 10 kB every 2 s are 1 Mbit/s.
for upload in 1100, 950:
    file = stream(upload, "chain", "tree", "interval = 10 ms\nburst = 25\nburst-every = 2 s")
    grows = gets_worse(file)
    for length in "4s", "6s", "8s", "8.1s", "14s":
        key = f"--set=workload.s.duration={length}"
        equal((round(values(run(file, key), "upload_use_max")[0], 6), is_marked(file, key)),
              (round(1000 / upload, 6), grows), f"bursts for {length} over {upload} kbit/s count in whole periods")

file = stream(500, "chain", "tree", "interval = 100 ms\nburst = 25\nburst-every = 5 s")
equal((values(run(file), "upload_use_max")[0], is_marked(file)), (0.8, gets_worse(file)), "so does a single burst")
end()
