# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan choose` does not call an upper limit proven if only a lower bound meets it."""
import json

from lab import NETWORK, banyan, check, end, equal, write

# Node 1 gets nothing during the cut.  If that lasts beyond the last publication, its gap has no known end.
QUESTION = (NETWORK + "[scenario]\nreplications = 10\ndrain = 1 s\n[overlay]\nkind = star\nnodes = 3\n"
            "[workload w]\nkind = publish\npublications = 5\ninterval = 1 s\n"
            "[expect gap]\nmetric = delivery_gap_max_ms\nop = le\nvalue = 100 s\n"
            "[expect reach]\nmetric = delivery_ratio\nop = ge\nvalue = 10 %\n"
            "[failure f]\nkind = partition\nnodes = 1\nat = 1.5 s\n")


def choose(lines, directory, *options):
    done = banyan("choose", write("s.ini", QUESTION + lines), "-o", directory, "-j", 1, "--format", "json", *options)
    best = json.loads(done.stdout)["families"][0]
    return (done.returncode, best["verdict"], best.get("goal_with_bound")), done.stderr


answer, notes = choose("", "open")
equal(answer, (0, "meets", "gap"), "a gap without an end meets its limit only as a lower bound")
check("[expect gap]" in notes and "lower bound" in notes, "a note names the goal", notes)
equal(choose("", "strict", "--strict")[0], (3, "meets", "gap"), "--strict demands a proof")
equal(choose("until = 2.5 s\n", "ended", "--strict")[0], (0, "meets", None), "a gap that has ended gives one")
end()
