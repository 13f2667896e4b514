# SPDX-License-Identifier: GPL-3.0-or-later
"""Node sets have the order of the scenario, also for a metric that the first runs lack."""
import re

from lab import NETWORK, end, equal, text, write

write("s.ini", NETWORK + """[scenario]; replications = 1; [overlay]; kind = complete; nodes = 6
[protocol]; kind = flood; [nodes north]; members = 1..2; [nodes east]; members = 3..4
[workload w]; kind = publish; publications = 6; [failure f]; kind = crash; at = 0.5 s; recover-after = 3 s
[variant first]; failure.f.nodes = 3; [variant second]; failure.f.nodes = 1
""".replace("; ", "\n"))
headings = re.findall(r"caught up, by node set \(%\): (\w+)", text("run", "s.ini", "--format", "md"))
equal(headings, ["north", "east"], "the table of the catch-up follows the sections")
end()
