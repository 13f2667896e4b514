# SPDX-License-Identifier: GPL-3.0-or-later
# GossipSub with one rule changed, after the proposal PPPT (https://ethresear.ch/t/22118).
#   banyan run push-first.ini --plugin push-first.py
from __future__ import annotations

import banyan


class PushFirst(banyan.GossipSub):
    """push to one peer fewer with each hop, and announce to the others"""

    name = "push-first"
    pushes: int = 8     # number of peers to which the source pushes a publication

    def forward(self, publication: banyan.Publication, sender: int | None, peers: list[int]) -> None:
        self.random.shuffle(peers)
        for i, peer in enumerate(peers):
            if i < self.pushes - publication.hops:
                self.push(peer, publication)
            else:
                self.announce(peer, publication)
