#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""drain = auto: its result, its limits, the stored lengths, and the commands that use them."""
import glob
import json
import pathlib
import re
import shutil
import sqlite3

from lab import HERE, SLOW, ask, banyan, check, end, equal, query, text
from scenarios import PLAIN, UNSETTLED, TREE, Result, of_kept_try, scenario

DELIVERY = "delivery_ratio"
ONE = "scenario.replications = 1; workload.w.publications = 1"
# 8 hops of 7 s each: the last node has the publication after 56 s.
CHAIN = f"{ONE}; overlay.kind = chain; overlay.nodes = 9; protocol.kind = flood; network.latency = 7 s"
LATER = "workload.w.start = 5 s; failure.f.kind = crash; failure.f.nodes = 1; failure.f.at = 33.3 s"
CHURN = f"{HERE}/laws/drain-decides-cost.ini"
rows = query("out")


def lengths() -> list:
    return rows("SELECT length_s, drain_s, first_length_s, step_s, tries FROM run_length ORDER BY run")


def series(name: str) -> list:
    return [time for time, in rows("SELECT round(time_s, 6) FROM series WHERE name = ? ORDER BY time_s", name)]


def equals_written(what: str, path: str, *words: str) -> None:
    auto = Result(path, *words).runs
    drains = [row[1] for row in lengths()]
    with_drain = {drain: Result(path, *words, f"--set=scenario.drain={drain}s").runs for drain in set(drains)}
    written = [with_drain[drain][run] for run, drain in enumerate(drains)]
    check(auto and of_kept_try(auto) == of_kept_try(written), f"{what}: the metrics are those of the stored drain",
          (auto, written))
    equal(Result(path, *words, "--threads", "2").runs, auto, "also with two threads")


# ---- the search ----

chain = Result(scenario(CHAIN))
equal((chain.mean(DELIVERY), lengths()), (1, [(80, 80, 10, 0.8, 4)]), "the drain is doubled from 10 s to 80 s")
check("too early" not in chain.notices, "without a warning", chain.notices)
Result(scenario(CHAIN, "scenario.duration = 15 s"))
equal(lengths(), [], "a duration fixes the end")
Result(scenario(PLAIN, ONE))
equal(lengths(), [(10, 10, 10, 0.1, 1)], "a run that is done is not repeated")

rumour = Result(f"{HERE}/laws/run-until-done.ini", f"--set=overlay.nodes={300 if SLOW else 100}", "--replications", 2)
equal(rumour.mean(DELIVERY), 1, "a protocol that works in rounds runs until it is done")

# Node 2 misses 400 small publications while node 1 is down.  The file adds only 2 deliveries, of 80 s each.
SMALL = ("workload.w.publications = 400; workload.w.size = 10 B; workload.w.interval = 10 ms; workload.w.start = 1 s; "
         "failure.f.kind = crash; failure.f.nodes = 1; failure.f.at = 0.5 s; failure.f.recover-after = 5.5 s")
FILE = ("workload.file.kind = publish; workload.file.publications = 1; workload.file.size = 1 MB; "
        "workload.file.start = 7 s; network.upload = 100 kbit/s")
Result(scenario(CHAIN, UNSETTLED, "scenario.drain = auto; overlay.nodes = 3; network.latency = 1 ms", SMALL, FILE))
equal(rows("SELECT numerator, denominator FROM metric WHERE name = 'delivery_ratio'"), [(2, 402)],
      "many small publications do not hide a file that is under way")

churn = Result(CHURN)
check(churn.mean("bytes_per_byte", "flood") < 14 and churn.mean("bytes_per_byte", "tree") < 2.7,
      "idle time does not decide the cost: it is at most that of a drain of 1000 s", churn.runs)
equal(churn.mean(DELIVERY + "_stayed", "tree"), 1, "nor who has stayed up")
shortest, longest = rows("SELECT min(length_s), max(length_s) FROM run_length")[0]
summary = " ".join(text("run", CHURN, "-o", "out").split())
check(f"simulating {shortest:.0f}-{longest:.0f} s" in summary, "the set-up line has the range of lengths", summary)

equals_written("longer", scenario(CHAIN, LATER))
equals_written("shorter", scenario(TREE, ONE, "overlay.nodes = 20; workload.w.size = 100 MB; protocol.recover = yes",
                                   "network.upload = 20 Mbit/s; failure.f.kind = churn; failure.f.session = 10 min",
                                   "failure.f.downtime = 1 min"))
equals_written("a limited download", f"{HERE}/laws/download-ignored.ini", "--replications", "1")

# ---- limits ----

slow = Result(scenario(CHAIN, "network.latency = 1 h"))
equal(lengths()[0][1::3], (10240, 11), "the drain is doubled at most ten times")
check("ended too early" in slow.notices, "then the run gets the warning", slow.notices)

# Each 1.25 ms, 9 timers expire, and after 100 s 16 heartbeats arrive: 12 million events in 640 s, 24 million in 1280 s.
BEATING = "overlay.detector = heartbeat; overlay.detector-missed = 1000; scenario.settle = 0 s"
ENDLESS = "network.latency = 100 s; overlay.detector-period = 1.25 ms"
for threads in (1, 2) if SLOW else (2,):
    endless = Result(scenario(CHAIN, BEATING, ENDLESS), "--threads", threads)
    check(lengths()[0][1::3] == (640, 8) and "ended too early" in endless.notices,
          f"a try stops at the limit on events, and the last complete one counts ({threads} threads)",
          (lengths(), endless.notices))

done = banyan("check", scenario(PLAIN, "scenario.drain = auto; scenario.run-on = sockets"))
check(done.returncode == 2 and "drain: 'auto' is not supported with run-on" in done.stderr, "sockets", done.stderr)
check("use a duration or auto" in banyan("check", scenario(PLAIN, "scenario.drain = automatic")).stderr, "a wrong word")

# ---- series: the first try has 15 s, and the run 85 s ----

Result(scenario(CHAIN, LATER, "record.trace = trace.tsv"))
equal(series(DELIVERY), [5.1], "series by time of publication keep the step of 0.15 s")
equal(series("available"), [round(1.2 * step, 6) for step in range(1, 71)] + [85], "the others double it three times")
equal(rows("SELECT sum(value) FROM series WHERE name = 'deliveries'"), [(8,)], "and omit nothing")
lines = pathlib.Path(glob.glob("out/trace*")[0]).read_text(encoding="utf-8").splitlines()
equal(sum("\tmessage\t" in line for line in lines), 8, "the trace is that of the try that counts")

# Each of 2 nodes sends 100 heartbeats per second, however long the run is.
RANDOM = "overlay.nodes = 2; scenario.replications = 6; network.latency = uniform(1 s, 70 s); workload.w.start = 5 s"
Result(scenario(CHAIN, BEATING, RANDOM, "overlay.detector-period = 10 ms; overlay.detector-missed = 1000",
                tail="[plot rate]\nx = time\ny = control_messages\n"))
text("plot", "out")
check(len({row[3] for row in lengths()}) > 1, "runs have different steps", lengths())
curve = [line.split("\t") for line in pathlib.Path("out/plots/data/rate.tsv").read_text(encoding="utf-8").splitlines()]
points = [(round(float(point[1]), 6), round(float(point[2]))) for point in curve[1:] if len(point) > 2]
equal(points[1::2], [(round(1.2 * step, 6), 200) for step in range(1, 72)],
      "the figure has the coarsest step, and the rate")

# ---- why and worst ----

Result(scenario(CHAIN, "failure.f.kind = crash; failure.f.nodes = 7; failure.f.at = 1 s"))
for source in "out", "s.ini":
    equal(ask("why", source)["missed"], 2, f"why {source} explains the try that counts: the last 2 nodes are missed")
equal(ask("worst", scenario(CHAIN), "--crash", 1, "--at", "30 s")["variants"][0]["delivery_ratio"], 4 / 8,
      "worst crashes a node after the end of the first try, when 4 nodes have the publication")
check("the run ends before" in banyan("worst", "s.ini", "--crash", 1, "--at", "90 s").stderr, "but not after the run")

Result(scenario(CHAIN))
text("run", scenario(CHAIN, tail="[variant default]\n[variant near]\nnetwork.latency = 2 s\n"), "-o", "out", "--update")
equal([row[0] for row in lengths()], [80, 20], "--update keeps the lengths of the runs that it reuses")

# Version 0.7.0 ended this run after 10 s, when one node had the publication.
Result(scenario(CHAIN, "scenario.drain = 10 s"))
shutil.copytree("out", "old")
db = sqlite3.connect("old/results.db")
stored = pathlib.Path("s.ini").read_text(encoding="utf-8").replace("drain = 10 s\n", "")
supplied = json.dumps({"default": {"{}": {"scenario": {"settle": "60 s", "drain": "no time"}, "": 3}}})
db.executemany("REPLACE INTO meta VALUES(?, ?)", [("version", "0.7.0"), ("scenario", stored), ("defaults", supplied)])
db.commit()
db.close()
equal(ask("why", "old")["missed"], 7, "why repeats results of 0.7.0 with their own defaults, and skips damaged ones")
check(re.search(r"first guess:\s+at\s+10\s+s", text("check", scenario(CHAIN))), "check names the first try")
end()
