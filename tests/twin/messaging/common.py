# SPDX-License-Identifier: GPL-3.0-or-later
"""The clock, the processes and the parts of scenarios that all families share.  Times are whole microseconds."""
import heapq
import itertools
import math
from types import SimpleNamespace as Record

MS, S, NEVER = 1000, 1000000, math.inf
STATES = "completed refused timed_out unavailable interrupted not_received consumer_crashed rejected unfinished".split()


class Clock:
    """Events in order of time.  An event that has an owner is void once the owner has crashed."""

    def __init__(self):
        self.now, self.heap, self.order = 0, [], itertools.count()

    def after(self, delay, action, *arguments, owner=None):
        heapq.heappush(self.heap, (self.now + delay, next(self.order), action, arguments, owner, owner and owner.life))

    def run(self, end):
        while self.heap and self.heap[0][0] < end:
            self.now, _, action, arguments, owner, life = heapq.heappop(self.heap)
            if owner is None or owner.life == life:
                action(*arguments)


def span(r, low_ms, high_ms):
    return r.randint(low_ms * MS, high_ms * MS)


def us(time):
    return None if time in (None, NEVER) else f"{time} us"


def section(name, **keys):
    lines = [f"{key.strip('_').replace('_', '-')} = {value}\n" for key, value in keys.items() if value is not None]
    return f"[{name}]\n" + "".join(lines)


def ratio(a, b):
    return a / b if b else None


def mean_ms(times):
    return ratio(sum(times) / MS, len(times))


# ---- what all messaging scenarios share

def draw_hosts(r, names, victims):
    """One process per host, and at most one failure.  Host 0 is left for a queue."""
    c = Record(end=span(r, 8000, 25000), latency=span(r, 1, 20), failure=None, tags=[])
    c.text = section("scenario", replications=1, duration=us(c.end), drain="0 s")
    c.text += section("network", latency=us(c.latency)) + section("overlay", nodes=len(names) + 1)
    for node, name in enumerate(names, 1):
        c.text += section(f"process {name}", node=node)
    if victims and r.random() < 0.75:
        f = c.failure = Record(who=r.choice(victims), host=r.random() < 0.6, at=span(r, 1500, 6000))
        f.until = f.at + span(r, 200, 5000) if r.random() < 0.8 else NEVER
        if f.host:
            c.text += section("failure f", kind="crash", nodes=names.index(f.who) + 1, at=us(f.at),
                              recover_after=us(f.until - f.at))
        else:
            c.text += section("failure f", kind="process-crash", target=f.who, at=us(f.at), until=us(f.until))
        c.tags.append(f"{f.who} {'host' if f.host else 'process'} {'stops' if f.until == NEVER else 'restarts'}")
    return c


def launch(clock, failure, given, start, stop=lambda process: None, **state):
    process = Record(**vars(given), life=0, up=True, **state)

    def crash():
        process.life += 1
        process.up = False
        stop(process)

    def restart():
        process.up = True
        start(process)

    clock.after(0, start, process)
    if failure and failure.who == given.name:
        clock.after(failure.at, crash)
        clock.after(failure.until, restart)
    return process


def until_reset(c, sent):
    """How long data for a crashed host waits for the reset from its successor."""
    time, wait = sent, 2 * c.latency + 200 * MS
    while time + c.latency < c.failure.until and time < c.end:
        time, wait = time + wait, 2 * wait
    return time + 2 * c.latency - sent


def draw_producer(r, c, name, to):
    p = Record(name=name, count=r.randint(3, 30), gap=span(r, 100, 1200), start=r.choice([0, span(r, 300, 1400)]))
    p.due = [p.start + k * p.gap for k in range(p.count) if p.start + k * p.gap < c.end]
    c.text += section(f"producer {name}", processes=name, to=to, count=p.count, arrivals=us(p.gap), start=us(p.start))
    return p


def account(senders, end):
    """Returns the metrics of the account, for each sender and overall.

    A sender has `planned`, the `states` of its attempted items, the times of its `completions`, and the times at which
    its first item and the one after its last are due."""
    metrics = {}
    for suffix, group in [("", senders)] + [(f"[{sender.name}]", [sender]) for sender in senders]:
        states = [state for sender in group for state in sender.states]
        values = {f"work_{state}": states.count(state) for state in STATES}
        values["work_planned"] = sum(sender.planned for sender in group)
        values["work_unattempted"] = sum(max(0, sender.planned - len(sender.states)) for sender in group)
        values["work_extra"] = sum(max(0, len(sender.states) - sender.planned) for sender in group)
        values["completed_ratio"] = values["work_completed"] / values["work_planned"]

        until = min(end, max(time for sender in group for time in [sender.next_due, *sender.completions]))
        values["completed_per_s"] = values["work_completed"] * S / (until - min(sender.first_due for sender in group))
        metrics |= {name + suffix: value for name, value in values.items()}
    return metrics


def producer_account(p, receivers, states, completions):
    return Record(name=p.name, planned=len(p.due) * receivers, states=states, completions=completions,
                  first_due=p.start, next_due=p.due[-1] + p.gap)


def consumer_account(consumers, messages):
    """In these scenarios, each consumer may get every message."""
    return {f"consumer_{name}[{k.name}]": value
            for k in consumers for name, value in (("planned", messages), ("completed", k.completed))}
