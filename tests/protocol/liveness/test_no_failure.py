# SPDX-License-Identifier: GPL-3.0-or-later
"""Without failures, a protocol that promises full delivery gives it on each dynamic overlay that suits it."""
from generator import ini
from lab import SLOW, end, equal, run, write

STRUCTURED = ["chord", "kademlia", "pastry"]
DYNAMIC = STRUCTURED + ["cyclon", "hyparview", "narada", "nice", "scamp"]
GOSSIPSUB = {"kind": "gossipsub", "d-lazy": 100}
DESIGNS = [
    ({"kind": "flood"}, DYNAMIC),
    ({"kind": "managed-flood", "push": 1}, DYNAMIC),
    ({"kind": "mesh-pull"}, DYNAMIC),
    ({"kind": "plumtree"}, DYNAMIC),
    ({"kind": "gossip", "mode": "pull"}, DYNAMIC),
    (GOSSIPSUB, ["hyparview", "narada"]),
    ({"kind": "lookup"}, STRUCTURED),
    ({"kind": "scribe"}, STRUCTURED),
    ({"kind": "splitstream", "stripes": 16, "out-degree": 32}, ["pastry"]),
    ({"kind": "bucket-broadcast"}, ["kademlia", "pastry"]),
    ({"kind": "nice"}, ["nice"]),
]

# These pairs promise it only on an overlay that has stopped changing.
NEVER = "100000 h"
STEADY_DESIGNS = [
    # A node that changes its cluster has no mesh until the next heartbeat, and new mesh neighbors send it no gossip.
    (GOSSIPSUB, {"kind": "nice", "refine": NEVER}),
    # A publication can pass the new next hop before the update of a route, and the old one after it.
    ({"kind": "reverse-path"}, {"kind": "narada", "improve": NEVER}),
]
LATENCIES = ["50 ms", "uniform(10 ms, 100 ms)"]


def check_complete(protocol, overlay, start):
    sizes = [2, 3, 50, 1000] if SLOW else [2, 3, 50]
    sections = {
        "scenario": {"replications": 1, "drain": "30 s"},
        "network": {"latency": LATENCIES[0]},
        "overlay": {**overlay, "nodes": sizes[0]},
        "protocol": protocol,
        "workload news": {"kind": "publish", "publications": 5, "start": start},
        "sweep": {"overlay.nodes": ", ".join(map(str, sizes)), "network.latency": ", ".join(LATENCIES)},
    }
    rows = run(write("case.ini", ini(sections)), "-j", 1)
    ratios = [ratio for (ratio,) in rows("SELECT value FROM metric WHERE name = 'delivery_ratio' ORDER BY run")]
    equal(ratios, [1] * len(sizes) * len(LATENCIES), f"{protocol['kind']} on {overlay['kind']}")


def main():
    for protocol, overlays in DESIGNS:
        for overlay in overlays:
            check_complete(protocol, {"kind": overlay}, "0 s")

    for protocol, overlay in STEADY_DESIGNS:
        check_complete(protocol, overlay, "300 s")
    end()


if __name__ == "__main__":
    main()
