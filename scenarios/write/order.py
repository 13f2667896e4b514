# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Deliver each publication at once, and pass it on to all."""

    # TO DO, uniform: deliver a publication only when you know that more than half of the nodes have it.
    # TO DO, causal: send with it the ids of all that its source had published or delivered, and deliver these first.
    # Keep the publication until then; you can call self.deliver() at any later time.

    def publish(self, publication: banyan.Publication) -> None:
        self.deliver(publication)
        self.spread(publication)

    def receive(self, sender: int, message: banyan.Publication) -> None:
        if self.deliver(message):
            self.spread(message)

    def spread(self, publication: banyan.Publication) -> None:
        for neighbor in self.neighbors:
            self.send(neighbor, publication)
