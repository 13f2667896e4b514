# SPDX-License-Identifier: GPL-3.0-or-later
"""A case pays nothing for the metrics of the failures of other cases."""
import os
import subprocess

from lab import check, end, equal
from study import BASE, save

CASES = 150
SMALL = BASE | {"scenario": {"replications": 1}, "protocol": {"kind": "flood"},
                "workload news": {"kind": "publish", "publications": 1}}


def peak_memory(name_of):
    """Runs cases with one failure each, and returns the kilobytes that it took."""
    cases = {f"case c{i}": {f"failure.{name_of(i)}.kind": "crash", f"failure.{name_of(i)}.nodes": 1}
             for i in range(CASES)}
    command = [os.environ["BANYAN"], "run", save(SMALL | cases), "-o", "out", "--fresh", "--format=none", "-j1"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    equal(status, 0, f"cases with failures such as {name_of(1)} run")
    return usage.ru_maxrss


shared = peak_memory(lambda case: "f")
own = peak_memory(lambda case: f"f{case}")
check(own < 1.25 * shared, "failures with their own names need about as much memory as those with one", (own, shared))
end()
