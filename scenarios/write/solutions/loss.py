# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan


class Mine(banyan.Protocol):
    """Flood, and send again until each neighbor has confirmed."""

    timeout: banyan.Duration = 0.25     # time until a copy is sent again

    def start(self) -> None:
        self.unconfirmed: set[tuple[int, int]] = set()

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: Any) -> None:
        match message:
            case banyan.Publication():
                self.send(sender, ("got", message.id))      # also for a duplicate: the first answer may be lost
                if self.deliver(message):
                    self.spread(message, sender)
            case ("got", number):
                self.unconfirmed.discard((sender, number))

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.unconfirmed.add((neighbor, publication.id))
                self.offer(neighbor, publication)

    def offer(self, neighbor: int, publication: banyan.Publication) -> None:
        if (neighbor, publication.id) in self.unconfirmed:
            self.send(neighbor, publication)
            self.after(self.timeout, self.offer, neighbor, publication)
