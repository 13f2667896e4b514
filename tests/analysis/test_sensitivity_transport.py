# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan sensitivity` changes a size as if it were written, although another transport then carries the messages."""
from by_hand import metrics, scenario
from lab import ask, end, near

STUDY = ("[scenario] replications = 2; [network] latency = 50 ms; upload = 400 kbit/s; [overlay] nodes = 2; "
         "[workload w] interval = 250 ms; size = ")

keys = ask("sensitivity", scenario(STUDY + "8 kB"), "-j", 1, "--metric", "latency_mean_ms")["keys"]
promised, = (key["after"] for key in keys if key["key"] == "workload.w.size")
near(promised, metrics(STUDY + "16 kB")["latency_mean_ms"], "twice the size has the latency of `run`")
end()
