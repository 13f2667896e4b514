# SPDX-License-Identifier: GPL-3.0-or-later
"""`tune`, `choose` and `sensitivity` give the verdict that `run` gives on the same replications.

SEEDS=0..49 tries these seeds."""
import collections
import json
import os
import random
import shutil

from lab import SLOW, banyan, check, end, is_near, write
from multicast import PROTOCOLS
from studies import draw_goal, expect, stream, variant

RUNS = 20  # so many confirm a setting in `choose`, which searches with the 82 first replications
FAILURES = ("", "kind = slow; count = 1; factor = 5", "kind = crash; probability = 1 %",
            "kind = crash; fraction = 20 %; at = 2.03 s", "kind = pause; count = 1; at = 1.03 s; until = 2 s")
PROVEN, MET, MISSED = "proven", "met", "missed"
seen = collections.Counter()


def generate(seed):
    draw = random.Random(f"verdict {seed}")
    text = stream(draw, seed, RUNS, FAILURES[seed % len(FAILURES)]).replace("publications = 10", "publications = 6")
    text += variant("alpha", draw.choice(PROTOCOLS[:6]))
    reach = draw.choice(["50 %", "50 %", "90 %", "97 %", "100 %"])
    return text + expect("reach", "delivery_ratio", "ge", reach) + expect("other", *draw_goal(draw))


def answer(command, *words):
    done = banyan(command, "s.ini", "-j", 1, "--format", "json", *words)
    assert done.returncode in (0, 3), done.stderr
    return json.loads(done.stdout)


def verdict_of(goals):
    if all(goal["holds"] for goal in goals):
        return PROVEN if all(goal["proven"] for goal in goals) else MET
    return MISSED


def of_run(first, count):
    shutil.rmtree("run", ignore_errors=True)
    return answer("run", "-o", "run", "--replications", count, "--set", f"scenario.first-replication={first}")


def of_tune():
    """A setting that is too close lacks a proof of either verdict."""
    setting, = answer("tune", "--set", f"scenario.replications-max={RUNS}")["settings"]
    count = setting["confirming_runs"] or setting["runs"]
    verdicts = {"meets": [PROVEN], "not_proven": [MET], "misses": [MISSED], "close": [MET, MISSED]}
    return verdicts[setting["verdict"]], of_run(setting["runs"] - count, count)


def of_choose():
    """Returns None if further runs have rejected the variant, because the answer does not name these."""
    own, = (family for family in answer("choose")["families"] if family["family"] == "alpha")
    results = of_run(4 * RUNS + 2, own["further_runs"]) if own["further_runs"] else of_run(0, RUNS)
    ratio = results["variants"][0]["metrics"]["delivery_ratio"]["mean"]
    if own["verdict"] != "meets":
        is_of_these = is_near(own["delivery_ratio"], ratio, 1e-9) and all(
            is_near(own["goals"][goal["name"]], goal["observed"], 1e-9) for goal in results["expectations"])
        return ([MET] if own["verdict"] == "close" else [MISSED], results) if is_of_these else None
    return [MET] if own["too_few_runs"] or "goal_with_bound" in own else [PROVEN], results


def of_sensitivity():
    """Its own runs are three."""
    return [verdict_of(answer("sensitivity", "--metric", "delivery_ratio")["goals"])], of_run(0, 3)


first, last = map(int, os.environ.get("SEEDS", "0..49" if SLOW else "0..2").split(".."))
for seed in range(first, last + 1):
    shutil.rmtree("results", ignore_errors=True)
    write("s.ini", generate(seed))
    for command in of_tune, of_choose, of_sensitivity:
        if found := command():
            allowed, results = found
            wanted = verdict_of(results["expectations"])
            seen[command.__name__, wanted] += 1
            check(wanted in allowed, f"study {seed}: the verdict {command.__name__.replace('_', ' ')} is {wanted}",
                  f"it is {allowed}\n{results['expectations']}\n{generate(seed)}")

check(sum(seen.values()) >= 2.5 * (last - first + 1), f"most verdicts were compared: {sorted(seen.items())}")
end()
