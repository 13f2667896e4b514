# SPDX-License-Identifier: GPL-3.0-or-later
"""A node of a tree that restarts with its state does not take its own downtime for a failure of its neighbors."""
from by_hand import expect
from lab import end

# Node 1 lies between the source and a leaf.  At its crash, their last heartbeats are up to 1 s old.
RELAY = ("[protocol] kind = tree; repair = root; recover = yes; heartbeat = 1 s; timeout = 3 s; "
         "[workload w] publications = 15; [failure f] kind = crash; nodes = 1; at = 2.5 s; keep-state = yes; ")

for what, downtime in (("the silence is shorter than the timeout", "1 s"),
                       ("the silence is longer, but the neighbors still wait", "2.99 s"),
                       ("the neighbors have given up", "6 s")):
    expect(f"{what}: all is fetched, and no running node is declared failed", f"{RELAY}recover-after = {downtime}",
           deliveries=2 * 15, false_suspicions=0)
end()
