# SPDX-License-Identifier: GPL-3.0-or-later
"""The connectivity of a row without crashes adds no figure to those that release 1.1.0 listed in a pipe."""
from pathlib import Path

from by_hand import scenario
from lab import end, equal, run, text

SWEEP = ("[scenario] answer = connected_least; [overlay] nodes = 20; [failure f] kind = crash; "
         "[sweep] failure.f.fraction = ")

for shares, added in ("0 %, 10 %", []), ("0 %, 10 %, 50 %", ["fewest-nodes-in-the-largest-connected-part"]):
    run(scenario(SWEEP + shares), "-j", 1)
    equal([Path(path).stem for path in text("plot", "out").split()], ["summary", "spread", *added], shares)
end()
