# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` tells a late copy from a receiver that was down until after the deadline."""
from by_hand import scenario
from lab import ask, end, equal

# Node 2 of the chain goes down at 1.1 s, before its copy comes.  The deadline is at 4 s.
REBOOT = ("[scenario] deadline = 3 s; [network] latency = 100 ms; [workload w] publications = 1; start = 1 s; "
          "[failure reboot] kind = crash; nodes = 2; at = 1.1 s; ")
RECOVERING = "[protocol] kind = tree; repair = grandparent; recover = yes"


def why(keys):
    return ask("why", scenario(REBOOT + keys), "-j", 1)


def mechanisms(found):
    return {name: share for name, share in found["mechanisms"][0]["shares"].items() if share}


for protocol in "[protocol] kind = flood", RECOVERING, "[protocol] kind = gossip; mode = push-pull; interval = 200 ms":
    found = why("recover-after = 4 s; " + protocol)
    equal(mechanisms(found), {"receiver_down": 0.5}, f"{protocol}: the receiver was down")
    equal([(one["cause"], one["node"]) for one in found["culprits"]], [("node_down", 2)], "and is the culprit")

equal(mechanisms(why("recover-after = 2.85 s; " + RECOVERING)), {"late": 0.5},
      "a node that is back 50 ms before the deadline needs a round trip, so its copy is late")
end()
