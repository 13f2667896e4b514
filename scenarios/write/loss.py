# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Flood, and send again until each neighbor has confirmed."""

    timeout: banyan.Duration = 0.25     # time until a copy is sent again

    # TO DO: answer each copy with a message such as ("got", publication.id).  Remember in a set, which start() creates,
    # which copies are not confirmed.  self.after(self.timeout, function, argument, …) calls a function later.

    def publish(self, publication: banyan.Publication) -> None:
        self.spread(publication, self.id)

    def receive(self, sender: int, message: banyan.Publication) -> None:
        if self.deliver(message):
            self.spread(message, sender)

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.send(neighbor, publication)
