# SPDX-License-Identifier: GPL-3.0-or-later
"""Which figures a [plot] section replaces, and details that decide whether a figure can be misread."""
from __future__ import annotations

import math
import os
import pathlib
import re
import shutil
import subprocess
import sys
from xml.etree import ElementTree

from lab import BANYAN, check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

PLOTS = pathlib.Path("out/plots")
BASE = "[scenario]\nreplications = 2\n[workload w]\nkind = publish\n"
CHAIN = BASE + "[protocol]\nkind = flood\n[overlay]\nkind = chain\nnodes = 5\n"


def draw(scenario: str, *options: str) -> list[str]:
    """Run a scenario, draw its figures, and return the names of the listed ones."""
    run(write("case.ini", scenario), *options)
    shutil.rmtree(PLOTS, ignore_errors=True)
    return re.findall(r"plots/(\S+)\.svg", text("plot", "out"))


def labels(name: str) -> list[str]:
    root = ElementTree.parse(PLOTS / f"{name}.svg")
    return ["".join(node.itertext()).strip().replace("\xa0", " ") for node in root.iterfind(".//{*}text")]


def table(name: str) -> list[list[str]]:
    lines = (PLOTS / "data" / f"{name}.tsv").read_text("utf-8").replace("\xa0", " ").splitlines()
    return [line.split("\t") for line in lines if line]


def items(name: str, kind: str) -> list[list[str]]:
    return [row[1:] for row in table(f"{name}.layout") if row[0] == kind]


def caption(name: str) -> str:
    return (PLOTS / f"{name}.caption.md").read_text("utf-8")


def written() -> set[str]:
    return {path.stem for path in PLOTS.glob("*.svg")}


# ---- [plot NAME] replaces one figure ----

CRASH = CHAIN + ("[network]\nlatency = 10 ms\n[failure f]\nkind = crash\nnodes = 2\nat = 4500 ms\n"
                 "[record]\nsequence = yes\n")
draw(CRASH)
defaults = written()
listed = draw(CRASH + "[plot summary]\ny = delivery_ratio, latency_p50_ms\n[plot spread]\nx = cdf(hops)\n"
              '[plot whole]\ny = hops_mean, latency_p99_ms\ny-label = "hops, mean per delivery"\n'
              '[plot each]\ny = hops_mean, latency_p99_ms\ny-label = "hops, mean", delay (p99, ms)\n'
              '[plot split]\ny = hops_mean, latency_p99_ms\ny-label = hops, delay\n'
              '[plot one]\ny = hops_mean\ny-label = "hops, mean"\n')
own = ["summary", "spread", "whole", "each", "split", "one"]
equal(listed, own, "the figures of the sections are listed")
check({"time", "spread", "sequence"} <= defaults and written() == defaults | {*own, "summary-2"},
      "all default figures are still written", (defaults, written()))
check("hops" in labels("spread") and "latency (ms)" not in labels("spread"), "a section replaces its namesake")

subprocess.run([BANYAN, "plot", "out", "-o", "python"], env={**os.environ, "BANYAN_TEMPORARY": "1"},
               capture_output=True, check=True)
equal({path.stem for path in pathlib.Path("python").glob("*.svg")}, {*own, "summary-2"},
      "banyan.figures() gets no further figures, so that its list can be unpacked")

for name, titles in {"whole": {"hops, mean per delivery", "latency p99, whole stream (ms)"},
                     "each": {"hops, mean", "delay (p99, ms)"},
                     "split": {"hops", "delay"}, "one": {"hops, mean"}}.items():
    check(titles <= set(labels(name)), f"y-label: {name}", labels(name))

# ---- a key of names and one of numbers ----

# From node 0, the last node is four hops away in the chain, and two in the ring.
KINDS, LATENCIES = "overlay.kind = chain, ring\n", "network.latency = 10 ms, 30 ms\n"
for sweep in KINDS + LATENCIES, LATENCIES + KINDS:
    listed = draw(CHAIN + "[sweep]\n" + sweep)
    equal([(row[0], row[1], round(float(row[2]))) for row in table("summary") if row[8] == "latency_p99_ms"],
          [("chain", "10", 40), ("chain", "30", 120), ("ring", "10", 20), ("ring", "30", 60)], "a curve for each name")
check("Only" not in caption("summary") and "latency-p99" not in listed, "no sweep point is left out")
check(re.search("all expected deliveries.*combine all 2 runs", caption("spread")),
      "the CDF says why it can differ from the table", caption("spread"))

# ---- lower bounds, colours, and the ticks of a logarithmic axis ----

# The slow uplink needs 1 s for each publication, so the run ends before most have left the source.
draw(BASE.replace("[workload", "drain = 1 s\n[workload") + "interval = 100 ms\npublications = 30\nsize = 10 kB\n"
     "[protocol]\nkind = flood\n[overlay]\nkind = chain\nnodes = 2\n[network]\nlatency = 1 ms\n"
     "[variant fast]\ncolor = #123456\n[variant slow]\ncolor = #654321\nnetwork.upload = 80 kbit/s\n"
     "[variant ring]\noverlay.kind = ring\noverlay.nodes = 3\n[sweep]\nnetwork.latency = 1 ms, 2 ms\n"
     "[plot front]\nx = bytes_per_byte\ny = latency_p99_ms\nat = 1 ms\n"
     "[plot rows]\nx = variant\ny = latency_p99_ms\nat = 1 ms\n"
     "[plot panels]\nx = variant\ny = delivery_ratio, latency_p99_ms\nat = 1 ms\n"
     "[plot curves]\ny = latency_p99_ms\ncurves = variant\n"
     "[plot wide]\nx = variant\ny = latency_p99_ms\nat = 1 ms\ny-scale = log\ny-range = 100 .. 100000\nsize = 56 mm\n")
# Delivery ratio and latency have a panel each, with its own legend.
for name, arrows in {"front": 1, "rows": 1, "curves": 2, "panels": 2 * (1 + 1), "summary": 2 * (2 + 1)}.items():
    equal((len(items(name, "arrow")), "arrow is a lower bound" in caption(name)), (arrows, True),
          f"{name}: a lower bound has an arrow")
equal([sum(label.startswith(">") for label in labels(name)) for name in ("rows", "panels")], [1, 2],
      "and its number has a >")
check("Overloaded: slow." in labels("panels"), "the figure names the overloaded variant", labels("panels"))

drawing = (PLOTS / "front.svg").read_text("utf-8").replace(" ", "")
check("color='rgb(18,52,86)'" in drawing and "color='rgb(101,67,33)'" in drawing,
      "variants keep their colours in the trade-off plot")

latency_panel = [float(number) for number in items("panels", "panel")[1][:3]]
legend, = [float(row[0]) for row in items("panels", "text") if row[6].startswith("hollow")]
check(0 <= legend - latency_panel[0] < latency_panel[2], "hollow marks are explained at the panel that has them")
equal([label for label in labels("wide") if re.fullmatch(r"\d+k?", label) and label != "1"],
      ["100", "1k", "10k", "100k"], "a narrow logarithmic axis labels each decade")

# ---- dashes ----

# gnuplot 5 begins a new dash with each path, and draws each step of a curve "with steps" as a path.
draw(CHAIN + "[network]\nlatency = uniform(10 ms, 100 ms)\n[variant a]\n[variant b]\n[plot cdf]\nx = cdf(latency)\n")
with open(PLOTS / "data/spread.gp", "a", encoding="utf-8") as script:
    script.write("print command\n")
said = subprocess.run(["gnuplot", "-c", "spread.gp", "cdf.tsv", "cdf.svg"], cwd=PLOTS / "data", text=True,
                      capture_output=True, check=True).stderr
check("with lines linestyle dash_" in said and "with steps" not in said, "a CDF in steps is one dashed line", said)

# ---- maps ----

write("links.csv", "from,to,latency\n" + "\n".join("""Berlin,Paris,12 Berlin,Warsaw,8 Berlin,Vienna,9 Paris,London,6
    Paris,Madrid,14 London,Dublin,7 Madrid,Lisbon,8 Vienna,Rome,11 Vienna,Budapest,4 Warsaw,Budapest,9 Warsaw,Riga,9
    Rome,Madrid,18 Budapest,Athens,16 Rome,Athens,14 London,Lisbon,20""".split()))
draw(BASE + "[network]\nlatency = link(latency, ms)\n[overlay]\nkind = file\npath = links.csv\n"
     "[failure f]\nkind = crash\nnodes = Paris\nat = 0 s\n"
     "[variant tree]\nprotocol.kind = tree\n[variant mesh]\nprotocol.kind = flood\n")
drawing = (PLOTS / "overlay.svg").read_text("utf-8")
discs = [[float(number) for number in found] for found in re.findall(r'cx="(.*?)" cy="(.*?)" r="(.*?)"', drawing)]
pieces = [[float(number) for number in found] for found in re.findall(r"M([\d.]+),([\d.]+)L([\d.]+),([\d.]+)", drawing)]

lines: list[list[complex]] = []     # the pieces of a bent link follow each other
for x0, y0, x1, y1 in pieces:
    start, stop = complex(x0, y0), complex(x1, y1)
    if lines and lines[-1][-1] == start and all(abs(start - complex(x, y)) > 0.2 for x, y, _ in discs):
        lines[-1].append(stop)
    else:
        lines.append([start, stop])

crossed = [(x, y) for x, y, radius in discs for line in lines
           if min(abs(line[0] - complex(x, y)), abs(line[-1] - complex(x, y))) > 2 * radius
           and any(abs(a + (b - a) * k / 50 - complex(x, y)) < radius
                   for a, b in zip(line, line[1:]) for k in range(50))
           and radius > 4]
check(len(lines) >= 30 and not crossed, "no link passes through another node", crossed)

missed = sorted({y for _, y, radius in discs if math.isclose(radius, 1.2 * 96 / 25.4, abs_tol=0.06)})
rows = sorted({y for _, y, radius in discs if radius > 8})
equal(missed[-2:], rows[1:3], "the nodes behind Paris stand at hops 2 and 3, as in the tree")
check("broken link" in labels("overlay"), "and its links to them are marked")

# ---- the repair of Plumtree ----

PLUMTREE = ("[scenario]\nties = by-number\ncost-window = run\nreplications = 1\n"
            "[network]\nlatency = uniform(10 ms, 100 ms)\n"
            "[overlay]\nkind = hyparview\nnodes = 100\n[protocol]\nkind = plumtree\n"
            "[workload w]\nkind = publish\nduration = 10 s\ninterval = 200 ms\n"
            "[failure f]\nkind = crash\nfraction = 20 %\nat = 4 s\n[record]\nsequence = yes\n")
for seed in 1, 2, 3:
    draw(PLUMTREE, f"--seed={seed}")
    arrows = [label.split(" (")[0] for label in labels("sequence")]
    grafted = [label.split()[1] for label in arrows if label.startswith("GRAFT #")]
    check(any({f"IHAVE {number}", f"GOSSIP {number}"} <= set(arrows) for number in grafted)
          and not {"SHUFFLE", "KEEPALIVE"} & set(arrows),
          f"seed {seed}: the chart shows IHAVE, GRAFT and GOSSIP", arrows)
end()
