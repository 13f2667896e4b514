# SPDX-License-Identifier: GPL-3.0-or-later
"""With `replications = auto`, twins are seldom called different, and nearly all right orders have no doubt.

Without "-m slow", a few seeds and one study only show that the judge works."""
import collections
import json
import re
import shutil
from pathlib import Path

from answer_lines import judge_orders, read_answer
from lab import HERE, SLOW, check, end, write
from long_runs import long_run, most_wrong, output

SEEDS, TRIALS, LONG = (200, 3, 4000) if SLOW else (5, 1, 400)
TWINS = """[scenario]
replications = auto
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = kary-tree
arity = 3
nodes = 40
[protocol]
kind = tree
[workload w]
kind = publish
publications = 1
""" + "".join(f"[variant {name}]\nfailure.{name}.kind = crash\nfailure.{name}.fraction = 15 %\n" for name in "ab")


def compare(scenario, seed, variants):
    shutil.rmtree("trial", ignore_errors=True)
    return read_answer(output("compare", scenario, "trial", seed, "--replications", "auto", "--details"), variants)


def twins():
    """Failures of other names hit other nodes, so the variants differ only by chance."""
    different = collections.Counter()
    for seed in range(1, SEEDS + 1):
        lines = compare(write("twins.ini", TWINS), seed, "ab")
        assert "Delivery" in lines and json.loads(Path("trial/summary.json").read_text())["replications"] == 400
        different.update(order.subject for order in judge_orders(lines, {}) if order.is_stated)

    check(max(different.values(), default=0) <= most_wrong(SEEDS, 0.05),
          f"twins are called different in so many of {SEEDS} seeds: {dict(different)}")


def orders():
    found = collections.Counter()
    for path in sorted(Path(HERE, "studies").glob("*.ini" if SLOW else "many-crashes.ini")):
        variants = re.findall(r"^\[variant (\S+)\]", path.read_text(), re.M)
        long_run(path, LONG)
        long_lines = read_answer(output("compare", path, "long", 0, "--replications", LONG, "--details"), variants)
        for seed in range(1, TRIALS + 1):
            judged = judge_orders(compare(path, seed, variants), long_lines)
            found.update((order.truth, order.is_stated) for order in judged)

    stated, right = found["right", True], found["right", True] + found["right", False]
    check(stated >= 0.9 * right > 0, f"{stated} of {right} right orders are stated without a doubt")
    check(found["wrong", True] <= 0.05 * stated, f"{found['wrong', True]} wrong orders are stated")


twins()
orders()
end()
