# SPDX-License-Identifier: GPL-3.0-or-later
"""A mechanism that Banyan lacks is named where a user would look for it: in `explain`, and in the error for its key."""
from by_hand import scenario
from lab import banyan, check, end, write

CALLS = "[process a] node = 0; [rpc r] server = a; [rpc-client c] processes = a; rpc = r; "


def output(*words):
    done = banyan(*words)
    return " ".join((done.stdout + done.stderr).split())


for mechanism, names, keys in (
        ("attempts that lose a hedged call", ("rpc-client",), None),
        ("nested calls", ("rpc",), CALLS + "[rpc r] calls = storage"),
        ("error replies", ("rpc",), CALLS + "[rpc r] error-rate = 10 %"),
        ("silent host that it is still connecting to", ("rpc-client",), None),
        ("paused before the connection", ("rpc-client",), None),
        ("phi accrual detector", ("phi", "accrual"), "[overlay] phi-threshold = 8"),
        ("compact digests", ("gossip",), None),
        ("choice among the live members", ("gossip",), None),
        ("extension of a visibility timeout", ("queue",), None),
        ("wait before a request", ("tree", "nack-delay"), "[protocol] kind = tree; recover = yes; nack-delay = 33 ms"),
        ("count of link transmissions", ("messages", "unicast", "stress_mean", "link transmissions"), None),
        ("Nagle's algorithm", ("socket-client", "socket-server", "nagle", "TCP_NODELAY"), None)):
    for name in names:
        shown = output("explain", name)
        check(mechanism in shown, f"explain {name}: {mechanism}", shown)
    if keys:
        shown = output("check", scenario(keys))
        check(mechanism in shown and "not simulated" in shown, f"the error names {mechanism}", shown)

shown = output("explain", "load balancing")
check("spread = least-request" in shown, "a choice of servers by load is simulated", shown)

shown = output("check", write("phi.ini", "[scenario]\nduration = 40 s\n[network]\nlatency = 1 ms\n[overlay]\n"
                              "kind = ring\nnodes = 6\ndetector = phi\n"))
check("detector" in shown and "[protocol]" not in shown, "an unknown detector does not demand a protocol", shown)
end()
