# SPDX-License-Identifier: GPL-3.0-or-later
"""A further failure meets no goal on latency that was missed.  The studies have named failures and no chance.

In the first 10 s of harm, some receivers are slow and others are cut off.  Two milder failures follow, one with the
slowest deliveries and one with misses."""
import json
import random

from by_hand import scenario
from lab import SLOW, banyan, check, end

STUDIES = 200 if SLOW else 4
RECEIVERS, FAST_MS, SLOW_MS, LIMIT_MS = 200, 50, 350, 200
LEVELS = {"latency_p50_ms": 0.5, "latency_p90_ms": 0.9, "latency_p99_ms": 0.99, f"within({LIMIT_MS} ms)": 0.9}

# The set has the first half of the nodes.  The workload `v` would dilute the harm of `w`, because it ends before.
BASE = (f"[network] latency = {FAST_MS} ms; [overlay] kind = complete; nodes = {2 * RECEIVERS + 1}; "
        f"[protocol] kind = unicast; [workload w] publications = 110; [nodes half] members = 1..{RECEIVERS}; "
        "[workload v] kind = publish; publications = 50; interval = 100 ms; ")
PARTS = {"": 2 * RECEIVERS, "[nodes.half]": RECEIVERS, "[workload.w]": 2 * RECEIVERS}


def is_met(metric, limit, failures):
    """A failure is its start in s, its first and last node, and its delay in ms; None cuts the nodes off."""
    keys = BASE
    for number, (start, first, last, delay) in enumerate(failures):
        kind = f"slow; delay = {delay} ms" if delay else "partition"
        keys += f"[failure f{number}] kind = {kind}; nodes = {first}..{last}; at = {start} s; until = {start + 10} s; "

    file = scenario(keys)
    with open(file, "a", encoding="utf-8") as out:
        out.write(f"[expect e]\nmetric = {metric}\n{limit}\n")
    done = banyan("run", file, "-o", "out", "-j", 1, "--format", "json")
    return json.loads(done.stdout)["expectations"][0]["holds"]


def harm_of_mean(draw, receivers):
    """The limit lies just below the mean of the first window.  Later, fewer receivers are slower."""
    slow = draw.randint(receivers // 10, receivers // 2)
    mean = FAST_MS + (SLOW_MS - FAST_MS) * slow / receivers
    return f"op = le\nvalue = {0.98 * mean} ms", [(10, 1, slow, SLOW_MS - FAST_MS)], receivers // 50


def harm_of_share(draw, receivers, metric):
    allowed = round(receivers * (1 - LEVELS[metric]))
    harmed = allowed + draw.randint(1, max(1, allowed // 2))
    cut = draw.randrange(harmed)
    limit = f"op = ge\nvalue = {100 * LEVELS[metric]:g} %" if "within" in metric else f"op = le\nvalue = {LIMIT_MS} ms"
    first = [(10, 1, harmed - cut, SLOW_MS - FAST_MS)] + [(10, harmed - cut + 1, harmed, None)] * bool(cut)
    return limit, first, allowed


def study(draw, number):
    metric = [*LEVELS, "latency_mean_ms"][-1 - number % (len(LEVELS) + 1)]
    part = list(PARTS)[number % len(PARTS)]
    receivers = PARTS[part]
    limit, first, mild = harm_of_share(draw, receivers, metric) if metric in LEVELS else harm_of_mean(draw, receivers)
    further = [(start, 1, draw.randint(1, mild), delay) for start, delay in ((50, 900), (90, None))]

    verdicts = [is_met(metric + part, limit, failures) for failures in (further, first, first + further)]
    check(verdicts == [True, False, False], f"{metric}{part} stays missed", (verdicts, first, further))


random_numbers = random.Random(1)
for index in range(STUDIES):
    study(random_numbers, index)
end()
