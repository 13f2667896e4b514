# SPDX-License-Identifier: GPL-3.0-or-later
"""received_ratio counts the pairs of a planned message and a subscriber.  All values are computed by hand."""
import re

from lab import check, end, equal, query, text, write
from rows import run, scenario

# Ten messages are due at 1 s, 2 s, and so on.
HEAD = """scenario: replications = 10; duration = 30 s
          network: latency = 10 ms
          overlay: nodes = 5
          process a: node = 0
          process b: node = 1
          process c: node = 2; count = 2
          process m: node = 3
          producer p: processes = a; to = out; start = 1 s"""
SOCKETS = """zmq out: processes = a; type = PUB; bind = a.out
             zmq in: processes = b, c; type = SUB; connect = a.out
             consumer k: processes = b, c; from = in"""
EXCHANGE = """broker r: node = 4
              exchange r.x: type = fanout
              amqp-queue r.b:
              amqp-queue r.c:
              binding b: source = r.x; destination = r.b
              binding c: source = r.x; destination = r.c
              producer p: to = r.x
              consumer b: processes = b; from = r.b; ack = manual
              consumer c: processes = c; from = r.c; ack = manual"""
OUTAGE = "failure f: kind = crash; nodes = {}; at = 3500 ms"


def expect(what: str, pairs: tuple[int, int], *lines: str) -> tuple[str, dict[str, float]]:
    screen, (row,) = run(write("s.ini", scenario(HEAD, *lines)))
    equal(query("out")("SELECT numerator, denominator FROM metric WHERE name = 'received_ratio'"), [pairs], what)
    return screen, row


def sockets() -> None:
    screen, row = expect("each process has its own subscription", (30, 30), SOCKETS, "consumer k: service-time = 5 ms")
    equal(round(row["due_to_done_mean_ms"], 6), 15, "a pair is done when the consumer has finished it")
    check(" 30 100.0" in screen, "the screen counts these pairs", screen)

    expect("a subscriber that is down misses messages", (23, 30), SOCKETS, OUTAGE.format(1))
    expect("so does one that has never started", (20, 30), SOCKETS, "process b: start = 60 s")
    expect("a publisher that is down still owes its messages", (9, 30), SOCKETS, OUTAGE.format(0))
    expect("only matching prefixes count", (30, 30), SOCKETS, "producer p: topics = news.a, news.b",
           "zmq in: subscribe = news, news.a",
           "zmq other: processes = m; type = SUB; connect = a.out; subscribe = new.",
           "consumer m: processes = m; from = other")
    expect("a subscriber of another publisher does not count", (30, 30), SOCKETS,
           "zmq silent: processes = a; type = PUB; bind = a.silent", "consumer m: processes = m; from = other",
           "zmq other: processes = m; type = SUB; connect = a.silent")
    expect("subscribers behind a proxy that is down count", (9, 30), SOCKETS, OUTAGE.format(3),
           "zmq up: processes = m; type = XSUB; connect = a.out", "zmq down: processes = m; type = XPUB; bind = m.out",
           "proxy x: process = m; front = up; back = down", "zmq in: connect = m.out")
    expect("so do those behind a queue and a relay", (30, 30), SOCKETS, "queue q: node = 4", "producer p: to = q",
           "consumer relay: processes = a; from = q; forward = out")
    expect("workers of a pipeline count as one", (10, 10), SOCKETS, "zmq out: type = PUSH", "zmq in: type = PULL")


def exchanges() -> None:
    expect("competing consumers count as one", (20, 20), EXCHANGE)
    away = OUTAGE.format(1) + "; recover-after = 10 s"
    _, row = expect("a durable queue keeps the messages of an absent subscriber", (20, 20), EXCHANGE, away)
    least = sum(13500 - 1000 * second for second in range(4, 11)) / 20
    check(least < row["due_to_done_mean_ms"] < least + 200, "which gets them late", row)

    expect("an exclusive queue does not", (13, 20), EXCHANGE, "amqp-queue r.b: exclusive = yes",
           "failure f: kind = process-crash; target = b; at = 3500 ms; until = 13500 ms")
    _, row = expect("a duplicate counts once", (20, 20), EXCHANGE, "consumer b: reject-rate = 50 %; requeue = yes")
    check(row["consumer_duplicates"] > 0, "although there are some", row)

    expect("a queue without a consumer is no subscriber", (20, 20), EXCHANGE, "amqp-queue r.idle:",
           "binding idle: source = r.x; destination = r.idle")
    expect("only matching bindings count", (10, 10), EXCHANGE, "exchange r.x: type = topic", "producer p: keys = a.b",
           "binding b: key = a.*", "binding c: key = b.*")
    expect("also those of headers", (10, 10), EXCHANGE, "exchange r.x: type = headers", "producer p: headers = x:1",
           "binding b: headers = x:1", "binding c: headers = x:2")
    expect("a dead letter is not received", (10, 20), EXCHANGE, "consumer b: start = 20 s", "amqp-queue r.dead:",
           "amqp-queue r.b: message-ttl = 1 s; dead-letter-exchange = r; dead-letter-routing-key = dead",
           "consumer m: processes = m; from = r.dead")


def socket_against_queue() -> None:
    screen, _ = run(write("s.ini", scenario(
        HEAD, OUTAGE.format(1) + "; recover-after = 10 s", "consumer k: processes = b; from = out",
        "variant socket: zmq.out.processes = a; zmq.out.type = PUB; zmq.out.bind = a.out; zmq.in.processes = b; "
        "zmq.in.type = SUB; zmq.in.connect = a.out; consumer.k.from = in",
        "variant queue: queue.out.node = 4; consumer.k.ack = manual")))
    check("socket 10 30.0" in screen and "queue 10 100.0" in screen,
          "one column compares a socket with a queue", screen)
    compared = " ".join(text("compare", "out", "--details").split())
    check(" 30.0 100.0 +70.0 " in compared, "compare subtracts the two", compared)


def beside_other_work() -> None:
    """All messages arrive, but the server is down from the start in one variant."""
    variants = OUTAGE.format(3), "variant early: failure.f.at = 0 s", "variant late: failure.f.at = 25 s"
    calls = "rpc s: server = m", "rpc-client u: processes = a; rpc = s; calls = 10; deadline = 500 ms"
    connections = "socket-server s: process = m", "socket-client u: processes = a; server = s; connections = 10"
    for what, lines, difference in ("calls", calls, "+100"), ("connections", connections, "+10"):
        screen, _ = run(write("s.ini", scenario(HEAD, SOCKETS, *lines, *variants)))
        check(re.search(r"early p 30 \D*100\.0 [^u]* u 10 \D*0\.0", screen), f"the {what} have a row", screen)
        compared = text("compare", "out", "--details")
        check(difference in compared, f"compare shows the failed {what}", compared)


for test in sockets, exchanges, socket_against_queue, beside_other_work:
    test()
end()
