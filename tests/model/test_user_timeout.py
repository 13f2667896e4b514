# SPDX-License-Identifier: GPL-3.0-or-later
"""user-timeout limits connecting and a closed window, as TCP_USER_TIMEOUT does on Linux.

Linux 7.3 took 2.0 s for connecting and 2.5 s for a closed window, each with a timeout of 2 s."""
from lab import end, equal, near, write
from rows import run, scenario, values

# The client sends at 0 and 1 s.
PAIR = """scenario: duration = 60 s
network: latency = 1 ms
overlay: nodes = 2
process client: node = 0
process server: node = 1
socket-server s: process = server
socket-client c: processes = client; server = s; wait-for-end = yes; user-timeout = 2 s; think-time = 1 s
failure f: kind = crash; nodes = 1; at = 0.5 s"""
STALLED = "failure f: kind = pause\nsocket-client c: send = 100 B, 5 MB"


def failed_at(*lines):
    return values(run(write("s.ini", scenario(PAIR, *lines)), "--format", "none")[1], "socket_failed_at_s[c]")[0]


late = "socket-client c: start = 1 s"
equal(failed_at(late), 1 + 2, "connecting fails after the timeout")
equal(failed_at(late, "socket-client c: syn-retries = 2; user-timeout = 30 s"), 1 + (1 + 2 + 4),
      "or after its last retransmission, if that comes first")

near(failed_at(STALLED), 1 + 2.5, "a closed window fails the connection, although the peer answers", absolute=0.5)
near(failed_at(STALLED, "network: upload = 100 Mbit/s"), 1 + 2.5, "also with limited bandwidth", absolute=0.5)
equal(failed_at(STALLED, "failure f: until = 2.5 s"), None, "but not if it opens in time")
equal(failed_at("socket-client c: send = 100 B, 5 MB", "failure f: at = 59 s", "network: upload = 1 Mbit/s"), None,
      "a slow link is no closed window")
end()
