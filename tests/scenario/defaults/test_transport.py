#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default transport, and how soon a connection shows a crash."""
from lab import check, end, equal, near, run, text, write

STUDY = """[scenario]
replications = 1
[network]
latency = 50 ms
[overlay]
{overlay}
[protocol]
{protocol}
[workload w]
kind = publish
{workload}
{more}
"""
PAIR = "kind = complete\nnodes = 2"
ONE_WAY_MS, ROUND_TRIP_MS, SEGMENT = 50, 100, 1448


def study(workload, more="", protocol="kind = flood", overlay=PAIR):
    return write("study.ini", STUDY.format(overlay=overlay, protocol=protocol, workload=workload, more=more))


def values(path, metric, *words):
    rows = run(path, "-j", 1, *words)
    return [value for value, in rows("SELECT value FROM metric WHERE name = ? ORDER BY run", metric)]


def latencies(workload, *keys, **named):
    return [round(value) for value in values(study("publications = 1\n" + workload, *keys, **named), "latency_max_ms")]


def slow_start_ms(size):
    """The window starts at 10 segments, and doubles in each round trip."""
    sent = window = 10 * SEGMENT
    time = ONE_WAY_MS
    while sent < size:
        window *= 2
        sent += window
        time += ROUND_TRIP_MS
    return time


def screen(path, *words):
    return " ".join(text("run", path, "-o", "shown", "--fresh", "-j", 1, *words).split())


# ---- over = auto ----

for size in (14480, 14481, 1000000):
    equal(latencies(f"size = {size} B"), [slow_start_ms(size)], f"{size} B take as long as over TCP")

LARGE = "size = 1 MB"
SLOW_MS = slow_start_ms(1000000)
equal(latencies(LARGE, protocol="kind = flood\nover = auto"), [SLOW_MS], "auto can be written")
equal(latencies(LARGE, protocol="kind = flood\nover = datagram"), [ONE_WAY_MS], "a written transport wins")
equal(latencies(LARGE + "\npackets = 100"), [ONE_WAY_MS], "the size of a packet counts")
equal(latencies(LARGE + "\npackets = 6\nneeded = 4"), [ONE_WAY_MS], "redundant packets are datagrams")
equal(latencies(LARGE, protocol="kind = rotor"), latencies(LARGE, protocol="kind = rotor\nover = datagram"),
      "a protocol whose real system uses UDP keeps datagrams")

SIZES = "[sweep]\nworkload.w.size = 1 kB, 1 MB"
equal(values(study("publications = 1", SIZES), "connection_share"), [1, 1], "one large row gives connections to all")
CODED = "[variant whole]\n[variant coded]\nworkload.w.packets = 6\nworkload.w.needed = 4"
equal(latencies(LARGE, CODED), [SLOW_MS, ONE_WAY_MS], "a redundant row keeps datagrams, and changes no other row")
check("over connections" in screen("study.ini"), "and the set-up says so")
UDP = "[variant small]\n[variant large]\nprotocol.kind = rotor\nworkload.w.size = 1 MB"
equal(values(study("publications = 1", UDP), "connection_share"), [0, 0], "nor does a large row whose system uses UDP")
LOSSY = "[variant small]\nnetwork.loss = 1 %\n[variant large]\nprotocol.over = connection\nworkload.w.size = 1 MB"
equal(values(study("publications = 1", LOSSY), "connection_share"), [0, 1], "nor any large row in a study with loss")

# ---- bytes ----

HYPARVIEW_PAIR = "kind = hyparview\nnodes = 2\nshuffle-period = 1 h"
for over, wanted in (("datagram", 1), ("connection", 1.08)):
    path = study("size = 1 kB", protocol=f"kind = flood\nover = {over}", overlay=HYPARVIEW_PAIR)
    near(values(path, "bytes_per_byte")[0], wanted, f"on a dynamic overlay, 1 kB with over = {over} costs {wanted}")

# The dead node gets the first window of the first copy.  The second copy waits behind it.
DEAD = "[failure f]\nkind = crash\nnodes = 2\nat = 0 s"
for drain, publications in (("10 s", 1), ("60 s", 1), ("60 s", 2)):
    path = study(f"size = 1 MB\nstart = 1 s\npublications = {publications}", DEAD, overlay="kind = star\nnodes = 3")
    equal(values(path, "payload_bytes", "--set", f"scenario.drain={drain}"), [publications * 1000000 + 10 * SEGMENT],
          f"of {publications} MB for a dead node, one window counts within {drain}")

for protocol in ("kind = flood", "kind = flood\nover = auto"):
    shown = screen(study(LARGE, protocol=protocol))
    check("over connections" in shown and "resend" in shown, "the set-up names the transport", shown)

# GossipSub has its send queues only over connections.
QUEUES = "kind = gossipsub\nsend-queue = 1"
BURST = LARGE + "\ninterval = 1 ms"
implied, written = (values(study(BURST, protocol=QUEUES + over), "delivery_ratio")
                    for over in ("", "\nover = connection"))
check(implied == written and implied[0] < 1, "a protocol treats the default like the written key", (implied, written))

# ---- a crash ----

# Node 0 publishes at 10 s, and its copy finds node 1 down.
CRASH = "[failure f]\nkind = crash\nnodes = 1\nat = 9.95 s"
STREAM = "duration = 50 s"
CONNECTED = "kind = flood\nover = connection"
HYPARVIEW = "kind = hyparview\nnodes = 2\nshuffle-period = 1 h"


def detection_ms(path, *words):
    return values(path, "detection_ms", *words)[0]


near(detection_ms(study(STREAM, CRASH, overlay=HYPARVIEW)), 50 + 3500, "a dynamic overlay has the timeout of a tree",
     absolute=1)
check("3.5 s" in screen("study.ini"), "the set-up has this time")
near(detection_ms("study.ini", "--set", "network.crashed-nodes=reset"), 50 + ROUND_TRIP_MS,
     "a reset takes a round trip", absolute=1)
check("by a reset" in screen("study.ini", "--set", "network.crashed-nodes=reset"), "the set-up tells of resets")

CASES = "[case calm]\n[case crash]\nfailure.f.kind = crash\nfailure.f.nodes = 1"
check("3.5 s" in screen(study(STREAM, CASES, overlay=HYPARVIEW)), "a case without failures does not hide the time")
check("by a reset" in screen("study.ini", "--set", "network.crashed-nodes=reset"), "nor the resets")

check("30 s" in screen(study(STREAM, CRASH, CONNECTED)), "a static overlay has the long timeout")
check("notice a failure" not in screen(study(STREAM, CRASH)), "the set-up has no timeout without connections")
check("notice a failure" not in screen(study(STREAM, overlay=HYPARVIEW)), "nor without failures")
end()
