# SPDX-License-Identifier: GPL-3.0-or-later
"""Every protocol and overlay keeps its promises in random scenarios with failures (generator.py, families.py).

HEAL_SEED and HEAL_COUNT select other scenarios.  A breach prints its scenario.
"""
import math
import os
import re

from families import FAMILIES, PROMISES_NOTHING
from generator import IDLE_AFTER, IDLE_BEFORE, Case
from lab import SLOW, banyan, check, end, equal, query, text, write

SEED = int(os.environ.get("HEAL_SEED", 1))
COUNT = int(os.environ.get("HEAL_COUNT", 400 if SLOW else 60))


def message_rate(rows, run, window):
    [(count,)] = rows("SELECT total(value) FROM series WHERE run = ? AND name = 'messages' AND time_s > ? AND "
                      "time_s <= ?", run, *window)
    return count / (window[1] - window[0])


def breaches_of_run(case, rows, run):
    metrics = dict(rows("SELECT name, value FROM metric WHERE run = ?", run))
    for promise in sorted(case.promises - {"idle"}):
        if promise == "catches" and not metrics.get("publications[workload.catches]"):
            continue   # the source was down

        metric = "delivery_ratio_all" if promise == "catches" else "delivery_ratio"
        ratio = metrics.get(f"{metric}[workload.{promise}]")

        # No protocol can deliver what a source that was down has not sent.
        sent = metrics.get(f"publications[workload.{promise}]", 0)
        unsent = metrics.get(f"publications_skipped[workload.{promise}]", 0) if promise == "catches" else 0
        if ratio is None or not math.isclose(ratio * (sent + unsent), sent):
            yield f"{promise}: {ratio} in run {run}"

    before, after = message_rate(rows, run, IDLE_BEFORE), message_rate(rows, run, IDLE_AFTER)
    if after > 3 * before + case.nodes / 2:
        yield f"idle: from {before:.1f} to {after:.1f} messages/s in run {run}"


def breaches(case):
    os.environ["BANYAN_STRUCTURE"] = case.structure
    done = banyan("run", write("case.ini", case.text), "-j", 1, "-o", "out", "--fresh", "--format", "none")
    if done.returncode:
        return [done.stderr]

    rows = query("out")
    return [breach for (run,) in rows("SELECT id FROM run") for breach in breaches_of_run(case, rows, run)]


def check_all_kinds_have_an_entry():
    cases = [Case(0, index, family) for family in set(FAMILIES) for index in range(50)]
    for section, excused in PROMISES_NOTHING.items():
        registered = set(re.findall(r"(?m)^  (\S+)  ", text("list", section)))
        drawn = {getattr(case, section)["kind"] for case in cases}
        equal(registered - drawn, set(excused), f"each {section} has a family in families.py, or promises nothing")


def main():
    check_all_kinds_have_an_entry()

    # The families take turns, so that a short test has them all.
    for index in range(COUNT):
        case = Case(SEED, index, FAMILIES[index % len(FAMILIES)])
        found = breaches(case)
        check(not found, f"scenario {index}: {case.protocol['kind']} on {case.overlay['kind']}",
              "\n".join([*found, case.text]))
    end()


if __name__ == "__main__":
    main()
