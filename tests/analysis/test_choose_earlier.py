# SPDX-License-Identifier: GPL-3.0-or-later
"""A new search of `banyan choose` keeps the answer of the earlier one."""
from pathlib import Path

from lab import NETWORK, banyan, end, equal, write

QUESTION = (NETWORK + "[scenario]\nreplications-max = 3\n[overlay]\nkind = ring\nnodes = 4\n"
            "[workload w]\nkind = publish\npublications = 2\n[expect fast]\nmetric = latency_p99_ms\nop = le\n")


def answers(limit):
    banyan("choose", write("s.ini", f"{QUESTION}value = {limit}\n"), "-o", "out", "-j", 1)
    return {str(path.parent): path.read_text(encoding="utf-8") for path in Path("out").rglob("chosen.ini")}


first = answers("500 ms")
equal(list(first), ["out"], "a search writes its answer")
equal(answers("500 ms"), first, "the same question has no earlier answer")
equal(answers("1 ms"), {"out/earlier/1": first["out"]}, "it moves with its runs, also if no protocol is found")
end()
