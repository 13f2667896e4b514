# SPDX-License-Identifier: GPL-3.0-or-later
"""drain = auto repeats no run for a node that can fetch nothing more.  A long fixed drain is the reference."""
from by_hand import metrics, scenario
from lab import check, end, equal, run

# Node 2 crashes while the last publication is on its way, and returns long after the first try.
CRASH = "[failure f] kind = crash; nodes = 2; at = 9005 ms; recover-after = 60 s"
PULL = "[protocol] kind = mesh-pull"
EARLIER = "[failure g] nodes = 1; at = 2 s; until = 2.1 s; kind = "  # a request may then wait longer than any timer
CASES = [  # the scenario, its deliveries, and whether one try is enough
    ("a pull mesh without backlog", PULL + CRASH, 19, True),
    ("a tree with a mesh without backlog", "[protocol] kind = tree-mesh" + CRASH, 19, True),
    ("a backlog", PULL + "; backlog = 1 h" + CRASH, 20, False),
    ("a node that keeps its state", PULL + CRASH + "; keep-state = yes", 20, False),
    ("a node that stays up behind a partition",
     PULL + "[failure f] kind = partition; nodes = 2; at = 9005 ms; until = 60 s", 20, False),
    ("a slow node", PULL + CRASH + EARLIER + "slow; delay = 1 ms", 19, False),
    ("an earlier partition", PULL + CRASH + EARLIER + "partition", 19, False),
    ("an earlier pause", PULL + CRASH + EARLIER + "pause", 19, False),
    ("a processor", PULL + CRASH + "[network] processing = 1 ms", 19, False),
]

for what, text, deliveries, is_final in CASES:
    rows = run(scenario(text), "-j", 1)
    equal(rows("SELECT tries FROM run_length")[0][0] == 1, is_final, f"{what}: the number of tries")
    ratio = rows("SELECT value FROM metric WHERE name = 'delivery_ratio'")[0][0]
    equal((ratio, metrics(text + "[scenario] drain = 5 min")["delivery_ratio"]), (deliveries / 20,) * 2,
          f"{what}: the deliveries")

PLUMTREE = ("[overlay] kind = hyparview; nodes = 8; [protocol] kind = plumtree; keep = 1 min; "
            "[failure f] kind = crash; nodes = 2; at = 2500 ms; recover-after = 5 s")
rows = run(scenario(PLUMTREE), "-j", 1)
equal(rows("SELECT tries FROM run_length"), [(1,)], "a protocol that does not catch up awaits no timer of its overlay")
equal(rows("SELECT value FROM metric WHERE name = 'caught_up_ratio'")[0][0],
      metrics(PLUMTREE + "[scenario] drain = 5 min")["caught_up_ratio"], "and fills as many gaps as in a long run")

notes = str(run(scenario(PULL + CRASH + "; recover-after = 350 d; [protocol] period = 100 ms"), "-j", 1)(
    "SELECT text FROM remark"))
check("exceeds the limits" in notes, "a wait beyond the limit on events keeps its note", notes)
end()
