# SPDX-License-Identifier: GPL-3.0-or-later
"""Two variants that are the same experiment, with other random crashes, are rarely said to differ or to swap places.

With "-m slow": 1,000 comparisons and 100 sweeps.  The sample has wider limits, which chance exceeds in about 1 %."""
import csv
import os
import subprocess
import sys
import tempfile

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
SCENARIO = """[network]
latency = 20 ms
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
""" + "".join(f"[failure {name}]\nkind = crash\ncount = 0\nspare = source\n[variant {name}]\nfailure.{name}.count = 4\n"
              for name in "ab")


def banyan(command, seed, more, *options):
    with tempfile.TemporaryDirectory() as directory:
        with open(os.path.join(directory, "s.ini"), "w") as file:
            file.write(f"[scenario]\nseed = {seed}\n{SCENARIO}{more}")
        return subprocess.run([BANYAN, command, "s.ini", *options], cwd=directory, capture_output=True, text=True,
                              check=True).stdout


def differs(seed):
    row, = csv.DictReader(banyan("compare", seed, "", "--metric", "delivery_ratio", "--format", "csv").splitlines())
    assert row["significant"] in ("yes", "no"), row
    return row["significant"] == "yes"


def reverses(seed):
    return "reversed" in banyan("run", seed, "[sweep]\noverlay.arity = 2 .. 9 step 1\n", "-j", "1")


def main():
    slow = "slow" in sys.argv
    for number, (test, seeds, most, what) in enumerate([
            (differs, 1000 if slow else 30, 80 if slow else 5, "comparisons find a difference"),
            (reverses, 100 if slow else 8, 3 if slow else 1, "sweeps have a reversal")], 1):
        found = sum(test(seed) for seed in range(1, seeds + 1))
        print(f"{'ok' if found <= most else 'not ok'} {number} - {found} of {seeds} {what}", flush=True)
    print("1..2")


main()
