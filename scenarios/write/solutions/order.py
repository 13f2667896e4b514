# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Every node repeats each publication.  Deliver it after a majority has, and after its predecessors."""

    def start(self) -> None:
        self.holders: dict[int, set[int]] = {}      # id of a publication -> nodes that are known to have it
        self.waiting: list[tuple[banyan.Publication, list[int]]] = []
        self.delivered: set[int] = set()
        self.recent: list[int] = []     # the last own publication, which stands for all before, and deliveries since

    def publish(self, publication: banyan.Publication) -> None:
        before, self.recent = self.recent, [publication.id]
        self.receive(self.id, (publication, before))

    def receive(self, sender: int, message: tuple[banyan.Publication, list[int]]) -> None:
        publication, before = message
        if publication.id not in self.holders:
            self.holders[publication.id] = {self.id}
            self.waiting.append(message)
            for neighbor in self.neighbors:
                self.send(neighbor, message, size=publication.size + 4 * len(before))
        self.holders[publication.id].add(sender)
        while ready := next(filter(self.is_ready, self.waiting), None):
            self.waiting.remove(ready)
            self.deliver(ready[0])
            self.delivered.add(ready[0].id)
            self.recent.append(ready[0].id)

    def is_ready(self, message: tuple[banyan.Publication, list[int]]) -> bool:
        publication, before = message
        return 2 * len(self.holders[publication.id]) > self.nodes and self.delivered.issuperset(before)
