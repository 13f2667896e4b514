# SPDX-License-Identifier: GPL-3.0-or-later
"""Textbook statements about messaging hold in the scenarios that a student would write for them."""
from statistics import mean

from lab import HERE, end, equal, near
from rows import Row, run, values


def lesson(name: str, *settings: str, replications: int = 1) -> list[Row]:
    options = (f"--set={setting}" for setting in settings)
    return run(f"{HERE}/cases/lecture/{name}.ini", *options, replications=replications)[1]


def rpc() -> None:
    equal(values(lesson("rpc-suspend"), "rpc_latency_mean_ms", "rpc_blocked_s"), [(120, 1.2), (520, 5.2), (2020, 20.2)],
          "the caller waits for the round trip and the service")

    # The call lasts from 0.5 s to 2.52 s.  Without a deadline, it would be retransmitted until it succeeds.
    rows = lesson("rpc-fail", "rpc-client.caller.arrivals=500 ms", "rpc-client.caller.deadline=2500 ms")
    equal(values(rows, "rpc_ok", "rpc_interrupted", "rpc_deadline_exceeded"),
          [(1, 0, 0), (0, 1, 0), (0, 0, 1), (0, 0, 1), (0, 0, 1)], "a call fails if either machine does")

    rows = lesson("rpc-loss", "rpc-client.caller.calls=1000", "scenario.duration=1 h")
    losses = 0, 0.1, 0.3
    near([row["rpc_success_ratio"] for row in rows], [(1 - p) ** 2 for p in losses] + [1] * 6, "calls under loss",
         absolute=0.05)
    near([row["rpc_executions"] / 1000 for row in rows[3:]], [1 / (1 - p) for p in losses] + [1] * 3,
         "executions per call", absolute=0.08)


def sockets() -> None:
    equal(values(lesson("socket-ops")[:2], "socket_connect_mean_ms", "socket_round_trip_mean_ms", "socket_received"),
          [(20, 20, 300), (None, None, 0)], "connecting and an echo take a round trip each")
    equal(values(lesson("socket-one"), "socket_completed"), [10] * 4, "all clients are served with every backlog")


def zeromq() -> None:
    equal(values(lesson("zmq-req"), "zmq_replies", "producer_unfinished"), [(30, 0), (30, 0), (6, 3)],
          "REQ waits for a late server, and hangs after a crash")

    fine, late, crash, partition, slow = (row["consumer_taken[readers]"] for row in lesson("zmq-pubsub"))
    equal((fine, late, crash, partition, slow), (200, 2 * 49, 200 - 21, 200, 200),
          "subscribers miss only what is published while they are away")

    rows = lesson("zmq-pipeline")[:3]
    near([row["consumer_last_s[work]"] + 0.4 for row in rows], [49, 25, 13], "workers share the jobs", absolute=0.4)
    equal(values(rows, "completed_ratio"), [1] * 3, "and finish all")
    equal(values(lesson("zmq-early"), "consumer_taken"), [10, 10, 5], "PUSH waits for its peer, and PUB does not")


def queues() -> None:
    rows = lesson("queue-modes", replications=5)
    equal(values(rows, "consumer_taken"), [50] * 15, "each mode receives all")
    latencies = sorted(row["consumer_latency_mean_ms"] for row in rows)
    near([mean(latencies[:5]), mean(latencies[5:10])], [20, 40], "get and notify", absolute=2)
    near([mean(latencies[10:])], [520], "poll", absolute=60)

    equal(values(lesson("queue-later"), "consumer_taken", "queue_queued"),
          [(10, 0), (10, 0), (0, 10), (0, 0), (10, 0)], "a queue stores messages for later")

    equal(values(lesson("rpc-vs-queue"), "completed_ratio"), [0.5, 0.9],
          "the waiting get of a crashed host takes one message with it")
    equal(values(lesson("rpc-vs-queue", "consumer.c.processes=b", "consumer.c.from=q", "queue.q.node=1",
                        "consumer.c.ack=manual"), "completed_ratio"), [0.5, 1], "unless it must be acknowledged")

    rows = lesson("mq", "mq-queue.QA.orders.remote=orders@QB", "producer.p.to=orders@QA", "scenario.duration=10 min")
    equal(values(rows, "consumer_taken", "consumer_duplicates"), [(20, 0)] * 3, "a channel delivers exactly once")
    equal(values(lesson("amqp"), "consumer_taken"), [0, 10, 0, 10], "persistent messages survive their broker")


for test in rpc, sockets, zeromq, queues:
    test()
end()
