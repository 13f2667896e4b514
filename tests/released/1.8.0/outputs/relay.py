# SPDX-License-Identifier: GPL-3.0-or-later
from typing import Any

import banyan


class Relay(banyan.Protocol):
    """Flood after a pause, and answer each duplicate."""

    pause: banyan.Duration = 0.001      # time until a node passes a publication on
    counters = ["answers"]

    def start(self) -> None:
        self.others = list(self.neighbors)

    def publish(self, publication: banyan.Publication) -> None:
        self.after(self.pause, self.spread, publication, self.id)

    def receive(self, sender: int, message: Any) -> None:
        if not isinstance(message, banyan.Publication):
            self.count("answers")
        elif self.deliver(message):
            self.after(self.pause, self.spread, message, sender)
        else:
            self.send(sender, ("have", message.id))

    def spread(self, publication: banyan.Publication, sender: int) -> None:
        for neighbor in self.others:
            if neighbor != sender:
                self.send(neighbor, publication)
