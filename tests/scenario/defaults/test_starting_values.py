# SPDX-License-Identifier: GPL-3.0-or-later
"""With their defaults, Narada, GossipSub and the streams behave as their authors intend."""
import math
import statistics

from lab import check, end, equal, near, says, write
from model.rows import run, scenario, values

WIDE = "network: latency = uniform(10 ms, 100 ms)\nworkload w: kind = publish"


def file(*lines):
    return write("s.ini", scenario(*lines))


def means(metrics, *lines, runs=3):
    rows = run(file(*lines), "--format", "none", replications=runs)[1]
    return [statistics.mean(values(rows, metric)) for metric in metrics.split()]


def narada():
    mesh = WIDE, "overlay: kind = narada; nodes = 30\nprotocol: kind = reverse-path"
    equal(means("atomic_ratio", *mesh, "workload w: duration = 60 s"), [1], "Narada misses nobody without a failure")

    # A timeout of 3.5 s, a ping of 1 s, and a few updates of 1 s each.
    crash = "failure c: kind = crash; fraction = 20 %; at = 0 s\nworkload w: start = 10 s; duration = 10 s"
    equal(means("delivery_ratio", *mesh, crash), [1], "and has repaired its routes 10 s after a crash")
    says(0, "", "a longer ping needs no other key", "check", file(*mesh, "overlay: ping = 10 s"))

    # Each copy occupies an uplink for 8 s.
    busy = "network: upload = 1 Mbit/s\nprotocol: over = datagram\n" \
           "workload w: size = 1 MB; publications = 2; interval = 3 s"
    ratios = [means("delivery_ratio", *mesh, busy, setting, runs=2)[0]
              for setting in ("", "overlay: neighbor-timeout = 1 h", "overlay: suspect-busy = yes")]
    near(ratios[0], ratios[1], "a busy neighbor does not count as failed", absolute=0.1)
    check(ratios[2] < ratios[0] - 0.2, "except with suspect-busy", ratios)


def gossipsub():
    mesh = WIDE, "overlay: kind = random-regular; degree = 16; nodes = 100\nprotocol: kind = gossipsub"
    specified, = means("mesh_degree", *mesh, "protocol: preset = spec")
    for scores in "no", "yes":
        near(means("mesh_degree", *mesh, f"protocol: scores = {scores}")[0], specified,
             f"the mesh is as large as with subscription messages; scores = {scores}", absolute=0.6)
    equal(means("delivery_ratio", *mesh, "scenario: settle = 0 s\nprotocol: d-lazy = 0; gossip-factor = 0", runs=1),
          [1], "without settling, the mesh exists at the first publication")

    stream = "workload w: publications = 100\noverlay: degree = 12; nodes = 40\nprotocol: scores = yes"
    equal(means("prunes", *mesh, stream, runs=1), [0], "scores prune no honest neighbor")
    says(0, "p3-threshold: has no effect", "a threshold without its weight", "check",
         file(*mesh, "protocol: scores = yes; p3-threshold = 1"))


def streams():
    size, round_trip, loss = 5e6, 0.1, 0.01
    link = f"""network: latency = {round_trip / 2} s; upload = 100 Mbit/s; loss = {loss}
overlay: kind = chain; nodes = 2
protocol: kind = flood
workload w: kind = publish; publications = 1; size = {size:.0f} B"""
    mathis_ms = 1000 * size * round_trip * math.sqrt(loss) / (1.22 * 1448)
    for over in "stream", "zeromq", "queue":
        near(means("latency_mean_ms", link, f"protocol: over = {over}", runs=5)[0], mathis_ms,
             f"over = {over} is about as slow under loss as the formula of Mathis says", relative=0.4)

    calls = link, "protocol: over = rpc"
    says(2, "s.ini:10: [protocol] over: 'rpc' is not supported with loss", "a large call under loss is refused",
         "check", file(*calls))
    for remedy in "network: loss = 0", "workload w: size = 14480 B", "workload w: packets = 1000":
        says(0, "", f"but not with {remedy}", "check", file(*calls, remedy))


narada()
gossipsub()
streams()
end()
