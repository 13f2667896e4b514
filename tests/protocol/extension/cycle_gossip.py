# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class CycleGossip(banyan.Gossip):
    """Gossip that takes its neighbors in a fixed cycle."""

    name = "cycle-gossip"

    def start(self):
        self.place = self.id

    def forward(self, publication, sender, peers):
        for _ in peers:             # as many as gossip has drawn, so fanout and hop-limit still hold
            self.push(self.neighbors[self.place % len(self.neighbors)], publication)
            self.place += 1
