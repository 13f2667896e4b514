# SPDX-License-Identifier: GPL-3.0-or-later
"""Variants that are the same experiment, with other random crashes, are rarely said to differ.

With "-m slow": 1,000 comparisons and 1,002 columns.  CI has wider limits, which chance exceeds in about 1 %."""
import csv
import os
import subprocess
import sys
import tempfile

import tap

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
SCENARIO = """[network]
latency = uniform(10 ms, 30 ms)
[overlay]
kind = kary-tree
arity = 3
nodes = 40
[protocol]
kind = tree
[record]
series = no
[workload w]
kind = publish
publications = 1
"""


def variants(count):
    return "".join(f"[failure {name}]\nkind = crash\ncount = 0\nspare = source\n"
                   f"[variant {name}]\nfailure.{name}.count = 4\n" for name in "abcdefgh"[:count])


def banyan(command, seed, more, *options):
    with tempfile.TemporaryDirectory() as directory:
        with open(os.path.join(directory, "s.ini"), "w") as file:
            file.write(f"[scenario]\nreplications = 10\nseed = {seed}\n{SCENARIO}{more}")
        return subprocess.run([BANYAN, command, "s.ini", *options], cwd=directory, capture_output=True, text=True,
                              check=True).stdout


def differs(seed):
    row, = csv.DictReader(banyan("compare", seed, variants(2), "--metric", "delivery_ratio",
                                 "--format", "csv").splitlines())
    assert row["significant"] in ("yes", "no"), row
    return row["significant"] == "yes"


def marked_columns(seed):
    """How many of the columns for delivery ratio, p99 latency and bytes have a significant difference."""
    count = [2, 3, 5, 8][seed % 4]
    metrics = "delivery_ratio,latency_p99_ms,bytes_per_byte"
    text = banyan("compare", seed, variants(count), "--metric", metrics, "--format", "csv")
    rows = list(csv.DictReader(text.splitlines()))
    assert len(rows) == 3 * (count - 1), text
    return len({row["metric"] for row in rows if (row["pooled_significant"] or row["significant"]) == "yes"})


def main():
    slow = "slow" in sys.argv
    for test, seeds, most, what in [
            (differs, 1000 if slow else 30, 80 if slow else 5, "comparisons find a difference"),
            (marked_columns, 334 if slow else 12, 80 if slow else 6, "× 3 columns have a significant difference")]:
        found = sum(test(seed) for seed in range(1, seeds + 1))
        tap.check(found <= most, f"{found} of {seeds} {what}")
    tap.end()


main()
