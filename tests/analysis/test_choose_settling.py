# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan choose` scales the settling of NICE and SplitStream with their heartbeats, unless the question decides it."""
from lab import ask, end, equal, near, write

QUESTION = ("[network]\nlatency = 50 ms\n[workload w]\nkind = publish\npublications = 1\n"
            "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n[overlay]\nnodes = 4\n")


def keys_of_families(more: str) -> dict:
    answer = ask("choose", write("s.ini", QUESTION + more), "-o", "out", "--fresh", "-j", 1)
    return {row["family"]: row["keys"] for row in answer["families"]}


def seconds(text: str) -> float:
    number, unit = text.split()
    return float(number) * {"ms": 0.001, "s": 1, "min": 60}[unit]


found = keys_of_families("")
for family, heartbeat, count in ("nice", "overlay.heartbeat", 300), ("splitstream", "protocol.heartbeat", 100):
    keys = found[family]
    near(seconds(keys["scenario.settle"]), count * seconds(keys[heartbeat]), f"{family} settles for {count} heartbeats",
         relative=0.01)

for more, name in ("[scenario]\nsettle = 2 s\n", "a written time"), ("kind = pastry\n", "that of a given overlay"):
    changed = [family for family, keys in keys_of_families(more).items() if "scenario.settle" in keys]
    equal(changed, [], f"{name} stays")
end()
