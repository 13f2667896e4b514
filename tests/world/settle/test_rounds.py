# SPDX-License-Identifier: GPL-3.0-or-later
"""A synchronous round starts at time 0, also if its interval does not divide `settle`."""
from lab import end, equal, run, write

PAIR = """[scenario]
replications = 1
[network]
latency = 10 ms
[overlay]
kind = star
nodes = 2
[record]
sequence = yes
[workload w]
kind = publish
publications = 1
start = 100 ms
[protocol]
"""

for protocol in ("gossip; clock = synchronous; mode = pull; fanout = 1; interval",
                 "rumour; synchronous = yes; mode = pull; interval",
                 "tree; repair = root; clock = synchronous; heartbeat"):
    scenario = write("pair.ini", PAIR + f"kind = {protocol} = 700 ms\n".replace("; ", "\n"))
    rows = run(scenario, "--set=scenario.settle=1s")
    equal(rows("SELECT min(sent_s) FROM packet WHERE sent_s > 0.2"), [(0.7,)], f"the next round of {protocol}")

end()
