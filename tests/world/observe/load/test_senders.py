# SPDX-License-Identifier: GPL-3.0-or-later
"""The copies and the peak upload of a node, over every transport."""
from by_hand import expect, metrics
from lab import check, end, near

STAR = ("[overlay] kind = star; nodes = 4; [protocol] kind = tree; "
        "[workload w] size = 70 kB; publications = 20; ")

# ---- copies: the hub sends each publication to three leaves
expect("a publication in 70 packets is one copy", STAR + "packets = 70", out_degree_max=3, out_degree_mean=3)
expect("a code adds its redundancy", STAR + "packets = 12; needed = 10", out_degree_max=3 * 1.2)
expect("also after a warm-up, and in a set",
       STAR + "packets = 49; [scenario] warmup = 5 s; [nodes hub] members = 0..0",
       **{"out_degree_max": 3, "out_degree_max[nodes.hub]": 3})
expect("a batch has a copy of each publication",
       STAR + "size = 100 B; interval = 10 ms; [protocol] kind = managed-flood; batch = 1 s", out_degree_max=3)

found = metrics(STAR + "[network] loss = 9 %; [protocol] over = connection")
near(found["out_degree_max"], 3 / 0.91, "each segment is sent 1 / (1 - loss) times", relative=0.02)
near(found["out_degree_max"], 3 * found["copies_per_delivery"], "as in the copies per delivery", relative=1e-4)

# ---- the peak: 100 publications of 1 kB per second, for 10 s
PAIR = ("[scenario] answer = upload_peak_mbit_s; [network] upload = 10 Mbit/s; [overlay] nodes = 2; "
        "[workload w] size = 1 kB; interval = 10 ms; publications = 1001; ")

expect("datagrams have no headers", PAIR + "[protocol] over = datagram", upload_peak_mbit_s=0.8)
expect("a connection has 80 B per segment", PAIR + "[protocol] over = connection", upload_peak_mbit_s=0.864)
expect("what waits for a slow uplink has been handed to it",
       PAIR + "[protocol] over = connection; [network] upload = 400 kbit/s", upload_peak_mbit_s=0.864)
expect("a connection that breaks with a long queue causes no peak",
       PAIR + "[protocol] over = connection; [network] upload = 400 kbit/s; [failure f] kind = crash; nodes = 1; "
       "at = 8 s; [network] crashed-nodes = reset", upload_peak_mbit_s=0.864)
expect("a message that is withheld is not sent", PAIR + "[protocol] over = connection; [failure f] kind = mute; "
       "keeps = all; nodes = 0; spare = none; at = 0 s", upload_peak_mbit_s=0)

# The 2.6 Mbit that wait during the outage then leave at once.  Only the few segments that were lost count again.
found = metrics(PAIR + "[protocol] over = connection; [failure f] kind = loss; loss = 100 %; at = 2 s; until = 5 s")
check(0.864 <= found["upload_peak_mbit_s"] < 1.3, "a queue that drains causes no peak", found["upload_peak_mbit_s"])

RELAYED = PAIR + "[overlay] kind = star; nodes = 5; [workload w] source = 1; [protocol] over = connection; "
expect("a relay counts what it has received over a connection", RELAYED, upload_peak_mbit_s=3 * 0.864)
expect("also if it has a processing time", RELAYED + "[network] processing = 100 us", 0.011,
       upload_peak_mbit_s=3 * 0.864)
expect("and as a broker", RELAYED + "[overlay] kind = complete; [protocol] kind = broker; brokers = 0..0; over = auto",
       0.001, upload_peak_mbit_s=3 * 0.8)

for over in "datagram", "connection", "stream", "zeromq", "queue", "rpc":
    for what, mbit, loss in ("without loss", 10, 0), ("with loss", 10, 5), ("under overload", 0.5, 1):
        found = metrics(PAIR + f"[network] upload = {mbit} Mbit/s; loss = {loss} %; [protocol] over = {over}")
        mean = max(mbit * found["upload_use_max"], 0.8)
        check(found["upload_peak_mbit_s"] >= mean - 1e-9, f"the peak is not below the mean: {over} {what}",
              (found["upload_peak_mbit_s"], mean))
        if (over, loss) in (("connection", 5), ("stream", 5)):
            check(0.8 / 0.95 < found["upload_peak_mbit_s"] < 1.3, f"it has each retransmission once: {over}", found)
end()
