# SPDX-License-Identifier: GPL-3.0-or-later
"""What ten runs state without a doubt is true in a thousand: the orders of `compare`, and the proven goals of `run`.

Each study gets two more goals for each variant and metric.  The long run just misses one, and clearly meets the other.
A limit on the p99 counts misses, so the long run also says whether it can be clear.
Without "-m slow", one small study only shows that the judge can still read the answer.
Other arguments name studies."""
import collections
import json
import math
import re
import shutil
import sys
from pathlib import Path

import generated
from answer_lines import MARGIN, judge_orders, read_answer
from lab import HERE, SLOW, check, end, query, write
from long_runs import (Goal, check_wrong, finished, goal_section, long_mean, long_run, long_share, most_wrong, output,
                       read_goals, truth_of_goal)

LONG, TRIALS, RUNS = 1000, 30 if SLOW else 3, 10
GENERATED = 16
RIGHT_ORDERS_OF_1_7 = 2207  # that this judge finds in the answers of release 1.7.0 for studies/

# A clear margin is five standard errors of ten runs, and this much more.  Where a relay of calls, a site or a domain
# can fail, ten runs prove as little as 63 %, and the margin is wide.
MARGIN_OF_SHARE, WIDE_MARGIN = 0.1, 0.4
TIME, TIME_MARGIN = "latency_p99_ms", 1.1

# Where a rare run is many times as slow as the others, ten runs that lack it look like those of a design without it.
# So a clear limit on the time may stay unproven in every trial.  A far limit, of which no delivery of the long run
# takes more than half, is required in its place.  About an eighth of all clear goals stay unproven for this reason.
SLOWEST_MARGIN = 2
LEAST_CLEAR_SHARE = 0.85

# A limit on the p99 asks that 99 % of the expected deliveries arrive in time, which leaves at most a point of margin.
# Runs without an event leave room for so many of them, with a confidence of 95 %.
UNSEEN_EVENTS = -math.log(0.025)

totals = collections.Counter()


def has_rare_slow_runs(scenario, design):
    delays_tree = re.search(r"^kind = (slow|pause)", scenario, re.M) and "protocol.kind = tree" in design
    return delays_tree or "recover = yes" in design or "plumtree" in design


def may_lose_relay(scenario, design):
    """Ten runs then need not prove a delivery ratio of 99 %, which any limit on the p99 includes."""
    return "[failure " in scenario and ("recover = yes" in design or "plumtree" in design)


def spread_of(mean, runs=RUNS, errors=5):
    return errors * mean.error * (LONG / runs) ** 0.5


def p99_is_clear(variant, share, runs, errors):
    """True if 99 % arrive in time, even after so many standard errors of the runs, and one more lost receiver."""
    receivers = long_mean("deliveries", variant).value / long_mean("publications", variant).value
    return share.value - spread_of(share, runs, errors) - UNSEEN_EVENTS / (runs * receivers) >= 0.99


def goals_on_time(kind, variant, limit, margin, keeps_p99=True):
    """Where ten runs cannot prove the limit on the p99, they must prove it for a lower level.  Both are judged."""
    share = long_share(variant, limit)
    levels = {f"missed-{kind}": share.value + 2 * share.error + 0.0005}
    if keeps_p99 and p99_is_clear(variant, share, RUNS, errors=2):
        yield Goal(f"{kind}-{TIME}-{variant}", TIME, variant, False, limit)
    else:
        yield Goal(f"close-{kind}-{TIME}-{variant}", TIME, variant, False, limit)
        levels[kind] = share.value - margin - spread_of(share)

    for name, level in levels.items():
        if 0.01 < level < 1:
            yield Goal(f"{name}-{TIME}-{variant}", f"percentile({100 * level:.4f} %)", variant, False, limit)


def share_of_window():
    """Only the publications from the first failure on can be missed, so the misses cost a window more points."""
    (window, whole), = query("long")(
        "SELECT sum(iif(metric IN ('delivery_ratio_during', 'delivery_ratio_after'), denominator, NULL)), "
        "sum(iif(metric = 'delivery_ratio', denominator, NULL)) FROM outcome")
    return window / whole if window else 1


def added_goals(scenario, variant):
    design = scenario.partition(f"[variant {variant}]")[2].split("[")[0]
    has_large_events = "domains" in scenario or "by-site" in design
    margins = {"delivery_ratio": WIDE_MARGIN if has_large_events else MARGIN_OF_SHARE, "completed_ratio": WIDE_MARGIN}
    for metric, margin in margins.items():
        mean = long_mean(metric, variant)
        if mean and mean.value + 2 * mean.error + 0.0005 < 1:
            yield Goal(f"missed-{metric}-{variant}", metric, variant, True, mean.value + 2 * mean.error + 0.0005)
        if mean:
            clear = max(mean.value - margin / share_of_window() - spread_of(mean), 0)
            yield Goal(f"clear-{metric}-{variant}", metric, variant, True, clear)

    mean = long_mean(TIME, variant)
    if mean:
        too_low = min(mean.value - 2 * mean.error, mean.value / MARGIN)
        yield Goal(f"missed-{TIME}-{variant}", TIME, variant, False, too_low)

        clear = mean.value * TIME_MARGIN + spread_of(mean)
        yield from goals_on_time("clear", variant, clear, margins["delivery_ratio"])
        if has_rare_slow_runs(scenario, design):
            (slowest,), = query("long")(
                "SELECT max(value) FROM outcome WHERE metric = 'latency_max_ms' AND variant = ?", variant)
            yield from goals_on_time("far", variant, SLOWEST_MARGIN * slowest, margins["delivery_ratio"],
                                     keeps_p99=not may_lose_relay(scenario, design))


def trial(seed, variants):
    """Returns the lines of the answer, and the names of the proven goals."""
    shutil.rmtree("trial", ignore_errors=True)
    done = finished("run", "goals.ini", "trial", seed, "--replications", RUNS, "--format", "json")
    answer = read_answer(output("compare", "goals.ini", "trial", seed, "--replications", RUNS, "--details"), variants)
    proven = {goal["name"] for goal in json.loads(done.stdout)["expectations"] if goal["proven"]}
    return answer, proven


def check_default_runs(name, goals):
    """What ten runs leave open, the default number proves."""
    shutil.rmtree("trial", ignore_errors=True)
    found = json.loads(output("run", "goals.ini", "trial", TRIALS + 1, "--replications", "auto", "--format", "json"))
    runs = found["replications"]
    clear = {goal.name for goal in goals if goal.metric == TIME and not goal.name.startswith("missed-")
             and p99_is_clear(goal.variant, long_share(goal.variant, goal.limit), runs, errors=5)}
    unproven = clear - {goal["name"] for goal in found["expectations"] if goal["proven"]}
    check(not unproven, f"{name}: {runs} runs prove {len(clear)} clear limits on the p99", str(unproven))


def judge(name, scenario, is_given):
    variants = re.findall(r"^\[variant (\S+)\]", scenario, re.M)
    long_run(write("study.ini", scenario), LONG)
    long_lines = read_answer(output("compare", "study.ini", "long", 0, "--replications", LONG, "--details"), variants)

    added = [goal for variant in variants for goal in added_goals(scenario, variant)]
    write("goals.ini", scenario + "".join(map(goal_section, added)))
    missed = {goal.name for goal in [*read_goals(scenario), *added] if truth_of_goal(goal) == "wrong"}
    clear = {goal.name for goal in added if goal.name.startswith("clear-")}
    far = {goal.name for goal in added if goal.name.startswith("far-")}
    required = (clear - {name.replace("far-", "clear-", 1) for name in far}) | far

    wrong = collections.Counter()
    unproven = collections.Counter()
    for seed in range(1, TRIALS + 1):
        lines, proven = trial(seed, variants)
        stated = [order for order in judge_orders(lines, long_lines) if order.is_stated]
        wrong.update({order.subject for order in stated if order.truth == "wrong"} | (proven & missed))
        unproven.update((clear | far) - proven)
        totals["right orders"] += is_given * sum(order.truth == "right" for order in stated)

    check_wrong(wrong, TRIALS, name)
    check(max((unproven[goal] for goal in required), default=0) <= most_wrong(TRIALS),
          f"{name}: clear goals without a proof: {dict(unproven)}")
    if SLOW:
        check_default_runs(name, added)

    for kind, goals in ("clear", clear), ("required", required):
        totals.update({kind: TRIALS * len(goals), f"proven {kind}": sum(TRIALS - unproven[goal] for goal in goals)})


studies = {path.stem: (path.read_text(), True) for path in sorted(Path(HERE, "studies").glob("*.ini"))}
studies.update({f"generated-{number}": (generated.study(number), False) for number in range(GENERATED)})
chosen = [name for name in studies if name in sys.argv] or (list(studies) if SLOW else ["dense-floods"])
for name in chosen:
    judge(name, *studies[name])

least = 0.9 * RIGHT_ORDERS_OF_1_7 if len(chosen) == len(studies) else any(studies[name][1] for name in chosen)
check(totals["right orders"] >= least, f"{totals['right orders']} right orders are stated without a doubt")
for kind, share in ("required", 0.9), ("clear", LEAST_CLEAR_SHARE if len(chosen) == len(studies) else 0):
    proven = totals[f"proven {kind}"]
    check(totals[kind] > 0 and proven >= share * totals[kind], f"{proven} of {totals[kind]} {kind} goals are proven")
end()
