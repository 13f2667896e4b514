# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Mine(banyan.Protocol):
    """Gossip the heartbeat counts of all members (van Renesse, Minsky and Hayden, Middleware 1998)."""

    period: banyan.Duration = 0.2       # time between two messages of a node
    timeout: banyan.Duration = 4        # time without news after which a node counts as failed

    def start(self) -> None:
        self.heard = {node: self.now for node in self.neighbors}       # the members, and the time of their last news
        self.beats = [0] * self.nodes   # also of failed nodes, so that old news does not bring them back
        self.after(self.random.uniform(0, self.period), self.beat)

    def beat(self) -> None:
        self.beats[self.id] += 1
        for node, time in list(self.heard.items()):
            if self.now - time > self.timeout:
                del self.heard[node]
                self.found_down(node)
        if self.heard:
            self.send(self.random.choice(list(self.heard)), self.beats, size=4 * self.nodes)
        self.after(self.period, self.beat)

    def receive(self, sender: int, message: list[int]) -> None:
        for node, count in enumerate(message):
            if count > self.beats[node] and node != self.id:
                self.beats[node] = count
                self.heard[node] = self.now
