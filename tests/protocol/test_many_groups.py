#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A join or leave looks only at its own group.  The plain path looks at all groups, and must give the same results."""
import os

from lab import check, end, equal, run, write

MESH = "overlay.kind = random-regular\noverlay.degree = 5\nprotocol.kind = gossipsub"
PROTOCOLS = {
    "scribe": "overlay.kind = pastry\nprotocol.kind = scribe\nprotocol.over = datagram",
    "basic": MESH,
    "go": MESH + "\nprotocol.preset = go",
    "rust": MESH + "\nprotocol.preset = rust",
    "backoffs": MESH + "\nprotocol.preset = rust\nprotocol.prune-backoff = 200 ms\nprotocol.heartbeat = 300 ms\n"
                       "protocol.d = 2\nprotocol.d-low = 2\nprotocol.d-high = 3\nprotocol.d-out = 0",
}
GROUPS = "".join(f"[group g{i}]\nmembers = 80 %\nsession = exponential(2 s)\ndowntime = exponential(1 s)\n"
                 f"[workload w{i}]\nkind = publish\ngroup = g{i}\npublications = 3\n" for i in range(30))

# Jitter lets messages overtake each other, and a pause collects several changes.
FILE = write("s.ini", """
[scenario]
replications = 1
duration = 6 s
settle = 2 s
[network]
latency = 20 ms
jitter = exponential(100 ms)
loss = 3 %
[overlay]
nodes = 10
[failure pause]
kind = pause
nodes = 1
at = 1 s
until = 2 s
[failure crash]
kind = crash
nodes = 2
at = 1 s
recover-after = 1 s
""" + GROUPS + "".join(f"[variant {name}]\n{keys}\n" for name, keys in PROTOCOLS.items()))


def metrics() -> dict:
    rows = run(FILE, "-j", 1)
    return {name: dict(rows("SELECT name, value FROM metric JOIN run ON run = id WHERE variant = ? "
                            "AND name NOT IN ('wall_s', 'events_per_s')", name)) for name in PROTOCOLS}


fast = metrics()
os.environ["BANYAN_PLAIN"] = "1"
plain = metrics()
for protocol in PROTOCOLS:
    check(fast[protocol]["delivery_ratio"] > 0, f"{protocol} delivers")
    equal(fast[protocol], plain[protocol], f"{protocol}: the plain path agrees")
end()
