# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies that are pending after their deadline can raise the latencies, but not the ratio in time."""
import re

from by_hand import scenario
from lab import banyan, check, end

# Node n gets a publication after n * 100 ms.  The run ends 1 s after the last one, which 10 of 20 nodes then lack.
CHAIN = "[network] latency = 100 ms; [overlay] nodes = 21; [workload w] publications = 3; [protocol] kind = tree; "
GOAL = "[expect fast] metric = delivery_ratio; op = ge; value = 90 %; "
RIVALS = "[variant near]; [variant far] network.latency = 150 ms; [scenario] replications = 2; "


def screen(command, keys, *words):
    return banyan(command, scenario(CHAIN + keys), "-o", "out", "--fresh" if command == "run" else "-j1", *words).stdout


for ending in "drain = 1 s", "duration = 3 s":
    shown = screen("run", f"{GOAL}[scenario] {ending}; deadline = 250 ms")
    check(re.search(r"^ *10\.0 +missed$", shown, re.M), f"{ending}: two of 20 nodes are in time, for good", shown)

    shown = screen("run", f"[scenario] {ending}; deadline = 250 ms", "--metric", "arrival_ratio")
    check(">83.3" in shown, f"{ending}: the ratio with the late copies can rise", shown)

    shown = screen("run", f"{GOAL}[scenario] {ending}; deadline = 3 s")
    check(">83.3" in shown, f"{ending}: so can the ratio before a later deadline", shown)


def beyond_deadline(keys):
    """The lines of `compare` on latencies and costs, and its shares by time."""
    scenario(f"{CHAIN}{RIVALS}drain = 1 s; {keys}")
    shown = banyan("compare", "s.ini", "-o", f"out{len(keys)}").stdout
    return re.findall(r"^(?:Speed|Cost|Time)\b.*(?:\n {3}.*)*", shown, re.M)


plain, timed = beyond_deadline(""), beyond_deadline("deadline = 250 ms")
check(plain and plain == timed, "a deadline changes no verdict on times or costs", f"{plain}\n{timed}")
end()
