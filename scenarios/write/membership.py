# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Send a heartbeat to a random node, and suspect each node that has been silent for too long."""

    period: banyan.Duration = 0.2       # time between two messages of a node
    timeout: banyan.Duration = 4        # time without news after which a node counts as failed

    # TO DO: a node hears too seldom from each other one.  Count your heartbeats, and send the highest count that you
    # know of every member.  A count that has risen is news of that member, whoever brings it.

    def start(self) -> None:
        self.heard = {node: self.now for node in self.neighbors}       # the members, and the time of their last news
        self.after(self.random.uniform(0, self.period), self.beat)

    def beat(self) -> None:
        for node, time in list(self.heard.items()):
            if self.now - time > self.timeout:
                del self.heard[node]
                self.found_down(node)
        if self.heard:
            self.send(self.random.choice(list(self.heard)), "alive")
        self.after(self.period, self.beat)

    def receive(self, sender: int, message: str) -> None:
        self.heard[sender] = self.now
