# SPDX-License-Identifier: GPL-3.0-or-later
"""Percentiles and shares in time, against the recorded deliveries and calls of all runs."""
import contextlib
import csv
import json
import math
import os
import re
import sqlite3

from lab import SLOW, ask, banyan, check, end, equal, near, query, run, says, text, write

RUNS = 40 if SLOW else 6
TREE = "[overlay]\nkind = kary-tree\narity = 3\nnodes = 121\n[protocol]\nkind = tree\n"
REPAIRED = TREE + "repair = grandparent\nrecover = yes\n"
MESH = "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 100\n[protocol]\nkind = flood\n"
UNIFORM = "[network]\nlatency = uniform(10 ms, 100 ms)\n"
NEWS = "[workload news]\nkind = publish\npublications = 20\ninterval = 500 ms\nstart = 2 s\n"
CRASH = "[failure c]\nkind = crash\ncount = 6\nat = 4250 ms\n"
DELIVERIES = "SELECT 1000 * (delivered_s - published_s) FROM delivery WHERE "


def scenario(body, more="", runs=RUNS):
    return write("s.ini", f"[scenario]\nreplications = {runs}\n{more}[record]\ndeliveries = yes\n{body}")


def percentile(times, percent):
    return sorted(times)[math.ceil(percent * len(times) / 100 - 1e-9) - 1]


def metrics(*names, source="s.ini"):
    return ask("run", source, "-o", "out", "-j", 1, "--metric", ",".join(names))["variants"][0]["metrics"]


def check_times(study, times, part="", stored=(("latency_p50_ms", 50), ("latency_p90_ms", 90), ("latency_p99_ms", 99))):
    computed = ("percentile(75 %)", 75), ("percentile(99.9 %)", 99.9)
    wanted = {f"{name}{part}": percent for name, percent in (*stored, *computed)}
    found = metrics(*wanted)
    for name, percent in wanted.items():
        near(found[name]["mean"], percentile(times, percent), f"{study}: {name}", relative=0.01)


# ---- each study has parts, and the deliveries that belong to them

write("classes.csv", "nodes 0..12, unlimited, unlimited, fast\n100 %, 1 Mbit/s, 1 Mbit/s, slow\n")
STUDIES = {
    "a tree that recovers": (UNIFORM + REPAIRED + NEWS + CRASH, {"": "1"}),
    "a tree that loses": (UNIFORM + TREE + NEWS + CRASH, {"": "1", "[workload.news]": "1"}),
    "a long tail": ("[network]\nlatency = lognormal(30 ms, 1)\n" + TREE + NEWS, {"": "1"}),
    "constant latencies": ("[network]\nlatency = 33 ms\nloss = 20 %\n" + MESH + NEWS, {"": "1"}),
    "narrow latencies": ("[network]\nlatency = 50 ms\njitter = uniform(0 ms, 4 ms)\n" + TREE + NEWS, {"": "1"}),
    "two classes": (UNIFORM + "classes = classes.csv\n" + TREE + NEWS,
                    {"[class.fast]": "node < 13", "[class.slow]": "node >= 13"}),
    "a set": (UNIFORM + TREE + NEWS + "[nodes far]\nmembers = 40..120\n", {"[nodes.far]": "node >= 40"}),
    "two workloads and a group": (
        UNIFORM + "upload = 10 Mbit/s\n" + MESH + NEWS + "[group few]\nmembers = 1..30\n"
        "[workload files]\nkind = publish\ngroup = few\nsize = 10 kB\npublications = 9\n",
        {"": "1", "[workload.news]": "workload = 'news'", "[group.few]": "workload = 'files'"}),
    "unequal runs": (UNIFORM + TREE + "[workload news]\nkind = publish\ninterval = exponential(1 s)\nduration = 5 s\n",
                     {"": "1"}),
}
for study, (body, parts) in STUDIES.items():
    rows = run(scenario(body), "-j", 1)
    for part, condition in parts.items():
        check_times(study, [time for (time,) in rows(DELIVERIES + condition)], part)

    if CRASH in body:
        during = [time for (time,) in rows(DELIVERIES + "published_s > 4.25")]
        near(metrics("latency_failure_p99_ms")["latency_failure_p99_ms"]["mean"], percentile(during, 99),
             f"{study}: the p99 during the failure", relative=0.01)

# ---- within() against a deadline

for study, limit in ("a tree that loses", "200 ms"), ("narrow latencies", "208 ms"), ("constant latencies", "132 ms"):
    run(scenario(STUDIES[study][0]), "-j", 1)
    share = metrics(f"within({limit})")[f"within({limit})"]["mean"]
    rows = run(scenario(STUDIES[study][0], f"deadline = {limit}\n"), "-j", 1)
    near(share, rows("SELECT mean FROM summary WHERE metric = 'delivery_ratio'")[0][0], f"{study}: within({limit})",
         absolute=0.005)

# ---- calls; only one replication records its events

CALLS = ("[network]\nlatency = uniform(2 ms, 40 ms)\n[overlay]\nnodes = 3\n[process a]\nnode = 0\n"
         "[process b]\nnode = 1\n[process server]\nnode = 2\n"
         "[rpc store]\nserver = server\nservice-time = exponential(10 ms)\n")
CLIENT = "[rpc-client {0}s]\nprocesses = {0}\nrpc = store\nloop = open\ncalls = 150\narrivals = exponential({1} ms)\n"
CALL_TIMES = """SELECT sent.object, 1000 * (ended.time_s - sent.time_s) FROM step AS sent JOIN step AS ended
                USING (run, object, message) WHERE sent.event = 'rpc.send' AND ended.event = 'rpc.status'"""
for study, clients in ("one client", {"a": 20}), ("two clients", {"a": 20, "b": 60}):
    body = "sequence = yes\n" + CALLS + "".join(CLIENT.format(*client) for client in clients.items())
    calls = []
    for replication in range(4):
        calls += run(scenario(body, f"duration = 20 s\nfirst-replication = {replication}\n", 1), "-j", 1)(CALL_TIMES)
    equal(len(calls), 600 * len(clients), f"{study}: all calls are recorded")

    run(scenario(body, "duration = 20 s\n", 4), "-j", 1)
    of_calls = [(f"completion_p{percent}_ms", percent) for percent in (50, 95, 99)]
    check_times(study, [time for _, time in calls], stored=of_calls)
    check_times(study, [time for client, time in calls if client == "as"], "[as]",
                [*of_calls, ("rpc_latency_p99_ms", 99)])
    near(metrics("within(80 ms)")["within(80 ms)"]["mean"], sum(time <= 80 for _, time in calls) / len(calls),
         f"{study}: within(80 ms)", absolute=0.005)

says(0, "as: completed within 80 ms", "the part of a sender is about calls", "run", "s.ini", "-o", "out",
     "--metric", "within(80 ms)[as]")
scenario(STUDIES["a long tail"][0] + "[process s]\nnode = 1\n[process k]\nnode = 2\n[rpc api]\nserver = s\n"
         "[rpc-client c]\nprocesses = k\nrpc = api\ncalls = 5\n", runs=2)
says(0, "c: time per call", "also beside publications", "run", "s.ini", "-o", "mix", "--metric", "percentile(90 %)[c]")
says(2, "name a part that the runs have", "an unknown part", "run", "s.ini", "-o", "mix", "--metric", "within(1 s)[x]")
says(0, "within(500 ms), a metric", "explain knows them", "explain", "within(1 s)")

# ---- one value everywhere

rows = run(scenario(STUDIES["unequal runs"][0] + "[variant a]\n[variant b]\noverlay.arity = 4\n"), "-j", 1)
value = metrics("latency_p99_ms")["latency_p99_ms"]["mean"]
own = "metric = 'latency_p99_ms' AND variant = 'a'"
check(abs(rows(f"SELECT avg(value) FROM outcome WHERE {own}")[0][0] - value) > 2, "the runs' mean is another value")
equal(rows(f"SELECT mean, pooled FROM summary WHERE {own}"), [(value, value)], "SQL")
with open("out/summary.csv", newline="", encoding="utf-8") as file:
    row = next(row for row in csv.DictReader(file) if row["metric"] == "latency_p99_ms")
equal((float(row["mean"]), float(row["pooled"])), (value, value), "CSV")
equal(metrics("percentile(99 %)")["percentile(99 %)"]["mean"], value, "percentile(99 %)")
equal(ask("compare", "out")["times"]["rows"][0]["time_to_99_ms"], value, "the time of compare")
equal(ask("compare", "out", "--metric", "latency_p99_ms")["comparisons"][0]["mean_against"], value, "its difference")
check(re.search(rf"\b{value:.0f}\b", text("run", "s.ini", "-o", "out")), "the screen")

text("plot", "out", "--metric", "latency_p99_ms", "-o", "figures")
with open("figures/data/metric-latency_p99_ms.tsv", encoding="utf-8") as file:
    data = file.read()
check(repr(value) in data, "the figure", data[-400:])

text("run", "s.ini", "-o", "out", "--replications", 3, "--format", "none")
equal(rows(f"SELECT n, pooled IS NOT NULL FROM summary WHERE {own}")[0][1], 1, "SQL stays pooled with fewer runs")

# ---- exact scenarios: two receivers after one hop, and four after two

SEVEN = "[network]\nlatency = 33.3337 ms\n" + TREE.replace("arity = 3", "arity = 2").replace("121", "7") + NEWS
GOAL = "[expect fast]\nmetric = {}\nop = {}\nvalue = {}\n"
for runs in 1, 3:
    run(scenario(SEVEN, runs=runs), "-j", 1)
    names = "latency_p50_ms", "percentile(99.9 %)", "within(66.6674 ms)", "within(66.667 ms)"
    equal([round(one["mean"], 9) for one in metrics(*names).values()], [66.6674, 66.6674, 1, round(1 / 3, 9)],
          f"{runs} exact runs")
for op, limit, status in ("le", "66.6674 ms", 0), ("lt", "66.6674 ms", 3), ("le", "66.667 ms", 3):
    done = banyan("run", scenario(SEVEN + GOAL.format("latency_p99_ms", op, limit), runs=1), "-o", "goal", "--fresh")
    equal(done.returncode, status, f"an exact p99 {op} {limit}")

# ---- intervals at the longest time, and where latencies are constant

TWINS = "".join(f"[variant {name}]\nfailure.{name}.kind = crash\nfailure.{name}.fraction = 10 %\n" for name in "ab")
different = 0
for seed in range(5):
    body = UNIFORM + MESH + "[workload news]\nkind = publish\npublications = 1\n" + TWINS
    run(scenario(body, f"seed = {seed}\n", 10), "-j", 1)
    different += ask("compare", "out", "--metric", "percentile(100 %)")["comparisons"][0]["p"] < 0.05
check(different <= 1, f"the longest times of twins differ significantly in {different} of 5 experiments")

longest = metrics("percentile(100 %)")["percentile(100 %)"]
check(longest["ci95"][1] > 1.02 * longest["mean"], "another run may be slower than all so far", str(longest))

HOPS = ("[network]\nlatency = 33 ms\nloss = 5 %\n" + MESH.replace("100", "50") + "[workload news]\nkind = publish\n"
        "publications = 2\n[variant a]\n[variant b]\noverlay.degree = 6\n")
rows = run(scenario(HOPS, runs=30), "-j", 1)
check(rows(f"SELECT min < max FROM summary WHERE {own}")[0][0], "the runs have different numbers of hops")
says(0, "165 to 165", "so they are not called the same", "run", "s.ini", "-o", "out", "--metric", "latency_p99_ms")
says(0, "−33 to −33", "nor are their differences", "compare", "out", "--metric", "latency_p99_ms")

# ---- a goal counts misses

# In a window, the p99 is that of the arrivals.  Other percentiles come from the curve, which never reaches 99.9 %.
for name, status, is_fast in ("latency_p99_ms", 3, True), ("percentile(99.9 %)", 3, None), ("latency_p50_ms", 0, True):
    scenario(STUDIES["a tree that loses"][0] + GOAL.format(name, "le", "500 ms"))
    done = banyan("run", "s.ini", "-o", "goal", "--fresh")
    with open("goal/summary.json", encoding="utf-8") as file:
        verdict = json.load(file)["expectations"][0]
    equal((done.returncode, verdict["observed"] and verdict["observed"] < 500), (status, is_fast),
          f"a tree that loses: the goal on {name}")

ratio = query("goal")("SELECT mean FROM summary WHERE metric = 'delivery_ratio'")[0][0]
near(verdict["share_in_time"], ratio, "all that arrive are in time", absolute=0.002)

LOSSY = UNIFORM + "loss = 2 %\n" + TREE + NEWS + GOAL.format("latency_p99_ms", "le", "500 ms")
says(3, "% in time", "the cell names the share", "run", scenario(LOSSY), "-o", "goal", "--fresh")
says(3, "% in time", "tune finds no setting", "tune", scenario(LOSSY + "[sweep]\noverlay.arity = 3, 4\n"),
     "-o", "tuned", "-j", 1)

CHURN = "[failure c]\nkind = churn\nsession = exponential(5 s)\ndowntime = exponential(1 s)\n"
rows = run(scenario(UNIFORM + MESH.replace("degree = 4", "degree = 10") + NEWS + CHURN
                    + GOAL.format("latency_p99_ms", "le", "500 ms")), "-j", 1)
check(rows("SELECT mean FROM summary WHERE metric = 'delivery_ratio'")[0][0] < 0.99, "misses by departure do not count")

# ---- the two metrics in a scenario

NAMED = (UNIFORM + TREE + NEWS + GOAL.format("within(1 s)", "ge", "99 %") + "[sweep]\noverlay.arity = 3, 4\n"
         "[plot tail]\ny = percentile(99.9 %), within(200 ms)\n")
run(scenario(NAMED, "answer = percentile(95 %)\n"), "-j", 1)
says(0, "p95", "an answer", "compare", "out")
text("plot", "out", "-o", "figures")
check(os.path.exists("figures/tail.svg"), "a plot")
for more, remedy in (("answer = percentile(99.9)\n", "percentile(99.9 %)"), ("answer = within(5)\n", "within(500 ms)"),
                     ("precision = 5 %\nprecision-metric = within(1 s)\n", "latency_p99_ms")):
    says(2, remedy, f"refused: {more.strip().splitlines()[-1]}", "check", scenario(SEVEN, more))

# ---- results without a histogram

rows = run(scenario(STUDIES["a long tail"][0]), "-j", 1)
with contextlib.closing(sqlite3.connect("out/results.db", isolation_level=None)) as database:
    database.execute("DELETE FROM histogram_block")
says(0, "mean of the runs' percentiles", "the mean is labelled", "run", "s.ini", "-o", "out")
near(metrics("latency_p99_ms")["latency_p99_ms"]["mean"],
     rows("SELECT avg(value) FROM outcome WHERE metric = 'latency_p99_ms'")[0][0], "and is the mean", relative=1e-12)

# ---- the interval, for a tree in which few crashes matter

if SLOW:
    RARE = UNIFORM + REPAIRED + NEWS + "[failure c]\nkind = crash\ncount = 1\nat = 4 s\n"
    names = "latency_p99_ms", "latency_failure_p99_ms"
    experiments = []
    for runs, seed in (10000, 1000), *((100, seed) for seed in range(100)):
        run(write("s.ini", f"[scenario]\nreplications = {runs}\nseed = {seed}\n{RARE}"))
        experiments.append(metrics(*names))
    for name in names:
        intervals = [one[name]["ci95"] for one in experiments[1:]]
        held = sum(low <= experiments[0][name]["mean"] <= high for low, high in intervals)
        check(held >= 88, f"{name}: the interval holds the long run's value in {held} of 100 experiments")
end()
