# SPDX-License-Identifier: GPL-3.0-or-later
"""Poison messages, the delivery limit and the visibility timeout.  The expected values are computed by hand;
tests/real/quorum compares the limit with RabbitMQ."""
import math
from pathlib import Path

from lab import ask, banyan, check, end, equal, near, says, text, write
from rows import STATES, run, scenario, values

BASE = """scenario: duration = 20 s
network: latency = 1 ms
overlay: kind = complete; nodes = 3
process shop: node = 1
process worker: node = 2
producer p: processes = shop; count = 1
consumer c: processes = worker; ack = manual; service-time = 100 ms"""
BROKER = """broker b: node = 0
amqp-queue b.q:
producer p: to = b.q; poison = 100 %
consumer c: from = b.q; mode = push; prefetch = 1"""
QUEUE = "queue q: node = 0\nproducer p: to = q\nconsumer c: from = q"
DEAD = "amqp-queue b.dead:\namqp-queue b.q: dead-letter-exchange = b; dead-letter-routing-key = dead"
REQUEUE = "consumer c: requeue = yes"
CRASH = "consumer c: on-poison = crash\nprocess worker: restart = 1 s"
LIMIT = "amqp-queue b.q: delivery-limit = 3"
BACKOUT = "queue aside: node = 0\nqueue q: backout-queue = aside; backout-threshold = 3"
SLOW = """scenario: duration = 300 s
queue q: visibility-timeout = 30 s
process worker: count = 6
consumer c: service-time = 100 s"""


def file(*lines):
    return write("s.ini", scenario(BASE, *lines))


def measure(metrics, *lines):
    rows = run(file(*lines), "--format", "none")[1]
    assert sum(rows[0][f"work_{state}"] for state in STATES) == rows[0]["work_planned"], rows
    return values(rows, *metrics.split())[0]


def poison():
    stream = "producer p: poison = 10 %; count = 2000; arrivals = 200 /s\nconsumer c: service-time = 1 ms"
    made, rejected, completed, last = measure("producer_poison work_rejected work_completed producer_last_s",
                                              BROKER, stream)
    near(made, 200, "a tenth of the messages is poison", absolute=3 * math.sqrt(2000 * 0.1 * 0.9))
    equal((rejected, completed), (made, 2000 - made), "exactly these are rejected")
    equal(measure("producer_last_s", BROKER, stream, "producer p: poison = 0"), last, "poison changes no arrival")
    rows = run(file(BROKER, stream, "producer p: count = 200"), "--format", "none", replications=8)[1]
    check(len(set(values(rows, "producer_poison"))) > 1, "each run draws its own poison messages")
    equal(measure("consumer_taken work_consumer_crashed", BROKER, CRASH, "consumer c: ack = auto"), (1, 1),
          "with automatic acknowledgement, a crash loses the message")
    equal(measure("consumer_taken work_consumer_crashed", BROKER, CRASH, "process worker: count = 2; restart = never"),
          (2, 1), "without a restart, it crashes each worker once")
    equal(measure("work_rejected consumer_poison_loops", "zmq out: processes = shop; type = PUB; bind = shop.out",
                  "zmq in: processes = worker; type = SUB; connect = shop.out\nprocess worker: count = 3",
                  "producer p: to = out; topics = a; start = 1 s; poison = 100 %\nconsumer c: from = in; ack = auto"),
          (3, 0), "each subscriber fails once, which is no loop")


def limits():
    counts = "consumer_taken amqp_over_limit amqp_dead_lettered amqp_dropped_rejected consumer_poison_loops"
    equal(measure(counts, BROKER, REQUEUE, LIMIT, DEAD), (4, 1, 1, None, 0), "four deliveries, then a dead letter")
    equal(measure(counts, BROKER, CRASH, LIMIT, DEAD), (4, 1, 1, None, 0), "also with crashes")
    equal(measure(counts, BROKER, REQUEUE, LIMIT), (4, 1, None, 1, 0), "without an exchange for it, it is dropped")
    equal(measure("consumer_taken", BROKER, REQUEUE, "amqp-queue b.q: delivery-limit = 0"), 1, "0 allows no return")
    equal(measure("consumer_taken", BROKER, REQUEUE, LIMIT, "broker b: protocol = amqp-1.0"), 4, "also in AMQP 1.0")
    equal(measure("consumer_taken amqp_dead_lettered work_not_received", BROKER, CRASH, LIMIT, DEAD,
                  "producer p: count = 5; arrivals = 0 s\nconsumer c: prefetch = 5"), (4, 5, 4),
          "four crashes also exhaust the messages that were only prefetched")
    equal(measure("consumer_taken amqp_dead_lettered amqp_queued amqp_dropped", BROKER, DEAD,
                  "amqp-queue b.q: delivery-limit = 0\nbroker b: store-latency = 5 ms",
                  "producer p: poison = 0; persistent = yes\nconsumer c: service-time = 5 s",
                  "failure f: kind = broker-kill; target = b; at = 1 s; until = 2 s"), (1, 1, 1, 0),
          "a crash of the broker counts, and loses no dead letter")
    equal(measure("consumer_taken queue_moved consumer_poison_loops", QUEUE, CRASH, BACKOUT,
                  "producer p: poison = 100 %"), (3, 1, 0), "a queue sets the message aside after three crashes")


def loops():
    taken, looping = measure("consumer_taken consumer_poison_loops", BROKER, REQUEUE, "scenario: drain = 0 s")
    near(taken, 20_000 / 102, "a loop takes the service time and a round trip, until the run ends", absolute=1)
    equal(looping, 1, "it is counted")
    check("[consumer c]" in text("why", "out") and "delivery-limit" in text("why", "out"),
          "why names it, and the remedy")
    trials = ask("why", file(BROKER, REQUEUE, "producer p: poison = 50 %; count = 10"))["messaging"][0]["trials"]
    equal([(trial["without"], trial["completed_ratio"]["p"]) for trial in trials[1:]], [(["producer.p.poison"], 1)],
          "without the poison, all messages complete")
    equal(measure("consumer_poison_loops", BROKER, "amqp-queue b.q: dead-letter-exchange = b", LIMIT), 1,
          "the limit does not end a cycle of dead letters")
    equal(measure("consumer_taken consumer_poison_loops", BROKER, REQUEUE, "producer p: ttl = 1 s"),
          (math.ceil(1000 / 102), 0), "a time to live ends the returns, so they are no loop")

    near(measure("consumer_taken", BROKER, REQUEUE, "scenario: drain = 0 s\nconsumer c: service-time = 0 s"),
         20_000 / 2, "without a service time, the latency paces it, after the handshakes", absolute=10)
    says(2, "no time passes", "without a latency either, it is an error", "run",
         file(QUEUE, REQUEUE, "producer p: poison = 100 %\nconsumer c: service-time = 0 s",
              "process worker: node = 0; count = 50"), "-o", "out", "--fresh", "-j", 1, "--replications", 1)
    says(2, "no time passes", "so is a loop of crashes", "run",
         file(BROKER, CRASH, "consumer c: service-time = 0 s\nprocess worker: node = 0; restart = 0 s"),
         "-o", "out", "--fresh", "-j", 1, "--replications", 1)


def visibility():
    counts = "consumer_taken queue_timeouts queue_delivered work_completed"
    equal(measure(counts, QUEUE, SLOW), (4, 3, 1, 1), "a job of 100 s begins at 0, 30, 60 and 90 s")
    equal(measure(counts, QUEUE, SLOW, "process worker: node = 0"), (4, 3, 1, 1), "also on the node of the queue")
    equal(measure(counts, QUEUE, SLOW, "queue q: visibility-timeout = 1 h"), (1, 0, 1, 1),
          "a long timeout repeats nothing")
    equal(measure(counts + " queue_queued", QUEUE, SLOW, "process worker: count = 1"), (1, 1, 1, 1, 0),
          "a late acknowledgement removes a message that waits")
    near(measure("completion_mean_ms", QUEUE, SLOW), 100_000, "the first execution completes it", absolute=20)
    equal(measure("consumer_taken queue_moved work_completed", QUEUE, SLOW, BACKOUT, "queue q: backout-threshold = 2"),
          (2, 1, 1), "each timeout is a backout")
    equal(measure(counts, QUEUE, SLOW, "failure f: kind = process-crash; target = worker[0]; at = 50 s"), (5, 4, 1, 1),
          "if the first consumer crashes, the second removes it at 130 s")
    equal(measure("consumer_taken queue_dropped", QUEUE, SLOW,
                  "failure f: kind = crash; nodes = 0; at = 40 s; recover-after = 1 s"), (2, 1),
          "a crash of the queue ends the timeouts")


def chart_of(*lines):
    run(file(*lines), "--format", "none")
    text("plot", "out")
    return Path("out/plots/sequence.svg").read_text(encoding="utf-8")


def charts():
    check("delivery limit" in chart_of(BROKER, REQUEUE, LIMIT), "a chart shows where the limit drops a message")
    check("visibility timeout" in chart_of(QUEUE, SLOW), "and a timeout")
    check("poison message" in chart_of(BROKER, CRASH, LIMIT,
                                       "producer p: poison = 0.05 %; count = 10000; arrivals = 1 ms",
                                       "consumer c: service-time = 0.5 ms; prefetch = 10"), "and a late first crash")


def messages():
    done = banyan("check", file(QUEUE, SLOW, "consumer c: ack = auto"))
    line = scenario(BASE, QUEUE, SLOW).splitlines().index("ack = manual") + 1
    check(done.returncode == 2 and f"s.ini:{line}:" in done.stderr and "ack = manual" in done.stderr,
          "a visibility timeout needs acknowledgements", done)
    says(0, "restart = never", "a crash needs a restart", "check", file(BROKER, "consumer c: on-poison = crash"))
    says(0, "on-poison", "and poison", "check", file(QUEUE, CRASH))
    says(0, "delivery-limit", "a limit needs acknowledgements", "check", file(BROKER, LIMIT, "consumer c: ack = auto"))
    equal(banyan("check", file(BROKER, REQUEUE, LIMIT)).stderr, "", "poison gives requeue an effect")


poison()
limits()
loops()
visibility()
charts()
messages()
end()
