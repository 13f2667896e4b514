# SPDX-License-Identifier: GPL-3.0-or-later
"""`tune` says why it rejects a setting whose time is within its limit, but covers too few cases."""
from by_hand import scenario
from lab import ask, check, end, equal, text

# A publication needs 20 ms to reach all nodes.  With the cut, only 3, 5 or all of the 10 publications do so.
file = scenario("[failure f] kind = link-cut; links = 1-2; [variant early] failure.f.at = 2.5 s; "
                "[variant late] failure.f.at = 4.5 s; [variant after] failure.f.at = 9.5 s; "
                "[expect goal] metric = reach_99_ms; op = le; value = 100")

equal(ask("tune", file, "-j1")["best"]["variant"], "after", "only the setting with all cases meets the goal")

said = " ".join(text("tune", file, "-j1").split())
check("needs a coverage of 90 %; late has 50" in said, "a note has the share of the last rejected setting", said)
end()
