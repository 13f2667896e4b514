# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Flood, and compare with a random neighbor from time to time (anti-entropy)."""

    period: banyan.Duration = 1.0       # time between two comparisons

    def start(self) -> None:
        self.kept: dict[int, banyan.Publication] = {}
        self.after(self.random.uniform(0, self.period), self.compare)

    def compare(self) -> None:
        self.send(self.random.choice(self.neighbors), set(self.kept), size=20 + 4 * len(self.kept))
        self.after(self.period, self.compare)

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: banyan.Publication | set[int]) -> None:
        if isinstance(message, set):
            for number in self.kept.keys() - message:
                self.send(sender, self.kept[number])
        elif self.deliver(message):
            self.spread(message, sender)

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        self.kept[publication.id] = publication
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication)
