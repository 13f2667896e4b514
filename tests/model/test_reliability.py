# SPDX-License-Identifier: GPL-3.0-or-later
"""Messaging on slow links, with overlapping failures, through relays and on shared hosts, computed by hand."""
from lab import SLOW, check, end, says, write
from rows import run, scenario
from setups import AMQP, CHANNEL, HOSTS, MANAGER, NETWORK, PIPE, PUBLISH, QUEUE, RPC, SOCKETS, failure

LONG = "scenario: duration = 30 min"
ECHO = SOCKETS + "\nsocket-server s: answer = echo"
PERSISTENT = "producer p: persistent = yes"
THIRD = "process w: node = 3"


def expect(what: str, *lines: str, base: str = HOSTS, **wanted: float | tuple[float, float] | None) -> None:
    """A wanted value is a number, a range, or None for no value.  METRIC__NAME stands for METRIC[NAME]."""
    try:
        _, (row,) = run(write("s.ini", scenario(base, *lines)))
    except AssertionError as error:
        check(False, what, error)
        return

    wrong = {}
    for name, value in wanted.items():
        metric, *section = name.split("__")
        got = row.get(f"{metric}[{'.'.join(section)}]" if section else metric)
        low, high = value if isinstance(value, tuple) else (value, value)
        if got != value and (got is None or value is None or not low <= round(got, 6) <= high):
            wrong[name] = got
    check(not wrong, what, f"got {wrong}, wanted {wanted}")


def tells(status: int, part: str, what: str, *lines: str) -> None:
    says(status, part, what, "run", write("s.ini", scenario(HOSTS, *lines)), "--fresh", "--strict", "-j", 1,
         "--replications", 1, "--format", "none")


def slow_links() -> None:
    flood = NETWORK + "\noverlay: kind = complete; nodes = 2\nprotocol: kind = flood\n" \
        "workload w: kind = publish; publications = 1"
    for over in "stream", "zeromq":
        expect(f"10 MB over {over} take 8 s at 10 Mbit/s, and a few round trips", f"protocol: over = {over}",
               "network: latency = 80 ms; upload = 10 Mbit/s", "workload w: size = 10 MB", base=flood,
               latency_mean_ms=(8000, 9000))
    expect("a queue carries 2 MB in 16 s at 1 Mbit/s", "protocol: over = queue", "network: upload = 1 Mbit/s",
           "workload w: size = 2 MB", base=flood, latency_mean_ms=(16000, 16200))
    for load in "count = 1; size = 10 MB", "count = 1000; size = 10 kB":
        expect(f"the same bytes take the same time: {load}", PIPE, f"producer p: arrivals = 0 s; {load}",
               "network: upload = 10 Mbit/s; download = 10 Mbit/s", consumer_last_s__c=(8, 8.2))
    expect("a short queue costs at most a round trip for each of 47 windows", PIPE,
           "producer p: count = 1; size = 10 MB", "network: upload = 10 Mbit/s; queue = 10 kB",
           consumer_last_s__c=(8, 9))
    expect("the queue of an unlimited link costs nothing", PIPE, "producer p: count = 1; size = 10 MB",
           "network: sites = 4; site-upload = 10 Mbit/s; queue = 10 kB", consumer_last_s__c=(8, 8.2))

    pieces = "protocol: over = stream; over-congestion = none", "network: latency = 50 ms", "workload w: size = 2 MB"
    expect("a tiny site queue passes one of 123 pieces per round trip", *pieces,
           "network: sites = 2; site-upload = 100 Mbit/s; site-queue = 10 kB", base=flood,
           latency_mean_ms=(12300, 12600))
    expect("each of 123 pieces needs its processing time", *pieces,
           "network: upload = 100 Gbit/s; processing = 20 ms", base=flood, latency_mean_ms=(2460, 2700))

    call = RPC, "rpc s: transport = stream; user-timeout = 1 s", "rpc-client k: request-size = 1 MB", \
        "network: upload = 1 Mbit/s"
    expect("a user timeout spares a slow transfer", *call, rpc_ok=1)
    expect("but ends one whose link is cut at 3 s", *call, failure("link-down", "0-1", 3), rpc_unavailable=1,
           rpc_blocked_s=(2, 4))
    for size in 200, 300:
        expect(f"a queue takes {size} kB at 50 kbit/s", QUEUE, LONG, "network: upload = 50 kbit/s",
               f"producer p: count = 1; size = {size} kB", producer_failed=0, consumer_taken=1)
    for heartbeat in 5, 10:
        expect(f"every byte counts as an AMQP heartbeat of {heartbeat} s", AMQP, "network: upload = 1 Mbit/s",
               f"broker r: heartbeat = {heartbeat} s", "producer p: count = 1; size = 2 MB", "consumer c: mode = push",
               consumer_last_s__c=(32, 32.3))
    for model in QUEUE, AMQP + "\nbroker r: heartbeat = 5 s":
        expect("a host that dies in a slow transfer is still noticed", model, THIRD, "network: upload = 1 Mbit/s",
               "scenario: duration = 100 s", "producer p: count = 1; size = 2 MB", "consumer c: ack = manual",
               f"consumer d: processes = w; start = 20 s; from = {model.split('from = ')[1].split()[0]}",
               failure("host-crash", "b", 20), consumer_taken__d=1)


def slow_nodes() -> None:
    """A fast link is no excuse for a long latency."""
    fast = "network: upload = 1 Gbit/s"
    slow = fast, "failure f: kind = slow; nodes = 1; at = 5 s; delay = 100 s"
    idle = SOCKETS, "socket-client k: wait-for-end = yes; keepalive = 2 s/1 s/2"
    expect("keepalive notices a slow node", *idle, *slow, socket_timeouts=1)
    expect("and a round trip that outlasts its probes", *idle, fast, "network: latency = 5 s", socket_timeouts=1)
    for route in "direct", "overlay":
        expect(f"so does a user timeout, route = {route}", RPC, *slow, "overlay: kind = ring",
               f"rpc s: transport = stream; user-timeout = 2 s; route = {route}",
               "rpc-client k: calls = 2; arrivals = 3 s; request-size = 1 MB", rpc_ok=1, rpc_unavailable=1)
    for model, source in (QUEUE, "q"), (AMQP + "\nbroker r: heartbeat = 5 s", "r.q"):
        expect(f"another consumer of {source} takes over", model, THIRD, *slow, "scenario: duration = 100 s",
               "consumer c: ack = manual; mode = push", f"consumer d: processes = w; from = {source}; start = 6 s",
               completed_ratio=1)
    expect("a small delay does not break a slow transfer", QUEUE, LONG, *slow, "failure f: nodes = 2; delay = 1 s",
           "network: upload = 50 kbit/s", "producer p: count = 1; size = 300 kB", producer_failed=0, consumer_taken=1)


def connections() -> None:
    expect("answered probes keep a connection", ECHO, LONG,
           "socket-client k: send = 2 * 100 B; think-time = 20 min; keepalive = 60 s/75 s/9", socket_completed=1)
    expect("also without latency", QUEUE, LONG, "network: latency = 0 ms", "producer p: arrivals = 40 s",
           consumer_taken=10)
    expect("AMQP connects over a satellite", AMQP, "network: latency = 501 ms", consumer_taken=10)
    for ack in "auto", "manual":
        expect(f"a get with ack = {ack} survives a partition of 25 s", AMQP, f"consumer c: ack = {ack}",
               "producer p: count = 100", "scenario: duration = 120 s",
               "failure f: kind = partition; nodes = 1; at = 20 s; until = 45 s", consumer_taken=100)
    expect("a routed channel answers over the overlay", CHANNEL, "overlay: kind = ring; nodes = 6", "qmgr B: node = 2",
           "channel AB: route = overlay", failure("link-down", "0-2", 0), consumer_taken=10)
    expect("a publisher goes on when its slow subscriber has left", PUBLISH, THIRD, "zmq o: nodrop = yes",
           "zmq i: processes = b, w", "producer p: count = 5000; arrivals = 1 ms; size = 1 kB",
           failure("process-crash", "w", 10), consumer_taken=5000)


def failed_processes() -> None:
    """A consumer that starts late needs 12 round trips, 0.24 s, to connect, open the queue and get ten messages."""
    def crash(at: float, until: float | None = None) -> str:
        return failure("process-crash", "b", at, until)

    late = "process b: start = 20 s"
    expect("a crash at 0 s", QUEUE, crash(0), consumer_taken=0)
    expect("a crash before the start", QUEUE, late, crash(1), consumer_taken=0)
    expect("the end of one crash does not end a permanent one", QUEUE, crash(0), crash(1, 2), consumer_taken=0)
    expect("a target can be a range", QUEUE, "process b: count = 2", failure("process-crash", "b[0..1]", 0.001),
           consumer_taken=0)
    for what, *lines in (
            ("after a crash from 0 s", crash(0, 20)),
            ("with an automatic restart", crash(0), "process b: restart = after(20 s)"),
            ("and not at the end of an earlier crash", late, crash(1, 15)),
            ("after the longer of two crashes", crash(0.001, 20), crash(2, 3)),
            ("although its host returns earlier", crash(0.001, 20), failure("host-crash", "b", 2, 3)),
            ("when its host returns", crash(0.001, 3), failure("host-crash", "b", 2, 20), "process b: restart = never"),
            ("on a command at the instant at which its host returns", failure("host-crash", "b", 0.001, 20),
             failure("process-restart", "b", 20), "process b: restart = after(5 s)"),
            ("on an explicit command", crash(0, 40), failure("process-restart", "b", 20))):
        expect(f"the consumer starts at 20 s {what}", QUEUE, *lines, consumer_last_s__c=20.24)

    expect("a dead producer resends nothing", AMQP, PERSISTENT, LONG, "producer p: resend-unconfirmed = yes",
           "consumer c: mode = push", failure("host-crash", "n2", 0.5, 20.5), failure("process-crash", "a", 10),
           amqp_resent=0, consumer_taken=1)
    expect("count counts no errors", MANAGER, "producer p: start = 10 s", "consumer c: count = 10",
           failure("qmgr-stop", "M", 1, 3), consumer_taken=10)
    expect("and survives a restart", QUEUE, "consumer c: count = 5", crash(2.5, 2.6), consumer_taken=5)
    everyone = "failure f: kind = crash; at = 500 ms; fraction = 100 %; spare = source"
    expect("spare protects a producer", PUBLISH, everyone, producer_sent=10, consumer_taken=0)
    expect("and a caller", RPC, everyone, rpc_calls=1, rpc_ok=0)


def failed_servers() -> None:
    expect("a stop ends while the broker's host is down", AMQP, "producer p: start = 20 s",
           failure("broker-stop", "r", 1, 5), failure("host-crash", "n2", 4, 6), consumer_taken=10)
    expect("or begins then", AMQP, failure("host-crash", "n2", 0, 6), failure("broker-stop", "r", 1), consumer_taken=0)
    expect("a stop ends while the channel is still stopping", CHANNEL, failure("channel-stop", "AB", 2.005, 2.015),
           consumer_taken=10)
    expect("or while its manager is down", CHANNEL, failure("channel-stop", "AB", 0, 15),
           failure("qmgr-stop", "A", 12, 20), consumer_taken=10)
    for model, kind, target in (AMQP, "broker-kill", "r"), (MANAGER, "qmgr-stop", "M"), (CHANNEL, "channel-stop", "AB"):
        expect(f"the longer {kind} counts", model, failure(kind, target, 0, 20), failure(kind, target, 1, 2),
               consumer_taken=10, consumer_last_s__c=(20, 21))
    for node in 2, 3:
        expect(f"a crashed queue keeps the message of a consumer on node {node}", QUEUE, PERSISTENT,
               f"process w: node = {node}; start = 2 s", "producer p: count = 2; start = 3 s",
               "consumer d: processes = w; from = q; ack = manual; service-time = 10 s", failure("host-crash", "n2", 6),
               consumer_taken__c=1, queue_queued=1)

    _, (row,) = run(write("s.ini", scenario(
        HOSTS, AMQP, PERSISTENT, "broker r: store-latency = 50 ms", "producer p: confirm = yes; arrivals = 5 ms",
        "producer p: count = 1000", "consumer c: mode = push; ack = manual; start = 20 s",
        failure("broker-kill", "r", 1, 2), failure("broker-kill", "r", 3, 10))))
    check(row["consumer_taken"] - row["consumer_duplicates"] >= row["amqp_confirmed"] > 0 == row["amqp_resent"],
          "every confirmed message arrives", row)


def declarations() -> None:
    fanout = AMQP, "exchange r.x: type = fanout", "producer p: to = r.x; start = 10 s", "consumer c: mode = push"
    chain = "exchange r.y: type = fanout", "binding k: source = r.x; destination = r.y", \
        "binding l: source = r.y; destination = r.q"
    exclusive = "amqp-queue r.q: exclusive = yes", failure("process-crash", "b", 1, 2)
    expect("an auto-deleted exchange is declared again", *fanout, *exclusive, "exchange r.x: auto-delete = yes",
           "binding k: source = r.x; destination = r.q", consumer_taken=10)
    expect("also behind another one", *fanout, *chain, *exclusive, "exchange r.y: auto-delete = yes", consumer_taken=10)
    expect("and so is a transient one", *fanout, *chain, "exchange r.y: durable = no",
           failure("broker-stop", "r", 1, 2), consumer_taken=10)

    unread = AMQP, "consumer c: count = 0"
    expect("the longest queue outlives the queue", *unread, "amqp-queue r.q: durable = no",
           failure("broker-stop", "r", 30, 31), amqp_depth_max__r__q=10)
    expect("and respects its limit", *unread, "amqp-queue r.q: max-length = 3", amqp_depth_max__r__q=3)
    tells(0, "set mode = push", "a get ignores single-active-consumer", AMQP,
          "amqp-queue r.q: single-active-consumer = yes")


def relays() -> None:
    relay = QUEUE, PERSISTENT, "queue z: node = 3", "consumer c: forward = z; ack = uow", \
        "consumer d: processes = a; from = z; ack = manual"
    full = "queue z: maxdepth = 2", "consumer d: start = 20 s"
    expect("a relay waits for a full queue", *relay, *full, consumer_taken__d=10, completed_ratio=1)
    expect("with ack = auto, it drops what does not fit", *relay, *full, "consumer c: ack = auto", consumer_taken__d=2,
           queue_dropped=8, completed_ratio=0.2)
    expect("a relay waits for a restart", *relay, failure("host-crash", "n3", 3.5, 8.5), consumer_taken__d=10)
    expect("and for a broker that refuses", *relay, "broker r: node = 3", "consumer c: forward = r.z",
           "amqp-queue r.z: max-length = 2; overflow = reject-publish", "consumer d: from = r.z; start = 20 s",
           consumer_taken__d=10)
    for ms in range(1065, 1125, 10):
        expect(f"a relay that crashes at {ms} ms loses nothing", *relay, "producer p: count = 1; start = 1 s",
               failure("process-crash", "b", ms / 1000, 2), consumer_taken__d=(1, 2))
    expect("a forwarded message completes at its last consumer", *relay, "consumer d: count = 3", completed_ratio=0.3)

    if SLOW:
        tells(2, "no time passes", "a local consumer that requeues everything at once ends the run", QUEUE,
              "queue q: node = 1", "consumer c: ack = manual; reject-rate = 100 %; requeue = yes")
        expect("unless its count ends the loop", QUEUE, "queue q: node = 1",
               "consumer c: ack = manual; reject-rate = 100 %; requeue = yes; count = 2100000", consumer_taken=2100000)

    request = PIPE, "zmq o: type = REQ", "zmq i: type = REP", "consumer c: service-time = 800 ms", \
        "producer p: start = 1 s"
    expect("a request completes with its reply", *request, completed_ratio=1, completion_mean_ms=820)
    for correlate in "yes", "no":
        expect(f"but not with a late one, correlate = {correlate}", *request,
               f"zmq o: timeout = 500 ms; relaxed = yes; correlate = {correlate}", completed_ratio=0)


def calls() -> None:
    twenty = RPC, "rpc-client k: calls = 20"
    expect("two refusals of one attempt start one retry", RPC, "network: latency = 50 ms",
           "rpc-client k: calls = 5; retry-interval = 50 ms; max-attempts = 2; initial-backoff = 1 s",
           failure("process-crash", "b", 0.5), rpc_unavailable=5, rpc_retries=5)
    checks = *twenty, "rpc-client k: checks-incarnation = yes"
    expect("a restart is noticed without retransmissions", *checks, "rpc s: semantics = maybe",
           failure("process-crash", "b", 0.5, 0.6), rpc_failed_precondition=20)
    expect("and if the greeting found no server", *checks, "process b: start = 500 ms",
           failure("process-crash", "b", 1.5, 1.6), rpc_failed_precondition=19)
    expect("a restart concerns only one server", *checks, THIRD, "rpc s: server = b, w",
           failure("process-crash", "w", 0.5, 0.6), rpc_ok=10)
    expect("each server has its own transport", *twenty, THIRD, "rpc t: server = w; transport = stream",
           "rpc-client k: rpc = s, t", rpc_ok=20)
    expect("client and server may share a name", RPC.replace("client k", "client s"),
           "scenario: duration = 1015 ms; drain = 0 s",
           rpc_unfinished=1)
    expect("ten started calls wait 0, 0.9, … 8.1 s", RPC, "scenario: duration = 10 s; drain = 0 s",
           "rpc s: service-time = 1 s",
           "rpc-client k: calls = 100; loop = open; arrivals = 100 ms", rpc_wait_mean_ms=4050)
    expect("an unfinished call blocks from 1 s to the end of duration", RPC, "rpc s: service-time = 100 s",
           rpc_blocked_s=59)
    expect("a client that never reissues does not pause", *twenty, "rpc s: transport = stream",
           "rpc-client k: deadline = 500 ms; reissue = never", failure("link-down", "0-1", 2, 2.6), rpc_ok=19)
    expect("nor does one that cannot reissue, over datagrams", *twenty,
           "rpc-client k: deadline = 500 ms; reissue = if-not-acked", failure("link-down", "0-1", 2, 2.6), rpc_ok=19)
    expect("work after the reply is no orphan", RPC, "rpc-client k: calls = 5; arrivals = 5 s",
           "rpc s: order = reply-then-perform; orphans = expiration(1 s); service-time = 2 s", rpc_executions=5)
    expect("calls start after one interval, and not at the last instant", *twenty, "rpc-client k: loop = open",
           "scenario: duration = 10 s", rpc_calls=9, rpc_success_ratio=1)
    tells(0, "use at most 1", "a quorum above the servers", RPC, "rpc-client k: spread = all; quorum = 2")


def sockets() -> None:
    expect("a broken send is not completed", SOCKETS, "socket-client k: send = 100 MB",
           failure("process-crash", "b", 1), socket_completed=0, socket_failures=1)
    expect("a late echo is not taken for the next", ECHO, "socket-server s: type = datagram",
           "socket-client k: type = datagram; send = 10 * 100 B; receive-timeout = 15 ms; think-time = 1 s",
           socket_round_trip_mean_ms=None, socket_timeouts=10, socket_completed=0)
    deadlock = ECHO, "socket-client k: send = 1 MB"
    expect("a deadlocked client has filled four buffers", *deadlock, socket_sent=(4 * 212992, 1e6),
           socket_blocked_s=59.98)
    tells(0, "can deadlock", "and gets a note", *deadlock)
    for kind, refused in ("host-crash", 0), ("process-crash", 3):
        expect(f"a {kind} of 3 s refuses {refused} connections", ECHO, "socket-client k: connections = 10",
               failure(kind, "b", 2.5, 5.5), socket_refused=refused)


def shared_hosts() -> None:
    tells(2, "already uses port 5672", "two brokers cannot share a port", AMQP, "broker s: node = 2")
    tells(0, "", "but a node", AMQP, "broker s: node = 2; port = 5673")
    for model, port in (QUEUE, 1400), (MANAGER, 1415):
        expect(f"a broker may have the port {port}", model, f"broker r: node = 2; port = {port}", consumer_taken=10)
    second = SOCKETS, "socket-server t: process = b", "socket-client k: server = t"
    expect("a client reaches the server that it names", *second, socket_server_received__t=100)
    tells(0, "has this address too", "unless both have one address", *second, "socket-server t: address = n1:80")
    expect("a broker resets a plain socket", AMQP, "socket-client k: processes = a; address = n2:5672",
           "socket-client k: wait-for-end = yes", socket_resets=1, consumer_taken=10)

    inproc = PIPE, "zmq o: bind = inproc://x", "zmq i: connect = inproc://x"
    expect("each process has its own inproc names", *inproc, "process a: count = 2", "zmq i: processes = a",
           "consumer c: processes = a", consumer_taken=20)
    expect("a process without that name uses its neighbor's", *inproc, "process b: node = 0", consumer_taken=10)

    for model in RPC, SOCKETS:
        tells(2, "no server runs", "a server needs a node", model, "process b: node = random(0)")
    tells(0, "set count = 3", "three nodes for one process", RPC, "process a: node = 1..3")
    tells(0, "refuses a SUB socket", "sockets that do not match", PIPE, "zmq i: type = SUB")
    for model, section in (PIPE, "zmq i"), (PIPE, "zmq o"), (SOCKETS, "socket-server s"):
        tells(0, "set route = overlay in both", f"only [{section}] is routed", model, "overlay: kind = ring",
              f"{section}: route = overlay")


for test in (slow_links, slow_nodes, connections, failed_processes, failed_servers, declarations, relays, calls,
             sockets, shared_hosts):
    test()
end()
