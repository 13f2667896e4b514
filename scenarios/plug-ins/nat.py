# SPDX-License-Identifier: GPL-3.0-or-later
# A mesh in which most nodes accept no connections, as behind NAT.
#   banyan run nat.ini --plugin nat.py
from collections.abc import Iterator

import banyan


class Nat(banyan.Graph):
    """each node connects to random peers among those that accept connections"""

    public: int = 50    # the nodes 0 to public - 1 accept connections
    degree: int = 3     # number of peers that each node picks

    def links(self) -> Iterator[tuple[int, int]]:
        if not self.degree < self.public <= self.nodes:
            raise ValueError("public must be more than degree, and at most nodes")

        for node in range(self.nodes):
            others = [peer for peer in range(self.public) if peer != node]
            for peer in self.random.sample(others, self.degree):
                yield node, peer
