# SPDX-License-Identifier: GPL-3.0-or-later
"""A connection obeys its queue limit behind a token bucket, and its warm window follows the loss of its own link."""
from by_hand import expect, metrics
from lab import check, end

PAIR = "[overlay] nodes = 2; [protocol] over = connection; "
BURST = PAIR + "over-queue = 2; [workload w] interval = 0 s; publications = 100; "
BUCKET = "[network] rate = 80 kbit/s; burst = 1 kB; "

expect("of a burst, one message leaves and two wait for the uplink", BURST + "[network] upload = 80 kbit/s",
       deliveries=3)
expect("and likewise for tokens", BURST + BUCKET, deliveries=3)
expect("each neighbor has its own limit; the tokens of one message go to the first",
       BURST + BUCKET + "[overlay] kind = star; nodes = 4", deliveries=1 + 3 * 2)
expect("the queue has room again when the bucket has served it", BURST + BUCKET + "[workload w] interval = 1 s",
       delivery_ratio=1)
expect("without the limit, all messages wait", BURST + BUCKET + "[protocol] over-queue = unlimited", delivery_ratio=1)

WARM = PAIR + "over-start = warm; [workload w] publications = 1; size = 1 MB; [network] latency = 50 ms; "
expect("a link without loss starts with a full window", WARM + "loss = 5 %; [link 0-1] loss = 0", latency_mean_ms=50)

# With 5 % loss, a warm window has 5.5 segments, so 691 segments need many round trips.
lossy = metrics(WARM + "[link 0-1] loss = 5 %")["latency_mean_ms"]
check(lossy > 5000, "a link with its own loss starts with a small one", lossy)
end()
