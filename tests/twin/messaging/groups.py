# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups whose members join and leave.  Random sessions are read from the table `subscription`."""
import collections
import itertools
from types import SimpleNamespace as Record

from common import NEVER, Clock, S, launch, mean_ms, ratio, section, span, us


def draw_groups(r):
    c = Record(nodes=r.randint(5, 16), arity=r.randint(1, 3), protocol=r.choice(["tree", "prune", "prune", "flood"]),
               end=16 * S,
               deadline=r.choice([NEVER, span(r, 150, 1500)]), groups=[], crash=None)
    ring = c.protocol == "flood" and r.random() < 0.7
    c.parent = {v: (v - 1) // c.arity for v in range(1, c.nodes)}
    c.text = section("scenario", replications=1, seed=r.randrange(10 ** 6), duration=us(c.end),
                     deadline=us(c.deadline))
    c.text += section("network", latency="10 ms") + section("record", deliveries="yes")
    c.text += section("overlay", nodes=c.nodes, kind="ring" if ring else "kary-tree", arity=None if ring else c.arity)
    c.text += section("protocol", kind="flood" if c.protocol == "flood" else "tree",
                      prune="yes" if c.protocol == "prune" else None)
    c.links, c.tags = collections.defaultdict(dict), [c.protocol]
    for a, b in [(v, (v + 1) % c.nodes) for v in range(c.nodes)] if ring else c.parent.items():
        c.links[a][b] = c.links[b][a] = span(r, 5, 150)
        c.text += section(f"link {min(a, b)}-{max(a, b)}", latency=us(c.links[a][b]))
    for i in range(r.choice([1, 1, 2])):
        g = Record(name=f"g{i}", members=sorted(r.sample(range(c.nodes), r.randint(2, c.nodes))),
                   random=r.random() < 0.6,
                   sources=r.choice([[0], [0], sorted(r.sample(range(c.nodes), r.randint(1, 2)))]),
                   start=span(r, 1, 1000), gap=span(r, 80, 400), count=r.randint(10, 28))
        choices = ["join", "session", "join session", "join session downtime"] + ["session downtime"] * 3 * g.random
        keys = r.choice(choices).split()
        g.times = {key: span(r, 300, 3000) for key in keys}
        c.text += section(f"group {g.name}", members=", ".join(map(str, g.members)),
                          **{key: f"exponential({us(time)})" if g.random else us(time)
                             for key, time in g.times.items()})
        c.text += section(f"workload {g.name}", kind="publish", group=g.name, source=", ".join(map(str, g.sources)),
                          start=us(g.start), interval=us(g.gap), publications=g.count)
        c.groups.append(g)
    if r.random() < 0.35:
        f = c.crash = Record(who=r.randrange(1, c.nodes), at=span(r, 1000, 4000))
        f.until = f.at + r.choice([NEVER, span(r, 100, 2000), span(r, 100, 2000)])
        c.text += section("failure f", kind="crash", nodes=f.who, at=us(f.at), recover_after=us(f.until - f.at))
        c.tags.append("stops" if f.until == NEVER else "restarts")
    return c


def sessions_of(c, g, v, db):
    if v not in g.members:
        return []
    if g.random:
        rows = db("SELECT begin_s, end_s FROM subscription WHERE name = ? AND node = ? ORDER BY 1", g.name, v)
        return [(begin * S if begin > 0 else -60 * S, NEVER if end is None else end * S) for begin, end in rows]
    sessions, time = [], g.times.get("join", 0)
    while time < c.end:
        sessions.append((time or -60 * S, time + g.times.get("session", NEVER)))
        time = sessions[-1][1] + g.times.get("downtime", NEVER)
    return sessions


def covers(periods, begin, end):
    return any(a <= begin and end < b for a, b in periods)


def run_group(c, g, sessions, count):
    """Returns the publications, each with its first arrivals."""
    clock, publications = Clock(), []

    def start(node):
        node.seen, node.grafted, node.request, node.asked = set(), False, None, -NEVER
        # Taken from Banyan: a restarted node assumes that all its children have grafted, whatever they sent before.
        node.restarted = clock.now if node.life else -NEVER
        node.branches = {child for child, parent in c.parent.items() if parent == node.name and node.life}
        update(node)

    def send(kind, node, to, action, *arguments):
        count[kind] += clock.now >= 0
        clock.after(c.links[node.name][to], lambda: nodes[to].up and action(nodes[to], node.name, *arguments))

    def update(node):
        wanted = bool(node.branches) or covers(sessions[node.name], clock.now + 1e-4, clock.now + 1e-4)
        if c.protocol == "prune" and node.name and node.up and wanted != node.grafted:
            node.grafted, node.request = wanted, object()
            ask(node, node.request)

    def ask(node, request):
        if node.request is request:
            node.asked = clock.now
            send("control_messages", node, c.parent[node.name], change, node.grafted, request)
            if node.grafted:
                clock.after(S, ask, node, request, owner=node)

    def change(node, child, graft, request):
        if clock.now - c.links[node.name][child] >= node.restarted:
            (node.branches.add if graft else node.branches.discard)(child)
        if graft:
            send("control_messages", node, child, confirm, request)
        update(node)

    def confirm(node, _, request):
        if node.request is request:
            node.request = None

    def publish(planned):
        """Of two sources, the one that is up takes the other's turn.  Without any, the publication is still due."""
        source = next((v for v in (planned, *g.sources) if nodes[v].up), planned)
        publications.append(Record(time=clock.now, source=source, arrivals=collections.defaultdict(list)))
        if nodes[source].up:
            forward(nodes[source], None, publications[-1])

    def receive(node, sender, p):
        subscribed = covers(sessions[node.name], clock.now, clock.now)
        count["copies"] += 1
        count["strays"] += not subscribed and node.name != p.source
        # Taken from Banyan: an unwanted copy causes another prune, at most once per `retry`.
        is_unwanted = c.protocol == "prune" and sender == c.parent.get(node.name) and not node.grafted
        if is_unwanted and clock.now >= node.asked + S:
            ask(node, node.request)
        if p.time not in node.seen:
            if subscribed:
                p.arrivals[node.name].append(clock.now)
            forward(node, sender, p)

    def forward(node, sender, p):
        node.seen.add(p.time)
        for to in c.links[node.name]:
            if to != sender and (c.protocol != "prune" or to in node.branches or to == c.parent.get(node.name)):
                send("payload_messages", node, to, receive, p)

    clock.now = -60 * S
    crash = c.crash and Record(who=c.crash.who, at=c.crash.at + 60 * S, until=c.crash.until + 60 * S)
    nodes = [launch(clock, crash, Record(name=v), start) for v in range(c.nodes)]
    clock.now = 0
    for node in nodes:
        for time in itertools.chain(*sessions[node.name]):
            clock.after(time, update, node)
    for k in range(g.count):
        clock.after(g.start + k * g.gap, publish, g.sources[k % len(g.sources)])
    clock.run(c.end)
    return publications


def model_groups(c, db):
    count, latencies, waits = collections.Counter(), [], []
    for g in c.groups:
        sessions = [sessions_of(c, g, v, db) for v in range(c.nodes)]
        publications = run_group(c, g, sessions, count)
        for v in g.members:
            up = [(-NEVER, c.crash.at), (c.crash.until, NEVER)] if c.crash and c.crash.who == v else [(-NEVER, NEVER)]
            present = [(max(a, x), min(b, y)) for a, b in sessions[v] for x, y in up if max(a, x) < min(b, y)]
            others = [p for p in publications if p.source != v]
            first = {p.time: p.arrivals[v][0] for p in others if p.arrivals[v]}
            got = {sent for sent, time in first.items() if time - sent <= c.deadline}
            count["all"] += len(others)
            count["deliveries"] += len(got)
            for p in others:
                if covers(present, p.time, p.time):
                    count["expected"] += 1
                    count["expected and got"] += p.time in got

                # A copy that follows an absence of its receiver has no latency.
                if p.time in first and covers(present, p.time, first[p.time]):
                    latencies.append(first[p.time] - p.time)
                if covers(present, p.time, min(c.end, p.time + c.deadline)):
                    count["stayed"] += 1
                    count["stayed and got"] += p.time in got
            for a, b in present:
                if a >= g.start and any(a <= p.time < b for p in others):
                    count["joins"] += 1
                    waits += sorted(time - a for time in first.values() if a <= time < b)[:1]
    return dict({name: count[name] for name in ("deliveries", "payload_messages", "control_messages")},
                delivery_ratio=ratio(count["expected and got"], count["expected"]), latency_mean_ms=mean_ms(latencies),
                delivery_ratio_stayed=ratio(count["stayed and got"], count["stayed"]),
                delivery_ratio_all=ratio(count["deliveries"], count["all"]),
                non_member_share=ratio(count["strays"], count["copies"]),
                first_delivery_mean_ms=mean_ms(waits), first_delivery_share=ratio(len(waits), count["joins"]))
