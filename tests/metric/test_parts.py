# SPDX-License-Identifier: GPL-3.0-or-later
"""Gaps and costs count each group, workload and period for itself."""
from by_hand import expect, metrics
from lab import check, end, equal

# Node 2 gets nothing from the publication at 6 s until that of 13 s arrives, two hops later.
CUT = ("[workload w] publications = 20; group = g; [group g] members = 1..2; "
       "[failure a] kind = link-cut; links = 1-2; at = 5.5 s; until = 12.5 s; ")
OTHER = "[group h] members = 2..2; session = 3 s; [workload v] kind = publish; group = h; publications = 1"
expect("leaving one group hides no gap in another", CUT + OTHER, delivery_gap_max_ms=7020)
check("delivery_gap_max_ms" not in metrics(CUT + "[group g] session = 3 s"), "no gap is measured if all members leave")

# ---- control messages that name publications ----

RING = "[overlay] kind = ring; nodes = 5; [protocol] kind = plumtree; "
single = metrics(RING)
for keys in "batch = 1 ms", "repeat = 1 s":
    listed = metrics(RING + "[protocol] " + keys)
    equal(listed["control_messages"] - listed["control_messages[workload.w]"],
          single["control_messages"] - single["control_messages[workload.w]"],
          f"with {keys}, only Plumtree's PRUNE belongs to no workload")

# A tree without repair has no heartbeats, and these protocols send nothing else that names no publication.
MESH = "[overlay] kind = random-regular; nodes = 100; degree = 4; [workload w] interval = 50 ms; "
for protocol in ("tree; recover = yes; [network] loss = 10 %", "rumour", "managed-flood; push = 0; batch = 200 ms"):
    found = metrics(MESH + "[protocol] kind = " + protocol)
    check(found["control_messages[workload.w]"] == found["control_messages"] > 0
          and found["all_messages_per_delivery[workload.w]"] == found["all_messages_per_delivery"],
          f"the only workload pays for all messages of {protocol.partition(';')[0]}", found)

found = metrics(MESH + "[overlay] degree = 20; [protocol] kind = gossipsub")
check(0 < found["control_messages[workload.w]"] <= found["control_messages"], "it pays for IHAVE", found)

# ---- messages with publications of two workloads ----

BATCH = ("[overlay] nodes = 2; [protocol] kind = gossip; mode = pull; round-bytes = 3000 B; "
         "[workload w] publications = 1; [workload x] kind = publish; publications = 1; ")
for first, second in (1000, 2000), (2000, 1000), (0, 2000), (0, 0):
    found = metrics(BATCH + f"size = {second} B; [workload w] size = {first} B")
    equal((found["payload_messages"], found["bytes[workload.w]"], found["bytes[workload.x]"]), (1, first, second),
          f"publications of {first} and {second} B in one message pay their own bytes")

# ---- the cost window ----

LATE = ("[protocol] kind = tree; repair = grandparent; recover = yes; [workload w] publications = 3; "
        "[failure a] kind = crash; nodes = 1..2; at = 5 ms; recover-after = 20 s; [scenario] drain = 100 s")
found = metrics(LATE)
check(found["deliveries"] == 6 and found["all_messages_per_delivery"] is None and found["bytes_per_byte"] is None,
      "a cost has no value if all deliveries are outside its window", found)
end()
