#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs are kept after an edit of a [metric], and of a plug-in that their row does not use."""
import shutil

from lab import banyan, check, end, equal, query, write

STUDY = """[scenario]
replications = 2
[network]
latency = 20 ms
[overlay]
kind = random-regular
degree = 4
nodes = 30
[workload news]
kind = publish
[nodes half]
members = 50 %
[variant flood]
protocol.kind = flood
[variant gossip]
protocol.kind = gossip
"""
COST = "[metric cost]\nof = bytes\nper = deliveries\n"
TWICE = "[metric twice]\nof = cost\nper = messages\n"
RATE = "[metric rate]\nof = cost\nper = second\n"


def metrics(directory):
    return query(directory)("SELECT run, name, value, numerator, denominator FROM metric "
                            "WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 2")


def update(text, reused, what, *options):
    """The updated results must be those of new runs."""
    words = "run", write("study.ini", text), "--format", "none", "-j", 1, *options
    said = banyan(*words).stderr
    check(said.startswith(f"note: {reused} runs reused") and "added" not in said, what, said)

    shutil.rmtree("new", ignore_errors=True)
    banyan(*words, "-o", "new")
    equal(metrics("results/study"), metrics("new"), "the results equal those of new runs")
    shutil.rmtree("results/study/earlier")


banyan("run", write("study.ini", STUDY), "-j", 1)
update(STUDY + COST + TWICE, "4 of 4", "a new [metric] needs no run")
check(any(row[1] == "twice[nodes.half]" for row in metrics("results/study")), "it has a value, also for a set")
update(STUDY + COST.replace("bytes", "duplicates") + TWICE, "4 of 4", "nor does a change of one that another uses")
update(STUDY + COST, "4 of 4", "nor its removal")
update(STUDY + "metric.cost.of = messages\n" + COST, "2 of 4", "a variant with its own definition is run again")
update(STUDY + COST + RATE, "0 of 4", "so is a rate, because the time is not stored")
update(STUDY + COST.replace("bytes", "duplicates") + RATE, "0 of 4", "also after a change of its dividend")
update(STUDY + COST + "[plot p]\nx = time\ny = cost\n", "0 of 4", "a time series needs runs")
update(STUDY + COST.replace("bytes", "messages") + "[plot p]\nx = time\ny = cost\n", "0 of 4", "also after a change")

# ---- plug-ins
PLUGIN = '''import banyan
from {0}_fanout import FANOUT
class {1}(banyan.Protocol):
    """Push to a few neighbors."""
    def publish(self, p):
        for neighbor in self.neighbors[:FANOUT]:
            self.send(neighbor, p)
    def receive(self, sender, p):
        if self.deliver(p):
            self.publish(p)
'''
for name in "mine", "yours":
    write(f"{name}.py", PLUGIN.format(name, name.title()))
    write(f"{name}_fanout.py", "FANOUT = 2\n")
    STUDY += f"[variant {name}]\nprotocol.kind = {name}\n"

PLUGINS = "--plugin", "mine.py", "--plugin", "yours.py"
if "built without Python" in banyan("run", write("study.ini", STUDY), "--fresh", "-j", 1, *PLUGINS).stderr:
    check(True, "plug-ins # SKIP libpython3-dev is not installed")
else:
    write("mine.py", PLUGIN.format("mine", "Mine").replace(":FANOUT", ":FANOUT + 1"))
    update(STUDY, "6 of 8", "an edit of a plug-in repeats only its runs", *PLUGINS)
    write("yours_fanout.py", "FANOUT = 3 # more\n")
    update(STUDY, "6 of 8", "so does an edit of a file that it imports", *PLUGINS)
end()
