# SPDX-License-Identifier: GPL-3.0-or-later
"""Overload is judged where the load is."""
from by_hand import expect, scenario
from lab import check, end, text

STREAM = ("[network] upload = 1 Mbit/s; [overlay] nodes = 2; [protocol] over = datagram; "
          "[workload w] start = 30 s; size = 25 kB; interval = 100 ms; publications = 101")

# Within a much longer stream, the queue drains, and the load is no overload (test_lasting.py).
for what, keys, overloaded in (
        ("a late publication", "size = 10 B; start = 60 s; publications = 1", 1),
        ("an early publication", "size = 10 B; publications = 1", 1),
        ("a trickle that ends with it", "size = 10 B; duration = 41 s", 1),
        ("a long trickle", "size = 10 B; duration = 90 s", 0),
        ("a trickle with more bytes in all", "size = 2 kB; duration = 2000 s", 0),
        ("the same stream much later", "size = 25 kB; interval = 100 ms; start = 90 s; duration = 10 s", 1)):
    expect(f"{what} does not hide a load of 200 %", STREAM + "[workload other] kind = publish; " + keys,
           tolerance=0.01, upload_use_max=2, overloaded_nodes=overloaded)

expect("a stream of half the rate extends the period",
       STREAM + "[workload other] kind = publish; size = 12.5 kB; interval = 100 ms; start = 40.1 s; duration = 10 s",
       tolerance=0.01, upload_use_max=1.5)

expect("many small publications that are quickly processed do not hide a full uplink",
       STREAM + "[network] processing = 1 us; [workload other] kind = publish; size = 10 B; interval = 200 ms; "
       "duration = 41 s", tolerance=0.01, upload_use_max=2, overloaded_nodes=1)
expect("nor a full uplink of the source's site",
       STREAM + "[network] processing = 1 us; upload = unlimited; sites = 2; "
       "[nodes source] members = 0..0; network.site-upload = 1 Mbit/s; "
       "[workload other] kind = publish; size = 10 B; interval = 200 ms; duration = 41 s",
       tolerance=0.01, site_upload_use_max=2, overloaded_nodes=1)
for upload in "unlimited", "1 Gbit/s":
    expect(f"a few large publications do not hide 101 messages of 20 ms per second, with upload = {upload}",
           f"[network] processing = 20 ms; upload = {upload}; [overlay] nodes = 2; [workload w] size = 10 B; "
           "interval = 10 ms; publications = 1000; [workload other] kind = publish; size = 2 kB; publications = 100",
           tolerance=0.01, processor_use_max=2.02, overloaded_nodes=0)

summary = text("run", scenario(
    "[network] latency = 500 ms; upload = 1.5 Mbit/s; [nodes source] members = 0..0; network.upload = 100 Mbit/s; "
    "[overlay] kind = complete; nodes = 10; [protocol] kind = plumtree; "
    "[workload w] size = 12.5 kB; interval = 100 ms; publications = 22"), "-j", 1)
check("!" not in summary, "the first floods of Plumtree, which delay no delivery, are no overload", summary)
end()
