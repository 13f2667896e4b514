# SPDX-License-Identifier: GPL-3.0-or-later
"""Attempts, their timeouts and their servers.  A round trip takes 20 ms, and call number n begins at n seconds."""
import itertools

from lab import check, end, equal, says, write
from rows import notes_on, run, scenario, values

BASE = """scenario: replications = 10; duration = 60 s
network: latency = 10 ms
overlay: nodes = 4
process client: node = 0
process replica: count = 3; node = 1..3
rpc r: server = replica
rpc-client c: processes = client; rpc = r; calls = 1"""
STREAM = "rpc r: transport = stream"
BOTH = "sweep: rpc.r.transport = datagram, stream"
ONE_SERVER = "rpc r: server = replica[0]"
SILENT = "failure f: kind = crash; nodes = 1; at = 0.5 s"
REFUSING = "failure f: kind = process-crash; target = replica[0]; at = 0.5 s"
RETRIES = "rpc-client c: max-attempts = 3; initial-backoff = 0 s"
FAILOVER = RETRIES + "; failover = yes"
TIMEOUT = "rpc-client c: attempt-timeout = 300 ms"
SLOW_SERVER = "rpc r: service-time = 400 ms"
SECTIONS = ONE_SERVER + "\nrpc other: server = replica[1]\nrpc-client c: rpc = r, other"


def file(*lines):
    return write("s.ini", scenario(BASE, *lines))


def measure(metrics, *lines):
    return values(run(file(*lines), "--format", "none")[1], *metrics.split())


def failover():
    calls = "rpc-client c: calls = 30\nsweep: rpc-client.c.loop = open, closed"
    equal(measure("rpc_ok rpc_retries", BOTH, REFUSING, RETRIES, calls), [(20, 20)] * 4, "retries stay at their server")
    equal(measure("rpc_ok", BOTH, REFUSING, FAILOVER, calls), [30] * 4, "failover completes all calls")
    equal(measure("rpc_retries", REFUSING, FAILOVER, calls), [10] * 2, "with datagrams, a dead server keeps its turn")
    equal(measure("rpc_unavailable rpc_retries", BOTH, REFUSING, FAILOVER, "failure f: target = replica"), [(1, 2)] * 2,
          "unless all servers are down")
    equal(measure("rpc_ok", REFUSING, FAILOVER, "failure f: target = replica[2]", "rpc-client c: calls = 3"), [3],
          "the first server follows the last")
    equal(measure("rpc_latency_mean_ms", STREAM, REFUSING, FAILOVER, "rpc-client c: wait-for-ready = yes"), [2 * 20],
          "a call that waits for any server connects to all at once")
    equal(measure("rpc_latency_mean_ms", STREAM, REFUSING, FAILOVER, SLOW_SERVER, "rpc r: idempotent = yes",
                  "failure f: at = 1.1 s"), [100 + 10 + 2 * 20 + 400], "nor for one that has crashed during the call")
    equal(measure("rpc_interrupted", BOTH, SILENT, FAILOVER, TIMEOUT,
                  "failure g: kind = crash; nodes = 0; at = 1.31 s"),
          [1, 1], "a caller can crash after a failover")


def returning_server() -> None:
    """All servers are down, and one returns at 3.1 s."""
    waiting = STREAM, "rpc-client c: failover = yes; wait-for-ready = yes; arrivals = 100 ms; deadline = 15 s"
    for back in range(3):
        down = [f"failure f{i}: kind = process-crash; target = replica[{i}]; at = 10 ms" for i in range(3)]
        down[back] += "; until = 3.1 s"
        equal(measure("completed_ratio rpc_retransmissions", *waiting, *down, "sweep: rpc-client.c.calls = 1, 30",
                      "sweep: rpc-client.c.loop = open, closed; rpc-client.c.max-attempts = 1, 3"), [(1, 0)] * 8,
              f"waiting calls go to server {back} when it returns")
    equal(measure("rpc_ok", *waiting, *down, "rpc-client c: failover = no; calls = 30; loop = open"), [10],
          "without failover, they wait for their own")

    calls = "rpc-client c: calls = 30; loop = open"
    for kinds in itertools.product(("process-crash", "host-crash"), repeat=3):
        failures = [f"failure f{i}: kind = {kind}" for i, kind in enumerate(kinds)]
        equal(measure("rpc_ok", *waiting, *down, calls, *failures), [30], f"no call stays at a dead server: {kinds}")

    # The first server takes all calls, and crashes before it has finished one.
    again = ("rpc r: threads = 30; service-time = 5 s", "rpc-client c: deadline = 50 s", "failure f0: until = 4.5 s",
             "failure f2: until = 10 s", "failure g: kind = process-crash; target = replica[0]; at = 9 s")
    equal(measure("rpc_ok rpc_retries", *waiting, *down, calls, *again, "sweep: rpc-client.c.max-attempts = 1, 2"),
          [(0, 0), (30, 30)], "waiting costs no attempt")


def idle_server_beside_silent_one() -> None:
    waiting = (SECTIONS, STREAM, "rpc other: transport = stream",
               "rpc-client c: failover = yes; wait-for-ready = yes; calls = 30; loop = open; deadline = 100 ms")
    equal(measure("rpc_ok rpc_latency_mean_ms", *waiting, SILENT), [(30, round(20 + 20 / 30, 6))],
          "only the first call waits, for the connection to the other server")
    equal(measure("rpc_executions[r] rpc_executions[other]", *waiting, "rpc-client c: arrivals = 0 s"), [(15, 15)],
          "servers that connect at the same instant share a burst")
    equal(measure("rpc_ok", *waiting, SILENT, "rpc other: transport = datagram"), [30],
          "a server of datagrams is always available")


def closed_ports():
    calls = STREAM, REFUSING, "rpc-client c: calls = 30; loop = open; deadline = 2 s; failover = yes"
    for keys in "max-attempts = 1", "max-attempts = 2", "wait-for-ready = yes":
        equal(measure("rpc_ok rpc_retries", *calls, "failure f: target = replica[0..1]", f"rpc-client c: {keys}"),
              [(30, 0)], f"with {keys}, closed ports cost no call and no attempt")
    equal(measure("rpc_latency_mean_ms", *calls, "failure f: target = replica[0..1]", "rpc-client c: calls = 1"),
          [2 * 20 + 2 * 20], "each refusal costs one round trip")
    equal(measure("rpc_unavailable rpc_blocked_s", STREAM, REFUSING, "failure f: target = replica",
                  "rpc-client c: failover = yes"), [(1, 3 * 0.02)], "a call fails when all servers have refused it")
    equal(measure("rpc_ok", *calls, SILENT.replace("failure f", "failure g"), "failure f: at = 50 s"), [20],
          "a silent host refuses nothing, and keeps its turn")


def timeouts():
    equal(measure("rpc_latency_mean_ms", BOTH, SILENT, FAILOVER, TIMEOUT), [300 + 20, 300 + 2 * 20],
          "a silent server costs the timeout; then follows one round trip, and one more to connect")
    equal(measure("rpc_latency_mean_ms", SILENT, FAILOVER, TIMEOUT, "failure f: nodes = 1, 2",
                  "rpc-client c: initial-backoff = 50 ms; jitter = none; retryable = RESOURCE_EXHAUSTED"),
          [300 + 50 + 300 + 100 + 20], "the backoff follows each timeout, whatever is retryable")
    equal(measure("rpc_deadline_exceeded rpc_blocked_s", SILENT, RETRIES, TIMEOUT,
                  "sweep: rpc-client.c.deadline = 700 ms, 5 s"), [(1, 0.7), (1, 0.9)],
          "the deadline or the last timeout ends the call")
    equal(measure("rpc_transmissions rpc_retransmissions", SILENT, RETRIES, TIMEOUT,
                  "rpc-client c: retry-interval = 100 ms"),
          [(3 * 3, 3 * 2)], "each attempt has its own retransmissions")
    equal(measure("rpc_ok rpc_executions rpc_repeated_effects", BOTH, SLOW_SERVER, FAILOVER, TIMEOUT), [(0, 3, 2)] * 2,
          "abandoned attempts are executed, and their replies ignored")
    equal(measure("rpc_latency_mean_ms rpc_repeated_effects", SECTIONS, SLOW_SERVER, FAILOVER, TIMEOUT), [(320, 1)],
          "a second execution counts in another section too")
    equal(measure("rpc_latency_mean_ms rpc_executions", SLOW_SERVER, RETRIES, TIMEOUT), [(2 * 300 + 20, 1)],
          "at-most-once answers a later attempt from its cache")
    equal(measure("rpc_deadline_exceeded rpc_blocked_s", REFUSING, RETRIES, "rpc-client c: attempt-timeout = 15 ms"),
          [(1, 0.045)], "a late refusal does not end the next attempt")


def restarts():
    reissue = (SECTIONS, STREAM, "rpc other: transport = stream", "rpc-client c: reissue = always", REFUSING)
    executions = "rpc_executions[r] rpc_executions[other]"
    equal(measure(executions, *reissue, "failure f: at = 5 s; until = 6 s"), [(2, 0)],
          "a call is reissued at the server that has restarted")
    equal(measure(executions, *reissue, FAILOVER,
                  "failure g: kind = process-crash; target = replica[1]; at = 5 s; until = 6 s"), [(0, 2)],
          "also after a failover")

    calls = (STREAM, ONE_SERVER, REFUSING, "rpc-client c: calls = 10; loop = open")
    equal(measure("rpc_ok", *calls, "failure f: at = 4.7 s; until = 4.8 s"), [10], "a break starts no backoff")
    equal(measure("rpc_ok", *calls, "rpc-client c: arrivals = 700 ms", "failure f: at = 1 s; until = 1.5 s"), [10 - 2],
          "a refusal starts one of 0.8 to 1.2 s")


def described_behavior():
    equal(measure("rpc_blocked_s", STREAM, SILENT, "scenario: duration = 200 s"), [127], "connecting fails after 127 s")
    for words in "127 s", " 20 s", "120 s", "at the same server", "retransmissions belong to one attempt":
        says(0, words, f"explain says '{words}'", "explain", "rpc-client")

    for words, keys in (("(not counting retransmissions)", RETRIES), ("at the same server", RETRIES),
                        ("at the next server", FAILOVER), ("300 ms", TIMEOUT)):
        screen = run(file(REFUSING, keys))[0]
        check(words in screen, f"the description says '{words}'", screen)

    once, repeated = measure("rpc_success_ratio", "network: loss = 40 %",
                             "sweep: rpc.r.semantics = maybe, at-most-once",
                             "rpc-client c: calls = 2000; loop = open; arrivals = 20 ms; deadline = 5 s")
    check(abs(once - 0.6 ** 2) < 0.04 and abs(repeated - (1 - (1 - 0.6 ** 2) ** 5)) < 0.03,
          "one attempt retransmits, unless the semantics are maybe", (once, repeated))

    equal(measure("rpc_ok", "rpc-client c: calls = 20; loop = open; start = 30 s",
                  "failure f: kind = crash; nodes = 0; at = 33.5 s; recover-after = 1 s"), [3],
          "a restart waits for start again")
    for section in "rpc-client", "producer", "consumer", "socket-client":
        says(0, "also after a restart", f"explain says so of a {section}", "explain", f"{section}.start")


def idle_keys():
    for cause, lines in (("only one server", (FAILOVER, ONE_SERVER)),
                         ("max-attempts", ("rpc-client c: failover = yes",)),
                         ("spread is turns", (FAILOVER, "rpc-client c: spread = all")),
                         ("`deadline` passes first", ("rpc-client c: deadline = 2 s; retry-interval = 2 s",)),
                         ("`attempt-timeout` passes first", (TIMEOUT, "rpc-client c: retry-interval = 500 ms")),
                         ("during the backoff", (TIMEOUT, "rpc-client c: max-attempts = 2; deadline = 400 ms")),
                         ("ends the call first", (TIMEOUT, "rpc-client c: deadline = 300 ms"))):
        says(0, cause, f"a key without an effect is reported: {cause}", "check", file(*lines))


def unrepeated_calls():
    short, long = "rpc-client c: deadline = 1 s", "rpc-client c: deadline = 1001 ms"
    for what, key, wanted, lines in (
            ("a deadline that prevents retransmissions", "retry-interval", True, (short,)),
            ("a longer one", "retry-interval", False, (long,)),
            ("a connection", "retry-interval", False, (short, STREAM)),
            ("maybe semantics", "retry-interval", False, (short, "rpc r: semantics = maybe")),
            ("failover without a timeout", "attempt-timeout", True, (long, FAILOVER)),
            ("a single attempt", "attempt-timeout", False, (long,))):
        equal(bool(notes_on(key, file(SILENT, *lines))), wanted, f"{what} gets {'a' if wanted else 'no'} note")


failover()
returning_server()
idle_server_beside_silent_one()
closed_ports()
timeouts()
restarts()
described_behavior()
idle_keys()
unrepeated_calls()
end()
