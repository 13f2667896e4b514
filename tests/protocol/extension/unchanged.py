# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Nothing(banyan.GossipSub):
    """overrides nothing"""


class PushAll(banyan.GossipSub):
    """pushes to all peers, as GossipSub does"""

    name = "push-all"

    def forward(self, publication, sender, peers):
        for peer in peers:
            self.push(peer, publication)

    def duplicate(self, publication, sender):
        self.in_mesh(sender)
