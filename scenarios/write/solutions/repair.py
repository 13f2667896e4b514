# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan


class Mine(banyan.Protocol):
    """Send along a tree and announce over the other links, which repair the tree (the idea of Plumtree)."""

    timeout: banyan.Duration = 0.5      # time from an announcement until a missing publication is requested
    counters = {"links_added": "links that were added to the tree"}

    def start(self) -> None:
        self.tree = set(self.neighbors)
        self.kept: dict[int, banyan.Publication] = {}
        self.waiting: set[int] = set()

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: Any) -> None:
        match message:
            case banyan.Publication() if self.deliver(message):
                self.tree.add(sender)
                self.spread(message, sender)
            case banyan.Publication():
                self.tree.discard(sender)
                self.send(sender, "prune")
            case "prune":
                self.tree.discard(sender)
            case ("have", number):
                if not self.has(number):
                    self.after(self.timeout, self.ask, sender, number)
            case ("want", number):
                self.tree.add(sender)
                self.send(sender, self.kept[number])

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        self.kept[publication.id] = publication
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication if neighbor in self.tree else ("have", publication.id))

    def ask(self, neighbor: int, number: int) -> None:
        if self.has(number):
            return
        if number in self.waiting:      # another neighbor was asked a moment ago
            self.after(self.timeout, self.ask, neighbor, number)
            return
        self.count("links_added")
        self.send(neighbor, ("want", number))
        self.waiting.add(number)
        self.after(self.timeout, self.waiting.discard, number)
