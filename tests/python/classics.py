# SPDX-License-Identifier: GPL-3.0-or-later
"""Protocols whose results are known: from the built-in ones, or from a formula."""
import random

import banyan

started = []    # a global: each run must find it empty


class Shout(banyan.Protocol):
    """Flood."""

    def publish(self, publication):
        self.spread(publication, None)

    def receive(self, sender, message):
        if self.deliver(message):
            self.spread(message, sender)

    def spread(self, publication, sender):
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication)


class Down(Shout):
    """A tree with the root 0, on kary-tree."""

    def spread(self, publication, sender):
        for child in self.neighbors:
            if child > self.id:
                self.send(child, publication)


class Push(Shout):
    fanout: int = 2     # neighbors that get a copy

    def spread(self, publication, sender):
        for neighbor in self.random.sample(self.neighbors, self.fanout):
            self.send(neighbor, publication)


class Wrapped(Shout):
    """Flood, with the publication inside other data."""

    def receive(self, sender, message):
        super().receive(sender, message["inside"][0])

    def spread(self, publication, sender):
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, {"inside": [publication]})


class Restless(Shout):
    """Depends on everything that could differ from run to run."""

    counters = ["starts", "changes"]

    def start(self):
        started.append(self.id)
        self.count("starts", len(started))

    def neighbor_up(self, neighbor):
        assert neighbor in self.neighbors
        self.count("changes")

    def spread(self, publication, sender):
        names = {(str(neighbor), None) for neighbor in self.neighbors}
        for name, _ in list(names)[:3]:
            self.after(random.random() / 10 + abs(self.random.gauss(0, 0.01)), self.send, int(name), publication)
