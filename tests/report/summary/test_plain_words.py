# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole set-up needs no manual: it has no syntax of the file, and explains kinds and swept keys."""
import re

from lab import check, end, equal, text, write
from screen_reader import fields, tables, variants

BASE = "[scenario]; replications = 1; [workload w]; kind = publish; "
STAR = "[overlay]; kind = star; nodes = 4; [protocol]; kind = tree; "
MESH = "[network]; latency = 1 ms; [overlay]; kind = random-regular; degree = 4; nodes = 10; [protocol]; kind = "


def screen(lines: str, *options: str) -> str:
    return text("run", write("s.ini", (BASE + lines).replace("; ", "\n")), "-o", "out", "--fresh", "-j", 1, *options)


def field_has(lines: str, label: str, pattern: str, what: str) -> None:
    setup = fields(screen(lines, "--all"))
    check(re.search(pattern, setup.get(label, "")) and not re.search(r" = |\w\(|[{}]", " ".join(setup.values())),
          what, setup)


write("m.csv", "0,1,2,3\n1,0,9,9\n2,9,0,9\n3,9,9,0\n")
MATRIX = STAR + "[network]; latency = matrix(m.csv, ms, one-way)"
field_has(MATRIX, "Network", r"m\.csv.*random places.*share", "the default placement is stated")
field_has(MATRIX + "; placement = in-order", "Network", "in order", "so is a written one")

write("links.csv", "source,target,delay,bandwidth,loss\na,b,10,1 Mbit/s,10 %\n")
LINKS = "[overlay]; kind = file; path = links.csv; [protocol]; kind = flood; [network]; latency = link(delay, ms)"
field_has(LINKS, "Network", "unlimited bandwidth, no loss", "unused columns of a file limit nothing")
field_has(LINKS + "; loss = link(loss); link-bandwidth = link(bandwidth)", "Network",
          'bandwidth from "bandwidth".*loss from "loss"', "used columns are named")

field_has(STAR + "[network]; latency = normal(9 ms, 2 ms); header = 40 B", "Network", "9 ms.*2 ms.*bytes added.*40 B",
          "distributions and keys without a phrase are in words")

FANOUTS = MESH + "gossip; [sweep]; protocol.fanout = 1, 2"
field_has(FANOUTS, "Sweep", "fanout: number of neighbors", "a swept key has its help")
field_has(FANOUTS, "Protocol", r"^gossip: \D*$", "and its kind a phrase without the value")
field_has(MESH + "flood; [sweep]; protocol.kind = flood, unicast", "Sweep", "all its neighbors.*separate copy",
          "swept kinds have their phrases")

ATTACK = screen(MESH + "flood; [failure f]; kind = crash; [variant a]; [variant b]; failure.f.kind = attack; "
                "[sweep]; failure.f.fraction = 10 %, 20 %")
check("random" in variants(ATTACK)["a"] and "most neighbors" in variants(ATTACK)["b"], "whom a failure hits", ATTACK)
check("nodes crashed" in next(iter(tables(ATTACK).values()))[0], "both kinds share a heading", ATTACK)

LINES = variants(screen(MESH + "tree; [variant a]; protocol.recover = yes; [variant b]; [variant c]; "
                        "protocol.repair = root; [variant d]; protocol.kind = flood"))
equal([re.findall(r'like "(.)"', LINES[name]) for name in "bcd"], [[], ["b"], []],
      "a variant refers only to one whose rules it keeps or replaces")

RAN = fields(screen(MESH + "flood; [failure f]; kind = crash; count = 2"))
PLANNED = fields(text("worst", "s.ini", "--crash", 1, "--runs", 10, "-j", 1))
for name in "Network", "Overlay", "Protocol", "Workload", "Failures":
    check(name in RAN and PLANNED.get(name) == RAN[name], f"an analysis has the field {name} of run", PLANNED)
end()
