# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class FarPlumtree(banyan.Plumtree):
    """Plumtree whose nodes near the source also push to one far node."""

    name = "far-plumtree"
    pushes_anywhere = True
    within: int = 0                 # nodes up to this many hops from the source push far

    def start(self):
        self.far = None

    def forward(self, publication, sender, peers):
        super().forward(publication, sender, peers)
        if publication.hops > self.within:
            return
        if self.far is None:
            self.far = max((n for n in range(self.nodes) if n != self.id), key=self.round_trip)
        if self.far != sender and self.far not in peers:
            self.push(self.far, publication)
