# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Literal

import banyan

HUB = 0
RETRY = 0.5     # seconds; longer than a round trip and one wait


class Mine(banyan.Protocol):
    """Send everything through one hub, many publications in one message, until they are confirmed."""

    goal: Literal["fast", "cheap"] = "fast"     # which limits to meet

    def start(self) -> None:
        self.wait = 0.05 if self.goal == "fast" else 0.25
        self.peers = [node for node in range(self.nodes) if node != HUB] if self.id == HUB else [HUB]
        # For each peer: the publications that it has not confirmed, by id, with the time at which to send them.
        self.due: dict[int, dict[int, tuple[banyan.Publication, float]]] = {peer: {} for peer in self.peers}
        self.got: dict[int, list[int]] = {peer: [] for peer in self.peers}
        self.after(self.random.uniform(0, self.wait), self.flush)

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: tuple[list[banyan.Publication], list[int]]) -> None:
        publications, confirmed = message
        for number in confirmed:
            self.due[sender].pop(number, None)
        for publication in publications:
            self.got[sender].append(publication.id)
            if self.deliver(publication):
                self.spread(publication, sender)

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for peer in self.peers:
            if peer != sender:
                self.due[peer][publication.id] = publication, self.now

    def flush(self) -> None:
        """Send each peer one message, with new publications and with confirmations."""
        for peer in self.peers:
            batch = [publication for publication, time in self.due[peer].values() if time <= self.now]
            for publication in batch:
                self.due[peer][publication.id] = publication, self.now + RETRY
            if batch or self.got[peer]:
                size = sum(publication.size for publication in batch) + 4 * len(self.got[peer])
                self.send(peer, (batch, self.got[peer]), size=size)
                self.got[peer] = []
        self.after(self.wait, self.flush)
