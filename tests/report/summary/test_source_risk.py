# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up says if a drawn crash can hit the source, also if no run has drawn it."""
from by_hand import scenario
from lab import end, equal, text

# The crash comes after the last publication, so no run skips one.
CRASH = ("[scenario] duration = 20 s; [overlay] kind = two-tier; nodes = 12; core = 1..3; [workload w] source = 1; "
         "[nodes near] members = 0..2; [nodes far] members = 8..11; [failure f] kind = crash; at = 15 s; ")

for keys, is_said in (("nodes = nodes(core); count = 1", True), ("nodes = nodes(near); fraction = 50 %", True),
                      ("nodes = 1..3; count = 1", True), ("nodes = 1..3; probability = 90 %", True),
                      ("nodes = random(3); spare = none", True), ("nodes = nodes(far); count = 1", False),
                      ("nodes = 2..3; count = 1", False), ("nodes = 1..3", False),
                      ("nodes = nodes(core); count = 1; spare = source", False)):
    screen = " ".join(text("run", scenario(CRASH + keys), "--fresh", "-j", 1).split())
    equal("the source can fail" in screen, is_said, keys)
end()
