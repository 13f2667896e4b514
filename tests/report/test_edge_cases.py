# SPDX-License-Identifier: GPL-3.0-or-later
"""Screens and reports stay true for extreme values and unusual spellings."""
import csv
import math
import os
import re
import subprocess
from pathlib import Path

from lab import check, end

TREE = "kind = kary-tree; arity = 2; nodes = 15"
CRASH = "[failure f]; kind = crash; "


def banyan(*words):
    done = subprocess.run([os.environ["BANYAN"], *words], capture_output=True, text=True, check=False)
    return " ".join((done.stdout + done.stderr).split())


def run(more, *options, overlay=TREE, network="latency = 10 ms", runs=4, top=""):
    """Floods the overlay.  `more` continues the workload, with "; " for a line break."""
    text = (f"[scenario]; replications = {runs}; [network]; {network}; [overlay]; {overlay}; [protocol]; kind = flood; "
            f"[workload w]; kind = publish; {more}; ")
    Path("s.ini").write_text(top + text.replace("; ", "\n"))
    return banyan("run", "s.ini", "-o", "r", "--fresh", "-j", "1", *options)


def report():
    banyan("report", "r", "-o", "r.md")
    return Path("r.md").read_text()


def shows(text, pattern, behaviour):
    check(bool(re.search(pattern, text)), behaviour, text)


SCREEN = run(CRASH + "count = 2; spare = source; at = 3.5 s", overlay="kind = complete; nodes = 5")
NOTES = banyan("run", "s.ini", "-o", "r", "--format", "none")
check("100.0" in SCREEN and "replications" not in NOTES, "crashes cannot divide a complete graph", SCREEN + NOTES)
shows(run(CRASH + "count = 2; spare = source; at = 3.5 s", "--format", "none"), "replications", "unlike a tree")

# Poisson's upper limit for no success in 4 runs of 14 deliveries.
run("publications = 1", network="latency = 10 ms; loss = 99.9 %")
RATIO = next(row for row in csv.DictReader(Path("r/summary.csv").read_text().splitlines())
             if row["metric"] == "delivery_ratio")
check(math.isclose(float(RATIO["ci_high"]), -math.log(0.025) / 56), "no delivery does not prove 0 %", str(RATIO))

shows(run("", network="latency = euclidean(70ms)"), " 70 ms", "a latency model has its arguments")

run(CRASH + "fraction = 100 %")
shows(banyan("plot", "r"), "no run has a delivery ratio.* No receiver was up", "plot explains a missing delivery ratio")

shows(run("publications = 1", "--set", "scenario.duration=5ms"), r">0\.0", "a pending first delivery gives a bound")
shows(run(CRASH + "nodes = 14; at = 3 s; recover-after = 2 s", "--set", "scenario.duration=9015ms"), r">91\.3",
      "126 of 138 deliveries, with 12 pending, are a bound")

shows(run(CRASH + "at = 3 s; [variant a]; failure.f.fraction = 40 %; [variant b]; failure.f.count = 1"),
      "a 40 % .* b 1 node ", "the share of one variant does not stand for all")

shows(run("[record]; messages = yes; [sweep]; scenario.deadline = 1 ms, 1 s", "--set", "protocol.over=connection"),
      "(segment overhead 11,200 .*){2}", "140 segments have 80 B each, even if all are late")

shows(run("[sweep]; network.loss = 0, 1e-9", runs=1), r" (1e-0?7|0\.0000001) % ", "a tiny swept share is not 0")

shows(run("group = g; [group g]; members = 1.0"), r"to group g.* 1\.0 ", "the share 1.0 is no count")

shows(run("[nodes s]; members = 3; [sweep]; nodes.s.members = 2, 50 %; [record]; messages = yes"),
      "nodes in s: 2 .*nodes in s: 50 %", "a count among shares stays a count")

run("[variant a]; [variant b]; network.latency = 1 ms; network.upload = 10 Mbit/s; "
    "[sweep]; overlay.arity = 2, 4; workload.w.size = 100 B, 10 kB", runs=2)
shows(banyan("compare", "r", "--all"), r"children: 4\b[^.]* size = 100 B and 10 kB",
      "a crossover names its row")

# One of about 26,000 deliveries is missed.
SCREEN = run("publications = 2000; interval = 100 ms; " + CRASH + "nodes = 14; at = 5.01 s; "
             "[expect e]; metric = delivery_ratio; op = ge; value = 99.999 %", "--metric", "delivery_ratio", runs=1)
shows(SCREEN, r"─ 99\.996 ", "a miss is not rounded away")

shows(report(), r"\| 99\.93 \| ≥ 99\.999 \|", "the report does not round a goal")
shows(run("[expect e]; metric = hops_mean; op = eq; value = 2.42857"), r"is 2\.428571, expected 2\.42857 ",
      "34 hops in 14 deliveries differ visibly from the goal")

shows(run("[workload x]; kind = publish; [sweep]; workload.w.size = 1 kB, 2 kB; workload.x.size = 3 kB, 4 kB; "
          "[expect e]; metric = delivery_ratio; op = eq; value = 0", runs=1),
      r"workload\.w\.size = 1 kB, workload\.x\.size = 3 kB", "keys of one name keep their sections")

run("", top="  ; Does it work?\n  ", runs=1)
shows(report(), r"(?m)^(# )?Does it work\?$", "the question ends before an indented section")

end()
