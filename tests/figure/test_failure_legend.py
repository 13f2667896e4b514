# SPDX-License-Identifier: GPL-3.0-or-later
"""The legend says that one failure follows another only if some curve has both.  It has no false range."""
from pathlib import Path

from lab import NETWORK, check, end, text, write

BASE = (NETWORK + "[scenario]\nreplications = 1\n[overlay]\nkind = chain\nnodes = 6\n[protocol]\nkind = flood\n"
        "[workload w]\nkind = publish\npublications = 20\n[plot t]\nx = time\ny = delivery_ratio\ncurves = case\n")
CRASH = "failure.{0}.kind = crash\nfailure.{0}.nodes = 3\nfailure.{0}.at = {1} s\n"

file = write("s.ini", f"{BASE}[case early]\n{CRASH.format('x', 5)}[case late]\n{CRASH.format('y', 6)}")
text("plot", file, "-o", "plots")
figure = Path("plots/t.svg").read_text(encoding="utf-8")
check("(early)" in figure and "(late)" in figure and ", then " not in figure,
      "the failures of two cases are alternatives")

for counts, label in ((1, 4), "1 or 4 nodes crash"), ((1, 4, 2), "1-4 nodes crash"):
    cases = "".join(f"[case c{count}]\nfailure.x.nodes = 1..{count}\n" for count in counts)
    text("plot", write(f"{len(counts)}.ini", f"{BASE}[failure x]\nkind = crash\nat = 5 s\n{cases}"), "-o", "plots")
    check(label in Path("plots/t.svg").read_text(encoding="utf-8"), f"cases with {counts} crashes say: {label}")
end()
