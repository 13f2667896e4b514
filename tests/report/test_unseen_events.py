# SPDX-License-Identifier: GPL-3.0-or-later
"""An interval contains the true mean, even if all runs together expect only about one miss, or one success.

Each scenario has a seed whose ten runs show no such event.  With "-m slow", 200 experiments measure the coverage."""
import contextlib
import itertools
import json
import math
import shutil
import sqlite3
import statistics
from pathlib import Path

from lab import SLOW, ask, check, end, query, run, says, text, write

ONE = "[workload w]; kind = publish; publications = 1"
CALLS = ("duration = 7 s; [network]; latency = 10 ms; [overlay]; nodes = 10; [process office]; node = 0; "
         "[process shop]; node = 1; [rpc orders]; server = office; [rpc-client a]; processes = shop; rpc = orders; "
         "calls = 500; arrivals = 10 ms; loop = open; deadline = 500 ms; [failure f]; kind = crash; at = 105 ms; ")
STAR = ("[overlay]; kind = star; nodes = 3; [protocol]; kind = flood; [workload w]; kind = publish; "
        "publications = 1000; [network]; latency = 10 ms; ")
CLIENT = ("[overlay]; nodes = 20; [process client]; node = 0; [process server]; node = 1; [rpc-client puts]; "
          "processes = client; rpc = store; ")
STORE = "[rpc store]; server = server"
STREAM = "[workload w]; kind = publish; interval = 100 ms; publications = "
CLIQUES = "[overlay]; kind = file; path = two.edges; [protocol]; kind = flood; [network]; latency = 20 ms; "
write("two.edges", "9 10\n" + "".join(f"{a + k} {b + k}\n" for k in (0, 10)
                                      for a, b in itertools.combinations(range(10), 2)))
CASES = {  # the seed, the metric, its true mean, and the scenario
    "a lost copy costs its subtree": (
        2, "delivery_ratio", sum(2 ** depth * 0.999 ** depth for depth in range(1, 7)) / 126,
        "[network]; latency = 10 ms; loss = 0.1 %; [overlay]; kind = kary-tree; arity = 2; nodes = 127; "
        f"[protocol]; kind = tree; {ONE}"),
    "so does one on a lossy link": (
        1, "delivery_ratio", 0.95,
        "[network]; latency = 10 ms; [link 0-1]; loss = 5 %; [overlay]; kind = chain; nodes = 20; "
        f"[protocol]; kind = tree; {ONE}"),
    "a slow link misses the deadline in all publications": (
        4, "delivery_ratio", 1 - 0.45 / 90,
        "deadline = 99.55 ms; [network]; latency = uniform(10 ms, 100 ms); [overlay]; kind = star; nodes = 21; "
        "[protocol]; kind = flood; [workload w]; kind = publish; publications = 50; interval = 200 ms"),
    "a link can be better than a total loss": (
        1, "delivery_ratio", 0.01,
        "[network]; latency = 10 ms; loss = 100 %; [link 0-1]; loss = 99 %; [overlay]; kind = chain; nodes = 2; "
        f"[protocol]; kind = tree; {ONE}"),
    "a call can succeed although none did": (
        1, "rpc_success_ratio", 0.3 * 0.3,
        "duration = 5 s; [network]; latency = 10 ms; loss = 70 %; [overlay]; nodes = 2; [process shop]; node = 0; "
        "[process office]; node = 1; [rpc orders]; server = office; [rpc-client caller]; processes = shop; "
        "rpc = orders; calls = 1; max-attempts = 1; deadline = 500 ms"),
    "one crash costs nearly all calls of a run": (
        1, "completed_ratio", 1 - (1 - 0.97 ** 2) * 491 / 500, CALLS + "probability = 3 %"),
    "or all its publications": (
        1, "atomic_ratio", 1 - 0.03 * 0.97 / (1 - 0.03 ** 2),  # without a receiver, a run has no value
        "[network]; latency = 10 ms; [overlay]; kind = chain; nodes = 3; [protocol]; kind = flood; [workload w]; "
        "kind = publish; publications = 100; [failure f]; kind = crash; probability = 3 %"),
    "a random member can be below a fixed crash": (
        1, "atomic_ratio", math.comb(125, 4) / math.comb(127, 4),
        "[network]; latency = 10 ms; [overlay]; kind = kary-tree; arity = 2; nodes = 127; [protocol]; kind = tree; "
        f"[group g]; members = random(4); {STREAM}100; group = g; [failure f]; kind = crash; nodes = 40"),
    "a random place can be in a fixed region": (
        1, "completed_ratio", 1 - 0.91 * (1 - (1 - math.pi * 0.1 ** 2) ** 2),
        f"duration = 12 s; [network]; latency = euclidean(100 ms); {CLIENT}calls = 100; arrivals = 100 ms; "
        f"loop = open; deadline = 1 s; {STORE}; [failure f]; kind = region; x = 50; y = 50; distance = 10; at = 1 s"),
    "one lost packet blocks a closed loop": (
        2, "completed_ratio", sum(0.999 ** (2 * k) for k in range(1, 31)) / 30,
        f"duration = 40 s; [network]; latency = 10 ms; loss = 0.1 %; {CLIENT}calls = 30; {STORE}; semantics = maybe"),
    "a slow link misses the deadline of all calls": (
        1, "completed_ratio", 0.95,
        f"duration = 40 s; [network]; latency = uniform(0 ms, 100 ms); {CLIENT}calls = 30; deadline = 190 ms; {STORE}"),
    "one order of the nodes makes a client the last in all calls": (
        2, "completed_ratio[puts]", 18 / 19,
        f"duration = 5 s; [network]; latency = 10 ms; {CLIENT}calls = 10; arrivals = 200 ms; loop = open; "
        f"deadline = 205 ms; {STORE}; service-time = 10 ms; [process others]; count = 18; node = 2..19; "
        "[rpc-client gets]; processes = others; rpc = store; calls = 10; arrivals = 200 ms; loop = open"),
    "the wait before a reconnection misses the deadline of all calls": (  # 0.8 to 1.2 s, and three round trips
        1, "completed_ratio", 0.38 / 0.4,
        f"duration = 5 s; [network]; latency = 10 ms; {CLIENT.replace('node = 1', 'node = 1; start = 0.5 s')}"
        "calls = 30; arrivals = 1 us; loop = open; wait-for-ready = yes; deadline = 1.24 s; "
        f"{STORE}; transport = stream"),
    "a copy that is lost on a bridge costs a cluster": (
        4, "delivery_ratio", 1 - 0.01 * 10 / 19, f"{CLIQUES}loss = 1 %; {STREAM}10"),
    "also in a single publication": (1, "delivery_ratio", 1 - 0.08 * 10 / 19, f"{CLIQUES}loss = 8 %; {ONE}"),
    "so does a crash at its ends": (
        2, "delivery_ratio", 1 - (10 + 9) / 18 / 19, f"{CLIQUES}{ONE}; [failure f]; kind = crash; count = 1"),
    "a hub that forwards by chance stops a whole publication": (
        2, "delivery_ratio", (1 + 0.99 * 98) / 99,
        "[network]; latency = 10 ms; [overlay]; kind = star; nodes = 100; [protocol]; kind = flood; "
        f"forward-probability = 99 %; {STREAM}10; source = 1"),
    "a random overlay can isolate a node": (
        5, "atomic_ratio", 0.85 ** 3 + 3 * 0.85 ** 2 * 0.15,
        "[network]; latency = 10 ms; [overlay]; kind = erdos-renyi; nodes = 3; degree = 1.7; "
        f"[protocol]; kind = flood; {STREAM}100"),
}


def estimate(seed, metric):
    result = ask("run", "s.ini", "-o", "out", "--fresh", "-j", 1, "--seed", seed, "--metric", metric)
    return result["variants"][0]["metrics"][metric]


def experiments(metric):
    """Each ten runs of one long result become a variant, for which `merge` writes the interval."""
    run("s.ini", "-j", 1, "--replications", 2000, "--set=record.series=no")
    with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("UPDATE run SET variant = 'v' || (replication / 10), replication = replication % 10")
        db.execute("UPDATE meta SET value = value || ? WHERE key = 'scenario'",
                   ["".join(f"[variant v{number}]\n" for number in range(200))])
    shutil.rmtree("merged", ignore_errors=True)
    text("merge", "out", "-o", "merged")
    return [row["metrics"][metric] for row in json.loads(Path("merged/summary.json").read_text())["variants"]]


def covers(found, truth):
    return found["ci95"][0] <= truth <= found["ci95"][1]


def use(scenario):
    runs = "" if "replications" in scenario else "replications = 10; "
    write("s.ini", f"[scenario]; {runs}{scenario}\n".replace("; ", "\n"))


def width(found):
    return found["ci95"][1] - found["ci95"][0]


# None of these crashes meets a call.  Without a miss in n trials, the bound is the n-th root of 0.025.
for keys, trials in (("nodes = 5", 5000), ("fraction = 0 %", 5000), ("fraction = 100 %", 5000), ("count = 1", 10),
                     ("nodes = random(2)", 10), ("nodes = 5; recover-after = exponential(1 s)", 10)):
    use(CALLS.replace("105 ms", "6 s") + keys)
    found = estimate(1, "completed_ratio")
    check(abs(found["ci95"][0] - 0.025 ** (1 / trials)) < 1e-6, f"{keys}: {trials} trials", found)

use(CALLS + "probability = 3 %; [expect e]; metric = completed_ratio; op = ge; value = 99.9 %")
says(0, "is met, but not proven", "ten runs prove no three nines", "run", "s.ini", "--fresh", "--strict", "-j", 1)

use(STAR + "loss = gilbert-elliott(0.001 %, 0.1 %)")
check(width(estimate(1, "delivery_ratio")) > 0.1, "a burst of loss can cost a receiver its whole run")

use(CALLS.replace("node = 0", "node = random(1)").replace("nodes = 10", "nodes = 100") + "nodes = 5")
found = estimate(1, "completed_ratio")
check(found["mean"] == 1 and covers(found, 1 - 0.01 * 491 / 500), "a fixed crash can hit a random server", found)

# One receiver in 50 has a downlink that carries an eighth of the stream.
write("classes.csv", "0.98, 1 Mbit/s, 1 Mbit/s\n0.02, 1 Mbit/s, 1 kbit/s\n")
use(STAR + "loss = 1 %; classes = classes.csv; queue = 1 kB")
found = estimate(1, "delivery_ratio")
check(found["mean"] > 0.98 and covers(found, 0.98 * 0.99 + 0.02 / 8), "a full queue drops throughout a run", found)

use(STAR + "loss = 1 %")
found = estimate(1, "delivery_ratio")
check(covers(found, 0.99) and 0.002 < width(found) < 0.005, "20,000 independent trials give about ±0.14 points", found)
if SLOW:
    covered = sum(covers(one, 0.99) and width(one) < 0.02 for one in experiments("delivery_ratio") if one["n"] == 10)
    check(covered >= 180, f"{covered} of 200 narrow intervals contain 0.99")

IDLE_KEYS = ("", "overlay.join = 0 s", "protocol.buffer = 64", "network.queue = 1 kB", "protocol.buffer = 1",
             "failure.f.kind = loss; failure.f.loss = 0 %",
             "failure.f.kind = crash; failure.f.count = 1; failure.f.at = 1 h")
use("drain = 1 s; [network]; latency = 10 ms; loss = 1 %; [overlay]; kind = kary-tree; arity = 3; nodes = 13; "
    f"[protocol]; kind = tree; {STREAM}200" + "".join(f"; [variant v{i}]; {keys}" for i, keys in enumerate(IDLE_KEYS)))
intervals = [row["metrics"]["delivery_ratio"]["ci95"] for row in ask("run", "s.ini", "--fresh", "-j", 1)["variants"]]
check(intervals == intervals[:1] * len(IDLE_KEYS), "defaults, and idle limits or failures, change no interval",
      intervals)

# A publication stops if none of the source's neighbors forwards it.  This seed has no such publication.
use("[network]; latency = uniform(10 ms, 100 ms); [workload news]; kind = publish; [overlay]; kind = k-out; "
    "degree = 2; nodes = 300; [protocol]; kind = flood; forward-probability = 80 %")
found = estimate(3, "delivery_ratio")
stopped = sum(math.exp(-2) * 2 ** extra / math.factorial(extra) * 0.2 ** (2 + extra) for extra in range(20))
truth = (1 - stopped) ** 2  # a receiver is missed for the same reason; stops further out cost 0.2 points more
check(found["min"] > 0.98 and covers(found, truth - 0.002), "a flood that forwards by chance can stop", found)
if SLOW:
    covered = sum(covers(one, truth - 0.002) for one in experiments("delivery_ratio") if one["n"] == 10)
    check(covered >= 180, f"{covered} of 200 intervals contain {truth - 0.002:.4f}")

# Gossip with a fanout of 1.5 stops if its first steps collide, so the interval allows for one of the 20 publications.
use(f"[network]; latency = 10 ms; {STREAM}2; [overlay]; kind = complete; nodes = 2000; [protocol]; kind = gossip; "
    "fanout = 1.5")
found = estimate(1, "delivery_ratio")
check(found["ci95"][0] < found["mean"] * (1 - 1 / 20), "so can gossip with a small fanout", found)

# Without a miss, the limit is -ln(0.025) receivers in 10 runs.
use(f"[network]; latency = 10 ms; loss = 1 %; {STREAM}10; [overlay]; kind = random-regular; degree = 8; nodes = 101; "
    "[protocol]; kind = flood")
check(width(estimate(1, "delivery_ratio")) < 3.69 / 1000, "eight copies are too rarely lost together to count")

use(f"[network]; latency = 10 ms; {STREAM}200; group = sink; [group sink]; members = 3..3; [overlay]; kind = ring; "
    "nodes = 7; [protocol]; kind = tree; repair = root; heartbeat = 200 ms; timeout = 1 s; "
    "[failure f]; kind = link-cut; links = 2-3; at = 5 s; until = 15 s")
found = estimate(1, "delivery_ratio_failure")
ratios = [value for value, in query("out")("SELECT value FROM outcome WHERE metric = 'delivery_ratio_failure'")]
students = 2 * 2.262 * statistics.stdev(ratios) / math.sqrt(10)
check(0.99 * students < width(found) < 3 * students, "a fixed failure cannot cost one receiver its whole run", found)

use(f"replications = 5; [network]; latency = 10 ms; {ONE}; [overlay]; kind = chain; nodes = 30; [protocol]; "
    "kind = flood; [failure f]; kind = crash; count = 10")
for metric in "reach_all_share", "reach_99_share":
    check(math.isclose(estimate(1, metric)["ci95"][1], 1 - 0.025 ** (1 / 5)), f"{metric}: five failures prove no 0 %")
says(0, "0.0 0 to 52.2", "the screen shows this interval", "run", "s.ini", "-o", "out", "--seed", 1, "--metric", metric)

use(f"[network]; latency = uniform(10 ms, 20 ms); {ONE}; [overlay]; kind = chain; nodes = 3; [protocol]; kind = flood; "
    "[expect e]; metric = reach_all_share; op = ge; value = 99 %")
says(0, "is met, but not proven", "a goal for it gets a note, and no warning", "run", "s.ini", "--fresh", "--strict")

# A link leads nowhere with the chance q = 1/4 + 3/4 q^2 = 1/3.  So a receiver is cut off with 1/27, as is the source.
THIN_MESH = (f"{ONE}; [overlay]; kind = random-regular; degree = 3; nodes = 1000; [protocol]; kind = flood; "
             "[network]; latency = 10 ms; ")
for seed, damage in ((1, "[failure f]; kind = crash; fraction = 25 %"),
                     (1, "[failure f]; kind = link-cut; fraction = 25 %"), (1, "loss = 25 %")):
    use(THIN_MESH + damage)
    found = estimate(seed, "delivery_ratio")
    check(found["min"] > 0.9 and covers(found, (26 / 27) ** 2), f"a mesh can lose its source: {damage}", found)
    says(0, "too few", "a note asks for more runs", "run", "s.ini", "-o", "out", "--seed", seed, "--format", "json")
    if SLOW:
        covered = sum(covers(one, (26 / 27) ** 2) for one in experiments("delivery_ratio") if one["n"] == 10)
        check(covered >= 180, f"{covered} of 200 intervals contain 0.9273")

use(THIN_MESH.replace("degree = 3", "degree = 12") + "[failure f]; kind = crash; fraction = 25 %; at = 1 ms")
for metric in "delivery_ratio", "delivery_ratio_all":
    found = estimate(1, metric)
    check(covers(found, 0.75) and width(found) < 0.03, f"{metric}: crashed receivers are not cut off", found)

# Only the end of the stream is lost, on 3.45 hops on average.
RECOVERY = "replications = 5; [protocol]; kind = tree; recover = yes; "
use(f"{RECOVERY}[network]; latency = 50 ms; loss = 1 %; [overlay]; kind = kary-tree; arity = 3; nodes = 100; "
    f"{STREAM}80")
found = estimate(1, "delivery_ratio")
check(covers(found, 1 - 3.45 / 99 / 80) and width(found) < 0.01, "a recovered loss costs no whole run", found)

use("[protocol]; kind = tree; recover = yes; repair = grandparent; [network]; latency = uniform(10 ms, 100 ms); "
    f"loss = 2 %; [overlay]; kind = kary-tree; arity = 3; nodes = 40; {STREAM.replace('100', '500')}40; "
    "[failure f]; kind = crash; fraction = 10 %; at = 5 s")
check(width(estimate(1, "delivery_ratio")) < 0.005, "nor does a repaired crash")

use("deadline = 60 ms; [network]; latency = 10 ms; jitter = uniform(0 ms, 100 ms); [overlay]; kind = chain; "
    f"nodes = 2; [protocol]; kind = flood; {STREAM}500")
found = estimate(1, "delivery_ratio")
check(covers(found, 0.5) and 0.027 < width(found) < 0.05, "5,000 draws of the jitter give about ±1.4 points", found)

for what, (seed, metric, truth, scenario) in CASES.items():
    use(scenario)
    found = estimate(seed, metric)
    check(found["mean"] in (0, 1) and covers(found, truth), what, found)
    if SLOW:
        covered = sum(covers(one, truth) for one in experiments(metric) if one["n"] == 10)
        check(covered >= 180, f"{covered} of 200 intervals contain {truth:.4f}")
end()
