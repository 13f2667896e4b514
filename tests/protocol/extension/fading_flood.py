# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class FadingFlood(banyan.Flood):
    """Flooding whose probability of forwarding falls with each hop."""

    name = "fading-flood"
    decay: banyan.Share = 0.5       # a node forwards with the probability decay ** hops

    def forward(self, publication, sender, peers):
        if self.random.random() < self.decay ** publication.hops:
            for peer in peers:
                self.push(peer, publication)
