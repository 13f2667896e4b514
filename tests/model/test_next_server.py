# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a call goes if its server does not answer.  The expected values are computed by hand."""
from lab import banyan, end, equal, write
from rows import run, scenario, values

# The round trips to the three servers take 20, 40 and 80 ms.  The only call begins at 1 s.
THREE = """scenario: duration = 20 s
network: latency = 40 ms
link 0-1: latency = 10 ms
link 0-2: latency = 20 ms
overlay: nodes = 4
process client: node = 0
process replica: count = 3; node = 1..3
rpc r: server = replica; semantics = maybe; threads = 0
rpc-client c: processes = client; rpc = r; calls = 1"""
STREAM = "rpc r: transport = stream"


def measure(metrics, *lines):
    return values(run(write("s.ini", scenario(THREE, *lines)), "--format", "none")[1], *metrics.split())[0]


def down(kind, server, times="at = 0.5 s"):
    return f"failure f{server}: kind = {kind}; target = replica[{server}]; {times}"


def hedge_needs_no_failover():
    equal(measure("rpc_ok rpc_latency_mean_ms", "rpc-client c: hedge-after = 100 ms", down("host-crash", 0)),
          (1, 100 + 40), "a hedge goes to the next server")


def hedge_at_the_deadline():
    for delay, is_noted in ("999 ms", False), ("1 s", True):
        done = banyan("check", write("s.ini", scenario(THREE, f"rpc-client c: deadline = 1 s; hedge-after = {delay}")))
        equal((done.returncode, "hedge-after:" in done.stdout + done.stderr), (0, is_noted),
              f"a hedge after {delay} gets a note only if the deadline prevents it")


def pool_that_refuses():
    """The last refusal comes after 80 ms."""
    refusals = [down("process-crash", server) for server in range(3)]
    for deadline, wanted in ("79 ms", (0, 1)), ("81 ms", (1, 0)):
        equal(measure("rpc_unavailable rpc_deadline_exceeded", STREAM, *refusals,
                      f"rpc-client c: loop = open; spread = least-request; deadline = {deadline}"), wanted,
              f"a call waits until all servers have refused, or for its deadline of {deadline}")


def reissue_after_failover():
    """The first server refuses, so the second one executes the call."""
    for restarted, executions in (1, 2), (2, 1):
        equal(measure("rpc_executions", STREAM, "rpc-client c: failover = yes; reissue = always",
                      down("process-crash", 0), down("process-crash", restarted, "at = 3 s; until = 4 s")), executions,
              f"a call is repeated only if its own server restarts; here server {restarted} does")


hedge_needs_no_failover()
hedge_at_the_deadline()
pool_that_refuses()
reissue_after_failover()
end()
