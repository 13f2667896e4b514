# SPDX-License-Identifier: GPL-3.0-or-later
"""The publications, nodes and times that a metric covers."""
from by_hand import expect, metrics, scenario
from document_reader import terminal_rows
from lab import banyan, check, end, equal, run, says, text

# ---- costs ----

WARM = ("[scenario] warmup = 1 s; [network] latency = 100 ms; [overlay] kind = kary-tree; arity = 2; nodes = 31; "
        "[protocol] kind = tree; [workload w] interval = 10 ms; publications = 120; [nodes every] members = all")
for window in "stream", "run":
    expect(f"a perfect tree costs 1 after a warm-up, with cost-window = {window}",
           WARM + f"[scenario] cost-window = {window}",
           all_messages_per_delivery=1, bytes_per_byte=1, useful_ratio=1, out_degree_max=2,
           **{"all_messages_per_delivery[nodes.every]": 1, "out_degree_max[nodes.every]": 2})
expect("connections add 80 B per segment", WARM + "[protocol] over = connection", bytes_per_byte=1.08)

equal(metrics(WARM + "[failure f] kind = crash; nodes = 0; at = 995 ms").get("useful_ratio"), None,
      "copies of the warm-up alone give no ratio of useful bytes")

BATCHES = WARM + "[protocol] kind = managed-flood; batch = 70 ms"
expect("a batch is divided between the warm-up and the rest", BATCHES, tolerance=0.01,
       bytes_per_byte=metrics(BATCHES + "[scenario] warmup = 0 s")["bytes_per_byte"])

PULL = ("[overlay] kind = complete; nodes = 100; [protocol] kind = gossip; mode = pull; fanout = 1; "
        "[workload w] publications = 3; ")
expect("a burst pays for its requests like simultaneous publications", PULL + "interval = 1 us", tolerance=0.02,
       all_messages_per_delivery=metrics(PULL + "interval = 0 s")["all_messages_per_delivery"])

expect("a copy in flight to a restarted node counts with its delivery",
       "[network] upload = 80 kbit/s; [overlay] kind = star; nodes = 4; [workload w] publications = 1; "
       "[scenario] ties = by-number; [failure f] kind = crash; nodes = 2, 3; at = 120 ms; recover-after = 50 ms",
       deliveries=3, bytes_per_byte=1)

rows = run(scenario("[scenario] replications = 40; [network] loss = 50 %; [overlay] nodes = 2; "
                    "[workload w] publications = 1"), "-j", 1)
cost = 40 / rows("SELECT sum(value) FROM metric WHERE name = 'deliveries'")[0][0]
equal(rows("SELECT pooled FROM summary WHERE metric = 'bytes_per_byte'"), [(cost,)],
      "a pooled cost includes the runs without a delivery")
summary = text("run", "s.ini", "-o", "out")
check(terminal_rows(summary)[0][-1] == f"{cost:.2f}", "the summary shows it without a mark", summary)

LOSSY = ("[overlay] nodes = 2; [workload w] publications = 1; [sweep] network.loss = 50 %, 60 %; "
         "[expect cheap] metric = bytes_per_byte; use = pooled; op = le; value = 1.1")
equal(banyan("tune", scenario(LOSSY), "--minimize", "messages", "-j", 1).returncode, 3,
      "tune also finds that a delivery needs two copies if half are lost")

STAR = "[overlay] kind = star; nodes = 11; [protocol] kind = tree; repair = root; "
expect("the cost of a group has no heartbeats", STAR + "[group g] members = all; [workload w] group = g",
       all_messages_per_delivery=3, **{"all_messages_per_delivery[group.g]": 1})
says(0, "so no heartbeats", "as its definition says", "explain", "all_messages_per_delivery")
says(0, "65,536", "the definition of hops has their limit", "explain", "hops_max")

# ---- failures ----

expect("stretch leaves out nodes that catch up",
       STAR + "recover = yes; [failure f] kind = crash; nodes = 1; at = 2.5 s; recover-after = 5 s",
       caught_up=5, stretch_max=1)

CUT = "[failure f] kind = link-cut; "
expect("nodes that join before the stream have a gap, from 13 s to 16.02 s",
       "[overlay] join = uniform(0 s, 1 s); [workload w] start = 10 s" + CUT + "links = 1-2; at = 12.5 s; "
       "until = 15.5 s", delivery_gap_max_ms=3020)
expect("cuts divide a dynamic overlay",
       "[overlay] kind = hyparview; nodes = 10" + CUT + "fraction = 100 %; at = 1.5 s; until = 3.5 s",
       connected_least=0.1)
expect("a cut between two samples lowers the minimum",
       "[overlay] nodes = 4; [scenario] duration = 600 s" + CUT + "links = 1-2; at = 97 s; until = 100 s",
       connected_least=0.5)
end()
