# SPDX-License-Identifier: GPL-3.0-or-later
"""The analyses say why a value is missing, and when it is exact."""
from lab import HERE, NETWORK, end, says, write

CHAIN = (f"[scenario]\nreplications = 2\nreplications-max = 6\n{NETWORK}[overlay]\nkind = chain\nnodes = 3\n"
         "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 4\ninterval = 1 s\n"
         "[expect all]\nmetric = delivery_ratio\nop = ge\nvalue = 100 %\n")
CRASH = "[failure c]\nkind = crash\n"

says(0, "meets its goals with every seed", "without chance, `tune` proves 100 %",
     "tune", write("calm.ini", CHAIN))

down = write("down.ini", CHAIN + CRASH + "nodes = 1, 2\n")
says(3, "4 no receiver", "the table of `tune` names the reason", "tune", down)
says(0, "No receiver was up for 4 of 4 publications", "so does a note of `sensitivity`", "sensitivity", down)
for command in "tune", "choose":
    says(3, "has a delivery to count", f"`{command}` does not advise a lower goal", command, down)

ONE_RUN = (f"{HERE}/choose/source-may-crash.ini", "--seed=3", "--set=scenario.replications=1",
           "--set=failure.f.spare=source", "--set=group.g.members=1", "--set=workload.news.group=g")
says(3, "no receiver", "this seed crashes the only receiver", "run", *ONE_RUN, "--set=protocol.kind=flood")
says(3, "has a delivery to count", "which `choose` says, although other seeds spare it", "choose", *ONE_RUN)

early = write("early.ini", CHAIN + CRASH + "nodes = 2\nat = 2.5 s\n"
              "[failure l]\nkind = loss\nloss = 100 %\nuntil = 1.5 s\n")
says(0, "Why deliveries were missed", "`why` counts the losses before a crash", "why", early)
end()
