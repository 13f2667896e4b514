# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` shortens a wait that counts round trips by their number."""
from by_hand import scenario
from lab import check, end, text

LOSSY = ("[scenario] deadline = 100 ms; [network] latency = 200 ms; [overlay] kind = ring; nodes = 10; "
         "[workload w] publications = 5; [failure f] kind = loss; loss = 50 %; fraction = 30 %; "
         "[protocol] kind = mesh-pull; over = datagram; ")

for keys, tried in ("", "timeout-trips = 1"), ("timeout = 2 s", "timeout = 500 ms"):
    shown = " ".join(text("why", scenario(LOSSY + keys), "-j", 1).split())
    check(tried in shown and " us" not in shown, f"it tries {tried}", shown)
end()
