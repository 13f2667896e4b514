# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Literal

import banyan


class Mine(banyan.Protocol):
    """Collect publications, and send many in one message."""

    goal: Literal["fast", "cheap"] = "fast"     # which limits to meet

    # TO DO: choose links on which a publication needs few hops; you can send to any of the self.nodes nodes.  Collect
    # what is not confirmed for each link, and send it as one list from time to time.

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: banyan.Publication) -> None:
        if self.deliver(message):
            self.spread(message, sender)

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication)
