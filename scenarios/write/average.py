# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


def temperature(node: int) -> float:
    return 10 + node * node % 23


class Mine(banyan.Protocol):
    """Tell a neighbor the estimate, who meets it halfway.  The nodes agree, but not on the mean."""

    period: banyan.Duration = 0.1       # time between two messages of a node
    measures = {"error": "distance of an estimate from the true mean", "final_error": "the error at the end"}

    # TO DO: keep a sum and a weight, which starts at 1.  In each round, keep half of both and send the other half.
    # The totals of all nodes then never change, and sum / weight approaches the mean.

    def start(self) -> None:
        self.value = temperature(self.id)
        self.after(self.random.uniform(0, self.period), self.push)

    def estimate(self) -> float:
        return self.value

    def push(self) -> None:
        self.send(self.random.choice(self.neighbors), self.value, size=8)
        self.measure("error", self.error())
        self.after(self.period, self.push)

    def receive(self, sender: int, message: float) -> None:
        self.value = (self.value + message) / 2

    # The rest grades the estimate.  Only this part may know the temperatures of other nodes.

    def error(self) -> float:
        return abs(self.estimate() - sum(map(temperature, range(self.nodes))) / self.nodes)

    def at_end(self) -> None:
        self.measure("final_error", self.error())
