# SPDX-License-Identifier: GPL-3.0-or-later
"""The final states of calls and messages, their plan and their rate.  All values are computed by hand."""
from lab import check, end, equal, write
from rows import STATES, Row, run, scenario
from setups import AMQP, HOSTS, PIPE, PUBLISH, QUEUE, RPC, SOCKETS, failure

THIRD = "process w: node = 3"
ENDLESS = "rpc-client k: calls = 1000000; arrivals = 0 s"
ECHO = "socket-server s: answer = echo"
DATAGRAMS = "socket-server s: type = datagram\nsocket-client k: type = datagram"


def simulate(*lines: str) -> Row:
    return run(write("s.ini", scenario(HOSTS, "scenario: drain = 0 s", *lines)), "--format", "none")[1][0]


def states_of(row: Row, sender: str = "") -> Row:
    counts = {name: row.get(f"work_{name}{sender}") for name in ("planned", "extra", "unwanted", *STATES)}
    return {name: count for name, count in counts.items() if count}


def expect(what: str, *lines: str, **states: int) -> Row:
    """All other states must be 0."""
    row = simulate(*lines)
    equal(states_of(row), states, what)
    return row


def has(row: Row, what: str, **wanted: float) -> None:
    """NAME__SECTION stands for NAME[SECTION]."""
    got = {name: row.get(name.replace("__", "[") + "]" * ("__" in name)) for name in wanted}
    check(all(got[name] is not None and abs(got[name] - value) < 1e-6 for name, value in wanted.items()), what,
          f"{got}, not {wanted}")


def calls() -> None:
    ten = RPC, "rpc-client k: calls = 10; loop = open"
    expect("a dead host lets calls time out", *ten, "rpc-client k: deadline = 500 ms",
           failure("host-crash", "n1", 3.5, 8.5), planned=10, completed=5, timed_out=5)
    expect("a full server refuses", *ten, "rpc s: capacity = 1; service-time = 1500 ms",
           planned=10, completed=5, refused=5)
    expect("a caller crashes in two calls", *ten, "rpc s: threads = 0; service-time = 1800 ms",
           failure("process-crash", "a", 3.5), planned=10, completed=1, interrupted=2, unattempted=7)
    expect("a reissued call is one item", RPC, "rpc s: transport = stream; service-time = 1 s",
           "rpc-client k: reissue = always", failure("process-crash", "b", 1.5, 3), planned=1, completed=1)

    # A call takes 920 ms, and one to the dead server 20 ms.
    expect("quick failures go beyond the plan", RPC, THIRD, ENDLESS, "rpc s: server = b, w; service-time = 900 ms",
           failure("process-crash", "w", 0), planned=66, extra=61, completed=63, unavailable=63, unfinished=1)


def plans() -> None:
    for model, planned in (RPC + "; calls = 100", "rpc_planned"), (SOCKETS + "; connections = 100", "socket_planned"):
        for loss in "network: loss = 30 %", "link 0-1: loss = 30 %", "failure f: kind = loss; loss = 30 %":
            due = 58 if planned == "rpc_planned" else 59  # one every 1.02 s, from 1 s or from 0 s
            has(simulate(model, loss), f"{planned} ignores {loss}", work_planned=due, **{planned: due})

    shops = RPC, ENDLESS, "process a: count = 4", "rpc s: service-time = 100 ms", failure("process-crash", "a[0..1]", 5)
    together = simulate(*shops)
    apart = simulate(*shops, "rpc-client k: processes = a[0..1]", "rpc-client m: processes = a[2..3]; rpc = s",
                     ENDLESS.replace(" k:", " m:"))
    equal(states_of(together), states_of(apart), "the plan does not depend on the sections")
    check(abs(together["rpc_unattempted"] - 55 * 10 / 2) <= 2, "the survivors do not make up for the dead", together)

    expect("a call that outlasts the run is the only one", RPC, ENDLESS,
           "rpc s: transport = stream; service-time = 61 s", planned=1, unfinished=1)
    expect("also after a quick one", RPC, ENDLESS, THIRD, "rpc slow: server = w; service-time = 61 s",
           "rpc-client k: rpc = s, slow", planned=2, completed=1, unfinished=1)
    row = expect("and so is such a connection", SOCKETS, ECHO, "socket-server s: read-delay = 61 s",
                 "socket-client k: connections = 100", planned=1, unfinished=1)
    has(row, "which plans no others", socket_planned=1)

    row = simulate(RPC, THIRD, "network: latency = 10 us", "rpc-client k: calls = 100000000; arrivals = 0 s",
                   failure("host-crash", "n1", 0.1), "rpc slow: server = w; service-time = 900 ms",
                   "rpc-client late: processes = a; rpc = slow; calls = 1000; start = 50 s; arrivals = 100 ms",
                   "socket-server s: process = w; answer = echo; read-delay = 900 ms",
                   "socket-client t: processes = a; server = s; connections = 1000; start = 50.5 s; arrivals = 100 ms")
    for sender in "[late]", "[t]":
        equal(states_of(row, sender), dict(planned=10, completed=9, unfinished=1),
              f"{sender} keeps its pace if the second run stops before its start")


def messages() -> None:
    slow = QUEUE, "producer p: count = 5; arrivals = 10 s", "consumer c: service-time = 5 s"
    crashes = failure("process-crash", "b", 12, 13), failure("process-crash", "b", 32, 33)
    expect("a consumer takes its message with it", *slow, *crashes, planned=5, completed=3, consumer_crashed=2)
    expect("unless it acknowledges later", *slow, *crashes, "consumer c: ack = manual", planned=5, completed=5)
    expect("a backlog", QUEUE, "consumer c: service-time = 25 s", planned=10, completed=2, unfinished=1, not_received=7)
    expect("a queue without a reader", "queue q: maxdepth = 4", "producer p: processes = a; to = q",
           planned=10, not_received=4, refused=6)
    expect("a blocked producer", PIPE, "process b: start = 70 s", planned=10, unfinished=1, unattempted=9)
    expect("that crashes", PIPE, "process b: start = 70 s", failure("process-crash", "a", 5),
           planned=10, interrupted=1, unattempted=9)
    expect("or gives up", PIPE, "process b: start = 70 s", "zmq o: timeout = 100 ms", planned=10, timed_out=10)
    expect("the result of a send does not overwrite a receipt", QUEUE, "queue q: node = 1",
           "consumer c: reject-rate = 100 %", planned=10, rejected=10)

    request = PIPE, "zmq o: type = REQ", "zmq i: type = REP", "producer p: start = 1 s; count = 1"
    row = expect("only the sender's outcome counts for a request", *request, "zmq o: timeout = 500 ms",
                 "consumer c: service-time = 800 ms", planned=1, timed_out=1)
    has(row, "although the consumer has processed it", consumer_completed=1)
    expect("it waits for a consumer that has crashed", *request, "consumer c: service-time = 800 ms",
           failure("process-crash", "b", 1.5), planned=1, unfinished=1)


def subscribers() -> None:
    row = expect("a subscriber that rejects completes nothing", PUBLISH, "consumer c: reject-rate = 100 %",
                 planned=10, rejected=10)
    has(row, "but has received all", completed_ratio=0, received_ratio=1)
    has(simulate(PUBLISH, "consumer c: reject-rate = 40 %; service-time = 500 ms"),
        "rejections do not shorten the time",
        due_to_done_mean_ms=510)

    row = expect("copies into a dead connection are no items", PUBLISH, THIRD, "zmq i: processes = b, w",
                 "producer p: count = 20", "consumer c: service-time = 600 ms", "consumer d: processes = w; from = i",
                 failure("host-crash", "n1", 4.3, 11.3), planned=40, completed=32, consumer_crashed=1, not_received=7)
    has(row, "each consumer has its own counts", consumer_planned__c=20, consumer_completed__c=12,
        consumer_planned__d=20, consumer_completed__d=20)
    has(simulate(PIPE, "process b: count = 3"), "competing consumers are one receiver", consumer_planned=10)
    has(simulate(PUBLISH, "process b: count = 3", failure("process-crash", "a", 3.5)), "subscribers are several",
        consumer_planned=30, consumer_completed=9, work_unattempted=21)
    expect("a topic without a subscriber is no failure", PUBLISH, "producer p: topics = x", "zmq i: subscribe = y",
           unwanted=10)
    has(simulate(PUBLISH, RPC, "rpc-client k: calls = 10"), "a publisher does not hide a caller",
        completed_ratio__k=1, due_to_done_mean_ms__k=20, due_to_done_mean_ms=15)


def relays() -> None:
    relay = QUEUE, THIRD, "queue z: node = 3", "consumer c: forward = z", "consumer d: processes = w; from = z"
    expect("a relay passes on a refusal", *relay, "queue z: maxdepth = 2", "consumer d: start = 70 s",
           planned=10, not_received=2, refused=8)
    expect("its send does not overwrite a receipt", *relay, "consumer d: reject-rate = 100 %", planned=10, rejected=10)

    branch = PUBLISH, "process w: node = 3; count = 2", "zmq i: processes = a, b", \
        "consumer e: processes = a; from = i", \
        "zmq on: processes = b; type = PUB; bind = b.on", "zmq far: processes = w; type = SUB; connect = b.on", \
        "consumer c: forward = on; service-time = 500 ms", "consumer d: processes = w; from = far"
    expect("a relay sets the state of the items behind it, and of no other", *branch, "consumer e: start = 70 s",
           failure("process-crash", "b", 4.3), planned=30, completed=6, consumer_crashed=2, not_received=22)
    expect("so does each of several workers", PIPE, THIRD, "process b: count = 3", "queue z: node = 3",
           "consumer c: forward = z; reject-rate = 100 %", "consumer d: processes = w; from = z", planned=10,
           rejected=10)
    expect("a relay's request times out", QUEUE, THIRD, "producer p: count = 1", "consumer c: forward = o",
           "zmq o: processes = b; type = REQ; connect = w.i; timeout = 1 s",
           "zmq i: processes = w; type = REP; bind = w.i",
           "consumer d: processes = w; from = i; start = 5 s", planned=1, timed_out=1)


def dead_letters() -> None:
    dead = AMQP, "amqp-queue r.q: dead-letter-exchange = r; dead-letter-routing-key = dead", "amqp-queue r.dead:"
    expect("an auditor completes nothing", *dead, THIRD, "consumer c: ack = manual; reject-rate = 100 %",
           "consumer audit: processes = w; from = r.dead", planned=10, rejected=10)
    expect("a retry cycle does", *dead, "consumer c: ack = manual; reject-rate = 50 %",
           "amqp-queue r.dead: message-ttl = 100 ms; dead-letter-exchange = r; dead-letter-routing-key = q",
           planned=10, completed=10)
    row = expect("and so does the reader behind a delay queue", *dead, "amqp-queue r.q: message-ttl = 1 s",
                 "consumer c: from = r.dead", planned=10, completed=10)
    has(row, "whose items they are", consumer_planned=10, consumer_completed=10)


def sockets() -> None:
    three = SOCKETS, "socket-client k: send = 3 * 100 B; think-time = 1 s"
    row = expect("the server reads three messages", *three, planned=3, completed=3)
    has(row, "only the first waits for the handshake", completed_ratio=1, due_to_done_mean_ms=(30 + 10 + 10) / 3,
        completed_per_s=1)
    has(simulate(*three, "socket-client k: start = 1 s", failure("process-crash", "a", 0.5, 5)),
        "a restart delays all three", completion_mean_ms=5000 + (30 + 10 + 10) / 3)
    has(simulate(*three, ECHO), "with an echo, also only the first waits", due_to_done_mean_ms=(40 + 20 + 20) / 3)
    has(simulate(*three, DATAGRAMS), "datagrams need none", completed_ratio=1, due_to_done_mean_ms=10)
    expect("a message needs its last byte", *three, "socket-server s: read-size = 90 B; read-delay = 25 s",
           planned=3, completed=1, not_received=2)
    expect("also a large one", SOCKETS, "socket-client k: send = 100 kB", "socket-server s: read-delay = 40 s",
           planned=1, not_received=1)
    expect("a refused connection refuses all", *three, "process b: start = 5 s", planned=3, refused=3)
    expect("a broken one fails the rest", *three, ECHO, failure("process-crash", "b", 0.5),
           planned=3, completed=1, unavailable=2)
    expect("but not what was never planned", *three, ECHO, "socket-client k: send = 1000 * 100 B",
           failure("process-crash", "b", 0.5), planned=59, completed=1, unavailable=58)
    expect("lost datagrams", *three, DATAGRAMS, "network: loss = 100 %", planned=3, not_received=3)
    expect("a client crashes", *three, ECHO, failure("process-crash", "a", 1.05),
           planned=3, completed=1, interrupted=1, unattempted=1)

    row = expect("a lost echo", *three, DATAGRAMS, ECHO, "socket-client k: receive-timeout = 500 ms",
                 failure("link-down", "0-1", 0.5, 1.5), planned=3, completed=2, timed_out=1)
    has(row, "holds up the next message", completion_mean_ms=20, due_to_done_mean_ms=20 + 480 / 2)

    # The first connection fails at 5.02 s instead of ending at 2.08 s.
    row = simulate(*three, ECHO, "socket-client k: connections = 2; receive-timeout = 5 s",
                   failure("link-down", "0-1", 0.025, 6))
    has(row, "a failed connection holds up the next", work_timed_out=3, due_to_done_mean_ms=80 / 3 + 2940)

    for at in 5, 0.01:
        row = simulate(SOCKETS, "socket-client k: connections = 100; arrivals = 25 s",
                       failure("process-crash", "a", at, 6), failure("process-crash", "a", 30, 31))
        has(row, f"a restart after a crash at {at} s adds no connection", socket_attempts=3, socket_planned=3)

    row = simulate(*three, "socket-server s: start = 5 s", QUEUE)
    has(row, "the overall ratio of a mixed run leaves the sockets out", completed_ratio=1, completed_ratio__k=0,
        work_planned=13)


def rates() -> None:
    """A call takes 30 ms, and the server 10 ms.  A busy server is idle only for the first and last hop."""
    for clients, rate in (1, 100 / 3), (2, 200 / 3.01), (4, 400 / 4.02), (32, 3200 / 32.02):
        row = simulate(RPC, "rpc s: service-time = 10 ms", "rpc-client k: calls = 100; arrivals = 0 s",
                       f"process a: count = {clients}")
        has(row, f"{clients} clients", completed_per_s=rate, rpc_throughput=clients * 100 / 60)

    has(simulate(QUEUE, RPC, "rpc-client k: calls = 20; loop = open; start = 19 s"), "each rate has its own window",
        completed_per_s__p=1, completed_per_s__k=1, completed_per_s=30 / 40)
    has(simulate(PIPE, "consumer c: start = 20 s"), "waiting for a consumer is active time", completed_per_s=10 / 20)

    # Five calls are completed from 1 s on.  The sixth begins at 6.1 s, and each further one 1 s after its deadline.
    blocked = RPC + "; calls = 20", "rpc s: semantics = maybe", "scenario: duration = 600 s"
    has(simulate(*blocked, failure("host-crash", "n1", 5.5)), "a blocked caller is active", completed_per_s=5 / 599)
    has(simulate(*blocked, failure("host-crash", "n1", 5.5), "rpc-client k: deadline = 5 s"),
        "until its last call fails", completed_per_s=5 / 94.1)
    has(simulate(*blocked, failure("host-crash", "n1", 5.5, 89.5), "rpc-client k: deadline = 5 s"),
        "so a server that returns gives a higher rate", completed_per_s=6 / 89.12)
    has(simulate(*blocked, failure("host-crash", "n1", 5.5), "rpc-client k: loop = open"),
        "an open loop does not wait", completed_per_s=5 / 20)
    has(simulate(SOCKETS, ECHO, "socket-client k: send = 10 * 100 B; think-time = 1 s",
                 failure("host-crash", "n1", 2.5)),
        "a socket client that waits for an echo is active", completed_per_s=3 / 60)

    ten = SOCKETS, "socket-client k: send = 10 * 100 B"
    has(simulate(*ten), "a single connection is followed by no pause", completed_per_s=10 / 0.03)
    has(simulate(*ten, ECHO, "socket-client k: think-time = 80 ms"), "but by one think time", completed_per_s=10 / 1.02)
    has(simulate(*ten, "socket-client k: wait-for-end = yes"), "an idle connection is not active",
        completed_per_s=10 / 0.03)
    has(simulate(*ten, "socket-client k: connections = 2"), "several have a pause each", completed_per_s=20 / 2.04)


for test in calls, plans, messages, subscribers, relays, dead_letters, sockets, rates:
    test()
end()
