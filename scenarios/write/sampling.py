# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan


class Mine(banyan.Overlay):
    """Link to the node through which this one joins, and to those that join through it."""

    size: int = 10                      # most neighbors of a node
    period: banyan.Duration = 0.5       # time between two exchanges of a node

    # TO DO: give each neighbor an age.  In each period, unlink the oldest, and send it this node with age 0 and some
    # other neighbors.  It answers with some of its own.  Both link to what they get; to make room, they unlink what
    # they have sent.  A crashed node never answers, so it is forgotten.

    def start(self) -> None:
        contact = self.contact()
        if contact is not None:
            self.link(contact)
            self.send(contact, "hello")

    def receive(self, sender: int, message: Any) -> None:
        if len(self.neighbors) < self.size:
            self.link(sender)
