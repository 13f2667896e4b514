# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Hold(banyan.Protocol):
    """Send at once from the source; every other node waits 15 s."""

    def publish(self, publication):
        self.spread(publication)

    def receive(self, sender, publication):
        if self.deliver(publication):
            self.after(15, self.spread, publication)

    def spread(self, publication):
        for neighbor in self.neighbors:
            self.send(neighbor, publication)
