# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan choose` for a group: only deliveries to members count, and copies to other nodes are a cost."""
from lab import NETWORK, ask, end, equal, write

# The source has two receivers.
QUESTION = (NETWORK + "[scenario]\ndrain = 1 s\n[workload w]\nkind = publish\ngroup = g\nsource = 0\npublications = 1\n"
            "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n[group g]\nmembers = 0..2\n")
CHAIN = "[overlay]\nkind = chain\nnodes = 6\n"


def cost(family: str, more: str) -> float:
    answer = ask("choose", write("s.ini", QUESTION + more), "-o", "out", "--fresh", "-j", 1)
    return next(round(row["cost"], 2) for row in answer["families"] if row["family"] == family)


equal(cost("flood", CHAIN), 5 / 2, "a flood over a given chain also reaches its three other nodes")
equal(cost("flood", "overlay = pruned\n" + CHAIN), 1, "but not if the chain is pruned")
equal(cost("tree", "[overlay]\nnodes = 6\n"), 1, "an overlay that choose builds spans only the members")
end()
