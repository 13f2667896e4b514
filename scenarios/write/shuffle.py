# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Literal

import banyan


class Mine(banyan.Overlay):
    """Begin as a ring or a star, and stay so."""

    bootstrap: Literal["ring", "star"] = "ring"     # the first neighbors: the two next nodes, or node 0
    size: int = 8                                   # most neighbors of a node
    swap: int = 4                                   # nodes in one message
    period: banyan.Duration = 1.0                   # time between two shuffles of a node

    # TO DO: in each period, choose some neighbors, and one of them as the partner.  Send it the others and this node.
    # It answers with some of its own neighbors.  Both link to what they get; to make room, they unlink those that
    # they have chosen.

    def start(self) -> None:
        if self.bootstrap == "ring":
            self.link((self.id - 1) % self.nodes)
            self.link((self.id + 1) % self.nodes)
        elif self.id != 0:
            self.link(0)
