#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the laws of headlines on generated scenarios.

The scenario says which work is due, and when.  A headline is the share of that work that gets done, beside the time
from due to done of exactly that share.  The headline of a scenario is the first ratio and the first time of its summary
figure.  The laws read only what a user gets, and recount from results.db.

plan      The denominator follows from the plan and the failures, so it is equal for all variants.
same-set  The time describes exactly the work that the ratio counts, except for copies after a receiver's downtime.
deadline  With a deadline d, the ratio is the ratio without it, times the latency CDF at d.
harm      A longer outage, or more loss, does not improve the headline beyond noise.
due       The time runs from when the work was due, and a healthy system is not called late.
          A closed loop shows the time per call instead, so its stored time from due to done is checked.
absent    A subscriber that is down misses messages on a socket, and none behind a durable queue.
healthy   A closed loop that no failure hits completes its plan in time, however slow it is.
all       The ratio is 100 % if and only if the share of publications that reached all nodes is.
agree     The screen, compare, the figure and the report have the same numbers.
"""
import argparse
import random
import sys
import tempfile
import textwrap
from collections import Counter
from pathlib import Path

from closed_loops import ClosedLoop
from messaging import Messaging
from multicast import Multicast
from results import Results

FAMILIES = {"multicast": Multicast, "messaging": Messaging, "closed-loop": ClosedLoop}
COUNTS = {"multicast": 33, "messaging": 34, "closed-loop": 8}


def judge(program, seed, family, index):
    """Prints the breaches of one scenario.  Returns the list of faults for each law that applies to it."""
    case = FAMILIES[family](random.Random(f"{seed}/{family}/{index}"), index)
    with tempfile.TemporaryDirectory() as directory:
        def run(*options):
            return Results(program, case.text, Path(tempfile.mkdtemp(dir=directory)), *options)

        found = case.judge(run)

    for law, faults in found.items():
        if faults:
            print(f"BREACH {law}, {family} {index} ({case.title}): {faults[0]}")
    if any(found.values()):
        print(textwrap.indent(case.text.strip(), "    "), flush=True)
    return found


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=lambda path: Path(path).resolve())
    parser.add_argument("seed", type=int, nargs="?", default=1)
    parser.add_argument("--family", choices=FAMILIES, action="append", help="only scenarios of this family")
    parser.add_argument("--index", type=int, action="append", help="only the scenario with this number")
    arguments = parser.parse_args()

    checks, breaches = Counter(), Counter()
    for family in arguments.family or FAMILIES:
        for index in arguments.index or range(COUNTS[family]):
            found = judge(arguments.program, arguments.seed, family, index)
            checks.update(found.keys())
            breaches.update(law for law, faults in found.items() if faults)

    print("; ".join(f"{law} {checks[law] - breaches[law]}/{checks[law]}" for law in sorted(checks)))
    print(f"{sum(checks.values()) - sum(breaches.values())} of {sum(checks.values())} hold")
    return 1 if breaches else 0


if __name__ == "__main__":
    sys.exit(main())
