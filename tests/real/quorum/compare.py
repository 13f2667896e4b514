# SPDX-License-Identifier: GPL-3.0-or-later
"""A quorum queue and Banyan process and dead-letter the same messages, in the same order.

All messages are in the queue before its consumer starts.  Banyan draws the poison, and RabbitMQ gets the same.

usage: compare.py BANYAN DIRECTORY PORT"""
import os
import signal
import subprocess
import sys
import time

import pika

BANYAN, DIRECTORY, PORT = sys.argv[1:]
MESSAGES = 20
QUIET_S = 0.2  # long enough for the broker to take all acknowledgements, and to fill the prefetch window

SCENARIO = f"""[scenario]
duration = 200 s
[network]
latency = 1 ms
[overlay]
kind = complete
nodes = 2
[process shop]
node = 0
[process worker]
node = 1
start = 1 s
restart = 1 s
[broker b]
[amqp-queue b.jobs]
dead-letter-exchange = b
dead-letter-routing-key = dead
[amqp-queue b.dead]
[producer shop]
processes = shop
to = b.jobs
arrivals = 1 ms
count = {MESSAGES}
poison = 15 %
[consumer worker]
processes = worker
from = b.jobs
mode = push
ack = manual
service-time = 50 ms
"""


def simulate(seed, *settings):
    """Returns the numbers of the messages that have failed, were acknowledged, and were dead-lettered."""
    file, trace = f"{DIRECTORY}/poison.ini", f"{DIRECTORY}/trace.tsv"
    with open(file, "w", encoding="utf-8") as text:
        text.write(SCENARIO)
    options = [word for setting in (f"scenario.seed={seed}", *settings) for word in ("--set", setting)]
    subprocess.run([BANYAN, "run", file, "-o", f"{DIRECTORY}/out", "--fresh", "--only", "default:0:0", "--trace", trace,
                    *options], check=True, capture_output=True)

    with open(trace, encoding="utf-8") as text:
        rows = [line.split("\t") for line in text]
    return [[int(row[5]) % 2**32 for row in rows if row[1] == event]
            for event in ("consumer.poison", "amqp.ack", "amqp.deadletter")]


def connect():
    return pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", int(PORT)))


def consume(queue, poison, prefetch, crashes, log):
    """One life of the consumer.  It ends with a crash, or when the queue stays empty."""
    channel = connect().channel()
    channel.basic_qos(prefetch_count=prefetch)
    for method, _, body in channel.consume(queue, inactivity_timeout=5 * QUIET_S):
        if not method:
            return

        print(int(body), file=log, flush=True)
        if int(body) not in poison:
            channel.basic_ack(method.delivery_tag)
            continue

        time.sleep(QUIET_S)
        if crashes:
            os.kill(os.getpid(), signal.SIGKILL)
        channel.basic_reject(method.delivery_tag, requeue=True)


def supervise(*arguments):
    """Runs the consumer in a process of its own, and restarts it after each crash."""
    while True:
        child = os.fork()
        if not child:
            try:
                consume(*arguments)
                os._exit(0)
            finally:
                os._exit(1)

        status = os.waitpid(child, 0)[1]
        if not os.WIFSIGNALED(status):
            assert status == 0, "the consumer has failed"
            return
        time.sleep(QUIET_S)


def measure(name, poison, limit, prefetch, crashes):
    """Returns the same as simulate()."""
    with connect() as connection:
        channel = connection.channel()
        channel.queue_declare(f"{name} dead")
        channel.queue_declare(name, durable=True, arguments={
            "x-queue-type": "quorum", "x-delivery-limit": limit,
            "x-dead-letter-exchange": "", "x-dead-letter-routing-key": f"{name} dead"})
        channel.confirm_delivery()
        for number in range(1, MESSAGES + 1):
            channel.basic_publish("", name, str(number))

    with open(f"{DIRECTORY}/processed", "w+", encoding="utf-8") as log:
        supervise(name, poison, prefetch, crashes, log)
        log.seek(0)
        processed = [int(line) for line in log]

    dead = []
    with connect() as connection:
        channel = connection.channel()
        while body := channel.basic_get(f"{name} dead", auto_ack=True)[2]:
            dead.append(int(body))
    return [[n for n in processed if n in poison], [n for n in processed if n not in poison], dead]


CASES = [(1, 3, 1, False), (2, 2, 4, False), (1, 3, 1, True), (1, 3, 5, True), (2, 1, 3, True), (3, 0, 4, True),
         (4, 2, 8, True), (3, 2, 0, True)]
differences = good_but_dead = 0
for seed, limit, prefetch, crashes in CASES:
    name = f"seed {seed}, limit {limit}, prefetch {prefetch}, {'crash' if crashes else 'requeue'}"
    poison = set(simulate(seed)[0])
    assert poison, f"{name}: no message is poison"

    simulated = simulate(seed, f"amqp-queue.b.jobs.delivery-limit={limit}", f"consumer.worker.prefetch={prefetch}",
                         "consumer.worker.on-poison=crash" if crashes else "consumer.worker.requeue=yes")
    real = measure(name, poison, limit, prefetch, crashes)
    good_but_dead += len(set(real[2]) - poison)
    differences += real != simulated

    print(name, "agrees" if real == simulated else "DIFFERS")
    for what, of_rabbit, of_banyan in zip(("failed", "acknowledged", "dead-lettered"), real, simulated):
        print(f"  {what}: RabbitMQ {of_rabbit}, Banyan {'the same' if of_rabbit == of_banyan else of_banyan}")

print(f"{len(CASES) - differences} of {len(CASES)} cases agree; {good_but_dead} good messages were dead-lettered")
sys.exit(bool(differences) or not good_but_dead)
