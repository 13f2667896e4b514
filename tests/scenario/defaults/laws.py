#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""laws.py BANYAN SEED: checks laws of the defaults on 40 generated scenarios, and prints the violations.

  calm     Without failures, loss or overload, reliable protocols deliver everything, and suspect nobody.
  swap     The same holds if upload and download are exchanged.
  repair   Turning on `repair`, and then `recover`, does not lower the delivery ratio.  In a partition,
           `repair` alone may.
  cut      Four times the drain does not raise the delivery ratio.
  idle     If half the drain gives the same deliveries, it gives the same payload cost; and "stayed up" is not empty
           merely because of the second half.
  settle   Four times `settle` does not change the delivery ratio.
  slack    Without failures, loosening unwritten timeouts and windows does not halve the latency or lower the cost.

A row is one variant of one scenario.  Exit status: 1 if too many rows break a law, or if one has a false
suspicion without a failure; 2 if Banyan fails."""
import argparse
import collections
import csv
import json
import math
import os
import resource
import sqlite3
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import NamedTuple, Optional

from law_scenarios import Keys, Scenario, generate

Run = dict[str, float]
Results = dict[str, list[Run]]

RUNS = 4
POINTS = 0.02  # smaller differences of the delivery ratio are no violation, even if they are significant
COST = 1.10    # of the payload; the cost of heartbeats inevitably grows with time
T95 = {4: 3.18, 12: 2.20}
UNRELIABLE = {"gossip", "rumour"}
DYNAMIC = {"cyclon", "hyparview", "pastry", "nice"}
LOOSE: dict[str, Keys] = {
    "pull": {"protocol.requests": "200", "protocol.timeout": "1 h"},
    "plumtree": {"protocol.timeout1": "1 h", "protocol.timeout2": "1 h", "protocol.keep": "2 h"}}


class Violation(NamedTuple):
    law: str
    row: str
    text: str
    suspicions: float = 0


def seconds(text: str) -> float:
    number, unit = text.split()
    return float(number) * {"ms": 1e-3, "s": 1, "min": 60, "h": 3600}[unit]


def mean(runs: list[Run], metric: str) -> float:
    return statistics.fmean([run[metric] for run in runs if metric in run] or [math.nan])


def ratio_names(runs: list[Run]) -> list[str]:
    """Each workload counts by itself, or 40 status messages would hide a lost file."""
    return [name for name in runs[0] if name.startswith("delivery_ratio[workload")]


def is_complete(runs: list[Run]) -> bool:
    return all(run["delivery_ratio"] == 1 for run in runs)


def gain(before: list[Run], after: list[Run], has_noise: bool = True) -> Optional[str]:
    """Describes a gain in the delivery ratio of a workload; None if there is none."""
    for metric in ratio_names(before):
        gains = [new.get(metric, 0) - old.get(metric, 0) for old, new in zip(before, after)]
        noise = T95[len(gains)] * statistics.stdev(gains) / math.sqrt(len(gains)) if has_noise else 0
        if statistics.fmean(gains) > max(POINTS, noise):
            return f"{100 * mean(before, metric):.1f} against {100 * mean(after, metric):.1f} %"
    return None


class Trial:
    """Checks the laws on some rows of one scenario."""

    def __init__(self, banyan: str, scenario: Scenario, rows: list[str]) -> None:
        self.banyan = banyan
        self.scenario = scenario
        self.rows = rows

        unchanged: dict[str, Keys] = {row: {} for row in rows}
        self.given = self.run("given", unchanged, RUNS)
        self.calm = self.run("calm", unchanged, 1) if scenario.failure or scenario.has_loss else self.given
        self.swapped = self.run("swapped", unchanged, 1) if len(scenario.network) > 1 else {}
        self.drains = {row: max(run["drain"] for run in runs) for row, runs in self.given.items()}

    def run(self, setting: str, changes: dict[str, Keys], runs: int) -> Results:
        if not changes:
            return {}

        text = self.scenario.text(setting, changes, runs)
        with tempfile.TemporaryDirectory() as directory:
            path = os.path.join(directory, "laws.ini")
            out = os.path.join(directory, "out")
            with open(path, "w", encoding="utf-8") as file:
                file.write(text)

            command = [self.banyan, "run", path, "-j", "1", "-o", out, "--format", "none"]
            done = subprocess.run(command, capture_output=True, text=True, check=False)
            if "[protocol] over: missing" in done.stderr:  # small packets under loss, beside HyParView or Pastry
                done = subprocess.run([*command, "--set", "protocol.over=datagram"], capture_output=True, text=True,
                                      check=False)
            if done.returncode:
                print(text + done.stderr, file=sys.stderr)
                sys.exit(2)
            return self.read(out, list(changes))

    def read(self, out: str, rows: list[str]) -> Results:
        """Returns the metrics of each run, and its `drain`, `settle` and payload `cost`."""
        db = sqlite3.connect(os.path.join(out, "results.db"))
        supplied = json.loads(dict(db.execute("SELECT key, value FROM meta")).get("defaults", "{}"))
        db.close()

        results: Results = {row: [] for row in rows}
        with open(os.path.join(out, "runs.csv"), encoding="utf-8") as file:
            for line in csv.DictReader(file):
                row = line.pop("variant", None) or rows[0]
                run = {name: float(value) for name, value in line.items() if value}
                length = run["messages"] / run["messages_per_node_s"] / self.scenario.nodes
                run["drain"] = round(length - self.scenario.workload.last, 3)
                run["settle"] = seconds(supplied.get(row, {}).get("{}", {}).get("scenario", {}).get("settle", "0 s"))
                useful = run.get("useful_ratio")
                run["cost"] = run["payload_bytes"] / run["bytes"] / useful if useful else 0
                results[row].append(run)
        return results

    def with_drains(self, rows: list[str], factor: float) -> Results:
        return self.run("given", {row: {"scenario.drain": f"{factor * self.drains[row]:.3f} s"} for row in rows}, RUNS)

    def calm_and_swap(self) -> Iterator[Violation]:
        for law, results in ("calm", self.calm), ("swap", self.swapped):
            for row, runs in results.items():
                suspicions = sum(run.get("false_suspicions", 0) for run in runs)
                if row not in UNRELIABLE and (suspicions or not is_complete(runs)):
                    worst = min(mean(runs, metric) for metric in ratio_names(runs))
                    text = f"{100 * worst:.1f} % delivered, {suspicions:.0f} false suspicions"
                    yield Violation(law, row, text, suspicions)

    def repair(self) -> Iterator[Violation]:
        # A connection resends after a partition, unless repair has ended it.  Then only `recover` gets the lost data.
        better = "recovering" if "kind = partition" in self.scenario.failure else "repaired"
        for without, row in ("plain", better), ("repaired", "recovering"):
            if row in self.rows and without in self.rows and (text := gain(self.given[row], self.given[without])):
                yield Violation("repair", row, f"{text} for {without}")

    def cut(self) -> Iterator[Violation]:
        incomplete = [row for row in self.rows if not is_complete(self.given[row])]
        for row, runs in self.with_drains(incomplete, 4).items():
            if text := gain(self.given[row], runs, has_noise=False):  # these are the same runs, continued
                yield Violation("cut", row, f"{text} with 4 times {self.drains[row]:.0f} s")

    def idle(self) -> Iterator[Violation]:
        long_rows = [row for row in self.rows if self.drains[row] > 20 and self.scenario.failure]
        for row, half in self.with_drains(long_rows, 0.5).items():
            whole = self.given[row]
            if mean(half, "delivery_ratio") != mean(whole, "delivery_ratio"):
                continue

            nobody_stays = [math.isnan(mean(runs, "delivery_ratio_stayed")) for runs in (whole, half)]
            if mean(whole, "cost") > COST * mean(half, "cost"):
                costs = f"{mean(whole, 'cost'):.2f} against {mean(half, 'cost'):.2f}"
                yield Violation("idle", row, f"cost {costs} with half of {self.drains[row]:.0f} s")
            elif nobody_stays == [True, False]:
                yield Violation("idle", row, f"nobody stays up for {self.drains[row]:.0f} s")

    def settle(self) -> Iterator[Violation]:
        forming = [row for row in self.rows if self.scenario.rows[row]["overlay.kind"] in DYNAMIC
                   and not is_complete(self.calm[row]) and self.scenario.nodes >= 60]
        usual = self.run("calm", {row: {} for row in forming}, 12)
        longer: dict[str, Keys] = {row: {"scenario.settle": f"{4 * usual[row][0]['settle']:g} s"} for row in forming}
        for row, later in self.run("calm", longer, 12).items():
            if text := gain(usual[row], later) or gain(later, usual[row]):
                yield Violation("settle", row, text)

    def slack(self) -> Iterator[Violation]:
        for row, (loose,) in self.run("calm", {row: LOOSE[row] for row in self.rows if row in LOOSE}, 1).items():
            tight = self.calm[row][0]
            for metric, factor in ("latency_p50_ms", 2), ("cost", COST):
                if is_complete([tight, loose]) and tight[metric] > factor * loose[metric]:
                    yield Violation("slack", row, f"{metric} {tight[metric]:.4g} against {loose[metric]:.4g}")

    def violations(self) -> list[Violation]:
        return [*self.calm_and_swap(), *self.repair(), *self.cut(), *self.idle(), *self.settle(), *self.slack()]


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("banyan")
    parser.add_argument("seed", type=int)
    parser.add_argument("--allow", type=int, default=0, metavar="ROWS", help="so many rows may break a law")
    parser.add_argument("--only", metavar="s03,s17", help="check only these scenarios")
    parser.add_argument("--rows", metavar="pull,flood", help="check only these variants")
    parser.add_argument("--show", choices=["given", "calm", "swapped"], help="print the scenarios, and run nothing")
    return parser.parse_args()


def main() -> int:
    arguments = parse_arguments()
    scenarios = [one for one in generate(arguments.seed) if not arguments.only or one.name in arguments.only.split(",")]
    if arguments.show:
        for scenario in scenarios:
            print(scenario.text(arguments.show, {row: {} for row in scenario.rows}, RUNS))
        return 0

    found: list[Violation] = []
    checked = broken = 0
    for scenario in scenarios:
        rows = [row for row in scenario.rows if not arguments.rows or row in arguments.rows.split(",")]
        violations = Trial(arguments.banyan, scenario, rows).violations()
        for law, row, text, _ in violations:
            print(f"{law:6} {scenario.name} {row} ({scenario.about}): {text}", flush=True)

        found += violations
        checked += len(rows)
        broken += len({violation.row for violation in violations})

    counts = collections.Counter(violation.law for violation in found)
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(f"{broken} of {checked} rows break a law {dict(counts)}; {used.ru_utime + used.ru_stime:.0f} CPU seconds")
    return int(broken > arguments.allow or any(violation.suspicions for violation in found))


if __name__ == "__main__":
    sys.exit(main())
