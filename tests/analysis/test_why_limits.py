# SPDX-License-Identifier: GPL-3.0-or-later
"""If a key of the protocol allows too few copies, `why` tries a larger value."""
from lab import ask, check, end, write


def remedies(overlay, protocol, workload="publications = 1", network=""):
    lines = (f"[scenario];defaults = 3;replications = 10;duration = 20 s;[network];latency = 10 ms;{network};"
             f"[overlay];{overlay};[protocol];{protocol};[workload w];kind = publish;{workload};")
    answer = ask("why", write("s.ini", lines.replace(";", "\n")), "-j1")
    return {remedy["set"]: remedy["missed_share"] for remedy in answer["mechanisms"][0]["remedies"]}


def check_cures(change, *scenario):
    found = remedies(*scenario)
    check(found.get("protocol." + change) == 0, f"{scenario[1]}: {change} leaves no miss", found)


# The last node of the chain is 6 hops away.
for kind in "flood", "managed-flood":
    check_cures("hop-limit=6", "kind = chain;nodes = 7", f"kind = {kind};hop-limit = 3")

# Each round draws one of two leaves.  Two rounds miss a quarter of the deliveries, and four a sixteenth.
found = remedies("kind = star;nodes = 3", "kind = gossip;fanout = 1;infect = forever;rounds = 2", "publications = 10")
check(found.get("protocol.rounds=4", 1) < 1 / 8, "gossip: more rounds", found)

# A burst of 20 messages overflows the queue of a connection.
check_cures("over-queue=unlimited", "kind = complete;nodes = 2", "kind = flood;over = connection;over-queue = 5",
            "publications = 20;interval = 0 s", "upload = 1 Mbit/s")
end()
