# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan

Number = tuple[int, int]                # a count, and the node that has proposed it


class Mine(banyan.Protocol):
    """Agree on a number for each publication (the algorithm of ISIS; Birman and Joseph, 1987)."""

    until: banyan.Duration = 9.0        # a worker publishes nothing after this time

    def start(self) -> None:
        self.highest = 0
        self.waiting: dict[int, banyan.Publication] = {}        # all of these dicts have the id of a publication as key
        self.numbers: dict[int, Number] = {}
        self.proposals: dict[int, list[Number]] = {}
        self.agreed: set[int] = set()

    def publish(self, publication: banyan.Publication) -> None:
        self.proposals[publication.id] = []
        self.tell_all(publication)

    def receive(self, sender: int, message: Any) -> None:
        match message:
            case banyan.Publication():
                self.highest += 1
                self.waiting[message.id], self.numbers[message.id] = message, (self.highest, self.id)
                self.tell(sender, ("proposal", message.id, (self.highest, self.id)))
            case ("proposal", key, number):
                self.proposals[key].append(number)
                if len(self.proposals[key]) == self.nodes:
                    self.tell_all(("agreed", key, max(self.proposals.pop(key))))
            case ("agreed", key, number):
                self.highest = max(self.highest, number[0])
                self.numbers[key] = number
                self.agreed.add(key)
                self.deliver_ready()

    def deliver_ready(self) -> None:
        for key in sorted(self.numbers, key=lambda key: self.numbers[key]):
            if key not in self.agreed:
                return
            self.agreed.remove(key)
            del self.numbers[key]
            publication = self.waiting.pop(key)
            self.deliver(publication)
            if publication.source == self.id and self.now < self.until:
                self.new_publication()

    def tell(self, node: int, message: Any) -> None:
        if node == self.id:
            self.receive(node, message)
        else:
            self.send(node, message)

    def tell_all(self, message: Any) -> None:
        for node in range(self.nodes):
            self.tell(node, message)
