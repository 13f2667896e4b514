# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates small studies with variants, sweeps, cases and goals."""
import random

from multicast import PROTOCOLS

NAMES = "alpha", "beta", "gamma"
LATENCIES = "uniform(10 ms, 100 ms)", "uniform(10 ms, 100 ms)", "lognormal(40 ms, 0.6)", "33.3 ms"
FAILURES = [
    "", "kind = crash; fraction = 25 %; at = 2.03 s", "kind = crash; count = 2",
    "kind = crash; fraction = 25 %; at = 1.03 s; recover-after = 2 s", "kind = crash; nodes = 0; at = 3.03 s",
    "kind = partition; fraction = 30 %; at = 1.03 s; until = 3 s", "kind = pause; count = 3; at = 2.03 s; until = 3 s",
    "kind = churn; session = exponential(12 s); downtime = exponential(2 s)",
]
CONDITIONS = [
    "", "", "[sweep]; network.loss = 0 %, 10 %", "[sweep]; overlay.nodes = 8, 12, 16",
    "[case calm]; [case rough]; failure.g.kind = crash; failure.g.count = 3; failure.g.at = 2.53 s",
]
TWISTS = "", "", "", "scenario.drain = 150 ms", "scenario.deadline = 200 ms", "network.upload = 80 kbit/s"

# Each has an effect only in some scenarios.
MAYBE_IDLE = ("network.queue = 1 kB", "network.segment = 100 B", "protocol.over-timeout = 50 ms", "protocol.fanout = 1",
              "scenario.cost-window = run", "protocol.buffer = 1", "failure.f.keep-state = yes")
GOALS = [
    ("delivery_ratio", "ge", ("60 %", "90 %", "99 %", "100 %")), ("latency_p99_ms", "le", ("200 ms", "400 ms", "3 s")),
    ("percentile(99.9 %)", "le", ("300 ms", "3 s")), ("latency_max_ms", "le", ("300 ms", "600 ms")),
    ("latency_mean_ms", "le", ("120 ms", "300 ms")), ("bytes_per_byte", "le", ("2", "5")),
]


def lines(text):
    return "".join(line + "\n" for line in text.replace("; ", "\n").splitlines() if line)


def expect(name, metric, op, value, more=""):
    return lines(f"[expect {name}]; metric = {metric}; op = {op}; value = {value}; {more}")


def draw_goal(draw):
    metric, op, values = draw.choice(GOALS)
    return metric, op, draw.choice(values)


def stream(draw, seed, replications, failure):
    """Returns the sections that all variants share."""
    return lines(f"[scenario]; seed = {seed + 1}; replications = {replications}; settle = 3 s; "
                 f"[network]; latency = {draw.choice(LATENCIES)}; [overlay]; nodes = 12; "
                 "[workload w]; kind = publish; source = 0; interval = 500 ms; publications = 10; "
                 + (f"[failure f]; {failure}" if failure else ""))


def variant(name, protocol, more=""):
    return lines(f"[variant {name}]; overlay.kind = {protocol[0]}; protocol.kind = {protocol[1]}; {more}")


class Study:
    """Its goals apply to all rows.  Each is repeated for each variant, so that the exports have these verdicts too."""

    def __init__(self, seed):
        draw = random.Random(f"study {seed}")
        condition = draw.choice(CONDITIONS)
        self.head = stream(draw, seed, draw.choice([4, 6]), FAILURES[seed % len(FAILURES)])
        self.names = NAMES[:2 if condition else 3]
        self.variants = []
        for name, protocol in zip(self.names, draw.sample(PROTOCOLS[:8], 3)):
            transport = "protocol.over = datagram; " if "loss" in condition else ""
            self.variants.append(variant(name, protocol,
                                         f"{transport}{draw.choice(MAYBE_IDLE)}; {draw.choice(TWISTS)}"))

        # This claim brings the highest percentile into the exports.
        self.tail = lines(condition) + expect("last", "percentile(100 %)", "ge", "0 ms", f"of = {NAMES[0]}")
        for number in range(draw.choice([0, 1, 1, 2])):
            goal = draw_goal(draw)
            self.tail += expect(f"g{number}", *goal)
            self.tail += "".join(expect(f"g{number}-{name}", *goal, f"of = {name}") for name in self.names)

    def text(self, order=1):
        return self.head + "".join(self.variants[::order]) + self.tail

    def drop_lines(self, numbers):
        """Removes lines of the variants, by their numbers in text().  Returns how many."""
        number, before = self.head.count("\n"), len(self.text().splitlines())
        for index, section in enumerate(self.variants):
            own = section.splitlines()
            self.variants[index] = lines("\n".join(line for place, line in enumerate(own, number + 1)
                                                   if place not in numbers or line not in MAYBE_IDLE))
            number += len(own)
        return before - len(self.text().splitlines())


def with_and_without_source(seed):
    """A crash for good has the cases "spared" and "hit".  Each of them has its own copy of each goal."""
    draw = random.Random(f"source {seed}")
    victims = ", ".join(map(str, draw.sample(range(1, 12), draw.choice([1, 3]))))
    overlay, protocol = draw.choice(PROTOCOLS[:8])
    text = stream(draw, seed, 3, f"kind = crash; at = {draw.choice([0, 1.03, 3.53])} s")
    text += variant("alpha", (overlay, protocol))
    text += lines(f"[case spared]; failure.f.nodes = {victims}; [case hit]; failure.f.nodes = 0, {victims}")

    goals = [("delivery_ratio", "ge", f"{share} %") for share in (70, 90, 99)]
    goals += [(metric, "le", f"{time} ms") for metric in ("latency_p50_ms", "latency_p99_ms") for time in (150, 400)]
    for number, goal in enumerate(goals):
        text += "".join(expect(f"{case}-{number}", *goal, f"where = case={case}") for case in ("spared", "hit"))
    return text


def with_goals_for_cases(seed):
    """In the case "empty", no receiver is up, so no goal has a value.  Each goal is repeated as in Study."""
    draw = random.Random(f"cases {seed}")
    text = stream(draw, seed, draw.choice([3, 6]), "")
    text += "".join(variant(name, protocol) for name, protocol in zip(NAMES, draw.sample(PROTOCOLS[:8], 3)))
    text += lines("[case calm]; [case rough]; failure.g.kind = crash; failure.g.count = 2; failure.g.at = 2.53 s")
    cases = ["calm", "rough"]
    if seed % 3 == 0:
        text += lines("[case empty]; failure.g.kind = crash; failure.g.nodes = 1 .. 11")
        cases.append("empty")

    text += expect("last", "publications", "ge", "0", f"of = {NAMES[0]}")
    for number, where in enumerate(["", *(f"where = case={case}" for case in cases)]):
        goal = draw_goal(draw)
        text += expect(f"g{number}", *goal, where)
        text += "".join(expect(f"g{number}-{name}", *goal, f"of = {name}; {where}") for name in NAMES)
    return text
