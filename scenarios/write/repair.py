# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan


class Mine(banyan.Protocol):
    """Flood, and remove each link that brings a duplicate; a tree remains."""

    timeout: banyan.Duration = 0.5      # time from an announcement until a missing publication is requested

    # TO DO: send ("have", publication.id) over the links that are not in the tree.  If self.has(id) is still False
    # after the timeout, ask the sender for the publication, and let both nodes add their link to the tree.

    def start(self) -> None:
        self.tree = set(self.neighbors)

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: Any) -> None:
        match message:
            case banyan.Publication() if self.deliver(message):
                self.spread(message, sender)
            case banyan.Publication():
                self.tree.discard(sender)
                self.send(sender, "prune")
            case "prune":
                self.tree.discard(sender)

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for neighbor in self.neighbors:
            if neighbor != sender and neighbor in self.tree:
                self.send(neighbor, publication)
