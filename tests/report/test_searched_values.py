# SPDX-License-Identifier: GPL-3.0-or-later
"""In generated scenarios, `tune` and `choose` have the values that `run` gives for the same runs."""
import json
import random
import re
from math import isclose

from lab import SLOW, banyan, check, end, write

GOALS = [("delivery_ratio", "ge", "5 %"), ("reach_50_share", "ge", "5 %"), ("latency_p99_ms", "le", "10 s"),
         ("bytes_per_byte", "le", 50)]


def answer(*words):
    return json.loads(banyan(*words, "-j", 1, "--fresh", "--format", "json").stdout)


def scenario(rng, metric, op, value, protocol):
    return (f"[scenario]; replications = 10; seed = {rng.randrange(1000)}; replications-max = 12; [network]; "
            f"latency = uniform(5 ms, 40 ms); loss = {rng.choice([2, 3, 4])} %; [overlay]; kind = kary-tree; "
            f"arity = 2; nodes = {rng.randrange(6, 12)}; [workload w]; kind = publish; publications = 5; {protocol}; "
            f"[expect goal]; metric = {metric}; op = {op}; value = {value}\n").replace("; ", "\n")


def agree(found, wanted):
    return all(isclose(a, b, rel_tol=1e-9) for a, b in zip(found, wanted))


for number in range(40 if SLOW else 8):
    goal = GOALS[number % len(GOALS)]
    write("s.ini", scenario(random.Random(number), *goal, "[protocol]; kind = tree"))
    setting, = answer("tune", "s.ini", "--minimize", "messages")["settings"]
    cells = answer("run", "s.ini", "--replications", setting["runs"])["variants"][0]["metrics"]
    for field, metric in ("value", goal[0]), ("cost", "messages"):
        found = [setting[field][part] for part in ("mean", "low", "high")]
        check(agree(found, [cells[metric]["mean"], *cells[metric]["ci95"]]), f"tune {number}: {metric}",
              (found, cells[metric]))

for number in range(4 if SLOW else 1):
    write("s.ini", scenario(random.Random(number), *GOALS[0], ""))
    choice = answer("choose", "s.ini", "-o", "choice")
    best, = [family for family in choice["families"] if family["family"] == choice["best"]]
    cells, = [row["metrics"] for row in answer("run", "choice/chosen.ini")["variants"] if row["name"] == choice["best"]]
    check(agree([best["goals"]["goal"], best["latency_p99_ms"], best["cost"]],
                [cells[metric]["mean"] for metric in ("delivery_ratio", "latency_p99_ms", "bytes_per_byte")]),
          f"choose {number}", best)

# `choose` prints only the lower end, of runs with seeds of their own.  Runs without a miss have the same with any seed.
write("s.ini", ("[scenario]; replications = 10; [network]; latency = uniform(5 ms, 40 ms); [overlay]; kind = star; "
                "nodes = 4; [workload w]; kind = publish; publications = 3; [failure f]; kind = crash; count = 1; "
                "[expect goal]; metric = delivery_ratio; op = ge; value = 99.999 %\n").replace("; ", "\n"))
shown = " ".join(banyan("choose", "s.ini", "-j", 1, "-o", "perfect").stdout.split())
runs, low = re.search(r"(\d+) runs support ([\d.]+)", shown).groups()
with open("perfect/chosen.ini", encoding="utf-8") as chosen:
    write("winner.ini", "[variant".join(chosen.read().split("[variant")[:2]))
row, = answer("run", "winner.ini", "--replications", runs)["variants"]
ratio = row["metrics"]["delivery_ratio"]
check(ratio["mean"] == 1 and 0 <= 100 * ratio["ci95"][0] - float(low) < 0.01, "choose: the interval", (low, ratio))
end()
