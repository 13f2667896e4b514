# SPDX-License-Identifier: GPL-3.0-or-later
"""The samples of the largest connected part visit at most 30 million nodes and ends of links in a run."""
from by_hand import scenario
from lab import end, equal, run

# A sample of a ring visits each node, and two ends of links for each.
for nodes, samples in (1000, 100), (110_000, 50):
    rows = run(scenario(f"[scenario] duration = 1 s; [overlay] kind = ring; nodes = {nodes}; "
                        "[workload w] publications = 1; [failure f] kind = crash; nodes = 5; at = 0.5 s"))
    equal(rows("SELECT count(*) FROM series WHERE name = 'connected'"), [(samples,)], f"a ring of {nodes} nodes")
end()
