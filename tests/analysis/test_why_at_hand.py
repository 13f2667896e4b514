# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` tries a larger store, the timeout with the heartbeat, and swept values.  `run` confirms each effect."""
import math

from by_hand import scenario
from lab import ask, check, end, equal, query, run, says


def confirm(what, keys, wanted, ratio, where=""):
    """Returns the first remedy's share of misses.  `where` selects the sweep point that has this remedy."""
    run(scenario(keys), "-j", 1)
    variant, = ask("why", "out", "-j", 1)["mechanisms"]
    remedy = (variant["remedies"] + variant.get("combined_remedies", []) + [{}])[0]
    lines = remedy.get("sets", [remedy.get("set")])
    equal(lines, wanted, what)
    if lines != wanted:
        return None

    rows = query("out") if where else run("s.ini", "-j", 1, *(f"--set={line}" for line in lines))
    (missed,), = rows(f"SELECT 1 - avg(value) FROM outcome WHERE metric = ? {where}", ratio)
    check(math.isclose(missed, remedy["missed_share"], abs_tol=1e-9), "`run` has the same effect", (missed, remedy))
    return missed


missed = confirm("a buffer for all 400 publications",
                 "[overlay] kind = star; [protocol] kind = tree; recover = yes; [workload w] publications = 400; "
                 "interval = 1 s; [failure f] kind = partition; nodes = 2; at = 10.5 s; until = 300.5 s",
                 ["protocol.buffer=400"], "delivery_ratio_failure")
equal(missed, 0, "it recovers everything")

missed = confirm("GossipSub's cache for all 60 heartbeats of the run, which are fewer than the publications",
                 "[overlay] kind = complete; nodes = 4; [protocol] kind = gossipsub; d = 0; d-low = 0; "
                 "heartbeat = 2 s; [scenario] duration = 120 s; "
                 "[workload w] publications = 200; interval = 500 ms; start = 5 s; "
                 "[failure f] kind = partition; nodes = 2; at = 10.2 s; until = 70.2 s",
                 ["protocol.mcache-len=60", "protocol.mcache-gossip=60"], "delivery_ratio_failure")
equal(missed, 0, "it recovers everything")

SHORT = ("[overlay] kind = pastry; nodes = 30; [protocol] kind = splitstream; stripes = 2; "
         "[workload w] publications = 50; interval = 200 ms; [failure f] kind = crash; fraction = 30 %; at = 2 s")
says(0, "the stream ended before the timeout of 30 s", "a note names the timeout", "run", scenario(SHORT), "-j", 1)
confirm("a timeout below the old heartbeat", SHORT, ["protocol.timeout=2 s", "protocol.heartbeat=500 ms"],
        "delivery_ratio_failure")

confirm("the swept fanout that reaches most, and not the swept number of nodes",
        "[overlay] kind = complete; [protocol] kind = gossip; [sweep] overlay.nodes = 2, 40; protocol.fanout = 1, 9, 3",
        ["protocol.fanout=9"], "delivery_ratio", "AND point LIKE '%40%9%'")

variant, = ask("why", scenario("[overlay] kind = complete; nodes = 60; [protocol] kind = gossip; "
                               "[sweep] protocol.fanout = 0.25, 0.5, 9"), "-j", 1)["mechanisms"]
equal([remedy["set"] for remedy in variant["remedies"]], ["protocol.fanout=9"], "a scenario file has its sweep too")
end()
