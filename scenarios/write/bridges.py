# SPDX-License-Identifier: GPL-3.0-or-later
"""Gossip that prefers a node's own zone.  It needs a node table with the columns zone and role."""
import banyan

ROUNDS, FANOUT, PERIOD = 3, 3, 0.2


class Bridge(banyan.Protocol):
    """Gossip inside the zone; a bridge sends at least one of three copies to another zone."""

    def is_bridge(self, node: int) -> bool:
        return self.column("role", node) == "bridge"

    def start(self) -> None:
        zone = self.column("zone")
        self.own = [n for n in self.neighbors if self.column("zone", n) == zone]
        self.far = [n for n in self.neighbors if self.is_bridge(self.id) and self.is_bridge(n) and n not in self.own]

    def publish(self, publication: banyan.Publication) -> None:
        self.after(self.random.uniform(0, PERIOD), self.round, publication, ROUNDS)

    def receive(self, sender: int, publication: banyan.Publication) -> None:
        if self.deliver(publication):
            self.publish(publication)

    def round(self, publication: banyan.Publication, left: int) -> None:
        peers = [self.random.choice(self.far)] if self.far else []
        others = [n for n in self.own + self.far if n not in peers]
        peers += self.random.sample(others, min(FANOUT - len(peers), len(others)))
        for peer in peers:
            self.send(peer, publication)

        if left > 1:
            self.after(PERIOD, self.round, publication, left - 1)
