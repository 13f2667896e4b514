# SPDX-License-Identifier: GPL-3.0-or-later
"""A front says that the runs ended early if that affects one of its axes."""
from drawn import caption, data
from lab import check, end, text, write

# A copy needs up to 80 ms.  So the last publication is cut off, but those during the failure are complete.
SCENARIO = """[scenario]
replications = 2
drain = 15 ms
[network]
latency = 10 ms
[overlay]
nodes = 16
[protocol]
kind = flood
[workload w]
kind = publish
publications = 20
interval = 200 ms
[failure f]
kind = crash
nodes = 15
at = 0.9 s
recover-after = 1 s
[variant ring]
overlay.kind = ring
[variant tree]
overlay.kind = kary-tree
overlay.arity = 2
[plot stream]
x = latency_p99_ms
y = delivery_ratio_failure
[plot failure]
x = delivery_ratio_failure
y = bytes_per_byte
[plot during]
x = delivery_ratio_during
y = bytes_per_byte
"""

text("run", write("s.ini", SCENARIO), "-o", "out", "-j", 1)
text("plot", "out")
check("Runs ended early" in caption("stream"), "the latency of the whole stream is a lower bound", caption("stream"))

for figure in "failure", "during":
    check("Runs ended early" not in caption(figure), f"{figure}: the ratio during the failure is not", caption(figure))
    points = [(row["x"], row["hollow"]) for row in data(figure) if "hollow" in row]
    check(points == [("100", "0")] * 2, f"{figure}: a point at 100 % is not hollow", points)
end()
