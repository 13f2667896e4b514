# SPDX-License-Identifier: GPL-3.0-or-later
"""Remote procedure calls."""
import collections
from types import SimpleNamespace as Record

from common import NEVER, Clock, account, draw_hosts, launch, mean_ms, section, span, us

STATE_OF = {"ok": "completed", "deadline_exceeded": "timed_out", "resource_exhausted": "refused", None: "unfinished"}


def draw_rpc(r):
    names = [f"client{i}" for i in range(r.choice([1, 1, 2]))]
    stream = r.random() < 0.1
    c = draw_hosts(r, ["server"] + names, [] if stream else ["server", "client0"])
    c.stream = stream
    c.semantics = None if stream else r.choice(["maybe", "at-least-once", "at-most-once", "at-most-once"])
    c.threads, c.capacity = r.choice([0, 1, 1, 2]), r.choice([0, 0, 0, 2])
    c.service = r.choice([0, span(r, 5, 100), span(r, 100, 700)])
    c.text += section("rpc service", server="server", transport="stream" if stream else None, semantics=c.semantics,
                      threads=c.threads, capacity=c.capacity, service_time=us(c.service))
    c.tags.append(c.semantics or "stream")
    c.clients = []
    for name in names:
        k = Record(name=name, calls=r.randint(3, 30), gap=span(r, 100, 1200), start=r.choice([0, span(r, 1, 1000)]),
                   loop=r.choice(["open", "closed"]), deadline=r.choice([NEVER, span(r, 100, 900), span(r, 900, 4000)]),
                   retry=NEVER if c.semantics in (None, "maybe") else span(r, 200, 1500),
                   attempts=r.choice([1, 1, 3, 5]), backoff=span(r, 50, 500))
        retries = dict(initial_backoff=us(k.backoff), jitter="none",
                       retryable="UNAVAILABLE, RESOURCE_EXHAUSTED") if k.attempts > 1 else {}
        c.text += section(f"rpc-client {name}", processes=name, rpc="service", calls=k.calls, arrivals=us(k.gap),
                          start=us(k.start),
                          loop=k.loop, deadline=us(k.deadline), retry_interval=us(k.retry), max_attempts=k.attempts,
                          **retries)
        c.clients.append(k)
        c.tags.append(k.loop)
    return c


def run_rpc(c, failure):
    clock, count = Clock(), collections.Counter()

    def start_client(k):
        k.connected = None
        clock.after(max(k.start, k.next - clock.now), make_call, k, owner=k)  # `start` applies again

    def stop_client(k):
        for call in k.made:
            if not call.status and k.loop == "closed":
                k.next = clock.now + k.gap
            if not call.status:
                call.status, call.ended = "interrupted", clock.now

    def make_call(k):
        if len(k.made) == k.calls:
            return
        call = Record(client=k, began=clock.now, planned=k.next, status=None, tries=0, attempt=None)
        k.made.append(call)
        clock.after(k.deadline, finish, call, "deadline_exceeded")
        if k.connected is None:
            k.connected = clock.now + 2 * c.latency * c.stream
        clock.after(max(0, k.connected - clock.now), try_call, call)
        if k.loop == "open":
            k.next += k.gap
            clock.after(k.gap, make_call, k, owner=k)

    def try_call(call):
        call.tries += 1
        call.attempt = object()
        transmit(call, call.attempt)

    def transmit(call, attempt):
        if not call.status and call.attempt is attempt:
            count["rpc_transmissions"] += 1
            clock.after(c.latency, request, call, attempt)
            clock.after(call.client.retry, transmit, call, attempt)

    def reply(call, attempt, status):
        if call.status or call.attempt is not attempt:
            return
        if status != "ok" and call.tries < call.client.attempts:
            call.attempt = None
            clock.after(call.client.backoff * 2 ** (call.tries - 1), try_call, call)
        else:
            finish(call, status)

    def finish(call, status):
        if not call.status:
            call.status, call.ended = status, clock.now
            if call.client.loop == "closed":
                call.client.next = clock.now + call.client.gap
                clock.after(call.client.gap, make_call, call.client, owner=call.client)

    def start_server(s):
        s.line, s.busy, s.known = [], 0, {}

    def request(call, attempt):
        if not server.up:
            if not failure.host:
                clock.after(c.latency, reply, call, attempt, "unavailable")
        elif c.semantics == "at-most-once" and attempt in server.known:
            if server.known[attempt]:
                clock.after(c.latency, reply, call, attempt, "ok")
        elif c.capacity and server.busy + len(server.line) >= c.capacity:
            clock.after(c.latency, reply, call, attempt, "resource_exhausted")
        else:
            server.known[attempt] = False
            server.line.append((call, attempt))
            serve()

    def serve():
        if server.line and server.busy < (c.threads or NEVER):
            server.busy += 1
            clock.after(c.service, served, *server.line.pop(0), owner=server)

    def served(call, attempt):
        count["rpc_executions"] += 1
        server.busy -= 1
        server.known[attempt] = True
        clock.after(c.latency, reply, call, attempt, "ok")
        serve()

    server = launch(clock, failure, Record(name="server"), start_server)
    clients = [launch(clock, failure, k, start_client, stop_client, made=[], next=k.start + k.gap) for k in c.clients]
    clock.run(c.end)
    return clients, count


def model_rpc(c, _):
    clients, count = run_rpc(c, c.failure)
    planned, delays, senders = 0, [], []
    for k, healthy in zip(clients, run_rpc(c, None)[0]):
        due = [call.began for call in healthy.made]
        plan = max(len(due), sum(call.status == "ok" for call in k.made))
        planned += plan
        count["unattempted"] += max(0, plan - len(k.made))
        # A call that is ahead of the plan is due when it is made.
        delays += [call.ended - min([call.planned] + due[i:i + 1])
                   for i, call in enumerate(k.made) if call.status == "ok"]

        is_blocked = k.loop == "closed" and not healthy.made[-1].status
        waits = [call.ended if call.status else c.end for call in k.made if k.loop == "closed"]
        senders.append(Record(name=k.name, planned=plan, first_due=due[0],
                              next_due=max([c.end if is_blocked else healthy.next, *waits]),
                              states=[STATE_OF.get(call.status, call.status) for call in k.made],
                              completions=[call.ended for call in k.made if call.status == "ok"]))

    calls = [call for k in clients for call in k.made]
    result = {f"rpc_{status}": sum((call.status or "unfinished") == status for call in calls)
              for status in ("ok", "deadline_exceeded", "unavailable", "resource_exhausted", "interrupted",
                             "unfinished")}
    return dict(result, **account(senders, c.end), due_to_done_mean_ms=mean_ms(delays), rpc_planned=planned,
                rpc_calls=len(calls), rpc_unattempted=count["unattempted"], rpc_executions=count["rpc_executions"],
                rpc_transmissions=count["rpc_transmissions"],
                rpc_latency_mean_ms=mean_ms([call.ended - call.began for call in calls if call.status == "ok"]))
