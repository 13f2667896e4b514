# SPDX-License-Identifier: GPL-3.0-or-later
"""`failback` as users meet it: a rolling restart, a preferred gateway, messages and advice."""
from by_hand import expect, metrics, scenario
from lab import check, end, says, write

ROLLING = ("[overlay] kind = kary-tree; arity = 4; nodes = 85; [workload w] start = 70 s; "
           "[failure roll] kind = crash; nodes = 1..84; at = uniform(1 s, 30 s); recover-after = 10 s; "
           "[protocol] kind = tree; repair = grandparent; ")
HOPS = (4 + 2 * 16 + 3 * 64) / 84

check(metrics(ROLLING)["hops_mean"] > HOPS, "a rolling restart deepens a tree")
for keys in "repair = grandparent", "repair = root", "repair = backup", "kind = tree-mesh":
    expect(f"failback restores it: {keys}", f"{ROLLING}failback = 5 s; {keys}",
           delivery_ratio=1, hops_mean=HOPS, latency_max_ms=30)
expect("also with limits by upload", ROLLING + "failback = 5 s; [network] upload = 41 kbit/s; "
       "[protocol] max-degree = upload", delivery_ratio=1, hops_mean=HOPS)

# Each of 40 targets prefers one of two gateways.
write("g.csv", "from,to,ms\n0,1,10\n0,2,10\n"
      + "".join(f"{1 + v % 2},{v},10\n{2 - v % 2},{v},10.001\n" for v in range(3, 43)))
GATEWAYS = ("[network] latency = link(ms, ms); [overlay] kind = file; path = g.csv; directed = yes; "
            "[workload w] start = 30 s; [failure f] kind = crash; nodes = 1; at = 5 s; recover-after = 10 s; "
            "[protocol] kind = tree; repair = neighbor; spanning = latency; ")
expect("a restarted gateway has lost its targets", GATEWAYS, out_degree_max=40)
expect("failback returns them", GATEWAYS + "failback = 5 s", out_degree_max=20)

for status, keys, part in ((2, "failback = 0 s", "failback: '0 s' is out of range"),
                           (2, "failback = -1 s", "failback: '-1 s'"),
                           (2, "failback = 5", "failback: unit missing"),
                           (0, "failback = 5 s; repair = none", "failback: has no effect"),
                           (0, "failback = 5 s; join = latency", "failback: has no effect")):
    says(status, part, keys, "check", scenario(ROLLING + keys))

says(0, "initial parent every 7 s", "the set-up names the interval", "run", scenario(ROLLING + "failback = 7 s"), "-j1")
says(0, "With failback = 5 s", "why suggests it against latency", "why", scenario(ROLLING), "-j1")
says(0, "[protocol] failback = 5 s 0.0", "and against late deliveries",
     "why", scenario(ROLLING + "[scenario] deadline = 35 ms"), "-j1")
end()
