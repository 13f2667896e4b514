# SPDX-License-Identifier: GPL-3.0-or-later
"""ZeroMQ.  Only the side that connects fails, because a reconnection waits for a random time."""
import collections
from types import SimpleNamespace as Record

from common import (Clock, account, consumer_account, draw_hosts, draw_producer, launch, mean_ms, producer_account,
                    section, span, until_reset, us)


def draw_zmq(r):
    fan_out, publish = r.random() < 0.7, r.random() < 0.5
    producers = [f"producer{i}" for i in range(1 if fan_out else r.randint(1, 2))]
    consumers = [f"consumer{i}" for i in range(r.randint(1, 3) if fan_out else 1)]
    c = draw_hosts(r, producers + consumers, ["consumer0" if fan_out else "producer0"])
    c.fan_out, c.publish = fan_out, publish
    c.tags += ["PUB" if publish else "PUSH", "binds" if fan_out else "connects"]
    c.producers = [draw_producer(r, c, name, name) for name in producers]
    c.consumers = [Record(name=name, service=r.choice([0, span(r, 10, 300),
                                                       span(r, 300, 1500)]) if len(producers) == 1 else 0,
                          at=span(r, 1, 1400) if i else 0) for i, name in enumerate(consumers)]
    for p in c.producers:
        end = dict(bind="producer0.port") if fan_out else dict(connect="consumer0.port")
        c.text += section(f"zmq {p.name}", processes=p.name, type="PUB" if publish else "PUSH", **end)
    for k in c.consumers:
        end = dict(connect="producer0.port") if fan_out else dict(bind="consumer0.port")
        c.text += section(f"zmq {k.name}", processes=k.name, type="SUB" if publish else "PULL", at=us(k.at), **end)
        c.text += section(f"consumer {k.name}", processes=k.name, from_=k.name, service_time=us(k.service))
    return c


def model_zmq(c, _):
    clock, count, hop, delays = Clock(), collections.Counter(), c.latency, []
    receivers = [k.name for k in c.consumers] if c.publish else [None]

    def start_producer(p):
        p.pipes, p.turn, p.blocked, p.next = [], 0, False, p.start + max(clock.now, p.made * p.gap)
        if not c.fan_out and c.publish:
            clock.after(6 * hop, attach, p, consumers[0], owner=p)
        elif not c.fan_out:
            attach(p, consumers[0], ready=clock.now + 4 * hop)  # Taken from Banyan: the length of the handshake
        clock.after(p.next - clock.now, send, p, owner=p)

    def start_consumer(k):
        k.unread, k.busy = [], None
        if c.fan_out:
            clock.after(k.at + 5 * hop, attach, producers[0], k, owner=k)

    def stop_consumer(k):
        if k.busy:
            k.busy.state = "consumer_crashed"
        if not c.failure.host:
            clock.after(hop, detach, producers[0], k, k.life - 1)

    def attach(p, k, ready=0):
        p.pipes.append(Record(to=k, life=k.life, ready=ready))
        if p.blocked:
            send(p)

    def detach(p, k, life):
        for i, pipe in enumerate(p.pipes):
            if pipe.to is k and pipe.life == life:
                p.pipes[i] = p.pipes[-1]
                p.pipes.pop()
                p.turn %= len(p.pipes) or 1

    def send(p):
        p.blocked = p.made < p.count and not p.pipes and not c.publish
        if p.blocked or p.made == p.count:
            return

        items = {name: Record(due=p.start + p.made * p.gap, state="not_received") for name in receivers}
        p.items += items.values()
        for pipe in p.pipes if c.publish else [p.pipes[p.turn]]:
            item = items[pipe.to.name if c.publish else None]
            clock.after(max(0, pipe.ready - clock.now) + hop, arrive, p, pipe, item)
        p.turn = (p.turn + 1) % (len(p.pipes) or 1)
        p.made += 1
        p.next += p.gap
        clock.after(max(0, p.next - clock.now), send, p, owner=p)

    def arrive(p, pipe, item):
        if pipe.life == pipe.to.life:
            pipe.to.unread.append(item)
            read(pipe.to)
        elif c.failure.host and not hasattr(pipe, "stalled"):
            pipe.stalled = True
            clock.after(until_reset(c, clock.now - hop) - hop, detach, p, pipe.to, pipe.life)

    def read(k):
        if k.unread and not k.busy:
            k.busy = k.unread.pop(0)
            k.busy.state = "unfinished"
            count["consumer_taken"] += 1
            clock.after(k.service, finish, k, k.busy, owner=k)

    def finish(k, item):
        item.state, item.ended = "completed", clock.now
        delays.append(clock.now - item.due)
        k.completed += 1
        k.busy = None
        read(k)

    producers = [launch(clock, c.failure, p, start_producer, made=0, items=[]) for p in c.producers]
    consumers = [launch(clock, c.failure, k, start_consumer, stop_consumer, completed=0) for k in c.consumers]
    clock.run(c.end)
    planned = sum(len(p.due) for p in producers)
    senders = [producer_account(p, len(receivers), [item.state for item in p.items] + ["unfinished"] * p.blocked,
                                [item.ended for item in p.items if item.state == "completed"]) for p in producers]
    return dict(account(senders, c.end), **consumer_account(consumers, planned), due_to_done_mean_ms=mean_ms(delays),
                received_ratio=count["consumer_taken"] / (planned * len(receivers)), producer_planned=planned,
                producer_sent=sum(p.made for p in producers), consumer_taken=count["consumer_taken"])
