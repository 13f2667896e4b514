# SPDX-License-Identifier: GPL-3.0-or-later
"""An orphan does not wait for the parent that it has just declared failed."""
from by_hand import scenario
from lab import check, end, run

# The root is full until it notices the crash too, so it can redirect an orphan to the crashed node 1.
TREE = ("[scenario] replications = 60; [network] latency = uniform(10 ms, 100 ms); "
        "[overlay] kind = kary-tree; arity = 3; nodes = 40; [workload w] interval = 250 ms; publications = 40; "
        "[protocol] kind = tree; repair = grandparent; heartbeat = 250 ms; timeout = 875 ms; retry = 10 s; "
        "[failure f] kind = crash; nodes = 1; at = 1.1 s")

(slowest, repairs), = run(scenario(TREE), "-j", 1)(
    "SELECT max(value) FILTER (WHERE name = 'repair_max_ms'), min(value) FILTER (WHERE name = 'repairs') FROM metric")
check(repairs == 3 and slowest < 10000, "in all runs, the three orphans find a parent without a retry",
      (repairs, slowest))
end()
