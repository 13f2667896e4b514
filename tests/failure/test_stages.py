# SPDX-License-Identifier: GPL-3.0-or-later
"""Each failure acts at its own stage of a message: at the sender, in a queue, in the network or at the receiver."""
from by_hand import expect, metrics
from lab import end

ONE = "[workload w] publications = 1"
PAIR = "[overlay] nodes = 2"
CONNECTION = "[protocol] over = connection"
DELAYER = "[failure d] kind = delayer; nodes = 1; delay = 1 s"
MUTE = "[failure m] kind = mute; nodes = 1"

# ---- nodes that withhold or delay ----

expect("a free-rider uploads a tenth of 20 copies of 160 kbit/s",
       "[network] upload = 1 Mbit/s; [overlay] kind = star; nodes = 22; [workload w] source = 1; interval = 50 ms; "
       "publications = 400; [failure f] kind = free-rider; nodes = 0; forwards = 10 %",
       tolerance=0.1, upload_use_max=0.32, overloaded_nodes=0)
expect("a mute node sends its own part of a batch: 10 deliveries from node 0, and 20 of its own",
       MUTE + "[protocol] kind = managed-flood; batch = 100 ms; [workload own] kind = publish; source = 1; "
       "start = 50 ms", deliveries=30)
expect("withheld heartbeats are not sent",
       "[overlay] detector = heartbeat; [failure m] kind = mute; nodes = all; keeps = all",
       messages=0, detector_messages=0, detector_bytes_per_node_s=0)
expect("a mute node forwards nothing over a carrier", MUTE + "[protocol] over = zeromq", deliveries=10)
expect("a crash drops what a delayer holds", ONE + DELAYER + "[failure c] kind = crash; nodes = 1; at = 500 ms",
       deliveries=1, dropped_node_down=1)
expect("a paused delayer forwards when it wakes",
       ONE + DELAYER + "[failure p] kind = pause; nodes = 1; at = 500 ms; until = 3 s", latency_max_ms=3010)
expect("a delayed copy meets a cut that begins meanwhile",
       ONE + DELAYER + "[failure c] kind = link-cut; links = 1-2; at = 500 ms", deliveries=1, dropped_link_cut=1)

# ---- latency ----

SLOW_LEAF = "[failure s] kind = slow; nodes = 2; factor = 10"
for delay in DELAYER, "[failure e] kind = spike; nodes = 2; extra = 1 s":
    for sections in delay + SLOW_LEAF, SLOW_LEAF + delay:
        expect("a factor does not multiply a delay", ONE + sections, latency_max_ms=10 + 1000 + 100)
expect("a spike multiplies once between two of its nodes", "[failure f] kind = spike; nodes = 0..1; factor = 10",
       latency_max_ms=200)

FILE = ONE + PAIR + CONNECTION + "[workload w] size = 1 MB"
expect("a slow node also acknowledges slowly", FILE + "[failure s] kind = slow; nodes = 1; factor = 10",
       latency_max_ms=metrics(FILE + "[network] latency = 100 ms")["latency_max_ms"])

RANDOM_LINK = ONE + "[network] seed = 1; [link 0-1] bandwidth = uniform(1 Mbit/s, 2 Mbit/s)"
expect("the seed of the network fixes the bandwidth of a [link]", RANDOM_LINK + "[scenario] seed = 2",
       latency_max_ms=metrics(RANDOM_LINK + "[scenario] seed = 3")["latency_max_ms"])

expect("a backlog of 500 years delivers nothing",
       "[workload w] size = 100 MB; publications = 20; [link 0-1] bandwidth = 1 bit/s", deliveries=0)

# ---- cuts ----

for cut in "link-cut; links = 0-1", "partition; nodes = 1":
    BACKLOG = PAIR + f"[workload w] interval = 0 s; [link 0-1] bandwidth = 8 kbit/s; [failure f] kind = {cut}; "
    expect("a cut [link] sends no backlog: one copy leaves per second", BACKLOG + "at = 2.5 s", deliveries=2)
    expect("and goes on after the repair", BACKLOG + "at = 2.5 s; until = 5.5 s", deliveries=7)

expect("behind a total loss, a crash at 5.1 s is noticed 10 s after the heartbeat of 4 s",
       ONE + PAIR + CONNECTION + "[scenario] duration = 60 s; [network] connection-timeout = 20 s; [protocol] "
       "kind = tree; repair = grandparent; heartbeat = 1 s; timeout = 10 s; clock = synchronous; [failure a] "
       "kind = crash; nodes = 1; at = 5.1 s; [failure b] kind = loss; loss = 100 %; nodes = 1; at = 4.5 s",
       detection_ms=14010 - 5100)

# ---- crashes and pauses ----

DOWNLOAD = ONE + "[scenario] drain = 30 s; [network] download = 800 bit/s; [workload w] start = 1 s; "
DOWNLOAD += "[failure f] nodes = 1; "
for over in "", CONNECTION:
    expect("a node that is down begins no download of 10 s",
           DOWNLOAD + "kind = crash; at = 1005 ms; recover-after = 9 s" + over, deliveries=0, dropped_node_down=1)
    expect("a crash ends a download", DOWNLOAD + "kind = crash; at = 5 s; recover-after = 1 s" + over,
           deliveries=0, dropped_node_down=1)
expect("a paused node downloads", DOWNLOAD + "kind = pause; until = 11 s" + PAIR, latency_max_ms=10010)

expect("a pause interrupts 1 s of processing after 50 ms",
       PAIR + "[network] send-processing = 100 ms; [workload w] interval = 0 s; [failure p] kind = pause; nodes = 0; "
       "at = 50 ms; until = 5 s", latency_max_ms=5000 + 950 + 10)
expect("a paused spammer sends nothing",
       "[failure f] kind = spammer; nodes = 1; rate = 100 /s; [failure g] kind = pause; nodes = 1", control_messages=0)
expect("a source that keeps its state sends what waited in its pause",
       "[failure f] kind = pause; nodes = 0; at = 1.5 s; until = 8 s; [failure g] kind = crash; nodes = 0; at = 4.5 s; "
       "recover-after = 100 ms; keep-state = yes", deliveries=20, latency_max_ms=4620 - 2000)

DEPARTURE = ("[overlay] kind = hyparview; [failure f] kind = churn; nodes = 1; begin = up; session = 2.5 s; "
             "downtime = 1 h; graceful = 1")
for limit in "upload = 1 Gbit/s", "upload = 1 Gbit/s; sharing = equal", "send-processing = 1 us":
    expect(f"neighbors learn of a graceful departure with {limit}", DEPARTURE + f"[network] {limit}",
           payload_messages=3 * 4 + 7)

for wait in DELAYER, "[network] send-processing = 700 ms":
    expect("a copy from the warm-up that finds its connection closed is not subtracted from later ones",
           CONNECTION + wait + "[scenario] warmup = 900 ms; [workload w] publications = 2; interval = 5 s; "
           "[failure c] kind = crash; nodes = 2; at = 950 ms; [network] crashed-nodes = reset",
           messages=1, load_max=1)

# ---- crashes and connections ----

for node in 0, 1:
    for cut in "link-cut; links = 0-1", "partition; nodes = 1", "loss; loss = 100 %":
        BOTH = ONE + PAIR + CONNECTION + (f"[workload w] source = {1 - node}; start = 5.5 s; [failure c] kind = crash; "
                                          f"nodes = {node}; at = 2 s; recover-after = 3 s; [failure f] kind = {cut}; ")
        expect("a node that restarts as a cut ends reconnects at once", BOTH + "at = 3 s; until = 5 s", deliveries=1)
        expect("a cut hides a crash that begins with it", BOTH + "at = 2 s; until = 4 s", detections=0)

UPLOAD = ONE + PAIR + CONNECTION + "[network] upload = 8 kbit/s; [failure c] kind = crash; nodes = 0; "
expect("a crash ends an upload of 1,080 ms", UPLOAD + "at = 1079 ms", deliveries=0, dropped_node_down=1)
expect("but does not stop what has left", UPLOAD + "at = 1081 ms", deliveries=1)
expect("a node restarts with an idle uplink",
       UPLOAD + "at = 1 ms; recover-after = 100 ms; [workload v] kind = publish; start = 500 ms; publications = 1",
       deliveries=1, latency_max_ms=1080 + 10)

for limit in "", "[network] download = 1 Gbit/s":
    expect("a restarted node gets nothing from its former connection",
           ONE + PAIR + CONNECTION + "[failure c] kind = crash; nodes = 1; at = 2 ms; recover-after = 1 ms" + limit,
           deliveries=0, dropped_node_down=1)
end()
