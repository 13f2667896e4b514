# SPDX-License-Identifier: GPL-3.0-or-later
"""The legend says that one failure follows another only if some curve has both."""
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
end()
