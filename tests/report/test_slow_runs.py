# SPDX-License-Identifier: GPL-3.0-or-later
"""What few runs prove if a failure delays random nodes, or if a rare outage makes a protocol recover."""
import json
from pathlib import Path

from lab import ask, banyan, check, end, write

SCENARIO = """\
[scenario]
replications = 10
{scenario}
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
    "scenario": "",
    "overlay": "kind = kary-tree\narity = 2",
    "protocol": "tree",
    "failure": "kind = slow\ncount = 2\nfactor = 5",
    "goal": "metric = latency_mean_ms\nop = le\nvalue = 120",
}
MESH = {"overlay": "kind = random-regular\ndegree = 4", "protocol": "flood"}
OF_SET = "kind = slow\nnodes = nodes(weak)\nfactor = 5\n[nodes weak]\nmembers = "


def is_proven(*options, **changes):
    """The verdict in JSON.  If the goal is met, the sentences must agree."""
    write("slow.ini", SCENARIO.format(**{**USUAL, **changes}))
    result = json.loads(banyan("run", "slow.ini", "--fresh", "-j", 1, "--format", "json", *options).stdout)
    goal = result["expectations"][0]
    for command in "run", "compare":
        done = banyan(command, "slow.ini", *options)
        has_doubt = "not proven" in " ".join((done.stdout + done.stderr).split())
        if not done.returncode and has_doubt == goal["proven"]:
            check(False, f"{command} agrees with JSON for {changes}", done.stdout + done.stderr)
    return goal["proven"]


def limit(metric, value, op="le"):
    return f"metric = {metric}\nop = {op}\nvalue = {value}"


check(not is_proven(), "slow nodes of a tree leave a limit on the latency open")
high = ask("run", "slow.ini")["variants"][0]["metrics"]["latency_mean_ms"]["ci95"][1]
check(high < 120, "although its interval is below the limit", high)
banyan("report", "slow.ini", "-o", "page.html")
check("Not proven" in " ".join(Path("page.html").read_text().split()), "the report has the same doubt")

check(not is_proven(failure=OF_SET + "random(2)"), "so does a node set with random members")
check(not is_proven(overlay=MESH["overlay"]), "and a tree that is taken from a mesh")

# A copy takes at most three hops of 250 ms, between two slow nodes.
check(is_proven(goal=limit("latency_mean_ms", 1500)), "a limit of twice the slowest delivery is proven")
check(is_proven("--replications", 50), "enough runs prove the limit")
check(is_proven(**MESH), "a flood overtakes slow nodes")
check(is_proven(failure="kind = slow\nnodes = 1, 7\nfactor = 5"), "named nodes are slow in every run")
check(is_proven(failure=OF_SET + "1, 7"), "so is a set of named nodes")
check(is_proven(failure="kind = slow\ncount = 0\nfactor = 5", goal=limit("latency_mean_ms", 30)), "no node is slow")
ANY_SHARE = "\n[expect share]\n" + limit("delivery_ratio", "1 %", "ge")
check(is_proven(failure="kind = crash\ncount = 1", goal=limit("latency_mean_ms", 30) + ANY_SHARE),
      "a crash delays nothing")
check(is_proven(goal=limit("latency_mean_ms", 1, "ge")), "a slow run cannot miss a lower limit")
check(is_proven(goal=limit("messages", 15)), "nor a goal on the cost")

# One of 7 racks has 9 nodes.  A paused node waits 2 s, so the mean is above 2000 * (5 + 9) / 6 / 14 = 333 ms.
write("racks.csv", "name,rack\n" + "".join(f"h{node},{min(node, 6)}\n" for node in range(15)))
RACKS = {"overlay": MESH["overlay"] + "\nnode-table = racks.csv", "protocol": "flood",
         "failure": "kind = pause\ndomains = column(rack)\ncount = 1\nspare = source\nuntil = 2 s"}
check(not any(is_proven("--seed", seed, "--replications", 4, goal=limit("latency_mean_ms", 250), **RACKS)
              for seed in (1, 2, 3, 4)), "no path of a mesh overtakes a paused rack")

# No run has a crash, so every delivery takes at most 30 ms.
RARE = {"failure": "kind = crash\nprobability = 0.1 %", "goal": limit("latency_p50_ms", 100)}
RECOVERS = "tree\nrepair = grandparent\nrecover = yes"
check(not is_proven(protocol=RECOVERS, **RARE), "a rare outage can make a recovering tree slow")
check(is_proven(**RARE), "but not a plain tree")

# With this seed, only leaves crash.
RARE = {"failure": "kind = crash\nprobability = 2 %", "goal": limit("latency_p99_ms", 50)}
check(not is_proven("--seed", 2, protocol=RECOVERS, **RARE), "crashed leaves do not show the cost of an outage")

# The tree recovers every copy within seconds.  Without a late one, the share in time is the same in all runs.
for what, failure, loss in (("losses", "kind = crash\ncount = 0", "1 %"),
                            ("crashes", "kind = crash\ncount = 6\nat = 1 s", "0 %")):
    options = "--set=workload.news.publications=30", f"--set=network.loss={loss}", "--set=scenario.worst-window=30 s"
    check(is_proven(*options, protocol=RECOVERS, failure=failure, goal=limit("latency_p99_ms", "1 h")),
          f"runs that have recovered from many {what} prove a limit that no delivery comes near")

# 1,400 independent deliveries prove 99.7 %, but ten runs that can each lose one of 14 receivers only 97.4 %.
ALL = {"goal": limit("delivery_ratio", "99.5 %", "ge")}
MANY = "--set=workload.news.publications=10"
check(is_proven(MANY, **ALL), "a failure that only delays loses no delivery")
check(is_proven(MANY, **ALL, **RACKS), "nor does a pause that ends")
check(not is_proven(MANY, **ALL, scenario="deadline = 500 ms", failure="kind = slow\ncount = 1\ndelay = 300 ms"),
      "but it may with a deadline")
check(not is_proven(MANY, **ALL, scenario="duration = 20 s"), "or if the end of the run is fixed")

# The slowest copy takes at least 300 ms, and at most three hops of 310 ms.
DELAYED = {"failure": "kind = slow\ncount = 1\ndelay = 300 ms", **ALL}
check(not is_proven(MANY, **DELAYED, scenario="drain = 500 ms"), "or if a fixed drain is near")
check(is_proven(MANY, **DELAYED, scenario="drain = 2 s"), "but not if it is far")
end()
