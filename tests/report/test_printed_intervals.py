# SPDX-License-Identifier: GPL-3.0-or-later
"""The intervals that `run` prints follow the runs, and so does the number of runs that it advises."""
import math
import re
import statistics

from lab import SLOW, ask, banyan, check, end, query, write

EVENTS = -math.log(0.025)  # the upper limit of a Poisson count of 0
LATENCIES = "[network]; latency = uniform(10 ms, 100 ms); "
STREAM = "[workload w]; kind = publish; interval = 500 ms; duration = 15 s; "
ONE = "[workload w]; kind = publish; publications = 1; "
FLOOD = "[protocol]; kind = flood; [overlay]; "
EQUAL = "same in all runs"


def use(scenario):
    runs = "" if "replications" in scenario else "replications = 10; "
    write("s.ini", f"[scenario]; {runs}{scenario}\n".replace("; ", "\n"))


def estimate(metric, *options):
    return ask("run", "s.ini", "-o", "out", "--fresh", "-j", 1, *options)["variants"][0]["metrics"][metric]


def screen(*options):
    done = banyan("run", "s.ini", "-o", "out", "-j", 1, *options)
    return " ".join((done.stdout + done.stderr).split())


def covers(found, truth):
    return found["ci95"][0] <= truth <= found["ci95"][1]


def students_width(metric):
    values = [value for value, in query("out")("SELECT value FROM outcome WHERE metric = ?", metric)]
    return 2 * statistics.NormalDist().inv_cdf(0.975) * statistics.stdev(values) / math.sqrt(len(values))


def two_parents():
    """A node at depth d is reached unless both parents fail on one of the d - 1 levels above it."""
    def truth(depth, both_fail):
        return sum(4 ** d * (1 - both_fail) ** (d - 1) for d in range(1, depth + 1)) / sum(
            4 ** d for d in range(1, depth + 1))

    tree = FLOOD + "kind = kary-tree; arity = 4; parents = 2; "
    cases = (
        (17, "delivery_ratio", truth(4, 0.01),
         f"[network]; latency = 20 ms; {ONE}{tree}nodes = 341; [failure f]; kind = crash; probability = 10 %"),
        (1, "delivery_ratio_failure", truth(3, 8 / 83 * 7 / 82),
         f"{LATENCIES}{STREAM}{tree}nodes = 85; [failure f]; kind = crash; fraction = 10 %; at = 5 s"))
    for seed, metric, mean, scenario in cases:
        use(scenario)
        found = estimate(metric, "--seed", seed)
        check(covers(found, mean), f"two siblings can cut off a subtree: the interval contains {mean:.4f}", found)
        shown = screen("--seed", seed)
        check("rare large outage" in shown and EQUAL not in shown, "the screen has this interval, and a note", shown)
        if SLOW:
            covered = sum(covers(estimate(metric, "--seed", other), mean) for other in range(1, 101))
            check(covered >= 90, f"so do the intervals of {covered} of 100 seeds")


def equal_runs():
    mesh = FLOOD + "kind = random-regular; degree = 8; "
    crash = "[failure f]; kind = crash; "
    cases = (
        ("a random partition may hit the source", False,
         f"seed = 3; {LATENCIES}{STREAM}{FLOOD}kind = random-regular; degree = 4; nodes = 60; "
         "[failure f]; kind = partition; fraction = 5 %; spare = none; at = 5 s; until = 10 s"),
        ("one of 36 receivers is more than a point", False, f"{LATENCIES}{ONE}{mesh}nodes = 38; {crash}count = 1"),
        ("one of 37 is less", True, f"{LATENCIES}{ONE}{mesh}nodes = 39; {crash}count = 1"),
        ("a named crash is not random", True, f"{LATENCIES}{ONE}{mesh}nodes = 20; {crash}nodes = 1"),
        ("loss is random", False, f"{LATENCIES}loss = 0.1 %; {ONE}{mesh}nodes = 20"),
        ("nothing fails", True,
         f"{LATENCIES}{ONE}[overlay]; kind = kary-tree; arity = 2; nodes = 15; [protocol]; kind = tree"))
    for what, says_equal, scenario in cases:
        use(scenario)
        found = estimate("delivery_ratio")
        check(found["min"] == found["max"] and (EQUAL in screen()) == says_equal, f"equal runs: {what}", screen())


def narrow_intervals():
    use("deadline = 70 ms; [network]; latency = 10 ms; loss = 1 %; [overlay]; kind = chain; nodes = 3; [protocol]; "
        "kind = tree; recover = yes; retry = 33 ms; [workload w]; kind = publish; interval = 5 ms; duration = 20 s")
    low, high = estimate("delivery_ratio")["ci95"]
    check(high - low < 2 * students_width("delivery_ratio"), "a late recovery costs no whole run", (low, high))

    use(f"replications = 20; [network]; latency = 20 ms; {ONE}[overlay]; kind = complete; nodes = 200; "
        "[protocol]; kind = gossip; fanout = 2")
    low, high = estimate("delivery_ratio")["ci95"]
    check(high - low < 1.5 * students_width("delivery_ratio"), "two copies do not die out in a complete overlay",
          (low, high))


def false_positives():
    use("duration = 60 s; replications = 3; [network]; latency = 1 ms; [overlay]; kind = complete; nodes = 20; "
        "[protocol]; kind = memberlist; [failure f]; kind = loss; loss = 80 %; fraction = 10 %; at = 5 s")
    found = estimate("false_suspicions")
    shown = screen()
    highs = [float(high.replace(",", "")) for high in re.findall(r"\d to (\d[\d,]*\.?\d*)", shown)]
    check(any(0 <= high - found["max"] < 1 for high in highs), "false positives have the range of their runs", shown)
    check("wrongly" in shown, "and the number of their victims", shown)


def counts_end_at_zero():
    use("replications = 3; [network]; latency = 10 ms; loss = 1 %; [overlay]; kind = kary-tree; arity = 2; nodes = 20; "
        "[protocol]; kind = flood; [workload w]; kind = publish; publications = 5; "
        "[expect e]; metric = dropped_loss; op = le; value = 1")
    low, high = estimate("dropped_loss")["ci95"]
    shown = screen()
    ends = re.findall(r"dropped_loss is (\S+) to", shown)
    check(low < 0 and high > 1 and ends == ["0"], "the note on an unproven goal has no negative count", shown)


def runs_for_goals():
    """Without a miss, a goal g needs EVENTS / (1 - g) receivers in all runs.  The smaller mesh needs more runs."""
    for goal in 0.9995, 0.9997, 0.9999:
        use(f"{LATENCIES}{FLOOD}kind = random-regular; degree = 8; [workload w]; kind = publish; "
            "[failure f]; kind = crash; fraction = 10 %; [variant large]; overlay.nodes = 200; "
            f"[variant small]; overlay.nodes = 100; [expect e]; metric = delivery_ratio; op = ge; value = {goal}")
        shown = screen("--fresh", "--set", "scenario.first-replication=0")  # which rules out the advice of auto
        advised = re.findall(r"use --replications (\d+)", shown)
        check(advised == [str(math.ceil(EVENTS / 89 / (1 - goal)))], f"the runs that {goal} needs", shown)

    shown = screen("--replications", advised[0])
    check(" met " in shown and " missed " not in shown.partition("Next:")[0] and "not proven" not in shown.lower(),
          "so many runs prove the goal", shown)


two_parents()
equal_runs()
narrow_intervals()
false_positives()
counts_end_at_zero()
runs_for_goals()
end()
