# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan


class Mine(banyan.Overlay):
    """Exchange some neighbors with the oldest one (the idea of Cyclon; Voulgaris, Gavidia and van Steen, 2005)."""

    size: int = 10                      # most neighbors of a node
    period: banyan.Duration = 0.5       # time between two exchanges of a node
    swap: int = 5                       # neighbors in one message

    def start(self) -> None:
        self.ages: dict[int, int] = {}
        self.join()
        self.after(self.random.uniform(0, self.period), self.exchange)

    def join(self) -> None:
        contact = self.contact()
        if contact is not None:
            self.take({contact: 0}, [])

    def exchange(self) -> None:
        self.after(self.period, self.exchange)
        if not self.ages:
            self.join()
            return
        self.ages = {node: age + 1 for node, age in self.ages.items()}
        oldest = max(self.ages, key=lambda node: self.ages[node])
        self.drop(oldest)
        self.send(oldest, ("offer", {**self.some(self.swap - 1), self.id: 0}), size=10 * self.swap)

    def receive(self, sender: int, message: Any) -> None:
        match message:
            case ("offer", entries):
                given = self.some(self.swap)
                self.send(sender, ("answer", given, list(entries)), size=10 * self.swap)
                self.take(entries, list(given))
            case ("answer", entries, offered):
                self.take(entries, offered)
                self.take({sender: 0}, [])

    def some(self, count: int) -> dict[int, int]:
        return dict(self.random.sample(list(self.ages.items()), min(count, len(self.ages))))

    def take(self, entries: dict[int, int], spare: list[int]) -> None:
        """Link to new nodes.  If the view is full, they replace those in `spare`."""
        for node, age in entries.items():
            if node == self.id or node in self.ages:
                continue
            while len(self.ages) >= self.size and spare:
                self.drop(spare.pop())
            if len(self.ages) < self.size:
                self.ages[node] = age
                self.link(node)

    def drop(self, node: int) -> None:
        if node in self.ages:
            del self.ages[node]
            self.unlink(node)
