# SPDX-License-Identifier: GPL-3.0-or-later
"""The overlay `two-tier`, against values computed by hand.

Ten nodes are 10 ms apart, and node 0 publishes ten times.  The core is 1, 2 and 3, and takes the clients in turn:

    1: 0, 6, 9        2: 4, 7        3: 5, 8
"""
from collections import Counter

from by_hand import expect, scenario
from lab import check, end, equal, run

TEN = "[scenario] ties = by-number; [overlay] kind = two-tier; nodes = 10; core = 3; attach = nearest; "
MANY = "[overlay] kind = two-tier; nodes = 200; core = 8; uplinks = 2; [record] nodes = yes; deliveries = yes; "
SIMULATED = "SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY name"


def rows_of(text, *words):
    return run(scenario(text), "-j", 1, *words)


def core_of(rows):
    return {node for (node,) in rows("SELECT node FROM membership WHERE nodes = 'core'")}


def degrees(rows):
    """Returns the neighbors in the core of each node, and the clients of each core node."""
    core, in_core, clients = core_of(rows), Counter(), Counter()
    for a, b in rows("SELECT a, b FROM link"):
        for node, other in (a, b), (b, a):
            (in_core if other in core else clients)[node] += 1
    return in_core, clients


def shape():
    equal(sorted(rows_of(TEN)("SELECT a, b FROM link")),
          [(0, 1), (1, 2), (1, 3), (1, 6), (1, 9), (2, 3), (2, 4), (2, 7), (3, 5), (3, 8)], "the links")

    for keys, degree in ("", 7), ("core-degree = 3", 3):
        rows = rows_of(MANY + "[overlay] " + keys)
        in_core, clients = degrees(rows)
        equal(in_core, {node: degree if node in core_of(rows) else 2 for node in range(200)},
              f"a core node has {degree} neighbors in the core, and a client its uplinks")
        equal(set(clients), core_of(rows), "no two clients are linked")
    check(len(set(clients.values())) > 1, "clients draw their core nodes")
    equal(set(degrees(rows_of(MANY + "[overlay] attach = nearest"))[1].values()), {192 * 2 / 8},
          "ties are spread evenly")

    rows = rows_of(MANY + "[overlay] attach = nearest; [network] sites = 4")
    equal(rows("SELECT count(*) FROM link WHERE latency_ms > 0"), [(8 * 7 / 2 - 4,)],
          "clients take the two core nodes of their site")


def values():
    mean = (10 + 4 * 20 + 4 * 30) / 9
    expect("a flood crosses the link between 2 and 3 twice", TEN, latency_mean_ms=mean, payload_messages=10 * (9 + 2))
    expect("a tree sends one copy per receiver", TEN + "[protocol] kind = tree", latency_mean_ms=mean,
           payload_messages=10 * 9)
    expect("gossip to all neighbors also returns each copy to its sender", TEN + "[protocol] kind = gossip; fanout = 9",
           latency_mean_ms=mean, payload_messages=10 * (1 + 5 + 4 + 4))

    # The source has the uplinks 1 and 2; only the clients 4, 5, 7 and 8 have one to 3, and all have one to 1 or 2.
    two = TEN + "uplinks = 2; "
    expect("each uplink carries a copy", two, latency_mean_ms=(2 * 10 + 7 * 20) / 9,
           payload_messages=10 * (2 + 6 * 2 + 2 * 2 + 1))
    expect("the tree of a client uses both its uplinks", two + "[protocol] kind = tree",
           latency_mean_ms=(2 * 10 + 7 * 20) / 9, payload_messages=10 * 9)

    crash = "[failure f] kind = crash; at = 4.5 s; nodes = "
    expect("a core node takes its two clients with it", TEN + crash + "2", delivery_ratio=(45 + 30) / (45 + 40))
    expect("unless they have a second uplink", two + crash + "2", delivery_ratio=1)
    expect("without the core, nothing arrives", two + crash + "nodes(core)", delivery_ratio=45 / (45 + 30))
    expect("all nodes are the core", TEN + "core = 10", latency_max_ms=10, payload_messages=10 * 81)

    # The last heartbeat of node 2 arrives at 4.01 s.  The timeout of 3.5 s and one round trip follow.
    expect("an orphan moves to its other uplink", two + "[scenario] settle = 0 s; [protocol] kind = tree; "
           "repair = neighbor; clock = synchronous; over = datagram" + crash + "2", repair_ms=4010 + 3500 + 20 - 4500)


def clients_never_relay():
    """The first copies show their senders.  If only the core publishes, a client may send no copy at all."""
    trouble = ("[network] latency = uniform(5 ms, 50 ms); loss = 2 %; [overlay] nodes = 40; core = 4; "
               "[scenario] settle = 0 s; duration = 30 s; [workload w] source = 0..3; "
               "publications = 20; [failure f] kind = crash; nodes = nodes(core); count = 2; at = 3 s; "
               "recover-after = 8 s; [failure c] kind = churn; session = exponential(15 s); downtime = 2 s; "
               "[protocol] over = datagram; ")
    repairs = [f"kind = tree; repair = {way}; recover = yes"
               for way in ("none", "grandparent", "root", "backup", "neighbor")]
    modes = [f"kind = gossip; mode = {mode}" for mode in ("push", "pull", "push-pull", "anti-entropy")]
    for protocol in ["kind = flood", "kind = flood; forget-after = 1 s", "kind = flood; forward-probability = 90 %",
                     *modes, "kind = gossip; infect = forever; round-bytes = 2 kB", "kind = tree", *repairs,
                     "kind = tree; repair = grandparent; join = latency"]:
        rows = rows_of(MANY + trouble + protocol)
        core = core_of(rows)
        hops = rows("SELECT d.sender, p.source FROM delivery d JOIN publication p USING (run, workload, publication)")
        check(len(hops) > 40 and not core & {0, 1, 2, 3} and
              all(sender in core or sender == source for sender, source in hops), f"no client relays: {protocol}")

        rows = rows_of(MANY + trouble + protocol + "; [workload w] source = nodes(core)")
        equal(rows("SELECT name FROM metric WHERE name LIKE 'out_degree_max[nodes.%' AND value > 0"),
              [("out_degree_max[nodes.core]",)], "nor sends a duplicate")


def threads():
    text = MANY + "[network] latency = uniform(5 ms, 50 ms); loss = 5 %; [overlay] attach = nearest; [protocol] kind = "
    for protocol in "flood", "gossip; mode = push-pull", "tree; repair = neighbor":
        found = [rows_of(text + protocol, "--threads", count)(SIMULATED)
                 for count in (1, 2)]
        equal(found[0], found[1], f"two threads give the same results: {protocol}")


for part in shape, values, clients_never_relay, threads:
    part()
end()
