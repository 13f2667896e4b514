# SPDX-License-Identifier: GPL-3.0-or-later
"""Hedged calls, and the budget for further attempts.  The expected values come from a closed form, and by hand from the
rules of gRPC's design A6."""
import math

from lab import end, equal, near, says, write
from rows import run, scenario, values

# The round trips to the three servers take 20, 40 and 80 ms.  Call n begins at n seconds.
THREE = """scenario: duration = 60 s
network: latency = 40 ms
link 0-1: latency = 10 ms
link 0-2: latency = 20 ms
overlay: nodes = 4
process client: node = 0
process replica: count = 3; node = 1..3
rpc r: server = replica; semantics = maybe; threads = 0
rpc-client c: processes = client; rpc = r; calls = 1; loop = open"""
HEDGE = "rpc-client c: hedge-after = 100 ms"
RESULT = "rpc_ok rpc_retries rpc_latency_mean_ms"


def measure(metrics, *lines):
    return values(run(write("s.ini", scenario(THREE, *lines)), "--format", "none")[1], *metrics.split())[0]


def down(kind, server, times="at = 0.5 s", name=""):
    return f"failure f{server}{name}: kind = {kind}; target = replica[{server}]; {times}"


def tail():
    """Attempt i, from 0, begins at i d.  So P(T > t) = exp(-sum(t - i d) / m), over the attempts that have begun."""
    calls, mean, delay = 40_000, 10, 8
    load = f"""network: latency = 0 ms
link 0-1: latency = 0 ms
link 0-2: latency = 0 ms
rpc r: service-time = exponential({mean} ms)
rpc-client c: calls = {calls}; arrivals = 1 ms; hedge-after = {delay} ms"""

    for attempts, spread in (2, "turns"), (3, "turns"), (2, "least-request"), (3, "random"):
        p99, executions, repeated = measure("completion_p99_ms rpc_executions rpc_repeated_effects", load,
                                            f"rpc-client c: max-attempts = {attempts}; spread = {spread}")
        starts = [i * delay for i in range(attempts)]
        near(p99, (mean * math.log(100) + sum(starts)) / attempts, f"the p99 with {attempts} attempts and {spread}",
             relative=0.03)
        near(executions / calls, sum(math.exp(-sum(start - s for s in starts if s < start) / mean) for start in starts),
             "an attempt begins if no earlier one has ended", relative=0.01)
        equal(repeated, executions - calls, "each hedge repeats a call")


def rules():
    silent, refuses = down("host-crash", 0), down("process-crash", 0)
    three = "rpc-client c: max-attempts = 3"
    equal(measure(RESULT, HEDGE), (1, 0, 20), "a quick reply needs no hedge")
    equal(measure(RESULT, HEDGE, silent), (1, 1, 100 + 40), "the hedge goes to the next server")
    equal(measure(RESULT, HEDGE, "rpc r: service-time = 200 ms"), (1, 1, 220), "the first attempt can still win")
    equal(measure(RESULT, HEDGE, refuses), (1, 1, 20 + 40), "an error starts the hedge at once")
    equal(measure(RESULT, HEDGE, three, refuses, down("host-crash", 1)), (1, 2, 20 + 100 + 80),
          "and the delay begins anew")
    equal(measure(RESULT, HEDGE, down("process-crash", 1), "rpc r: service-time = 200 ms"), (1, 1, 220),
          "a failed hedge does not end a call whose first attempt is open")
    equal(measure("rpc_unavailable rpc_retries", HEDGE, refuses, down("process-crash", 1)), (1, 1),
          "by default a call has two attempts")
    equal(measure("rpc_unavailable rpc_retries", HEDGE, refuses, "rpc-client c: retryable = RESOURCE_EXHAUSTED"),
          (1, 0), "any other error ends the call")
    equal(measure("rpc_deadline_exceeded rpc_retries", HEDGE, three, silent, down("host-crash", 1),
                  "rpc-client c: deadline = 150 ms"), (1, 1), "the deadline covers all attempts")
    equal(measure(RESULT, HEDGE, silent, "rpc-client c: attempt-timeout = 50 ms"), (1, 1, 50 + 40),
          "a timeout counts as an error")
    equal(measure(RESULT, HEDGE, silent, "rpc r: transport = stream"), (1, 1, 100 + 2 * 40),
          "a hedge overtakes an attempt that waits for its connection")
    equal(measure("rpc_interrupted rpc_retries", HEDGE, three, "rpc r: service-time = 1 s",
                  "failure gone: kind = process-crash; target = client; at = 1.15 s"), (1, 1),
          "the crash of the client ends all attempts")

    for spread in "random", "two-choices", "least-request", "pick-first":
        equal(measure("rpc_ok", HEDGE, three, silent, down("host-crash", 1),
                      f"rpc-client c: calls = 50; spread = {spread}; deadline = 500 ms"), 50,
              f"with {spread}, the attempts of a call go to different servers")
        for kind in "host-crash", "process-crash":
            for transport in "datagram", "stream":
                equal(measure("rpc_ok", HEDGE, three, down(kind, 0), down(kind, 1), f"rpc r: transport = {transport}",
                              f"rpc-client c: calls = 50; spread = {spread}; deadline = 900 ms"), 50,
                      f"with {spread} and {transport}s, a hedge avoids a server that it has tried, after a {kind}")

    # The first server refuses after 300 ms.  The hedge is at the silent second one by then.
    equal(measure(RESULT, HEDGE, refuses, down("host-crash", 1), "link 0-1: latency = 150 ms",
                  "rpc r: transport = stream"),
          (1, 1, 300 + 2 * 80), "an attempt that skips a server also skips that of the hedge")
    for failover in "no", "yes":
        single = (refuses, "rpc r: transport = stream",
                  f"rpc-client c: calls = 9; max-attempts = 1; failover = {failover}")
        equal(measure(RESULT, HEDGE, *single), measure(RESULT, *single),
              f"with one attempt, hedge-after changes nothing; failover = {failover}")


def budget():
    """One server refuses the calls 1 to 4, answers some, and refuses again.  The tokens fall from 10 to 9, 8 and 7 in
    the first call, to 6 and 5 in the second, and then to 4 and 3: three retries."""
    def retries(successes, *lines):
        return measure("rpc_retries", "rpc r: server = replica[0]",
                       down("process-crash", 0, "at = 0.5 s; until = 4.5 s"),
                       down("process-crash", 0, f"at = {4.5 + successes} s", "again"),
                       f"rpc-client c: calls = {4 + successes + 4}; max-attempts = 3", *lines)

    tokens = "rpc-client c: retry-tokens = 10; retry-token-ratio = 0.5"
    equal(retries(6), 16, "without a budget, each of eight calls is retried twice")
    equal(retries(6, tokens), 3, "six successes give 6 tokens, and the next failure leaves only half")
    equal(retries(7, tokens), 3 + 1, "seven give 6.5, which allows one retry")
    equal(retries(30, tokens), 3 + 3, "the budget holds at most its 10 tokens")
    equal(retries(31, "rpc-client c: retry-tokens = 10"), 3 + 1, "by default, a success returns a tenth of a token")
    equal(retries(7, tokens, HEDGE), 3 + 1, "hedges follow the same rule")

    slow = "rpc r: service-time = 500 ms\nrpc-client c: calls = 20; max-attempts = 2"
    equal(measure("rpc_retries", slow, tokens, "rpc-client c: attempt-timeout = 100 ms"), 2, "a timeout costs a token")
    equal(measure("rpc_retries", slow, tokens, HEDGE), 20, "a slow reply costs none")
    equal(measure("rpc_retries", slow, HEDGE, "rpc-client c: retry-tokens = 2; attempt-timeout = 300 ms"), 1,
          "without tokens, no hedge is sent after its delay either")


def messages():
    def file(keys):
        return write("s.ini", scenario(THREE, "rpc-client c: " + keys))

    says(2, "s.ini:26: [rpc-client c] spread: 'hedge-after' conflicts with spread = all", "a call to all has no hedge",
         "check", file("hedge-after = 1 s; spread = all"))
    says(2, "1 to 1000", "a budget has tokens", "check", file("max-attempts = 2; retry-tokens = 0"))
    for key, keys in (("hedge-after", "hedge-after = 1 s; max-attempts = 1"),
                      ("initial-backoff", "hedge-after = 1 s; initial-backoff = 1 s"),
                      ("retry-tokens", "retry-tokens = 10"),
                      ("retry-token-ratio", "max-attempts = 2; retry-token-ratio = 1")):
        says(0, f"{key}: has no effect", keys, "check", file(keys))
    says(0, "only an error starts another attempt", "a hedge after the deadline", "check",
         file("hedge-after = 1 s; deadline = 1 s"))


tail()
rules()
budget()
messages()
end()
