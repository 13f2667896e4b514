# SPDX-License-Identifier: GPL-3.0-or-later
"""When a standby takes a stream over.  test_standby.py has more cases, and the effects on the results."""
from by_hand import scenario
from lab import end, equal, run

STREAM = "[overlay] kind = complete; nodes = 4; [workload w] publications = 20; standby = 2, 1; takeover-after = 3 s; "


def crash(name, node, at, downtime="off"):
    return f"[failure {name}] kind = crash; nodes = {node}; at = {at} s; recover-after = {downtime}; "


def takeovers(failures):
    """Returns the time, the new source and the old one."""
    return run(scenario(STREAM + failures), "-j", 1)("SELECT time_s, node, other FROM event WHERE kind = 'takeover'")


equal(takeovers(crash("brief", 0, 1.5, "3 s") + crash("final", 0, 6.5) + crash("standby", 2, 12.5)),
      [(6.5 + 3, 2, 0), (12.5 + 3, 1, 2)], "only an outage that exceeds the delay passes the role on")
equal(takeovers(crash("source", 0, 1.5) + crash("first", 2, 1, "9 s") + crash("second", 1, 1, "7.5 s")),
      [(1 + 7.5, 1, 0)], "with no standby up, the first to return takes over")
end()
