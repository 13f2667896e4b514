# SPDX-License-Identifier: GPL-3.0-or-later
"""Which nodes and links a failure hits, and for how long."""
import tempfile

from by_hand import expect, metrics, scenario
from lab import banyan, check, end, equal, says, write
from screen_reader import unwrapped

TREE = "[overlay] kind = kary-tree; arity = 2; nodes = 15"
LONG = "[scenario] duration = 100 s; [overlay] nodes = 2; [workload w] publications = 100"

expect("nodes = random is one node", TREE + "[failure f] kind = pause; nodes = random", failure_f_paused=1)
for nodes, crashed in (10, 4), (90, 32), (110, 39):
    expect(f"35 % of {nodes} nodes is rounded up",
           f"[overlay] nodes = {nodes}; [failure f] kind = crash; fraction = 35 %; spare = none",
           failure_f_nodes=crashed)

# ---- the end of the run ----

FLAP = TREE + ("[scenario] replications = 20; [protocol] kind = plumtree; "
               "[failure f] kind = flap; up = exponential(30 s); down = exponential(10 s)")
expect("drain = auto does not choose among flapping links", FLAP,
       delivery_ratio=metrics(FLAP + "[scenario] drain = 300 s")["delivery_ratio"])
expect("a node that joins after the end never starts",
       "[scenario] duration = 20 s; [overlay] kind = hyparview; nodes = 10; join = 30 s", messages=0)

expect("a flapping link that is down at `until` stays down for its time",
       "[failure f] kind = flap; up = 1 ns; down = 1000 d; until = 1 ms", deliveries=0)
says(0, "a link that is down then recovers after", "as explain says", "explain", "flap")

# ---- overlaps ----

SHOCKS = TREE + "[failure f] kind = correlated; interval = 30 s; downtime = 100 s; spare = source"
expect("overlapping crashes count once in the share that is down", SHOCKS + "[scenario] drain = 80 s",
       failure_f_down_share=1 - metrics(SHOCKS + "[scenario] drain = 80 s")["available_mean"])

SECTIONS = ["[failure a] kind = crash; nodes = 1; at = 10 s; recover-after = 30 s",
            "[failure b] kind = host-restart; target = n1; at = 20 s",
            "[failure c] kind = crash; nodes = 1; at = 30 s"]
for sections in SECTIONS, reversed(SECTIONS):
    expect("a restart replaces the planned end of a crash", LONG + "".join(sections),
           deliveries=20, available_mean=0.6, failure_a_down_share=0.05, failure_c_down_share=0.35)

LOSSES = ["[failure a] kind = loss; loss = 10 %", "[failure b] kind = loss; loss = 30 %"]
equal(*(metrics(LONG + TREE + "".join(order))["hops_mean"] for order in (LOSSES, reversed(LOSSES))),
      "the order of the sections changes no random choice")

REPAIRED = "[protocol] kind = tree; repair = grandparent"
checked = banyan("check", scenario(REPAIRED + "[failure f] kind = churn; session = 2 s; downtime = 9 s; graceful = 1"))
check(checked.returncode == 0 and "no effect" not in unwrapped(checked.stdout) + checked.stderr,
      "graceful has an effect on what a protocol detects", checked)

expect("70,000 overlapping crashes are one outage",
       "[scenario] duration = 70 s; [overlay] nodes = 2; [failure f] kind = correlated; interval = 1 ms; "
       "downtime = 1 h; spare = source" + REPAIRED, tolerance=1e-3, available_mean=0.5)

for every, spikes in (1, 2), (0, 4):
    expect("no spike begins at `until`",
           f"[failure f] kind = spike; extra = 1 s; lasting = 1 s; every = {every} s; until = 4 s",
           failure_f_spikes=spikes)

with tempfile.NamedTemporaryFile("w") as profile:
    print("0 1", file=profile, flush=True)
    says(0, "the profile sets the times", "a profile overrides `lasting`", "check", "--strict",
         scenario(f"[failure f] kind = spike; profile = {profile.name}; lasting = 1 s"))

write("steps.profile", "0 0.1\n4.5 0.3\n")
expect("a profile adds 100 ms to the first five publications, and 300 ms to the other five",
       "[overlay] nodes = 2; [failure f] kind = spike; profile = steps.profile",
       latency_mean_ms=210, latency_max_ms=310)

RING = "[overlay] kind = ring; nodes = 50001; [workload w] publications = 1"
expect("half of a ring is below the last node", RING + "[failure f] kind = region; below = 50000",
       failure_f_nodes=25000)

expect("an adaptive attack takes a large ring apart",
       RING + "[failure f] kind = attack; adaptive = yes; count = 35000", failure_f_nodes=35000, deliveries=0)

expect("two sections with the same metric are not averaged",
       "[failure a-b] kind = crash; nodes = 1; [failure a_b] kind = crash; nodes = 1, 2", failure_a_b_nodes=1)

expect("spared sources do not move the bounds of the racks 0..3 and 4..7",
       "[overlay] nodes = 8; [workload w] source = 0..2; [failure f] kind = correlated; interval = 1 s; "
       "common = 100 %; groups = 2; downtime = 1 ms; spare = source", failure_f_largest_shock=4)

IN_FLIGHT = "[overlay] nodes = 2; [workload w] publications = 1; [failure f] kind = crash; nodes = 1; at = 2 ms; "
with tempfile.TemporaryDirectory() as output:
    done = banyan("run", scenario(IN_FLIGHT + "recover-after = 1 ms"), "-o", output)
    check(done.returncode == 0 and "met no publication" not in done.stderr,
          "a crash before the only delivery does not come too late", done.stderr)
end()
