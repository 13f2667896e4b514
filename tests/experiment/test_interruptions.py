# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that meet each other, a full disk or a kill leave results that belong together."""
from __future__ import annotations

import csv
import fcntl
import os
import resource
import signal
import struct
import subprocess
import time
from pathlib import Path

from lab import BANYAN, SLOW, banyan, check, end, equal, query, text, write

RING = write("ring.ini", "[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\nloss = 10 %\n"
             "[overlay]\nkind = ring\nnodes = 20\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
EXPORTS = ["quantiles.csv", "runs.csv", "summary.csv", "summary.json"]


def start(*words: str) -> subprocess.Popen[bytes]:
    return subprocess.Popen([BANYAN, *words], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)


def summary(directory: str, metric: str) -> dict[str, str]:
    with open(f"{directory}/summary.csv", encoding="utf-8") as file:
        return next(row for row in csv.DictReader(file) if row["metric"] == metric)


# ---- `plot` during `run --update` and `run --fresh` ----
def stopped_plot(directory: str) -> subprocess.Popen[bytes]:
    text("run", RING, "-j", 1, "-o", directory)
    plot = start("plot", directory)
    while not os.path.exists(f"{directory}/plots") and plot.poll() is None:
        time.sleep(0.001)
    plot.send_signal(signal.SIGSTOP)
    return plot


def is_claimed(directory: str) -> bool:
    """A command that wants to replace the results locks byte 1 of their directory (sim/experiment/drawing_lock.c)."""
    flock = struct.Struct("hhqqi4x")
    descriptor = os.open(directory, os.O_RDONLY)
    found = fcntl.fcntl(descriptor, fcntl.F_GETLK, flock.pack(fcntl.F_WRLCK, os.SEEK_SET, 1, 1, 0))
    os.close(descriptor)
    return flock.unpack(found)[0] != fcntl.F_UNLCK


for option in "--update", "--fresh":
    place = option.strip("-")
    plot = stopped_plot(place)
    update = start("run", RING, "-j", "1", "-o", place, option, "--set=overlay.nodes=40")
    while not is_claimed(place) and update.poll() is None:
        time.sleep(0.01)
    plot.send_signal(signal.SIGCONT)
    equal((plot.wait(), update.wait(), [*Path(place).glob("plots/*.*")]), (0, 0, []), f"{option} waits for the figures")
setup = " ".join(Path("update/earlier/1/plots/setup.md").read_text("utf-8").split())
check("20 nodes" in setup, "they are with their results", setup)

if SLOW:
    plot = stopped_plot("stuck")
    done = banyan("run", RING, "-j", 1, "-o", "stuck", "--update", "--set=overlay.nodes=40")
    plot.kill()
    check(done.returncode == 2 and "is still drawing" in done.stderr and not os.path.exists("stuck/earlier"),
          "it does not wait for ever", done.stderr)
    plot.wait()
    equal(banyan("plot", "stuck").returncode, 0, "a killed plot can be repeated")
    for leftover in Path("stuck").rglob("*.*.??????"):
        leftover.unlink()
    text("run", RING, "-j", 1, "-o", "stuck", "--update", "--set=overlay.nodes=40")

# ---- a full disk ----
TASKS = [f"tasks/{task}" for task in range(3)]
for task, directory in enumerate(TASKS):
    text("run", RING, "-j", 1, "-o", directory, "--replications", 4, f"--set=scenario.first-replication={4 * task}")

write("nodes.ini", "[a]\nhost[1:2000]\n")
for limit, words in [(4096, ["plot", "update"]), (4096, ["report", "update"]), (512, ["why", "update", "-j", "1"]),
                     (512, ["worst", RING, "-j", "1", "--crash", "1"]), (4096, ["run", RING, "-j", "1"]),
                     (4096, ["merge", *TASKS, "-o", "full"]), (512, ["examples", "copies"]),
                     (4096, ["topology", "nodes.ini", "-o", "nodes.csv"]),
                     (512, ["topology", "ring", "nodes=99", "-o", "ring.gml"]),
                     (4096, ["topology", "ring", "nodes=99", "--draw", "ring.svg"])]:
    done = subprocess.run([BANYAN, *words], capture_output=True, encoding="utf-8", check=False,
                          preexec_fn=lambda size=limit: resource.setrlimit(resource.RLIMIT_FSIZE, (size, size)))
    unfinished = [*Path().rglob("*.part"), *Path().rglob("*.*.??????")]
    check(done.returncode == 1 and not unfinished, f"{words[0]} on a full disk", (done, unfinished))

# ---- what a killed command leaves ----
text("merge", *TASKS, "-o", "merged")
before = Path("merged/summary.csv").read_bytes()
for name in EXPORTS:
    os.remove(f"merged/{name}")
os.symlink("../ring.ini", "merged/.results.db.part")
text("merge", *TASKS, "-o", "merged")
equal((sorted(os.listdir("merged")), Path("merged/summary.csv").read_bytes()),
      (sorted([*EXPORTS, ".outputs", "results.db"]), before), "merge can be repeated, and removes unfinished files")
check("exists already" in banyan("merge", *TASKS[:2], "-o", "merged").stderr, "but does not replace other runs")

for number in range(40 if SLOW else 0):
    command = [["merge", *TASKS, "-o", f"k{number}"], ["run", RING, "-j", "1", "-o", f"k{number}"]][number % 2]
    victim = start(*command)
    while not os.path.exists(f"k{number}/results.db") and victim.poll() is None:
        time.sleep(0.001)
    time.sleep(number * 0.002)
    victim.kill()
    victim.wait()
    time.sleep(0.1)  # its worker ends too
    text(*command)
    equal(sorted(os.listdir(f"k{number}")), sorted([*EXPORTS, ".outputs", "results.db"]), f"{command[0]} after a kill")

# ---- continuing after `merge` ----
for words, runs in [((), "12"), (("--set=scenario.precision=50 %",), "12"), (("--replications", "3"), "3")]:
    text("run", RING, "-j", 1, "-o", "merged", *words)
    equal(summary("merged", "delivery_ratio")["n"], runs, f"the summary of run {' '.join(words)}")

# ---- a rare reason for drops counts as 0 in the other runs ----
text("run", write("rare.ini", "[scenario]\nreplications = 12\nduration = 3 s\n[network]\nlatency = 10 ms\nloss = 5 %\n"
                  "[overlay]\nkind = complete\nnodes = 2\n[process a]\nnode = 0\n[process b]\nnode = 1\n"
                  "[socket-server echo]\nprocesses = a\naddress = n0:80\ntype = datagram\nanswer = echo\n"
                  "[socket-client asks]\nprocesses = b\nserver = echo\ntype = datagram\nsend = 5 * 100 B\n"
                  "receive-timeout = 100 ms\n"),
     "-j", 1, "-o", "rare")
counts = [count for count, in query("rare")("SELECT value FROM metric WHERE name = 'socket_dropped_link_loss'")]
row = summary("rare", "socket_dropped_link_loss")
check(0 < len(counts) < 12 and row["n"] == "12" and abs(float(row["mean"]) - sum(counts) / 12) < 1e-9,
      "the mean is over all runs", (counts, row))
end()
