# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any, Literal

import banyan


class Mine(banyan.Overlay):
    """Exchange some neighbors with a random one (basic shuffling; Voulgaris, Gavidia and van Steen, 2005)."""

    bootstrap: Literal["ring", "star"] = "ring"     # the first neighbors: the two next nodes, or node 0
    size: int = 8                                   # most neighbors of a node
    swap: int = 4                                   # nodes in one message
    period: banyan.Duration = 1.0                   # time between two shuffles of a node

    def start(self) -> None:
        if self.bootstrap == "ring":
            self.link((self.id - 1) % self.nodes)
            self.link((self.id + 1) % self.nodes)
        elif self.id != 0:
            self.link(0)
        self.chosen: list[int] = []
        self.after(self.random.uniform(0, self.period), self.shuffle)

    def shuffle(self) -> None:
        self.after(self.period, self.shuffle)
        self.chosen = self.some()
        if self.chosen:
            partner, *others = self.chosen
            self.send(partner, ("offer", [self.id, *others]), size=10 * self.swap)

    def receive(self, sender: int, message: Any) -> None:
        match message:
            case ("offer", nodes):
                given = self.some()
                self.send(sender, ("answer", given), size=10 * self.swap)
                self.take(nodes, given)
            case ("answer", nodes):
                self.take(nodes, self.chosen)

    def some(self) -> list[int]:
        return self.random.sample(self.neighbors, min(self.swap, len(self.neighbors)))

    def take(self, nodes: list[int], spare: list[int]) -> None:
        """Link to new nodes.  If the view is full, they replace those in `spare`, from the first on."""
        for node in nodes:
            if node == self.id or node in self.neighbors:
                continue
            while len(self.neighbors) >= self.size and spare:
                self.unlink(spare.pop(0))
            if len(self.neighbors) < self.size:
                self.link(node)
