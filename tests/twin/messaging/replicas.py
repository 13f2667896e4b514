# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients that call several servers in turn, some of which are dead from the start.

All calls end before a client may connect again, because that wait is random."""
import collections
from types import SimpleNamespace as Record

from common import Clock, draw_hosts, mean_ms, section, span, us


def draw_replicas(r):
    servers = [f"server{i}" for i in range(r.randint(2, 4))]
    c = draw_hosts(r, servers, [])
    c.servers, c.stream = servers, r.random() < 0.7
    c.dead = [name for name in servers if r.random() < 0.4]
    c.tags += ["stream" if c.stream else "datagram", f"{len(c.dead)} of {len(servers)} servers dead"]
    for name in servers:
        c.text += section(f"rpc {name}", server=name, transport="stream" if c.stream else None)
    c.waits = c.stream and r.random() < 0.5  # all clients wait for any server, and some dead hosts are silent
    c.silent = [name for name in c.dead if c.waits and r.random() < 0.5]
    c.tags += [f"calls wait, {len(c.silent)} silent"] * c.waits
    for name in c.dead:
        c.text += section(f"failure {name}", kind="host-crash" if name in c.silent else "process-crash", target=name,
                          at="1 ms")

    c.sections = []
    for name in r.sample(["a", "b", "c"], r.randint(1, 3)):
        k = Record(name=name, count=r.randint(1, 3), servers=r.choice([servers, servers, servers[::-1]]),
                   calls=r.randint(1, 10), gap=span(r, 10, 50), attempts=r.randint(1, 3), backoff=span(r, 1, 30),
                   failover=c.waits or r.random() < 0.7)
        c.text += section(f"process {name}", node=0, count=k.count)
        c.text += section(f"rpc-client {name}", processes=name, rpc=", ".join(k.servers), calls=k.calls, loop="open",
                          arrivals=us(k.gap), max_attempts=k.attempts, initial_backoff=us(k.backoff), jitter="none",
                          failover="yes" if k.failover else "no", wait_for_ready="yes" if c.waits else None)
        c.sections.append(k)
    return c


def model_replicas(c, _):
    clock, count, latencies = Clock(), collections.Counter(), []
    round_trip = 2 * c.latency

    def has_refused(k, server):
        return server in c.dead and server in k.answers_at and k.answers_at[server] <= clock.now

    def make_waiting_call(k):
        """The first call connects to all servers.  Once some have accepted, only these take turns."""
        connected_at = k.answers_at.setdefault("all", clock.now + round_trip)
        alive = [server for server in k.ring if server not in c.dead]
        is_refused = k.ring[0] in c.dead and k.ring[0] not in c.silent and clock.now < connected_at
        count["ties"] += is_refused and len(alive) > 1  # all servers answer at once, so any can be the first to accept
        if alive:
            count[f"rpc_executions[{alive[0]}]"] += 1
            latencies.append(max(0, connected_at - clock.now) + round_trip)
            if connected_at <= clock.now:
                k.ring.rotate(-k.ring.index(alive[0]))
        k.ring.rotate(-1)

    def make_call(k):
        if k.failover and not all(has_refused(k, server) for server in k.servers):
            while has_refused(k, k.ring[0]):
                k.ring.rotate(-1)
        attempt(k, k.ring.copy(), clock.now, 1)
        k.ring.rotate(-1)

    def attempt(k, ring, began, number, tried=1):
        server = ring[0]
        connecting = max(0, k.answers_at.setdefault(server, clock.now + round_trip) - clock.now) if c.stream else 0
        if server not in c.dead:
            count[f"rpc_executions[{server}]"] += 1
            latencies.append(clock.now + connecting + round_trip - began)
        elif c.stream and k.failover and tried < len(ring):
            ring.rotate(-1)
            clock.after(connecting, attempt, k, ring, began, number, tried + 1)
        elif number == k.attempts:
            count["rpc_unavailable"] += 1
        else:
            count["rpc_retries"] += 1
            ring.rotate(-1 if k.failover else 0)
            refusal = connecting if c.stream else round_trip
            clock.after(refusal + k.backoff * 2 ** (number - 1), attempt, k, ring, began, number + 1)

    clients_of = collections.Counter()
    for given in sorted(c.sections, key=lambda k: k.name):
        for _ in range(given.count):
            k = Record(**vars(given), ring=collections.deque(given.servers), answers_at={})
            k.ring.rotate(-clients_of[tuple(k.servers)])
            clients_of[tuple(k.servers)] += 1
            for number in range(1, k.calls + 1):
                clock.after(number * k.gap, make_waiting_call if c.waits else make_call, k)

    clock.run(c.end)
    executions = [f"rpc_executions[{server}]" for server in c.servers]
    count["rpc_executions"] = sum(count[name] for name in executions)
    names = ["rpc_unavailable", "rpc_retries", "rpc_executions", *([] if count["ties"] else executions)]
    return dict({name: count[name] for name in names}, rpc_ok=len(latencies), rpc_latency_mean_ms=mean_ms(latencies))
