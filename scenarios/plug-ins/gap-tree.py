# SPDX-License-Identifier: GPL-3.0-or-later
# The built-in tree with one rule added.  It assumes one workload.
#   banyan compare gap-tree.ini --plugin gap-tree.py
from __future__ import annotations

import banyan


class GapTree(banyan.Tree):
    """a node asks k random nodes for the publications in a gap"""

    name = "gap-tree"
    pushes_anywhere = True
    k: int = 2                      # number of nodes that are asked
    counters = ["pulls"]

    def start(self) -> None:
        self.store: dict[int, banyan.Publication] = {}
        self.top: int | None = None

    def forward(self, publication: banyan.Publication, sender: int | None, peers: list[int]) -> None:
        super().forward(publication, sender, peers)
        number = publication.number
        self.store[number] = publication
        if self.top is not None and number > self.top + 1:
            for other in self.random.sample(range(self.nodes - 1), self.k):
                self.count("pulls")
                self.send(other + (other >= self.id), (self.top + 1, number))
        self.top = max(number, self.top or 0)

    def receive(self, sender: int, gap: tuple[int, int]) -> None:
        for number in range(*gap):
            if number in self.store:
                self.push(sender, self.store[number])
