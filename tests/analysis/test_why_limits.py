# SPDX-License-Identifier: GPL-3.0-or-later
"""If a key allows too few copies, or too little time, `why` tries a larger value."""
from lab import ask, check, end, equal, write


def remedies(overlay, protocol, workload="publications = 1", network="", settings="duration = 20 s"):
    lines = (f"[scenario];replications = 10;{settings};[network];latency = 10 ms;{network};"
             f"[overlay];{overlay};[protocol];{protocol};[workload w];kind = publish;{workload};")
    answer = ask("why", write("s.ini", lines.replace(";", "\n")), "-j1")
    return {remedy["set"]: remedy["missed_share"] for remedy in answer["mechanisms"][0]["remedies"]}


def check_cures(change, *scenario):
    found = remedies(*scenario)
    check(found.get(change) == 0, f"{scenario[1]}: {change} leaves no miss", found)


PAIR = "kind = complete;nodes = 2"
BURST = "publications = 20;interval = 0 s"

# The last node of the chain is 6 hops away.
for kind in "flood", "managed-flood":
    equal(remedies("kind = chain;nodes = 7", f"kind = {kind};hop-limit = 3"), {"protocol.hop-limit=6": 0},
          f"{kind}: twice the limit suffices")

# Twice the limit would save only 3 of 26 misses.
check_cures("protocol.hop-limit=unlimited", "kind = chain;nodes = 30", "kind = flood;hop-limit = 3")

# Each round draws one of two leaves.  Two rounds miss a quarter of the deliveries, and four a sixteenth.
found = remedies("kind = star;nodes = 3", "kind = gossip;fanout = 1;infect = forever;rounds = 2", "publications = 10")
check(found.get("protocol.rounds=4", 1) < 1 / 8, "gossip: more rounds", found)

# A publication of 2 kB fits into no packet of 1,400 B.
check_cures("protocol.udp-buffer-size=65000 B", PAIR, "kind = memberlist", "publications = 1;size = 2 kB")

# A burst of 20 messages overflows each of these queues.
check_cures("protocol.over-queue=unlimited", PAIR, "kind = flood;over = connection;over-queue = 5", BURST,
            "upload = 1 Mbit/s")
for key, network in (("queue", "upload = 1 Mbit/s;queue = 5 kB"), ("queue", "upload = 1 Mbit/s;queue = 0 B"),
                     ("site-queue", "sites = 2;site-upload = 1 Mbit/s;site-queue = 5 kB"),
                     ("processing-queue", "processing = 1 ms;processing-queue = 5")):
    check_cures(f"network.{key}=unlimited", PAIR, "kind = flood", BURST, network)

# The stream needs 800 kbit/s.  Without a limit, the queue would grow for as long as the stream lasts.
equal(remedies(PAIR, "kind = flood", "publications = 1000;interval = 10 ms", "upload = 500 kbit/s;queue = 5 kB"),
      {"network.upload=unlimited": 0}, "a longer queue is no remedy for an overload")

# The last delivery needs a run of 61.234567 ms.  Twice that is rounded up.
found = remedies("kind = chain;nodes = 7", "kind = flood", "publications = 1;start = 1.234567 ms",
                 settings="duration = 40 ms")
equal(found, {"scenario.duration=150 ms": 0}, "a longer run has a round duration")
end()
