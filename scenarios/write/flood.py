# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Send each new publication to all neighbors."""

    def publish(self, publication: banyan.Publication) -> None:
        for neighbor in self.neighbors:
            self.send(neighbor, publication)

    def receive(self, sender: int, message: banyan.Publication) -> None:
        self.deliver(message)
        # TO DO: deliver() returns True for the first copy.  Pass this copy on, but not back to the sender.
