# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan


class Mine(banyan.Protocol):
    """Send each publication to all, and deliver it at once."""

    until: banyan.Duration = 9.0        # a worker publishes nothing after this time

    # TO DO, order: each node proposes a number for a publication, higher than all that it has seen.  The source tells
    # all the highest proposal.  Deliver in the order of these numbers, and wait while a lower one is only proposed.
    # TO DO, worker: when a node delivers its own publication before self.until, call self.new_publication().

    def publish(self, publication: banyan.Publication) -> None:
        self.deliver(publication)
        for neighbor in self.neighbors:
            self.send(neighbor, publication)

    def receive(self, sender: int, message: Any) -> None:
        self.deliver(message)
