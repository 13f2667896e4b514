# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` tells a node that left before time 0 from one that has not joined."""
from lab import end, says, write

# The relay is down for 99 % of the time, and has had a session in the last 100 s.
RELAY = write("relay.ini", """[scenario]
replications = 1
settle = 200 s
[network]
latency = 10 ms
[overlay]
kind = kary-tree
arity = 1
nodes = 3
[protocol]
kind = flood
[workload w]
kind = publish
publications = 1
[failure c]
kind = churn
nodes = 1..1
session = 1 s
downtime = 99 s
""")

says(0, "because it had left before time 0", "the relay left during settling", "why", RELAY)
says(0, "because it had not joined yet", "it never ran", "why", RELAY, "--set=failure.c.begin=down")
end()
