# SPDX-License-Identifier: GPL-3.0-or-later
"""A note names `keep` if the lists of gossip cost more than the publications."""
from by_hand import scenario
from lab import end, equal, run

# Each second brings 500 B of publications, and a list with 4 B for each stored one.  So the lists are larger once they
# have had 125 entries on average.
STREAM = ("[overlay] nodes = 2; [workload w] size = 100 B; interval = 200 ms; publications = {}; "
          "[protocol] kind = gossip; fanout = 1; mode = {}; keep = {}; [scenario] drain = 100 s")

for mode in "anti-entropy", "pull":
    for publications, keep, notes in (230, 1000, 0), (280, 1000, 1), (1000, 100, 0):
        rows = run(scenario(STREAM.format(publications, mode, keep)), "-j", 1)
        equal(len(rows("SELECT * FROM remark WHERE text LIKE '%lower keep%'")), notes,
              f"{mode} of {publications} publications with keep = {keep}")

rows = run(scenario(STREAM.format(150, "pull", 1000) + "; [overlay] nodes = 3; [protocol] fanout = 2"), "-j", 1)
equal(len(rows("SELECT * FROM remark WHERE text LIKE '%lower keep%'")), 1, "two copies of each list halve that length")
end()
