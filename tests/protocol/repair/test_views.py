# SPDX-License-Identifier: GPL-3.0-or-later
"""The views of HyParView and SCAMP."""
import math

from cases import Runs, case
from lab import SLOW, check, end, equal, query


def entries():
    return query("out")("SELECT sum(low * count) FROM histogram WHERE name = 'degree'")[0][0]


# Leitao et al., DSN 2007, Fig. 2
runs = Runs(case("hyparview-refused"), f"scenario.replications={60 if SLOW else 12}")
print(f"# {runs.mean():.4f} +- {runs.margin():.4f}")
check(abs(runs.mean() - 0.909) < 0.025, "HyParView delivers the published 90.9 % after 95 % crashes")

LEASES = case("scamp-lease-storm")
Runs(LEASES, "overlay.lease=0s")
unleased = entries()
for lease in "60 s", "15 s", "1 s":
    runs = Runs(LEASES, f"overlay.lease={lease}")
    equal(entries(), unleased, f"a lease of {lease} changes no view without failures")
    check(runs.mean("control_per_node_s") < 2 * 5 * math.log(100) / 10,
          "an entry costs at most a heartbeat and its answer")

runs = Runs(case("scamp-lease-storm", "[protocol]", """[protocol]; kind = flood
[workload w]; kind = publish; start = 250 s; publications = 3
[failure f]; kind = partition; at = 20 s; until = 200 s"""))
equal(runs.mean(), 1, "SCAMP reconnects after a partition that outlasts the lease")
end()
