# SPDX-License-Identifier: GPL-3.0-or-later
"""The metrics from which the summary learns the transport, and on which side of a partition the sources are."""
from lab import check, end, equal, query, text, write

TREE = ("[scenario]\nreplications = 4\n[network]\nlatency = 10 ms\n[overlay]\nnodes = 40\nkind = kary-tree\n"
        "arity = 3\n[protocol]\nkind = tree\n[workload w]\nkind = publish\n")


def new_metrics(threads: int) -> None:
    def values(scenario: str, metric: str) -> list[tuple[str, float]]:
        text("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1, "--threads", threads)
        return query("out")("SELECT variant, value FROM metric JOIN run ON id = run WHERE name = ? ORDER BY id", metric)

    flood = ("[scenario]\nties = by-number\ncost-window = run\nreplications = {}\n"
             "[network]\nlatency = uniform(10 ms, 40 ms)\n[overlay]\n"
             "kind = random-regular\ndegree = 8\nnodes = 200\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
    three = (flood.format(1) + "[variant static]\n[variant over]\nprotocol.over = connection\n[variant views]\n"
             "overlay.kind = hyparview\nprotocol.over = datagram\n")
    troubles = {"": "", ", with loss, warm-up, a crash and a mute node":
                "[failure l]\nkind = loss\nloss = 5 %\nnodes = all\n[failure c]\nkind = crash\ncount = 9\nat = 5 s\n"
                "[failure m]\nkind = mute\ncount = 9\n"}
    for what, sections in troubles.items():
        scenario = three.replace("[scenario]", "[scenario]\nwarmup = 2 s") + sections if sections else three
        equal(dict(values(scenario, "connection_share")), {"static": 0, "over": 1, "views": 1},
              f"connection_share on {threads} threads{what}")

    split = flood.format(12) + "[failure f]\nkind = partition\nfraction = 40 %\nspare = none\nat = 3 s\n"
    apart = [value for _, value in values(split, "failure_f_sources_apart")]
    rows = query("out")("SELECT value FROM metric WHERE name = 'delivery_ratio_during' ORDER BY run")
    during = [value for value, in rows]
    check(apart == [value < 0.5 for value in during] and 0 < sum(apart) < 12,
          f"on {threads} threads, a flood reaches less than half of the nodes if its source is apart", (apart, during))

    named = flood.format(1) + "source = 0..3\n[failure f]\nkind = partition\nnodes = 3..9\n"
    equal(values(named, "failure_f_sources_apart"), [("default", 0.25)], "one of four sources is apart")


new_metrics(1)
new_metrics(2)
end()
