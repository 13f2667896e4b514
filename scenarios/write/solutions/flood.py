# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Send each new publication to all neighbors."""

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: banyan.Publication) -> None:
        if self.deliver(message):
            self.spread(message, sender)

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication)
