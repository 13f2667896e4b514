# SPDX-License-Identifier: GPL-3.0-or-later
"""Overlays for overlays.sh."""
import dataclasses

import banyan


class Wheel(banyan.Graph):
    spokes: bool = True

    def links(self):
        for n in range(1, self.nodes):
            yield n, n % (self.nodes - 1) + 1
            if self.spokes or n == 1:
                yield 0, n


class Shuffle(banyan.Overlay):
    """Cyclon with the rules of sim/overlay/cyclon.c, and its own random numbers."""

    cache: int = 20
    shuffle: int = 8
    period: banyan.Duration = 10
    walk: int = 5

    def start(self):
        self.ages, self.sent, self.asked, self.welcomed = {}, [], None, False
        self.join()
        self.after(self.random.uniform(0, self.period), self.tick)

    def join(self):
        contact = self.contact()
        if contact is not None:
            self.send(contact, ("join", None))

    def remove(self, node):
        self.unlink(node)
        return node, self.ages.pop(node)

    def draw(self, count):
        return self.random.sample(list(self.ages.items()), min(count, len(self.ages)))

    def take(self, entries, sent=()):
        sent = [node for node, _ in sent]
        for node, age in entries:
            if node == self.id or node in self.ages:
                continue
            while len(self.ages) == self.cache and sent:
                if (old := sent.pop()) in self.ages:
                    self.remove(old)
            if len(self.ages) < self.cache:
                self.ages[node] = age
                self.link(node)

    def tick(self):
        self.ages = {node: age + 1 for node, age in self.ages.items()}
        if not self.welcomed or not self.ages:
            self.join()
        if self.ages:
            self.asked, _ = self.remove(max(self.ages, key=self.ages.get))
            self.sent = self.draw(self.shuffle - 1)
            self.send(self.asked, ("shuffle", [(self.id, 0), *self.sent]))
        self.after(self.period, self.tick)

    def step(self, joiner, left):
        to = self.random.choice(self.neighbors) if self.ages else joiner
        if left and to != joiner:
            self.send(to, ("walk", (joiner, left - 1)))
        elif joiner != self.id and joiner not in self.ages:
            given = self.remove(self.random.choice(self.neighbors)) if len(self.ages) == self.cache else (self.id, 0)
            self.take([(joiner, 0)])
            self.send(joiner, ("welcome", [given]))

    def receive(self, sender, message):
        kind, data = message
        if kind == "join":
            for _ in range(self.cache):
                self.step(sender, self.walk)
        elif kind == "walk":
            self.step(*data)
        elif kind == "shuffle":
            given = self.draw(self.shuffle)
            self.send(sender, ("answer", given))
            self.take(data, given)
        elif kind == "answer":
            self.take(data, self.sent if sender == self.asked else ())
        else:
            self.welcomed = True
            self.take(data)


@dataclasses.dataclass
class Ping:
    time: float


class Next(banyan.Overlay):
    """A directed ring.  Each node pings the next one at 1 s, 2 s and so on, and skips it if the connection breaks."""

    connected: bool = True
    counters = ["pings"]
    measures = ["view"]

    def start(self):
        self.link((self.id + 1) % self.nodes)
        self.after(1, self.ping)

    def ping(self):
        self.send(self.neighbors[0], Ping(self.now), size=7)
        self.after(1, self.ping)

    def receive(self, sender, message):
        self.count("pings", int(isinstance(message, Ping)))

    def unreachable(self, other):
        self.unlink(other)
        self.link((other + 1) % self.nodes)
        self.after(0.5, self.found_down, other)

    def at_end(self):
        self.measure("view", len(self.neighbors))


class Pass(banyan.Protocol):
    counters = ["ups"]

    def publish(self, publication):
        for neighbor in self.neighbors:
            self.send(neighbor, (Ping(self.now), publication))

    def receive(self, sender, message):
        if isinstance(message[0], Ping) and self.deliver(message[1]):
            self.publish(message[1])

    def neighbor_up(self, neighbor):
        self.count("ups", int(neighbor in self.neighbors))


class Judge(banyan.Protocol):
    """At 3 s, every other node reports node 5, and node 0 also reports node 1."""

    def start(self):
        self.after(3, self.judge)

    def judge(self):
        for node in {5, 1 if self.id == 0 else 5} - {self.id}:
            self.found_down(node)

    def receive(self, sender, message):
        pass
