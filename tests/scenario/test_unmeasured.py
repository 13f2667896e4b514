# SPDX-License-Identifier: GPL-3.0-or-later
"""`check` refuses a metric that no run can have."""
from by_hand import scenario
from lab import end, says, write

PLACES = "[scenario]\nanswer = {}", "[expect e]\nmetric = {}\nop = ge\nvalue = 0", "[plot p]\ny = bars({})"


def file(keys, place, metric):
    with open(scenario(keys), encoding="utf-8") as base:
        head, lines = (place.format(metric) + "\n").split("\n", 1)
        text = base.read()
    return write("s.ini", text.replace(head, f"{head}\n{lines}") if head in text else f"{text}{head}\n{lines}")


for place in PLACES:
    says(2, "unknown workload 'nope'", place, "check", file("", place, "delivery_ratio[workload.nope]"))
    says(2, "needs a deadline", place, "check", file("", place, "late_ratio"))

for metric in ("arrival_ratio", "arrival_ratio[workload.w]", "arrival_ratio_worst", "arrival_ratio_failure",
               "first_copies", "all_topics_arrival_ratio", "pending_in_time"):
    says(2, "needs a deadline", metric, "check", file("", PLACES[1], metric))
    says(0, "", f"{metric} with a deadline", "check", file("[scenario] deadline = 1 s", PLACES[1], metric))

for metric in ("latency_p99_ms[group.g]", "within(1 s)[workload.x]", "hops_mean[class.dsl]", "link_messages[link.0-1]",
               "delivery_ratio[protocol.tree]"):
    says(2, "unknown", metric, "check", file("", PLACES[0], metric))

for keys, metric in (("", "delivery_ratio[workload.w]"), ("[link 0-1] loss = 1 %", "link_messages[link.0-1]"),
                     ("[variant a]; [variant b] scenario.deadline = 1 s", "late_ratio"),
                     ("[scenario] deadline = 1 s; run-on = sockets", "late_ratio"),
                     ("[case a]; [case b] workload.x.kind = publish", "delivery_ratio[workload.x]"),
                     ("[group g] members = 0..1; [workload w] group = g", "delivery_ratio[group.g]")):
    says(0, "", f"one row with {metric} is enough", "check", file(keys, PLACES[0], metric))
end()
