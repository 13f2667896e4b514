# SPDX-License-Identifier: GPL-3.0-or-later
"""The remedies of `why` start from the percentile of all deliveries, also if the runs are stored."""
import math
import re

from lab import check, end, near, run, text, write

FILE = write("s.ini", "[scenario]\nreplications = 8\n[network]\nlatency = lognormal(50 ms, 1)\n"
             "[overlay]\nkind = kary-tree\narity = 3\nnodes = 40\n[protocol]\nkind = tree\n"
             "[workload w]\nkind = publish\npublications = 2\n"
             "[failure f]\nkind = crash\nnodes = 1\n[record]\ndeliveries = yes\n")

latencies = sorted(value for value, in run(FILE, "-j", 1)(
    "SELECT 1000 * (delivered_s - published_s) FROM delivery WHERE node > 0"))
wanted = latencies[math.ceil(0.99 * len(latencies)) - 1]

for target in "out", FILE:
    shown = text("why", target, "-j", 1)
    found = re.search(r"^none +[\d.]+ +([\d,.]+)", shown, re.M)
    check(found, f"why {target} has a row without a change", shown)
    near(float(found[1].replace(",", "")), wanted, "it has the p99 of all runs", relative=0.01)
end()
