# SPDX-License-Identifier: GPL-3.0-or-later
"""The units in the range of a goal."""
import json

from by_hand import scenario
from lab import banyan, check, end, equal, says

RANGES = (("bytes", "1 .. 5 MB", 1e6, 5e6), ("bytes", "10 kB .. 30", 1e4, 3e4), ("bytes", "1 kB .. 5 MB", 1e3, 5e6),
          ("bytes", "10 .. 20", 10, 20), ("latency_max_ms", "1 .. 2 s", 1000, 2000),
          ("latency_max_ms", "-1..2s", -1000, 2000), ("delivery_ratio", "90 .. 100 %", 0.9, 1),
          ("delivery_ratio", "0.5 .. 2 %", 0.005, 0.02), ("delivery_ratio", "90 % .. 1", 0.9, 1),
          ("control_bytes_per_node_s", "8 .. 16 kbit/s", 1000, 2000))


def goal(number, metric, value):
    return f"[expect g{number}] metric = {metric}; op = within; value = {value}; "


done = banyan("run", scenario("".join(goal(i, *row[:2]) for i, row in enumerate(RANGES))), "-j1", "--format", "json")
for (metric, value, low, high), verdict in zip(RANGES, json.loads(done.stdout)["expectations"], strict=True):
    equal([float(word) for word in verdict["expected"].split()[1::2]], [low, high], f"{value} for {metric}")
check("has no unit" not in done.stderr, "none of them is ambiguous", done.stderr)

says(0, "is read as 0.9 %", "a first number that could be a share gets a warning", "check",
     scenario(goal(0, "delivery_ratio", "0.9 .. 100 %")))
for value in "5 .. 1 MB", "5 MB .. 1":
    says(2, "reversed", f"{value} is refused", "check", scenario(goal(0, "bytes", value)))
end()
