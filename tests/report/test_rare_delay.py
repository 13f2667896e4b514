# SPDX-License-Identifier: GPL-3.0-or-later
"""A note says if a goal on a time rests on few runs, in which a failure delays random nodes of a tree."""
import json

from lab import banyan, check, end, write

SCENARIO = """\
[scenario]
defaults = 3
replications = 10
[network]
latency = 10 ms
[overlay]
nodes = 15
{overlay}
[protocol]
kind = {protocol}
[workload news]
kind = publish
publications = 1
[failure f]
{failure}
[expect goal]
{goal}
"""
USUAL = {
    "overlay": "kind = kary-tree\narity = 2",
    "protocol": "tree",
    "failure": "kind = slow\ncount = 2\nfactor = 5",
    "goal": "metric = latency_p99_ms\nop = le\nvalue = 10000",
}


def run(*options, **changes):
    """Returns the notes, and whether the goal is proven."""
    write("slow.ini", SCENARIO.format(**{**USUAL, **changes}))
    done = banyan("run", "slow.ini", "--fresh", "--format", "json", *options)
    return " ".join(done.stderr.split()), json.loads(done.stdout)["expectations"][0]["proven"]


notes, is_proven = run()
check(is_proven and "[expect goal] has too few runs" in notes and "use 50 replications" in notes, "a tree", notes)

OF_SET = "kind = slow\nnodes = nodes(weak)\nfactor = 5\n[nodes weak]\nmembers = "
notes, is_proven = run(failure=OF_SET + "random(2)")
check(is_proven and "[expect goal] has too few runs" in notes, "a node set with random members", notes)

notes, is_proven = run(overlay="kind = random-regular\ndegree = 4")
check(is_proven and "[expect goal] has too few runs" in notes, "a tree that is taken from a mesh", notes)

write("swept.ini", SCENARIO.format(**USUAL) + "[sweep]\noverlay.arity = 2, 3\n")
for source in "swept.ini", "results/swept":
    notes = banyan("compare", source).stderr
    check(notes.count("[expect goal] has too few runs") == 1, f"compare {source}", notes)

WITHOUT_NOTE = {
    "enough runs": run("--replications", "50"),
    "a flood overtakes slow nodes": run(overlay="kind = random-regular\ndegree = 4", protocol="flood"),
    "named nodes": run(failure="kind = slow\nnodes = 1, 3\nfactor = 5"),
    "a set of named nodes": run(failure=OF_SET + "1, 3"),
    "no slow node": run(failure="kind = slow\ncount = 0\nfactor = 5"),
    "a crash delays nothing": run(failure="kind = crash\ncount = 1"),
    "a lower limit": run(goal="metric = latency_p99_ms\nop = ge\nvalue = 1"),
    "a goal on the cost": run(goal="metric = messages\nop = le\nvalue = 100"),
}
for what, (notes, is_proven) in WITHOUT_NOTE.items():
    check(is_proven and "has too few runs" not in notes, what, notes)

notes, is_proven = run(goal="metric = latency_p99_ms\nop = le\nvalue = 1")
check(not is_proven and "has too few runs" not in notes, "a missed goal", notes)
end()
