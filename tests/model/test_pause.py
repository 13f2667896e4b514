# SPDX-License-Identifier: GPL-3.0-or-later
"""A pause stops the programs of a host, but not its kernel.  A hop takes 10 ms.

Call number n begins at n seconds, and so does message number n."""
from lab import end, equal, write
from rows import run, scenario, values
from setups import AMQP, CHANNEL, HOSTS, PIPE, PUBLISH, QUEUE, RPC, SOCKETS, failure

BOTH = "sweep: rpc.s.transport = datagram, stream"
STREAM = "rpc s: transport = stream"
ONCE = "rpc s: semantics = maybe"
LATE = "producer p: start = 1 s"
LATENCY = "rpc_latency_mean_ms"


def pause(node, at, until=None):
    return f"failure pause: kind = pause; nodes = {node}; at = {at} s" + (f"; until = {until} s" if until else "")


def measure(metrics, *lines):
    return values(run(write("s.ini", scenario(HOSTS, *lines)), "--format", "none")[1], *metrics.split())


def added_latency(model, stall):
    """Returns the number of messages received, and what the pause adds to the sum of their latencies."""
    (_, calm), (count, paused) = measure("consumer_taken consumer_latency_mean_ms", *model, stall,
                                         "sweep: failure.pause.count = 0, 1")
    return count, round(count * (paused - calm))


def servers():
    equal(measure("work_completed work_timed_out", RPC, pause(1, 5, 10), "network: latency = 1 ms",
                  "rpc s: service-time = 10 ms; threads = 0",
                  "rpc-client k: calls = 200; arrivals = 100 ms; loop = open; deadline = 250 ms"), [(152, 48)],
          "of the 50 calls during a pause, only the last two meet their deadline")
    equal(measure(LATENCY, RPC, BOTH, pause(1, 0.5, 3)), [3010 - 1000] * 2, "a paused host still accepts a connection")
    equal(measure(LATENCY, RPC, BOTH, pause(1, 1.2, 3.2), "rpc s: service-time = 500 ms"),
          [20 + 500 + 2000, 40 + 500 + 2000], "an execution keeps its remaining time")
    equal(measure(LATENCY, RPC, ONCE, pause(1, 1.51, 4.51), "rpc s: service-time = 1.2 s; orphans = expiration(1 s)"),
          [20 + 1200 + 3000 + 20], "also if it then stops to ask its client")
    equal(measure("rpc_unfinished", RPC, BOTH, pause(1, 0.5)), [1, 1], "a pause can last for ever")
    equal(measure("rpc_ok rpc_retries", RPC, STREAM, pause(1, 1.1, 30), "rpc s: service-time = 1 s",
                  "rpc s: keepalive = 1 s/1 s/2; user-timeout = 3 s"), [(1, 0)], "keepalive notices nothing")

    # The calls of 1 s, 1.5 s and 2 s are answered at 3.1 s, 3.2 s and 3.3 s.
    equal(measure(LATENCY + "[j]", RPC + "; calls = 2; loop = open", ONCE, BOTH, pause(1, 0.5, 3),
                  "rpc s: service-time = 100 ms", "rpc-client j: processes = a; rpc = s; arrivals = 1.5 s"),
          [3210 - 1500] * 2, "the calls of all clients are executed in the order of their arrival")


def clients():
    silent = RPC + "; deadline = 1 s", failure("host-crash", "n1", 0.5)
    equal(measure("rpc_blocked_s", *silent, pause(0, 1.2, 1.7), "sweep: failure.pause.until = 1.7 s, 5 s"), [1, 4],
          "a deadline keeps counting, and is noticed after the pause")

    # The replies arrive at about 0.7 s and 1.3 s, and the deadlines are at 1.1 s and 1.2 s.
    equal(measure("rpc_ok rpc_deadline_exceeded", RPC, BOTH, pause(0, 0.25, 5), "rpc s: service-time = 600 ms",
                  "rpc-client k: calls = 2; loop = open; arrivals = 100 ms; deadline = 1 s"), [(1, 1)] * 2,
          "replies and deadlines are handled in their order")
    equal(measure(LATENCY, RPC, STREAM, pause(0, 1.005, 3)), [3020 - 1000],
          "a connection opens while its client is paused")


def crashes():
    calls = RPC + "; calls = 8; loop = open; deadline = 20 s", ONCE
    for outsiders in (), ("group g: members = 0, 2; overlay = members", "protocol: kind = flood"):
        equal(measure(f"rpc_executions rpc_deadline_exceeded {LATENCY}", *calls, *outsiders, pause(1, 0.5, 6.5),
                      failure("host-crash", "n1", 2.5, 2.7)), [(6, 2, 20)],
              f"a crash of a host {'outside' if outsiders else 'in'} the overlay discards calls, and ends the pause")
        equal(measure(LATENCY, RPC, *outsiders, pause(1, 0.5, 3), failure("host-crash", "n1", 4)), [2010],
              "a later crash does not")

    equal(measure("rpc_deadline_exceeded rpc_unavailable rpc_ok", *calls, pause(1, 0.5, 6.5),
                  failure("process-crash", "b", 2.5, 2.7)), [(2, 4, 2)],
          "a crash of the process discards its calls; the port stays closed until the pause ends")
    equal(measure("rpc_executions rpc_unavailable", RPC, STREAM, pause(1, 0.5, 6.5), failure("process-crash", "b", 2)),
          [(0, 1)], "it resets a connection that it has not accepted")


def zeromq():
    equal(added_latency((PIPE, LATE), pause(1, 2.5, 6.5)), (10, 3490 + 2490 + 1490 + 490),
          "the messages 3 to 6 wait for a paused socket")
    equal(measure("consumer_taken zmq_dropped", PIPE, LATE, pause(1, 2.5, 6.5), failure("process-crash", "b", 4.5, 5)),
          [(8, 2)], "a crash loses the messages 3 and 4")
    equal(measure("zmq_detached[o]", PIPE, LATE, pause(1, 2.5, 6.5), "sweep: zmq.o.heartbeat = 1 s/1 s, 1 s/5 s"),
          [1, 0], "heartbeats notice a pause that exceeds their timeout")
    equal(measure("completion_mean_ms", PIPE, LATE, pause(1, 1.2, 3.2), "producer p: count = 1",
                  "consumer c: service-time = 500 ms"), [10 + 500 + 2000], "a consumer keeps its remaining work")

    # The queue of the publisher holds 10 messages, and each TCP buffer 100 kB, plus a message that fits only in part.
    taken, = measure("consumer_taken", PUBLISH, pause(1, 0.5, 30), "zmq o: sndhwm = 10; sndbuf = 100 kB",
                     "zmq i: rcvbuf = 100 kB", "producer p: count = 100; size = 10 kB; arrivals = 100 ms")
    equal(30 <= taken <= 32, True, f"a paused subscriber gets what fits into the buffers: {taken}")


def stores():
    # A put and a get wait for their replies, so the messages 3 to 6 follow each other at intervals of 20 ms.
    equal(added_latency((QUEUE, LATE), pause(2, 2.5, 6.5)), (10, 3490 + 2510 + 1530 + 550), "a paused queue")
    equal(measure("consumer_taken producer_failed", QUEUE, LATE, pause(2, 2.5, 6.5),
                  failure("host-crash", "n2", 4.5, 5)), [(9, 1)], "its crash loses the put that waits")

    pushed = AMQP, LATE, "consumer c: mode = push"
    equal(added_latency(pushed, pause(2, 2.5, 6.5)), (10, 3490 + 2490 + 1490 + 490), "a paused broker")
    equal(measure("consumer_taken producer_failed", *pushed, pause(2, 2.5, 6.5), failure("broker-kill", "r", 4.5, 5),
                  "sweep: producer.p.resend-unconfirmed = no, yes"), [(6, 2), (10, 0)],
          "its crash loses the messages 3 and 4, and 5 and 6 find no connection, unless they are resent")

    # A publication fails without a connection, and the restarted broker answers no handshake before the pause ends.
    equal(measure("consumer_taken producer_failed", *pushed, pause(2, 2.5, 6.5), failure("broker-kill", "r", 4.5, 5),
                  "sweep: failure.pause.until = 5.5 s, 9.5 s"), [(7, 1), (3, 5)], "each further second costs a message")
    equal(measure("consumer_redelivered", *pushed, pause(1, 9.5, 30), "consumer c: ack = manual",
                  "sweep: broker.r.heartbeat = 4 s, 60 s"), [1, 0], "a broker gives up on a paused consumer")
    equal(measure("consumer_taken consumer_duplicates", CHANNEL, LATE, pause(1, 2.5, 6.5)), [(10, 0)],
          "a channel waits for a paused queue manager")


def sockets():
    echo = SOCKETS + "; send = 1 B; start = 1 s", "socket-server s: answer = echo"
    equal(measure("socket_connect_mean_ms socket_round_trip_mean_ms", *echo, pause(1, 0.5, 3)), [(20, 3010 - 1020)],
          "a socket connects at once, and gets its echo after the pause")
    equal(measure("socket_server_datagrams", SOCKETS + "; type = datagram; send = 10 * 1 kB; start = 1 s",
                  "socket-server s: type = datagram; rcvbuf = 4 kB", pause(1, 0.5, 3)), [4],
          "datagrams overflow the receive buffer")


def routes():
    chain = RPC, ONCE, "overlay: kind = chain", "process b: node = 2", pause(1, 0.5, 3)
    equal(measure(LATENCY, *chain, "sweep: rpc.s.route = direct, overlay"), [20, 3030 - 1000],
          "a paused node forwards no packet")
    equal(measure("rpc_unfinished packets_lost", *chain, "rpc s: route = overlay", failure("host-crash", "n1", 2, 2.5)),
          [(1, 1)], "and loses it in a crash")


servers()
clients()
crashes()
zeromq()
stores()
sockets()
routes()
end()
