# SPDX-License-Identifier: GPL-3.0-or-later
"""An interval contains the true mean, even if all runs together expect only about one miss, or one success.

Each scenario has a seed whose ten runs show no such event.  With "-m slow", 200 experiments measure the coverage."""
import contextlib
import json
import shutil
import sqlite3
from pathlib import Path

from lab import SLOW, ask, check, end, run, says, text, write

ONE = "[workload w]; kind = publish; publications = 1"
CALLS = ("duration = 7 s; [network]; latency = 10 ms; [overlay]; nodes = 10; [process office]; node = 0; "
         "[process shop]; node = 1; [rpc orders]; server = office; [rpc-client a]; processes = shop; rpc = orders; "
         "calls = 500; arrivals = 10 ms; loop = open; deadline = 500 ms; [failure f]; kind = crash; at = 105 ms; ")
STAR = ("[overlay]; kind = star; nodes = 3; [protocol]; kind = flood; [workload w]; kind = publish; "
        "publications = 1000; [network]; latency = 10 ms; ")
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
    write("s.ini", f"[scenario]; defaults = 3; {scenario}\n".replace("; ", "\n"))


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

for what, (seed, metric, truth, scenario) in CASES.items():
    use(scenario)
    found = estimate(seed, metric)
    check(found["mean"] in (0, 1) and covers(found, truth), what, found)
    if SLOW:
        covered = sum(covers(one, truth) for one in experiments(metric) if one["n"] == 10)
        check(covered >= 180, f"{covered} of 200 intervals contain {truth:.4f}")
end()
