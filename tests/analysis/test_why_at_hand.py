# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` tries a larger store, the timeout with the heartbeat, and swept values.  `run` confirms each effect."""
import math

from by_hand import scenario
from lab import ask, check, end, equal, query, run, says


def confirm(what, keys, wanted, where=""):
    """Returns the first remedy's share of misses.  `where` selects the sweep point that has this remedy."""
    run(scenario(keys), "-j", 1)
    variant, = ask("why", "out", "-j", 1)["mechanisms"]
    remedy = (variant["remedies"] + variant.get("combined_remedies", []) + [{}])[0]
    lines = remedy.get("sets", [remedy.get("set")])
    equal(lines, wanted, what)
    if lines != wanted:
        return None

    rows = query("out") if where else run("s.ini", "-j", 1, *(f"--set={line}" for line in lines))
    (missed,), = rows(f"SELECT 1 - avg(value) FROM outcome WHERE metric = 'delivery_ratio' {where}")
    check(math.isclose(missed, remedy["missed_share"], abs_tol=1e-9), "`run` has the same effect", (missed, remedy))
    return missed


missed = confirm("a buffer of 64, plus the 292 publications within the partition and a retry",
                 "[overlay] kind = star; [protocol] kind = tree; recover = yes; [workload w] publications = 400; "
                 "interval = 1 s; [failure f] kind = partition; nodes = 2; at = 10.5 s; until = 300.5 s",
                 ["protocol.buffer=356"])
equal(missed, 0, "it recovers everything")

missed = confirm("GossipSub's cache grows by the 20 heartbeats of the partition",
                 "[overlay] kind = complete; nodes = 4; [protocol] kind = gossipsub; d = 0; d-low = 0; "
                 "heartbeat = 2 s; [scenario] duration = 120 s; "
                 "[workload w] publications = 200; interval = 500 ms; start = 5 s; "
                 "[failure f] kind = partition; nodes = 2; at = 10.2 s; until = 50.2 s",
                 ["protocol.mcache-len=25", "protocol.mcache-gossip=23"])
equal(missed, 0, "it recovers everything")

confirm("real GossipSub has connections",
        "[overlay] kind = complete; nodes = 4; [protocol] kind = gossipsub; preset = go; [workload w] "
        "publications = 30; interval = 1 s; [failure f] kind = partition; nodes = 2; at = 10 s; until = 20 s",
        ["protocol.over=connection"])

LOSSY = ("[overlay] kind = star; nodes = 30; [protocol] kind = tree; recover = yes; [network] loss = 10 %; "
         "[workload w] publications = 3; interval = 1 s; [scenario] replications = 3; drain = 20 s")
equal(confirm("heartbeats reveal a loss at the end", LOSSY, ["protocol.repair=grandparent"]),
      0, "they recover everything")
variant, = ask("why", scenario(LOSSY + "; [protocol] recover-last = no"), "-j", 1)["mechanisms"]
equal([remedy["sets"] for remedy in variant["combined_remedies"]],
      [["protocol.repair=grandparent", "protocol.recover-last=yes"]], "without recover-last, that needs a second line")

SHORT = ("[overlay] kind = pastry; nodes = 30; [protocol] kind = splitstream; stripes = 2; "
         "heartbeat = 10 s; timeout = 30 s; [network] crashed-nodes = reset; connection-timeout = 30 s; "
         "[scenario] settle = 0 s; drain = 10 s; "
         "[workload w] publications = 50; interval = 200 ms; [failure f] kind = crash; fraction = 30 %; at = 2 s")
says(0, "the stream ended before the timeout of 30 s", "a note names the timeout", "run", scenario(SHORT), "-j", 1)
confirm("a timeout below the old heartbeat", SHORT, ["protocol.timeout=2 s", "protocol.heartbeat=500 ms"])

confirm("the swept fanout that reaches most, and not the swept number of nodes",
        "[overlay] kind = complete; [protocol] kind = gossip; [sweep] overlay.nodes = 2, 40; protocol.fanout = 1, 9, 3",
        ["protocol.fanout=9"], "AND point LIKE '%40%9%'")

variant, = ask("why", scenario("[overlay] kind = complete; nodes = 60; [protocol] kind = gossip; "
                               "[sweep] protocol.fanout = 0.25, 0.5, 9"), "-j", 1)["mechanisms"]
equal([remedy["set"] for remedy in variant["remedies"]], ["protocol.fanout=9"], "a scenario file has its sweep too")
end()
