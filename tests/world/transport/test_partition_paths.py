# SPDX-License-Identifier: GPL-3.0-or-later
"""An uplink knows in advance which copies a partition drops.  The plain path and two threads give the same results."""
import os
import random

from by_hand import expect, scenario
from lab import SLOW, check, end, run

# An upload takes 1 s, so publication i leaves the source at i + 1 s.
PAIR = "[overlay] nodes = 2; [network] upload = 8 kbit/s; [failure f] kind = partition; nodes = 1; "
expect("a partition drops what leaves at its start, but not at its end", PAIR + "at = 3 s; until = 6 s",
       dropped_partition=3)
expect("it spares what only waits while it lasts", PAIR + "at = 3.1 s; until = 3.9 s", delivery_ratio=1)

CHOICES = [
    ["[protocol] kind = flood", "[protocol] kind = gossip", "[protocol] kind = mesh-pull",
     "[protocol] kind = tree; repair = grandparent; recover = yes"],
    ["", "[network] upload = 80 kbit/s", "[network] upload = 80 kbit/s; download = 1 Mbit/s",
     "[nodes slow] members = 0..30; network.upload = 80 kbit/s"],
    ["", "[network] loss = 5 %", "[network] jitter = uniform(0 ms, 9 ms)"],
    ["", "[scenario] warmup = 2.2 s", "[scenario] settle = 2 s"],
    ["[failure f] at = 0 s", "[failure f] at = 2 s; until = 4.1 s", "[failure f] at = 1.1 s; until = 4 s"],
    ["", "[failure g] kind = partition; nodes = 3..9; at = 3 s; until = 5 s",
     "[failure g] kind = crash; fraction = 20 %; at = 2 s; recover-after = 1 s"],
]
MESH = ("[overlay] kind = random-regular; degree = 4; nodes = 70; [workload w] publications = 6; "
        "[failure f] kind = partition; fraction = 30 %; ")


def results(file, *words):
    rows = run(file, "-j", 1, *words)
    return dict(rows("SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s')"))


draw = random.Random(1)
for _ in range(200 if SLOW else 20):
    keys = "; ".join(map(draw.choice, CHOICES))
    file = scenario(MESH + keys)
    short, threads = results(file), results(file, "--threads", 2)
    os.environ["BANYAN_PLAIN"] = "1"
    plain = results(file)
    del os.environ["BANYAN_PLAIN"]

    differences = {name: (value, short.get(name), threads.get(name)) for name, value in plain.items()
                   if not value == short.get(name) == threads.get(name)}
    check(plain["dropped_partition"] > 0 and not differences, keys, differences)
end()
