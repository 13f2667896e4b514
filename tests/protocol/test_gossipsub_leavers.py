# SPDX-License-Identifier: GPL-3.0-or-later
"""A member of GossipSub that has left its group requests nothing, as in Go and Rust."""
from by_hand import scenario
from lab import check, end, run, text

LATENCY = 0.1
FILE = scenario("[network] latency = 100 ms; [overlay] kind = random-regular; degree = 20; nodes = 100; "
                "[protocol] kind = gossipsub; [group g] members = all; session = exponential(10 s); "
                "downtime = exponential(10 s); [workload w] group = g; interval = 200 ms; publications = 150")

sessions = run(FILE, "-j", 1)("SELECT node, begin_s, coalesce(end_s, 1e9) FROM subscription")
text("run", FILE, "-o", "out", "--only", "default:0:0", "--trace", "trace.tsv", "--format", "none")
with open("trace.tsv", encoding="utf-8") as trace:
    rows = [line.rstrip("\n").split("\t") for line in trace]

requests = [(int(row[3]), int(row[0]) / 1e9 - LATENCY) for row in rows if row[9:10] == ["IWANT"]]
of_leavers = [(sender, sent) for sender, sent in requests
              if not any(node == sender and begin <= sent < until for node, begin, until in sessions)]
check(len(requests) > 100, "members request publications", len(requests))
check(not of_leavers, "but none after it has left", of_leavers)
end()
