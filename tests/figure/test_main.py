# SPDX-License-Identifier: GPL-3.0-or-later
"""Which figure is the main one, how `plot` lists it, and where the metrics of `answer` stand.

In a chain of five nodes with 10 ms per link, a flood takes 1 to 4 hops, and 2.5 on average."""
import itertools
import os
import pty
import re
import shutil
import subprocess
import sys
from pathlib import Path

from document_reader import markdown_tables
from drawn import caption, data, points, texts
from lab import BANYAN, banyan, check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

CHAIN = """[network]
latency = 10 ms
[overlay]
kind = chain
nodes = 5
[protocol]
kind = flood
[workload news]
kind = publish
publications = 20
interval = 1 s
"""
CRASH = "[failure f]\nkind = crash\nnodes = 2\nat = 9500 ms\n"
SLOW_NODE = "[failure f]\nkind = slow\nnodes = 2\ndelay = 300 ms\nat = 9500 ms\n"
LOSSY = """[variant lossy]
overlay.kind = star
overlay.nodes = 60
network.loss = 10 %
workload.news.interval = 200 ms
workload.news.publications = 100
"""
NO_STRIPS = "[metric late_share]\nof = bytes\nper = bytes\n"  # it takes the name of their series
RING = "[variant chain]\n[variant ring]\noverlay.kind = ring\n"


def study(sections, answer="", replications=1):
    settings = f"[scenario]\nreplications = {replications}\n"
    settings += f"answer = {answer}\n" if answer else ""
    run(write("s.ini", settings + CHAIN + sections), "-j", 1)


def on_terminal():
    """The lines in which `plot` names figures."""
    reader, terminal = pty.openpty()
    subprocess.run([BANYAN, "plot", "out"], stdout=terminal, stderr=subprocess.DEVNULL, check=True)
    screen = os.read(reader, 1 << 16).decode()
    os.close(terminal)
    os.close(reader)
    return [line for line in screen.splitlines() if ".svg" in line]


def files(lines):
    return re.findall(r"([\w-]+)\.svg", " ".join(lines))


def panels():
    return list(dict.fromkeys(row["metric"] for row in data("summary")))


def tables():
    return markdown_tables(text("run", "s.ini", "-o", "out", "--format", "md"))


study(CRASH + RING)
lines = on_terminal()
equal(files(lines)[0], "interruption", "a crash in mid-stream is shown over time")
check("receivers" in lines[0], "the list says what the main figure shows", lines[0])
equal(sorted(files(lines)), sorted(path.stem for path in Path("out/plots").glob("*.svg")), "it names each figure once")
check(len(lines) == len(files(lines)) and all(len(line.split()) > 1 for line in lines), "and what the others show",
      "\n".join(lines))
equal(files([text("plot", "out")])[0], "summary", "a pipe keeps its order")

for sections, answer, main, what in [
        (SLOW_NODE, "", "latency-over-time", "only the latency changes"),
        (SLOW_NODE + LOSSY, "", "latency-over-time", "the delivery ratio only varies by chance"),
        (SLOW_NODE + LOSSY + CRASH.replace("failure f", "failure g"), "", "time", "noise could hide a crash"),
        (SLOW_NODE.replace("nodes = 2", "nodes = 4") + "[variant a]\nscenario.deadline = 200 ms\n" + LOSSY,
         "", "time", "a delay makes a variant miss its deadline"),
        (CRASH.replace("nodes = 2", "nodes = 4").replace("crash", "mute"), "", "summary", "a failure changes nothing"),
        (CRASH.replace("9500 ms", "0 s"), "", "summary", "the failure precedes the stream"),
        (CRASH + "[sweep]\nnetwork.latency = 10 ms, 20 ms\n", "", "summary", "a key is swept"),
        (CRASH, "delivery_ratio_stayed, hops_mean", "time", "answer begins with a delivery ratio")]:
    study(sections, answer)
    equal(files(on_terminal())[0], "summary" if main == "summary" else "interruption", f"the main figure if {what}")
    if main != "summary":
        study(sections + NO_STRIPS, answer)
        equal(files(on_terminal())[0], main, "and without the series of the interruption")

SOURCE = CRASH.replace("nodes = 2", "nodes = 0")
for recovery, expected in ("", [100, 0, 0]), ("recover-after = 4 s\n", [100, 0, 100]):
    study(SOURCE + recovery)
    equal(files(on_terminal())[0], "interruption", "a crash of the source is shown over time")
    stairs = list(itertools.pairwise(points("time")))
    equal([y for x in (5.1, 11.1, 17.1) for (start, y), (stop, _) in stairs if start < x < stop], expected,
          "the curve is at 0 while the source is down")
    check("do not count" not in caption("time"), "and its caption does not deny this", caption("time"))
    check("time" in files([text("plot", "out")]), "a pipe lists this curve too")

study(SOURCE.replace("9500 ms", "uniform(5 s, 15 s)") + "recover-after = 2 s\n", replications=3)
equal(files(on_terminal())[0], "interruption", "also if the source crashes at random times")

QUEUE = """[scenario]
replications = 1
duration = 20 s
[network]
latency = 2 ms
[overlay]
nodes = 2
[process shop]
node = 0
[process clerk]
node = 1
[queue orders]
node = 0
[producer selling]
processes = shop
to = orders
count = 100
arrivals = 100 ms
[failure f]
kind = crash
nodes = 0
at = 5 s
recover-after = 2 s
[consumer office]
processes = clerk
from = orders
"""
for start, main in ("0 s", "completed-over-time"), ("15 s", "summary"):
    run(write("s.ini", QUEUE + f"start = {start}\n"), "-j", 1)
    equal(files(on_terminal())[0], main, f"the main figure if a consumer starts at {start}, and its queue fails at 5 s")

study(CRASH + "[plot mine]\ny = hops_mean\n")
equal(files(on_terminal())[:2], ["mine", "interruption"], "the main figure follows the user's")
text("report", "out", "--format", "md")
check("plots/interruption.svg" in Path("out/report.md").read_text(encoding="utf-8"),
      "a report has the main figure also beside a [plot] section")

study(CRASH + "[plot dip]\nx = time\ntitle = My dip\n")
equal(files(on_terminal())[0], "dip", "the user's figure of the same curves stands in for the default one")

study(CRASH + "[plot damage]\nx = time\ny = interruption_ms\n")
equal(files(on_terminal())[0], "damage", "so do the user's strips")

study(CRASH + "[plot interruption]\ny = interruption_ms\n")
equal(files(on_terminal())[:2], ["interruption", "time"], "another figure of the user keeps the name of the strips")

study(CRASH + RING, "hops_mean")
equal(files(on_terminal())[0], "summary", "answer asks for another metric")
equal(panels(), ["hops_mean", "delivery_ratio_worst"], "which gets the first panel")

study(RING, "load_gini, load_max")
text("plot", "out")
equal(panels()[:3], ["load_gini", "load_max", "delivery_ratio"], "each metric of answer gets a panel, in its order")

# In a star, only the hub sends.  In a ring, all nodes send about the same.
study("[variant star]\noverlay.kind = star\n[variant ring]\noverlay.kind = ring\noverlay.nodes = 100\n", "load_gini")
text("plot", "out")
check("inequality of load (Gini)" in texts("summary"), "the Gini coefficient has a linear axis", str(texts("summary")))

study(RING, "hops_mean, latency_p99_ms")
first, second = tables()[:2]
equal([float(row[3]) for row in first.rows], [2.5, 1.5], "the table of answer comes first")
equal([float(row[1]) for row in second.rows], [100, 100], "and the usual table follows")
compared = text("compare", "out", "--details").lower()
check(compared.index("hops") < compared.index("percentile"), "compare begins with it too", compared)

study(RING, "latency_p99_ms")
text("plot", "out")
equal(panels(), ["latency_p99_ms", "delivery_ratio"], "a metric that has a panel moves, and the cost goes")

study(RING + "[plot summary]\ntitle = Mine\n", "hops_mean")
text("plot", "out")
equal(panels(), ["delivery_ratio", "latency_p99_ms", "bytes_per_byte"], "[plot summary] keeps its panels")

SIZES = "[sweep]\noverlay.nodes = 3, 4, 5\n"
study(SIZES)
text("plot", "out")
equal(panels(), ["latency_p99_ms"], "a curve that is flat gets no panel")
words = " ".join(texts("summary"))
check(re.search(r"ratio \(100\.0 %\).*delivered \(1\.00\)", words), "but its value is stated", words)

study(SIZES + "[plot summary]\n")
text("plot", "out")
equal(len(panels()), 3, "[plot summary] keeps flat curves")

study("[plot Größe]\ny = bytes\n[plot size]\ny = bytes\n")
notes = [line for line in banyan("plot", "out").stderr.splitlines() if "ASCII" in line]
check(len(notes) == 1 and "Größe" in notes[0] and "Gr----e" in notes[0] and Path("out/plots/Gr----e.svg").exists(),
      "a name that loses letters keeps its file, and gets a note", str(notes))
end()
