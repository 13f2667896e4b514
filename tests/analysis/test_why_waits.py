#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` answers before it tries remedies, and its wait for copies in flight follows the size of the run."""
from lab import HERE, NETWORK, ask, check, end, text, write

FANOUT = write("s.ini", f"[scenario]\nreplications = 1\n{NETWORK}[overlay]\nkind = complete\nnodes = 100\n"
               "[protocol]\nkind = gossip\nfanout = 2\n[workload w]\nkind = publish\n")
said = text("why", FANOUT)
check(0 < said.find("For example") < said.find("What helps"), "the remedies come last", said)

# Hardly any message arrives, so only the dropped ones can end the wait before its limit of an hour.
answer = ask("why", f"{HERE}/../bench/commands/bouncing-copies.ini")
waits = [item["after_end_ms"] for item in answer.get("not_tried", [])]
check(waits and max(waits) < 45 * 60_000, "copies that are dropped again and again use up the wait", waits)
end()
