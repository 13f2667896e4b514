# SPDX-License-Identifier: GPL-3.0-or-later
"""If a study has more runs than `why` can afford, and a remedy needs still fewer, the screen tells both numbers."""
import re

from lab import check, end, text, write

LARGE = write("s.ini", """[scenario]
replications = 400
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = kary-tree
arity = 3
nodes = 1500
[protocol]
kind = tree
[workload w]
kind = publish
publications = 40
interval = 500 ms
[failure c]
kind = crash
count = 300
at = 2 s
recover-after = 15 s
""")

screen = " ".join(text("why", LARGE, "-j1").split())
limited = re.search(r"only the first (\d+) of the 400 runs", screen)
check(limited and f"clear after 25 of the {limited[1]} runs" in screen, "the screen has both numbers", screen)

end()
