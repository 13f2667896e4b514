# SPDX-License-Identifier: GPL-3.0-or-later
"""Variants that differ only in the names of their failures seldom get an order without a doubt."""
import collections
import re

from answer_reader import read
from by_hand import scenario
from lab import SLOW, check, end, run, text

TREE = ("[network] latency = uniform(10 ms, 100 ms); [overlay] kind = kary-tree; arity = 3; nodes = 60; "
        "[protocol] kind = tree; [workload w] publications = 2; interval = 200 ms; ")
SETTINGS = {
    "half is delivered": ("ab", 10, "fraction = 25 %", ""),
    "99 % are delivered": ("ab", 20, "count = 1", "[overlay] arity = 20"),
    "three variants": ("abc", 5, "fraction = 15 %", ""),
    "a sweep": ("ab", 6, "fraction = 20 %", "[sweep] overlay.nodes = 20, 30, 40, 50"),
    "a restart in mid-stream": ("ab", 8, "fraction = 20 %; at = 2.1 s; recover-after = 1 s",
                                "[workload w] publications = 25"),
}
STUDIES = 200 if SLOW else 20


def twins(names, failure):
    keys = ["kind = crash", *failure.split("; ")]
    return "".join(f"[variant {name}] " + "".join(f"failure.{name}.{key}; " for key in keys) for name in names)


def claims_order(line):
    """True if two neighbors have different values, and no doubt.  The line Delivery tests those without a time."""
    clauses = re.split(r"\. ", line)[0].split("; ")
    neighbors = sum(" not" not in clause for clause in clauses[:-1])
    doubts = len(re.findall(r"of \w(?:, \w)? and \w|% for", line))
    return not line.startswith("no") and neighbors > doubts


total = collections.Counter()
for what, (names, runs, failure, more) in SETTINGS.items():
    claims = collections.Counter()
    for seed in range(STUDIES):
        run(scenario(f"[scenario] seed = {seed}; replications = {runs}; {TREE}{twins(names, failure)}{more}"), "-j", 1)
        answer = read(text("compare", "out", "--format", "md", "--details"))
        claims.update(claims_order(line) for point in answer.points for _, line in point.lines)
        claims.update(bool(block.lead) for block in answer.blocks)

    total += claims
    if SLOW:
        check(claims[True] <= 0.1 * claims.total(), f"{what}: {claims[True]} of {claims.total()} lines")

check(0 < total[True] <= 0.1 * total.total(), f"all settings: {total[True]} of {total.total()} lines")
end()
