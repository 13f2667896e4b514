# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients spread their load over replicated servers.  A round trip takes 20 ms."""
from lab import check, end, equal, write
from rows import run, scenario, values

BASE = """scenario: replications = 10; duration = 40 s
network: latency = 10 ms
overlay: nodes = 12
process client: count = 6; node = 0..5
process replica: count = 6; node = 6..11"""
EXECUTIONS = " ".join(f"rpc_executions[{name}]" for name in "abcd")
SERVERS = "\n".join(f"rpc {name}: server = replica[{i}]; transport = stream; service-time = 25 ms"
                    for i, name in enumerate("abcd"))


def measure(metrics, *lines):
    return values(run(write("s.ini", scenario(BASE, *lines)), "--format", "none")[1], *metrics.split())


def each_client(kind, keys):
    return "\n".join(f"{kind} c{i}: processes = client[{i}]; {keys}" for i in range(6))


def more_servers_help():
    """A server completes three simultaneous calls in time."""
    store = "rpc store: server = replica; service-time = 100 ms\nsweep: process.replica.count = 1, 2, 3, 6"
    calls = "rpc = store; calls = 30; loop = open; deadline = 350 ms"
    equal(measure("completed_ratio", store, f"rpc-client c: processes = client; {calls}"), [0.5, 1, 1, 1],
          "six clients need two servers")
    equal(measure("completed_ratio", store, each_client("rpc-client", calls)), [0.5, 1, 1, 1],
          "also with one section per client")

    equal(measure("work_refused", "socket-server s: processes = replica[0..2]",
                  each_client("socket-client", "server = s; start = 1 s"),
                  "failure f: kind = process-crash; target = replica[0]; at = 0.5 s"), [6 / 3],
          "socket clients in separate sections share the servers too")


def first_servers():
    two = "rpc-client y: processes = client[0]; rpc = a, b, c, d\nrpc-client x: processes = client[1]; rpc = a,b,c,d"
    equal(measure(EXECUTIONS, SERVERS, two, "rpc-client y: calls = 2"), [(1, 1, 1, 0)],
          "sections count by name, not by their place in the file")
    equal(measure(EXECUTIONS, SERVERS, two, "rpc-client y: rpc = d, c, b, a"), [(1, 0, 0, 1)],
          "a list in another order begins at its own first server")
    equal(measure(EXECUTIONS, SERVERS, two, "rpc-client x: spread = all"), [(2, 1, 1, 1)],
          "a client that calls all servers takes no turn")


def dead_server():
    """Within 12 s, waits of at least 0.8 s * 1.6^n allow five tries to connect.  Each takes at most two calls."""
    calls = ("rpc-client x: processes = client[0]; rpc = a, b, c, d; calls = 1200; arrivals = 10 ms; loop = open; "
             "deadline = 1 s; max-attempts = 3; failover = yes\nfailure f: kind = process-crash; target = replica[0]")
    (ratio, _, *shares), = measure("completed_ratio " + EXECUTIONS, SERVERS, calls)
    check(ratio == 1 and max(shares) - min(shares) <= 10, "the others share the load of a dead server", (ratio, shares))

    failed, = measure("rpc_unavailable", SERVERS, calls, "rpc-client x: max-attempts = 1")
    equal(failed, 0, "without retries, the calls that try to connect move on")
    equal(measure("rpc_unavailable", SERVERS, calls, "rpc-client x: failover = no"), [1200 / 4],
          "without failover, it keeps its turn")
    equal(measure("rpc_unavailable", SERVERS, calls, "failure f: target = replica"), [1200], "all servers can be dead")

    executed, = measure("rpc_executions[a]", SERVERS, calls, "failure f: until = 0.5 s")
    check((1200 - 130) / 4 <= executed <= (1200 - 80) / 4, "one that restarts is used after 0.8 to 1.2 s", executed)


more_servers_help()
first_servers()
dead_server()
end()
