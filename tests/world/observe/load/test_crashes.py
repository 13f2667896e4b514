# SPDX-License-Identifier: GPL-3.0-or-later
"""Crashes do not feign an overload of connections, and do not hide one."""
from by_hand import metrics
from lab import check, end, equal

CONNECTED = "[protocol] over = connection; [network] upload = 20 Mbit/s; "

# A node sends at most 11 copies of 128 kB per second, which is 56 % of its uplink.
CHURN = (CONNECTED + "latency = uniform(10 ms, 100 ms); [scenario] replications = 4; deadline = 3 s; warmup = 5 s; "
         "[overlay] kind = random-regular; degree = 12; nodes = 200; [workload w] size = 128 kB; publications = 15; "
         "[failure f] kind = churn; session = exponential(15 s); downtime = exponential(10 s); spare = none")

# The hub of a star sends 4 Mbit/s to each of four leaves.  Leaf 1 loses power at 1 s.
STAR = (CONNECTED + "upload = 100 Mbit/s; crashed-nodes = silent; queue = unlimited; "
        "[overlay] kind = star; nodes = 5; [workload w] size = 50 kB; interval = 100 ms; publications = 80; "
        "[failure f] kind = crash; nodes = 1; at = 1 s; ")

equal(metrics(CHURN)["overloaded_nodes"], 0, "publications in transit under churn are no backlog")
equal(metrics(STAR + "[failure g] kind = slow; nodes = 2..4; at = 5 s; delay = 20 ms")["overloaded_nodes"], 0,
      "nor is the queue for a crashed neighbor, even if the latency rises")

# With 1 % loss and a round trip of 400 ms, TCP carries about 0.35 Mbit/s (Mathis and others).
found = metrics(STAR + "[network] latency = 200 ms; loss = 1 %")
check(found["overloaded_nodes"] == 1 and found["upload_use_max"] < 0.98, "full windows beside a crash are an overload",
      found["overloaded_nodes"])
end()
