# SPDX-License-Identifier: GPL-3.0-or-later
"""A queue with competing consumers."""
import collections
import heapq
from types import SimpleNamespace as Record

from common import (Clock, S, account, consumer_account, draw_hosts, draw_producer, launch, mean_ms, producer_account,
                    section, span, until_reset, us)


def draw_queue(r):
    producers = [f"producer{i}" for i in range(r.choice([1, 1, 2]))]
    consumers = [f"consumer{i}" for i in range(r.randint(1, 3))]
    c = draw_hosts(r, producers + consumers, ["producer0", "consumer0", "consumer0"])
    c.depth, c.ack = r.choice([0, 0, r.randint(2, 6)]), r.choice(["auto", "manual"])
    c.text += section("queue jobs", node=0, maxdepth=c.depth)
    c.tags.append(c.ack)
    c.producers = [draw_producer(r, c, name, "jobs") for name in producers]
    c.consumers = [Record(name=name, service=r.choice([0, span(r, 10, 300), span(r, 300, 1500)]),
                          start=span(r, 100, 900) if i else 0)
                   for i, name in enumerate(consumers)]
    for k in c.consumers:
        c.text += section(f"consumer {k.name}", processes=k.name, from_="jobs", ack=c.ack, service_time=us(k.service),
                          start=us(k.start))
    return c


def model_queue(c, _):
    clock, count, hop = Clock(), collections.Counter(), c.latency
    stored, waiting, held, done, heard = [], [], {}, {}, {}
    at_consumer = {}  # the latest state, by producer and due time

    def start_producer(p):
        p.next = p.start + max(clock.now, p.made * p.gap)
        # Taken from Banyan: a client connects after `start`, which takes two round trips.
        clock.after(max(p.start + 4 * hop, p.next - clock.now), put, p, owner=p)

    def stop_producer(p):
        if p.sends[-1:] == ["unfinished"]:
            p.sends[-1] = "interrupted"

    def put(p):
        if p.made < p.count:
            clock.after(hop, store, p, p.life, (p.name, p.start + p.made * p.gap))
            p.sends.append("unfinished")
            p.made += 1
            p.next += p.gap

    def store(p, life, message):
        full = c.depth and len(stored) + len(held) >= c.depth
        if not full:
            heapq.heappush(stored, (clock.now, *message))
            hand_out()
        if p.life == life:
            clock.after(hop, put_returns, p, full, owner=p)

    def put_returns(p, full):
        count["producer_failed" if full else "producer_sent"] += 1
        p.sends[-1] = "refused" if full else "not_received"
        clock.after(max(0, p.next - clock.now), put, p, owner=p)

    def start_consumer(k):
        clock.after(k.start + 4 * hop, ask, k, owner=k)

    def note(message, state):
        at_consumer[message[1:]] = "completed" if message in done else state

    def stop_consumer(k):
        if k.last:
            note(k.last, "consumer_crashed")
        clock.after(hop, probe if c.failure.host else close, (k.name, k.life - 1))

    def probe(session):
        """The queue probes every 10 s, and a restarted host resets.

        Taken from Banyan: the time counts from the last request."""
        if session in heard:
            if clock.now == heard[session] + 10 * S:
                heard[session] = clock.now
                if clock.now + hop >= c.failure.until:
                    clock.after(2 * hop, close, session)
            clock.after(heard[session] + 10 * S - clock.now, probe, session)

    def close(session):
        if session in waiting:
            waiting.remove(session)
        if session in held:
            heapq.heappush(stored, held.pop(session))
            hand_out()

    def ask(k):
        clock.after(hop, get, (k.name, k.life))

    def get(session):
        heard[session] = clock.now
        waiting.append(session)
        hand_out()

    def hand_out():
        while stored and waiting:
            session, message = waiting.pop(0), heapq.heappop(stored)
            if c.ack == "manual":
                held[session] = message
            clock.after(hop, take, session, message)

    def take(session, message):
        k = consumers[session[0]]
        if k.life == session[1]:
            count["consumer_taken"] += 1
            k.last = message
            note(message, "unfinished")
            clock.after(k.service, finish, k, message, owner=k)
        elif c.failure.host:
            del heard[session]
            clock.after(until_reset(c, clock.now - hop) - hop, close, session)

    def finish(k, message):
        k.completed += message not in done
        done.setdefault(message, clock.now - message[2])
        note(message, "completed")
        if c.ack == "manual":
            clock.after(hop, held.pop, (k.name, k.life))
        clock.after(2 * hop * (c.ack == "manual"), ask, k, owner=k)

    producers = [launch(clock, c.failure, p, start_producer, stop_producer, made=0, sends=[]) for p in c.producers]
    consumers = {k.name: launch(clock, c.failure, k, start_consumer, stop_consumer, last=None, completed=0)
                 for k in c.consumers}
    clock.run(c.end)
    planned = sum(len(p.due) for p in producers)
    senders = [producer_account(p, 1, [at_consumer.get((p.name, due), sent) for due, sent in zip(p.due, p.sends)],
                                [due + delay for (_, name, due), delay in done.items() if name == p.name])
               for p in producers]
    return dict({name: count[name] for name in ("producer_sent", "producer_failed", "consumer_taken")},
                **account(senders, c.end), **consumer_account(consumers.values(), planned),
                due_to_done_mean_ms=mean_ms(done.values()), producer_planned=planned,
                producer_unattempted=planned - sum(p.made for p in producers))
