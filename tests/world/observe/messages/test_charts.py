#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sequence charts of protocols."""
import pathlib
import shutil
import sys
from xml.etree import ElementTree

from lab import HERE, check, end, equal, run, says, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()


def read(path):
    return pathlib.Path(path).read_text(encoding="utf-8")


def labels(name):
    root = ElementTree.parse(f"out/plots/{name}.svg")
    return ["".join(node.itertext()).strip() for node in root.iterfind(".//{*}text")]


def lifelines(name):
    return [int(label[5:]) for label in labels(name) if label.startswith("node ") and label[5:].isdigit()]


def draw(scenario, *settings):
    rows = run(write("case.ini", scenario), *[f"--set={setting}" for setting in settings])
    text("plot", "out")
    return rows


REPAIR = read(f"{HERE}/repair.ini")
ONE_CHART = REPAIR[:REPAIR.index("[plot window]")]

draw(REPAIR + "[plot chosen]\nx = sequence\nnodes = 3, 0, 6\n", "record.messages=yes")
for name in "default", "window":
    equal((lifelines(name), labels(name).count("attach"), labels(name).count("accept")), ([0, 1, 3, 4], 2, 2),
          f"{name}: both orphans attach to their grandparent")
equal((lifelines("chosen"), labels("chosen").count("attach"), labels("chosen").count("node 1 down")),
      ([3, 0, 6], 1, 1), "`nodes` gives the lifelines and their order, and the crash stays visible")
equal(["only the first of each" in read(f"out/plots/{name}.caption.md") for name in ("default", "window")],
      [True, False], "the caption says if repeats are omitted")
equal([label for label in labels("default") if "#0" in label], ["publication #0 (+4)"] * 3,
      "five publications cross three links before the crash")
text("report", "out")
page = read("out/report.html")
check("Messages by kind" in page and "only the first of each" in page, "the report page has the table and the chart")

# The complete part of the recording ends before the repair, 3.5 heartbeats after the crash.
rows = draw(ONE_CHART.replace("duration = 12 s", "drain = auto"), "overlay.nodes=1000", "overlay.arity=4",
            "workload.news.interval=50 ms", "workload.news.publications=1600", "failure.relay.nodes=7",
            "failure.relay.at=60 s", "protocol.heartbeat=3 s")
(count, first, late), = rows("SELECT count(*), min(sent_s), sum(sent_s > 67) FROM packet")
check(100000 < count <= 200000 and 0 <= first < 1 and late < 1000, "a long run has limited rows", (count, first, late))
check(len(lifelines("default")) == 4 and {"host down", "attach", "accept"} <= set(labels("default")) and
      7 in lifelines("default"), "with 1,000 nodes, the chart still shows the repair", labels("default"))
check("reached its limit" in read("out/plots/default.caption.md"), "and the caption names the limit")

rows = run(write("case.ini", ONE_CHART), "--set=scenario.settle=20 s", "--set=record.messages=yes")
equal(rows("SELECT count(*), min(sent_s), max(sent_s) <= 12, sum(kind = 'attach' AND sent_s BETWEEN 7 AND 8.1) "
           "FROM packet"), rows("SELECT sum(messages), 0, 1, 2 FROM traffic"), "settling is left out")

draw(ONE_CHART, "failure.relay.kind=pause", "failure.relay.until=5 s")
check("failure relay begins" in labels("default"), "a pause is marked", labels("default"))

write("cities.csv", "source,target\nOslo,Bern\nBern,Rome\n")
draw("[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = file\npath = cities.csv\n"
     "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\n[record]\nsequence = yes\n"
     "[plot named]\nx = sequence\nnodes = Rome, Bern\n")
equal([label for label in labels("named") if label.isalpha()], ["Rome", "Bern", "publication"], "nodes have names")

for nodes, problem in (("0", "2 to 8 nodes"), ("0,1,2,3,4,5,6,7,8", "2 to 8 nodes"), ("0, 7", "unknown node '7'"),
                       ("0, 0", "listed twice")):
    says(2, problem, f"nodes = {nodes} is refused", "check", write("bad.ini", f"{ONE_CHART}nodes = {nodes}\n"))
run(write("bad.ini", ONE_CHART + "nodes = 3, 6\n"))
says(2, "no recorded message between the chart's nodes", "an empty chart is explained", "plot", "out")

says(2, "sequence = yes in [record]", "a chart without a recording is refused", "check",
     write("bad.ini", ONE_CHART.replace("sequence = yes", "")))
run(write("bad.ini", ONE_CHART + "from = 1 h\n"))
says(2, "change 'nodes', 'from' or 'until'", "a chart after the end of the run is explained", "plot", "out")
end()
