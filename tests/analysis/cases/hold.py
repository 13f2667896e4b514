# SPDX-License-Identifier: GPL-3.0-or-later
"""The plug-in of why-python-timer.ini and why-one-node.ini."""
import banyan


class Hold(banyan.Protocol):
    """Forward in rounds."""
    period: banyan.Duration = 0.01     # time between two rounds
    lazy: int = 2                      # this node waits a second

    def start(self):
        self.out = []
        self.after(self.random.uniform(0, self.period), self.flush)

    def publish(self, publication):
        self.out.append((publication, self.id))

    def receive(self, sender, publication):
        if not self.deliver(publication):
            return
        if self.id == self.lazy:
            self.after(1.0, self.out.append, (publication, sender))
        else:
            self.out.append((publication, sender))

    def flush(self):
        for publication, sender in self.out:
            for neighbor in self.neighbors:
                if neighbor != sender:
                    self.send(neighbor, publication)
        self.out.clear()
        self.after(self.period, self.flush)
