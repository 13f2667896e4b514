# SPDX-License-Identifier: GPL-3.0-or-later
"""Do the 95 % intervals hold the true mean, unless Banyan says that the runs are too few?

coverage/record writes the values of 5,000 runs to truth.csv, which also says whose intervals are fine without a note.
With "-m slow" each scenario gets 100 seeds of 10, 20 and 50 runs.  Else one experiment shows whether the note comes."""
import csv
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import tap

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
BED = Path(__file__).resolve().parent / "coverage"
METRICS = ("delivery_ratio", "latency_mean_ms", "latency_p99_ms")
SEEDS, SIZES = 100, (10, 20, 50)
MOST_UNNOTED, MOST_NEEDLESS = 18, 20        # of the 100 seeds; this leaves room for chance
NEGLIGIBLE = 0.005                          # a smaller miss of the delivery ratio needs no note
BORDERLINE = {"gossip-threshold", "gossip-1"}       # whether the note comes depends on the seed


def experiment(row, seed, runs, directory):
    """Returns the metrics whose interval misses the truth, and whether the runs were called too few."""
    done = subprocess.run([BANYAN, "run", str(BED / f"{row['scenario']}.ini"), "-j", "1", "--seed", str(seed),
                           "--replications", str(runs), "--format", "json", "-o", directory],
                          capture_output=True, text=True, check=True)
    means = json.loads(done.stdout)["variants"][0]["metrics"]
    missed = [name for name in METRICS
              if not means[name]["ci95"][0] * (1 - 1e-9) <= float(row[name]) <= means[name]["ci95"][1] * (1 + 1e-9)]
    if abs(means["delivery_ratio"]["mean"] - float(row["delivery_ratio"])) < NEGLIGIBLE:
        missed = [name for name in missed if name != "delivery_ratio"]
    return missed, "too few" in done.stderr


def all_seeds(row):
    found = {runs: [] for runs in SIZES}
    for seed in range(1, SEEDS + 1):
        with tempfile.TemporaryDirectory() as directory:
            for runs in SIZES:              # a larger experiment continues the smaller one
                found[runs].append(experiment(row, seed, runs, directory))
    for runs, outcomes in found.items():
        unnoted = max(sum(name in missed and not noted for missed, noted in outcomes) for name in METRICS)
        notes = sum(noted for _, noted in outcomes)
        good = unnoted <= MOST_UNNOTED
        good = good and (row["fine"] == "no" or notes <= MOST_NEEDLESS)
        yield good, f"{row['scenario']}, {runs} runs: {unnoted} misses without a note, {notes} notes"


def one_seed(row):
    if row["scenario"] not in BORDERLINE:
        with tempfile.TemporaryDirectory() as directory:
            noted = experiment(row, 1, SIZES[0], directory)[1]
        yield noted == (row["fine"] == "no"), f"{row['scenario']} gets {'a' if row['fine'] == 'no' else 'no'} note"


def main():
    with open(BED / "truth.csv", newline="") as file:
        rows = list(csv.DictReader(file))
    for row in rows:
        for good, what in (all_seeds if "slow" in sys.argv else one_seed)(row):
            tap.check(good, what)
    tap.end()


main()
