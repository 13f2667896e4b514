# SPDX-License-Identifier: GPL-3.0-or-later
"""A goal covers the publications that had a receiver.  If all receivers die, it is missed."""
from by_hand import scenario
from lab import banyan, end, equal

# Publication n is due at n seconds, and reaches all nodes after 10 ms.  So a crash at 6.5 s leaves 7 of 20.
STREAM = "[overlay] kind = complete; nodes = 5; [workload w] publications = 20; source = 0; "
CRASH = "[failure f] kind = crash; at = 6.5 s; nodes = 1; "
MARK = "only part of the stream"


def screen(keys):
    return " ".join(banyan("run", scenario(keys), "--fresh").stdout.split())


VARIANTS = "[variant receiver] [variant all] failure.f.nodes = 1..4; "
for metric, op, value, is_missed in [
        ("latency_p99_ms", "le", "100 ms", True), ("latency_mean_ms", "le", "100 ms", True),
        ("latency_max_ms", "lt", "100 ms", True), ("percentile(30 %)", "le", "100 ms", True),
        ("delivery_ratio", "ge", "99 %", True), ("within(100 ms)", "ge", "99 %", True),
        ("delivery_ratio_before", "ge", "99 %", True), ("messages", "le", "1000", False)]:
    said = screen(STREAM + CRASH + f"[expect g] metric = {metric}; op = {op}; value = {value}; " + VARIANTS)
    equal([said.count("all no receiver: missed"), said.count("receiver no receiver")], [is_missed, 0],
          f"{metric}: the dead stream misses a goal on deliveries or their times")

said = screen(STREAM + CRASH + "[expect g] metric = latency_p99_ms; op = le; value = 100 ms; of = all; " + VARIANTS)
equal(said.count("Failed: g."), 1, "so it does outside the table of goals")

said = screen(STREAM + "[expect g] metric = within(100 ms); op = ge; value = 99 %; [sweep] overlay.nodes = 5, 6; ")
equal(said.count('The goal is at least 99 % for "delivered within 100 ms'), 1, "a share in time takes no article")

for metric, op, value in ("delivery_ratio", "ge", "99 %"), ("latency_p99_ms", "le", "100 ms"):
    goal = f"[failure f] nodes = 0; [expect g] metric = {metric}; op = {op}; value = {value}; "
    done = banyan("run", scenario(STREAM + CRASH + goal), "--fresh")
    equal([done.returncode, done.stdout.count(MARK)], [3, 0],
          f"{metric}: a dead source misses the goal, without a mark")
end()
