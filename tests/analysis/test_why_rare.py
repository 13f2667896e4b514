# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan why` on less common disturbances and their combinations."""
from lab import NETWORK, ask, end, equal, run, write


def chain(network="", more="", protocol="", workload="publications = 1", nodes=2, overlay="chain"):
    """Node 0 publishes at 1 s, and each hop takes 50 ms."""
    runs = "" if "[scenario]" in more else "[scenario]\nreplications = 10\n"
    return write("s.ini", f"{runs}{NETWORK}{network}\n[overlay]\nkind = {overlay}\nnodes = {nodes}\n[protocol]\n"
                 f"kind = flood\n{protocol}\n[workload w]\nkind = publish\nstart = 1 s\n{workload}\n{more}")


def pause(name, at, until, node=1):
    return f"[failure {name}]\nkind = pause\nnodes = {node}\nat = {at} s\nuntil = {until} s\n"


def parts(file):
    return {part: ms for part, ms in ask("why", file, "--node", 1)["story"]["parts"].items() if ms}


def blamed(file):
    """Returns the misses of each disturbance, and those that remain without it."""
    return {one["name"]: (one["missed"], one["without"]) for one in ask("why", file)["disturbances"]}


def places(file):
    """Only the recorded drops show where a disturbance struck."""
    return [(one["cause"], one.get("link", one.get("node")), one["missed"]) for one in ask("why", file)["culprits"]]


def pauses():
    slow = "processing = 2 s"
    equal(parts(chain(slow, pause("second", 2, 4) + pause("first", 1, 3) + pause("inner", 1.5, 1.6))),
          {"travelling": 50, "pause": 2950, "processor": 2000}, "overlapping pauses count once")

    restart = "[failure c]\nkind = crash\nnodes = 1\nat = 0.2 s\nrecover-after = 0.2 s\n"
    for at, what in (0.1, "a crash ends a pause"), (0.3, "a node that is down begins no pause"):
        equal(parts(chain(slow, pause("p", at, 9) + restart)), {"travelling": 50, "processor": 2000}, what)

    equal(parts(chain(more=pause("p", 0.5, 3, node=0))), {"travelling": 50, "pause": 2000},
          "a paused source publishes when it wakes")


def full_processor():
    """Of ten copies that arrive together, one is processed and three wait."""
    burst = "publications = 10\ninterval = 0 s"
    in_set = "[nodes slow]\nmembers = 1..1\nnetwork.processing-queue = 3\n"
    for network, more, what in ("processing-queue = 3", "", "all nodes"), ("", in_set, "a set"):
        equal(blamed(chain(f"processing = 10 ms\n{network}", more, workload=burst)),
              {"network.processing-queue": (6, 0)}, f"the processing queue of {what}")
        equal(places("s.ini"), [("queue_full", [0, 1], 6)], "and the hop of the dropped copies")


def flapping_links():
    flap = "[failure f]\nkind = flap\nup = 1 ms\ndown = 1000 s\n"
    equal(blamed(chain(more=flap, nodes=4)), {"failure.f": (3, 0)}, "links that are nearly always down")
    equal(places("s.ini"), [("link_cut", [0, 1], 3)], "and the first of them")

    # A complete overlay has no list of links, so pairs flap on demand.  Only one of the two failures ever strikes.
    steady = "[failure steady]\nkind = flap\nup = 1000 s\ndown = 1 ms\n"
    file = chain(more=steady + flap, nodes=4, overlay="complete")
    equal(blamed(file), {"failure.f": (3, 0), "failure.steady": (0, 3)}, "pairs that are nearly always down")
    equal(sorted(places(file)), [("link_cut", [0, node], 1) for node in (1, 2, 3)], "and each pair of the source")


def mute_relay():
    mute = "[failure m]\nkind = mute\nnodes = 1\n"
    for network in "", "upload = 10 Mbit/s":
        file = chain(network, mute, "over = connection", "publications = 2\nsize = 100 kB", nodes=4)
        equal(blamed(file), {"failure.m": (4, 0)}, f"a mute relay on connections, {network or 'unlimited'}")


def late_joins():
    file = write("s.ini", "[scenario]\nreplications = 10\n"
                 f"{NETWORK}[overlay]\nkind = chain\nnodes = 30\njoin = uniform(0 s, 12 s)\n[protocol]\n"
                 "kind = flood\n[workload w]\nkind = publish\nstart = 1 s\ninterval = 1 s\npublications = 15\n")
    (missed,), = run(file, "--replications", 1)("SELECT denominator - numerator FROM metric "
                                                "WHERE name = 'delivery_ratio'")
    equal(blamed(file), {"overlay.join": (missed, 0)}, "nodes that have not joined yet cause all misses of the run")


def copy_in_flight():
    story = ask("why", chain(more="[scenario]\nduration = 1.02 s\n"), "--node", 1)["story"]
    equal((story["cause"], story["copies"]), ("run_ended", [{"from": 0, "fate": "under_way", "sent_ms": 1000}]),
          "the run ends before the copy arrives")


def one_of_many_publications():
    """The run is too large to watch all publications.  Node 1 relays the first, and crashes before the second."""
    file = chain(nodes=2001, workload="publications = 1000\ninterval = 1 s",
                 more="[scenario]\nreplications = 1\n[failure c]\nkind = crash\nnodes = 1..1\nat = 1.5 s\n")
    equal([ask("why", file, "--publication", number, "-j", 1)["missed"] for number in (0, 1)], [0, 1999],
          "a large run answers for the publication of the question")


def stored_drain():
    """Two hops of 20 s need a longer drain than the runs of the first variant."""
    run(chain(nodes=3, more="[scenario]\nreplications = 1\n[sweep]\nworkload.w.size = 1 kB, 2 kB\n"
                            "[variant near]\n[variant far]\nnetwork.latency = 20 s\n"))
    answer = ask("why", "out", "--only", "far:0:0")
    equal((answer["missed"], answer["late"]["latency_ms"]), (0, 40000), "a stored run of a sweep keeps its own drain")


pauses()
full_processor()
flapping_links()
mute_relay()
late_joins()
copy_in_flight()
one_of_many_publications()
stored_drain()
end()
