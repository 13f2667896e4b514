# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of a scenario at the border between what is valid and what is not."""
from by_hand import scenario
from lab import banyan, check, end, equal, says, write


def status(keys, *options):
    return banyan("check", scenario(keys), *options).returncode


SWIM = "[overlay] kind = hyparview; nodes = 20; detector = swim; detector-period = 1 s; detector-timeout = "
equal([status(SWIM + timeout) for timeout in ("999 ms", "1 s")], [0, 2], "a probe must end before the next begins")

GROUP = "[overlay] kind = random-regular; nodes = 40; degree = {}; [workload w] group = g; [group g] overlay = members"
for members in "4..9, 0..5, 2", "35..39, 0..4":
    equal([status(f"{GROUP.format(degree)}; members = {members}") for degree in (9, 10)], [0, 2],
          f"each of the ten members {members} can have nine neighbors")

write("racks.csv", 'name,rack,size\na,"x,y",19"\nb,z,19"\nc,z,23"\n')
FEW = "[overlay] node-table = racks.csv; [nodes few] network.upload = 1 Mbit/s; members = "
for selector, node in ('where(rack = "x,y")', "a"), ('where(size = 19", rack = z)', "b"):
    says(0, f"few: {node} ", f"{selector} selects one node", "check", scenario(FEW + selector))

PRECISE = "[scenario] precision = 1 %; precision-metric = messages; replications-max = 20; "
done = banyan("check", scenario(PRECISE), "--set=scenario.precision=off", "--strict")
equal((done.returncode, done.stderr), (0, ""), "--set can switch precision off, and leave its keys")
done = banyan("check", scenario(PRECISE + "precision = off"))
check("precision-metric" in done.stderr, "in the file, they get a warning", done)
end()
