# SPDX-License-Identifier: GPL-3.0-or-later
"""A client chooses its server.  The expected values come from M/M/1, from a second simulation, and by hand."""
import heapq
import random
import statistics

from lab import check, end, equal, near, says, write
from rows import run, scenario, values

# ---- one client loads four servers, each with a capacity of 100 calls per second ----

SERVERS = 4
SERVICE_MS = 10
ROUND_TRIP_MS = 2
LOADED = f"""scenario: duration = 100 s
network: latency = {ROUND_TRIP_MS / 2} ms
overlay: nodes = {SERVERS + 1}
process client: node = 0
process replica: count = {SERVERS}; node = 1..{SERVERS}
rpc r: server = replica; semantics = maybe; service-time = exponential({SERVICE_MS} ms)
rpc-client c: processes = client; rpc = r; calls = 1000000; loop = open"""


def mean_time_ms(spread, per_second):
    file = write("s.ini", scenario(LOADED, f"rpc-client c: spread = {spread}; arrivals = {per_second} /s"))
    return statistics.mean(values(run(file, "--format", "none", replications=4)[1], "rpc_latency_mean_ms"))


def second_simulation(candidates, per_second):
    """The client looks at so many random servers.  A call is open until its reply has arrived."""
    draw = random.Random(1)
    free_at = [0.0] * SERVERS
    open_calls = [0] * SERVERS
    replies = []
    now = 0.0
    times = []
    for _ in range(100_000):
        now += draw.expovariate(per_second / 1000)
        while replies and replies[0][0] <= now:
            open_calls[heapq.heappop(replies)[1]] -= 1

        server = min(draw.sample(range(SERVERS), candidates), key=open_calls.__getitem__)
        free_at[server] = max(free_at[server], now + ROUND_TRIP_MS / 2) + draw.expovariate(1 / SERVICE_MS)
        heapq.heappush(replies, (free_at[server] + ROUND_TRIP_MS / 2, server))
        open_calls[server] += 1
        times.append(free_at[server] + ROUND_TRIP_MS / 2 - now)
    return statistics.fmean(times)


def load():
    for per_second in 100, 240:
        utilization = per_second / SERVERS * SERVICE_MS / 1000
        near(mean_time_ms("random", per_second), SERVICE_MS / (1 - utilization) + ROUND_TRIP_MS,
             f"random makes each server an M/M/1 queue with a load of {utilization}", relative=0.04)

    for spread, candidates in ("two-choices", 2), ("least-request", SERVERS):
        near(mean_time_ms(spread, 240), second_simulation(candidates, 240), f"{spread} agrees with a second simulation",
             relative=0.03)


# ---- three servers, whose round trips take 20, 40 and 80 ms; in an open loop, call n begins at n seconds ----

THREE = """scenario: duration = 60 s
network: latency = 40 ms
link 0-1: latency = 10 ms
link 0-2: latency = 20 ms
overlay: nodes = 4
process client: node = 0
process replica: count = 3; node = 1..3
rpc r: server = replica
rpc-client c: processes = client; rpc = r; calls = 10; loop = open; spread = pick-first"""
RETRIES = "rpc-client c: max-attempts = 3; initial-backoff = 0 s"
STREAM = "rpc r: transport = stream"
TIMEOUT = "rpc-client c: attempt-timeout = 300 ms"


def measure(metrics, *lines):
    return values(run(write("s.ini", scenario(THREE, *lines)), "--format", "none")[1], *metrics.split())[0]


def down(kind, server, times):
    return f"failure f{server}: kind = {kind}; target = replica[{server}]; {times}"


def pick_first():
    result = "rpc_ok rpc_retries rpc_latency_mean_ms"
    silent = down("host-crash", 0, "at = 4.5 s; until = 6.5 s")
    equal(measure(result), (10, 0, 20), "without a failure, all calls go to the first server")
    equal(measure(result, silent, RETRIES, TIMEOUT), (10, 1, (4 * 20 + (300 + 40) + 5 * 40) / 10),
          "one timeout moves the client to the second, where it stays after the first has returned")
    equal(measure(result, silent, "rpc-client c: deadline = 500 ms"), (9, 0, round((4 * 20 + 5 * 40) / 9, 6)),
          "a call that passes its deadline moves the later ones")
    equal(measure(result, down("process-crash", 0, "at = 4.5 s"), RETRIES), (10, 1, (4 * 20 + (20 + 40) + 5 * 40) / 10),
          "so does an error")
    equal(measure(result, silent, down("host-crash", 1, "at = 0.5 s"), down("host-crash", 2, "at = 7.5 s"), RETRIES,
                  TIMEOUT), (10, 3, (4 * 20 + (600 + 80) + 2 * 80 + (300 + 20) + 2 * 20) / 10),
          "the first server follows the last")

    # The calls at 100, 200 and 300 ms time out at the first server.
    equal(measure(result, down("host-crash", 0, "at = 50 ms"), RETRIES,
                  "rpc-client c: arrivals = 100 ms; attempt-timeout = 250 ms"), (10, 3, (3 * (250 + 40) + 7 * 40) / 10),
          "several failures at one server move the client only once")

    # A connection costs one more round trip.
    equal(measure(result, down("process-crash", 0, "at = 0.5 s"), RETRIES, "rpc r: transport = stream"),
          (10, 0, ((20 + 2 * 40) + 9 * 40) / 10), "a refused connection costs no attempt")
    equal(measure(result, down("process-crash", 0, "at = 0.5 s"), STREAM, "rpc-client c: wait-for-ready = yes"),
          (10, 0, ((20 + 2 * 40) + 9 * 40) / 10), "a call that may wait moves on too")
    equal(measure("rpc_unavailable", *(down("process-crash", i, "at = 0.5 s") for i in range(3)), STREAM), 10,
          "a call fails when all servers have refused it")
    equal(measure(result, STREAM, "failure p: kind = pause; nodes = 1; at = 4.9 s; until = 5.5 s",
                  "rpc-client c: deadline = 100 ms"), (9, 0, round((2 * 20 + 8 * 20) / 9, 6)),
          "a missed deadline does not move the client from a connected server")
    equal(measure(result, STREAM, down("host-crash", 0, "at = 0.5 s"), "rpc-client c: deadline = 100 ms"),
          (9, 0, 40), "nor does it end the search for a server")

    # The server dies 200 ms into the only call.  The client learns of it after 10 ms, is refused there, and connects to
    # the second.
    equal(measure(result, down("process-crash", 0, "at = 1.2 s"), RETRIES, "rpc-client c: calls = 1",
                  "rpc r: transport = stream; idempotent = yes; service-time = 500 ms"),
          (1, 1, (200 + 10) + 20 + 2 * 40 + 500), "an idempotent call does not wait for its broken connection")


def pick_first_races():
    """gRPC's designs A61 and A62.  A connection and a call take one round trip each."""
    def mean_ms(*lines):
        ok, mean = measure("rpc_ok rpc_latency_mean_ms", STREAM, *lines)
        return mean if ok == 10 else None

    silent = [down("host-crash", i, "at = 0.5 s") for i in range(3)]
    equal(mean_ms(silent[0]), (250 + 40 + 10 * 40) / 10, "the second server is dialed after 250 ms")
    equal(mean_ms(*silent[:2]), (500 + 80 + 10 * 80) / 10, "and the third after 500 ms")
    equal(mean_ms(silent[0], down("process-crash", 1, "at = 0.5 s")), (250 + 40 + 80 + 10 * 80) / 10,
          "or as soon as the second refuses")
    equal(mean_ms("link 0-1: latency = 140 ms"), (280 + 10 * 280) / 10, "the first can still win after 250 ms")
    equal(mean_ms("link 0-1: latency = 150 ms"), (250 + 40 + 10 * 40) / 10, "but not once the second has connected")
    equal(mean_ms("link 0-1: latency = 100 ms", "rpc-client c: hedge-after = 50 ms"),
          (50 + 40 + 40 + 9 * (50 + 40)) / 10,
          "a hedge that connects first does not change the server of the first attempts")

    breaks = down("process-crash", 1, "at = 5.5 s")
    for kind, first_ms in ("process-crash", 20), ("host-crash", 250):
        equal(mean_ms(down(kind, 0, "at = 0.5 s; until = 5.2 s"), breaks), (first_ms + 6 * 40 + 6 * 20) / 10,
              f"after a break, the client returns to a first server that is back from a {kind}")

    for deadline, failed in ("20.4 s", (1, 9)), ("20.6 s", (0, 10)):
        equal(measure("rpc_deadline_exceeded rpc_unavailable", STREAM, *silent, f"rpc-client c: deadline = {deadline}"),
              failed, f"the last silent server has 20 s to answer; deadline {deadline}")

    # The call at 1.5 s fails at 1.64 s.  The third server is connected at most 1.2 s and 80 ms later.
    refusing = [down("process-crash", i, "at = 0.5 s" + "; until = 1.8 s" * (i == 2)) for i in range(3)]
    equal(measure("rpc_unavailable rpc_latency_mean_ms", STREAM, *refusing,
                  "rpc-client c: calls = 3; arrivals = 1.5 s"),
          (1, 80), "after all have refused, the client connects without a call")
    check(mean_ms(*refusing, "rpc-client c: wait-for-ready = yes") is not None, "and a call that may wait succeeds")
    equal(measure("rpc_interrupted", STREAM, *silent,
                  "failure c: kind = process-crash; target = client; at = 1.1 s"), 1,
          "the crash of the client ends the race")


def draws():
    """No call overlaps another, so all servers tie.  The tolerances are four standard deviations."""
    many = "scenario: duration = 700 s\nrpc-client c: calls = 3000; arrivals = 200 ms; spread = "
    dead = down("process-crash", 0, "at = 10 ms")
    for spread in "random", "two-choices", "least-request":
        near(measure("rpc_latency_mean_ms", many + spread), (20 + 40 + 80) / 3, f"{spread} prefers no server",
             absolute=1.9)
        near(measure("rpc_ok", many + spread, dead, RETRIES, "rpc-client c: max-attempts = 2"), 3000 * (1 - 1 / 9),
             f"{spread} draws again for each attempt", absolute=69)

    for spread in "two-choices", "least-request":
        equal(measure("rpc_ok", many + spread, down("host-crash", 0, "at = 10 ms"), "rpc r: semantics = maybe"), 2999,
              f"{spread} avoids a silent server while a call is open there")


def many_servers():
    """A burst of as many calls as there are servers gives each server one, so none waits."""
    burst = """overlay: nodes = 151
process replica: count = 150; node = 1..150
link 0-1: latency = 40 ms
link 0-2: latency = 40 ms
rpc r: service-time = 10 ms
rpc-client c: calls = 150; arrivals = 0 s; spread = least-request"""
    near(measure("rpc_latency_mean_ms", burst), 80 + 10, "least-request finds each idle server", absolute=1e-6)


def connected_servers():
    """The rules that compare loads connect to all servers, and choose among those that have accepted."""
    for spread in "two-choices", "least-request":
        many = f"{STREAM}\nrpc-client c: calls = 250; arrivals = 200 ms; deadline = 1 s; spread = {spread}"
        for kind in "process-crash", "host-crash":
            ok, mean_ms = measure("rpc_ok rpc_latency_mean_ms", many, down(kind, 0, "at = 10 ms"))
            equal(ok, 250, f"{spread} skips a server without a connection, after a {kind}")
            near(mean_ms, (40 + 80) / 2, "and prefers none of the others", absolute=5.1)

        equal(measure("rpc_ok", many, down("process-crash", 2, "at = 5.1 s")), 250, "also if it dies between two calls")
        near(measure("rpc_latency_mean_ms", many, down("process-crash", 0, "at = 10 ms; until = 0.5 s")),
             (20 + 40 + 80) / 3, "a server that returns gets calls again", absolute=6.5)

        gone = [down("process-crash", i, "at = 10 ms; until = 0.5 s") for i in range(3)]
        one = "rpc-client c: calls = 1; deadline = 5 s"
        equal(measure("rpc_unavailable", many, one, *gone), 1, "a call fails when all servers have refused")
        equal(measure("rpc_ok", many, one, *gone, "rpc-client c: wait-for-ready = yes"), 1, "unless it may wait")

        burst = "link 0-1: latency = 40 ms\nlink 0-2: latency = 40 ms\nrpc r: service-time = 10 ms"
        near(measure("rpc_latency_mean_ms", many, burst, "rpc-client c: calls = 90; arrivals = 0 s"), 160 + 155,
             "calls that have waited for the connections are spread", relative=0.05)


def remarks():
    def file(*lines):
        return write("s.ini", scenario(THREE, *lines))

    says(0, "acts like random", "a closed loop has no load to compare", "check",
         file("rpc-client c: spread = least-request; loop = closed"))
    says(0, "spread: has no effect with only one server", "one server leaves no choice", "check",
         file("rpc r: server = replica[0]"))
    says(0, "failover: has no effect", "failover belongs to turns", "check",
         file(RETRIES, "rpc-client c: failover = yes"))
    says(2, "spread = all", "a quorum needs all servers", "check", file("rpc-client c: quorum = 2"))
    check(measure("rpc_ok", "rpc r: server = replica[0]", "rpc-client c: spread = two-choices") == 10,
          "two choices among one server take that one")


load()
pick_first()
pick_first_races()
draws()
many_servers()
connected_servers()
remarks()
end()
