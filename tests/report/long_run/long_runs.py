# SPDX-License-Identifier: GPL-3.0-or-later
"""The long run as the oracle of a conclusion.  Its means and their errors are computed here, from the stored runs."""
import collections
import math
import re
import shutil
import statistics
import sys

from lab import banyan, check, query

SEED = 0  # trials have the seeds from 1 on, so they share no run with it
WRONG_SHARE = 0.1  # of the trials, at most

Mean = collections.namedtuple("Mean", "value error")
Goal = collections.namedtuple("Goal", "name metric variant is_minimum limit")


def finished(command, scenario, directory, seed, *words):
    """Returns the process of a command, whether it meets the goals or not."""
    done = banyan(command, scenario, "-j", 1, "-o", directory, "--seed", seed, *words)
    if done.returncode not in (0, 3):
        sys.exit(f"{command} {scenario}: {done.stderr}")
    return done


def output(*arguments):
    return finished(*arguments).stdout


def long_run(scenario, runs, *words):
    """Fills the directory `long`."""
    shutil.rmtree("long", ignore_errors=True)
    output("run", scenario, "long", SEED, "--replications", runs, "--format", "none", *words)


def has_event(variant):
    return bool(query("long")("SELECT 1 FROM outcome WHERE metric = 'worst_window_s' AND variant = ? LIMIT 1", variant))


def long_mean(metric, variant):
    """Returns None if hardly any run has the metric.  A goal on the delivery ratio holds in the worst window too."""
    if metric == "delivery_ratio" and has_event(variant):
        return min(mean_of_runs(metric, variant), mean_of_runs("delivery_ratio_worst", variant))
    return mean_of_runs(metric, variant)


def mean_of_runs(metric, variant):
    values = [value for value, in query("long")(
        "SELECT value FROM outcome WHERE metric = ? AND variant = ? AND value IS NOT NULL", metric, variant)]
    if len(values) < 30:
        return None
    return Mean(statistics.fmean(values), statistics.stdev(values) / math.sqrt(len(values)))


def long_share(variant, limit):
    """The share of the expected deliveries that arrive within a limit in ms, in the stream or its worst window."""
    stream = share_of_stream(variant, limit)
    return min(stream, share_of_curve(variant, limit)) if has_event(variant) else stream


def counts_within(variant, name, limit):
    """Returns for each run with this histogram the count up to the limit, and that of all."""
    return {run: counts for run, *counts in query("long")(
        "SELECT run, total(count * max(0, min(1, (? - low) / (high - low)))), total(count) FROM histogram "
        "JOIN run ON id = run WHERE variant = ? AND name = ? GROUP BY 1", 1e6 * limit, variant, name)}


def share_of_curve(variant, limit):
    """tests/report/goal/test_curve.py checks the stored curves."""
    curves = counts_within(variant, "window_curve", limit) | counts_within(variant, "window_curve_staying", limit)
    shares = [within / total for within, total in curves.values()]
    return Mean(statistics.fmean(shares), statistics.stdev(shares) / math.sqrt(len(shares)))


def share_of_stream(variant, limit):
    """Members that depart within the limit do not count."""
    arrived, departed = (counts_within(variant, name, limit) for name in ("latency", "departure"))
    runs = [(arrived.get(run, [0])[0], due - departed.get(run, [0])[0]) for run, due in query("long")(
        "SELECT run, denominator FROM metric JOIN run ON id = run WHERE variant = ? AND name = 'delivery_ratio'",
        variant)]

    expected = statistics.fmean(count for _, count in runs)
    share = statistics.fmean(count for count, _ in runs) / expected
    residuals = [(in_time - share * count) / expected for in_time, count in runs]
    return Mean(share, statistics.stdev(residuals) / math.sqrt(len(runs)))


def read_goals(scenario, variant="default"):
    for name, body in re.findall(r"^\[expect (\S+)\]\n([^[]*)", scenario, re.M):
        keys = dict(re.findall(r"^(\S+) = (.*)", body, re.M))
        number, _, unit = keys["value"].partition(" ")
        yield Goal(name, keys["metric"], keys.get("of", variant), keys["op"] == "ge",
                   float(number) / (100 if unit == "%" else 1))


def goal_section(goal):
    return (f"[expect {goal.name}]\nmetric = {goal.metric}\nof = {goal.variant}\n"
            f"op = {'ge' if goal.is_minimum else 'le'}\nvalue = {goal.limit:.8f}\n")


def truth_of_goal(goal):
    """A goal is right or wrong if the long run says so significantly.  A limit on a percentile is one on a share."""
    if level := re.fullmatch(r"latency_p(\d+)_ms|percentile\((.*) %\)", goal.metric):
        mean = long_share(goal.variant, goal.limit)
        lead = mean.value - float(level[1] or level[2]) / 100
    else:
        mean = long_mean(goal.metric, goal.variant)
        lead = (mean.value - goal.limit) * (1 if goal.is_minimum else -1)
    if abs(lead) < 1.96 * mean.error:
        return "open"
    return "right" if lead >= 0 else "wrong"


def most_wrong(trials, share=WRONG_SHARE):
    """Returns how many trials may be wrong.  With this share, chance gives more in 1 % of the cases."""
    chance = 0
    for count in range(trials + 1):
        chance += math.comb(trials, count) * share ** count * (1 - share) ** (trials - count)
        if chance >= 0.99:
            return count
    return trials


def check_wrong(wrong, trials, study):
    """`wrong` has for each line, goal or winner the number of trials in which it was wrong without a doubt."""
    found = ", ".join(f"{subject} in {count}" for subject, count in sorted(wrong.items()) if count) or "nothing"
    check(max(wrong.values(), default=0) <= most_wrong(trials), f"{study}: wrong in {trials} trials: {found}")
