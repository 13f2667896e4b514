# SPDX-License-Identifier: GPL-3.0-or-later
"""A note names a cut link that the protocol does not use."""
from by_hand import scenario
from lab import banyan, check, end, query

# In a ring of four, the tree reaches node 2 through node 1 or node 3.
RING = ("[scenario] replications = 10; [overlay] kind = ring; nodes = 4; [protocol] kind = tree; "
        "[failure main] kind = link-cut; links = 1-2; at = 2.5 s; ")


def notes(keys):
    done = banyan("run", scenario(RING + keys), "-o", "out", "--fresh", "--strict", "-j", 1)
    check(done.returncode == 0, "it passes --strict", done.stderr)
    return [line for line in done.stderr.splitlines() if "'main'" in line]


found = notes("")
(spared,), = query("out")("SELECT count(*) FROM metric WHERE name = 'delivery_ratio' AND value = 1")
check(len(found) == 1 and f"{spared} of 10 runs" in found[0] and "ties = by-number" in found[0],
      "the note counts the runs without a miss, and says how to fix the tree", found)
check(not notes("[scenario] ties = by-number"), "with that line, the cut hits every run")
check(not notes("[protocol] kind = flood; over = connection"), "a message that waits in a connection was stopped too")

found = notes("until = 2.6 s [overlay] kind = chain")
check(len(found) == 1 and "while they were cut" in found[0] and "ties" not in found[0],
      "a chain has no equal paths; the cut fell between two publications", found)
end()
