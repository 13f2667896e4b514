# SPDX-License-Identifier: GPL-3.0-or-later
"""The confidence interval of the interruption allows for a rare, costly crash.

One of the 120 receivers of a ternary tree crashes, 10 s before the stream ends."""
import csv
import math

from by_hand import scenario
from document_reader import markdown_tables
from lab import SLOW, ask, check, end, equal, text

TREE = ("[scenario] replications = 10 [network] latency = uniform(10 ms, 100 ms) "
        "[overlay] kind = kary-tree; arity = 3; nodes = 121 [protocol] kind = tree "
        "[workload w] interval = 500 ms; publications = 30 [failure f] kind = crash; count = 1; at = 5 s")
TRUE_MEAN_MS = 10000 * (3 * 39 + 9 * 12 + 27 * 3) / (120 * 119)
ONLY_LEAVES = "[scenario] seed = 3000"


def summary(keys: str) -> list[dict[str, float]]:
    """Returns the estimates of the interruption and of the delivery ratio."""
    shown = text("run", scenario(TREE + keys), "-o", "out", "--fresh", "-j", 1, "--format", "csv",
                 "--metric", "interruption_ms,delivery_ratio_failure")
    return [{field: float(row[field]) for field in ("mean", "ci_low", "ci_high", "max", "n")}
            for row in csv.DictReader(shown.splitlines())]


def it_covers_the_true_mean() -> None:
    studies = 200 if SLOW else 20
    found = [summary(f"[scenario] seed = {1000 * study}")[0] for study in range(1, studies + 1)]
    covered = sum(mean["ci_low"] <= TRUE_MEAN_MS <= mean["ci_high"] for mean in found)
    check(covered >= 0.9 * studies, f"it covers the true mean in {covered} of {studies} studies")


def lucky_runs_prove_little() -> None:
    interruption, ratio = summary(ONLY_LEAVES)
    check(interruption["max"] == 0 and math.isclose(interruption["ci_high"], 10000 * (1 - ratio["ci_low"])),
          "without a hit, it allows for the same misses as the ratio", (interruption, ratio))

    table = markdown_tables(text("run", "s.ini", "-o", "out", "--metric", "interruption_ms", "--format", "md"))[0]
    equal(table.rows[0][-1], f"0 to {math.ceil(interruption['ci_high'])}", "the table shows that")

    goal = "[expect short] metric = interruption_ms; op = le; value = 100"
    variants = "[variant plain] label = plain [variant leaf] failure.f.nodes = 40..120"
    tuned = ask("tune", scenario(TREE + ONLY_LEAVES + goal + variants), "-o", "tuned", "-j", 1)
    equal([setting["verdict"] for setting in tuned["settings"]], ["misses", "meets"], "tune does not trust them")


def a_recovered_stream_may_go_on() -> None:
    for keys in "[protocol] repair = grandparent; heartbeat = 250 ms", "[failure f] recover-after = 2 s":
        short, long = (summary(f"{keys} [workload w] publications = {count}")[0] for count in (30, 300))
        check(0 < long["ci_high"] <= min(short["ci_high"], 2 * long["max"]) * (1 + 1e-9),
              f"{keys}: a longer stream does not widen it", (short, long))

    interruption, ratio = summary("; recover-after = 2 s [scenario] replications = 5; seed = 2")
    unseen = 2000 * (ratio["mean"] - ratio["ci_low"])
    check(0 < interruption["ci_high"] == 2 * interruption["max"] < interruption["mean"] + unseen,
          "twice the worst run limits it", (interruption, ratio))


def nothing_to_allow_for() -> None:
    interruption, _ = summary("; count = 0 [network] loss = 1 %")
    equal(interruption["ci_high"], 0, "a failure of no node has no interval")

    interruption, _ = summary("[overlay] arity = 120 [scenario] precision = 10 %; precision-metric = interruption_ms")
    check(interruption["max"] == 0 and interruption["n"] <= 20, "precision accepts a constant 0", interruption)


it_covers_the_true_mean()
lucky_runs_prove_little()
a_recovered_stream_may_go_on()
nothing_to_allow_for()
end()
