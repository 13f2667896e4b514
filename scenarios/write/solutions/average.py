# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


def temperature(node: int) -> float:
    return 10 + node * node % 23


class Mine(banyan.Protocol):
    """Keep half of a sum and a weight, and send the other half (push-sum; Kempe, Dobra and Gehrke, FOCS 2003)."""

    period: banyan.Duration = 0.1       # time between two messages of a node
    measures = {"error": "distance of an estimate from the true mean", "final_error": "the error at the end"}

    def start(self) -> None:
        self.sum, self.weight = temperature(self.id), 1.0
        self.after(self.random.uniform(0, self.period), self.push)

    def estimate(self) -> float:
        return self.sum / self.weight

    def push(self) -> None:
        self.sum, self.weight = self.sum / 2, self.weight / 2
        self.send(self.random.choice(self.neighbors), (self.sum, self.weight), size=16)
        self.measure("error", self.error())
        self.after(self.period, self.push)

    def receive(self, sender: int, message: tuple[float, float]) -> None:
        self.sum += message[0]
        self.weight += message[1]

    # The rest grades the estimate.  Only this part may know the temperatures of other nodes.

    def error(self) -> float:
        return abs(self.estimate() - sum(map(temperature, range(self.nodes))) / self.nodes)

    def at_end(self) -> None:
        self.measure("final_error", self.error())
