# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Flood, and compare with a random neighbor from time to time (anti-entropy)."""

    period: banyan.Duration = 1.0       # time between two comparisons

    # TO DO: keep all publications in a dict.  In each period, send the set of their ids to
    # self.random.choice(self.neighbors).  This neighbor answers with the publications that are not in the set.

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: banyan.Publication) -> None:
        if self.deliver(message):
            self.spread(message, sender)

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication)
