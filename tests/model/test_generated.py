# SPDX-License-Identifier: GPL-3.0-or-later
"""Generated scenarios of all models, in reliable configurations and with enough time.

If nothing fails, everything completes exactly once.  Whatever fails, a persistent message that its producer knows to be
stored is consumed, still stored, or dropped by a written limit.  If all failures end, it is not still stored.

Slow mode runs 300 scenarios, and otherwise the first 40.  `test_generated.py FIRST END` runs a range of them."""
import math
import random
import sys

from lab import SLOW, banyan, check, end, query, write
from rows import Row, scenario

NODES = 5
KINDS = "store", "zeromq", "store", "rpc", "store", "socket", "store", "carrier", "store", "store"
RECOVERY = 1500  # seconds; TCP gives up after about 15 min


class Case:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.pick = self.random.choice
        self.kind = KINDS[seed % len(KINDS)]
        self.fails = seed % 3 > 0
        self.heals = True
        self.lines: list[str] = []
        self.targets = [("host-crash", f"n{node}") for node in range(NODES)]

        self.latency = self.pick([0, 0.001, 0.01, 0.1, 0.6, 1])
        self.size = self.pick([1, 100, 100, 20_000, 300_000, 2_000_000, 10_000_000])
        self.count = self.pick([1, 2] if self.size > 1e6 else [1, 5, 30])
        self.rate = self.pick([math.inf, math.inf, 1e7, 1e6, 2e5 if self.size > 1e6 else 5e4])
        self.route = self.pick(["direct", "direct", "direct", "overlay"])
        self.hosts = self.pick([1, 2, NODES, NODES, NODES])
        self.gap = self.pick([0, 0.02, 1])

        # One hop of all messages: the link, a round trip for each window, and some for each request.
        self.hop = self.count * (self.size * 8 / self.rate + (self.size / 1e5 + 4) * 2 * self.latency + 0.1)
        self.network(seed)
        getattr(self, self.kind)()
        for number in range(self.random.randint(1, 5) if self.fails else 0):
            self.failure(number)
        for number in range(self.random.randint(0, 3) if self.fails else 0):
            self.pause(number)

    def add(self, *lines: str) -> None:
        self.lines += lines

    def node(self) -> int:
        return self.random.randrange(self.hosts)

    def process(self, name: str, count: int = 1) -> str:
        self.add(f"process {name}: node = {self.node()}; count = {count}")
        self.targets.append(("process-crash", name))
        return name

    def network(self, seed: int) -> None:
        duration = RECOVERY + 60 * self.hop
        self.add(f"scenario: seed = {seed}; replications = 1; duration = {duration:.0f} s",
                 f"network: latency = {self.latency} s", f"overlay: kind = ring; nodes = {NODES}")
        if self.rate < math.inf:
            for link in self.pick([["upload"], ["download"], ["upload", "download"]]):
                self.add(f"network: {link} = {self.rate:.0f} bit/s; sharing = {self.pick(['fifo', 'fifo', 'equal'])}")

    def failure(self, number: int) -> None:
        link = "{}-{}".format(*self.random.sample(range(max(self.hosts, 2)), 2))
        kind, target = self.pick(self.targets + [("link-down", link), ("link-loss", f"{link}; value = 20 %")])
        at = self.pick([0, 0.3, 1, 1, 2]) * self.random.uniform(0, self.hop + self.count * self.gap)
        self.add(f"failure f{number}: kind = {kind}; target = {target}; at = {at:.4f} s")
        if self.random.random() < 0.05:
            self.heals = False
        else:
            self.add(f"failure f{number}: until = {at + self.pick([0.005, 0.5, 5, 50, 200]):.4f} s")

    def pause(self, number: int) -> None:
        at = self.random.uniform(0, self.hop + self.count * self.gap)
        self.add(f"failure p{number}: kind = pause; nodes = {self.node()}; at = {at:.4f} s; "
                 f"recover-after = {self.pick([0.005, 0.5, 5, 50, 200])} s")

    def producer(self, to: str) -> None:
        self.add(f"producer p: processes = {self.process('a')}; to = {to}; count = {self.count}; size = {self.size} B; "
                 f"arrivals = {self.gap} s")

    # ---- stores; each returns the names for its senders and for its consumers ----

    def server(self, kind: str, name: str, *stops: str) -> None:
        self.add(f"{kind} {name}: node = {self.node()}; route = {self.route}; store-latency = {self.pick([0, 50])} ms")
        self.targets += [(stop, name) for stop in stops]

    def queue(self, stage: int) -> tuple[str, str]:
        self.server("queue", f"q{stage}")
        self.add(f"queue q{stage}: maxdepth = {self.pick([0, 2]) if stage else 0}")
        return f"q{stage}", f"q{stage}"

    def managers(self, stage: int) -> tuple[str, str]:
        near, far = f"A{stage}", f"B{stage}"
        self.server("qmgr", near, "qmgr-stop")
        self.server("qmgr", far, "qmgr-stop")
        self.add(f"mq-queue {far}.q:", f"mq-queue {near}.q: remote = q@{far}",
                 f"mq-queue {near}.{far}: usage = xmit; trigger = first",
                 f"channel C{stage}: from = {near}; to = {far}; xmitq = {far}; route = {self.route}; longtmr = 60 s; "
                 f"batchsz = {self.pick([1, 50])}; hbint = {self.pick([10, 300])} s")
        self.targets.append(("channel-stop", f"C{stage}"))
        return f"q@{near}", f"q@{far}"

    def broker(self, stage: int) -> tuple[str, str]:
        name = f"r{stage}"
        self.server("broker", name, "broker-stop", "broker-kill")
        self.add(f"broker {name}: port = {5672 + stage}; protocol = {self.pick(['amqp-0-9-1', 'amqp-1.0'])}; "
                 f"heartbeat = {self.pick([20, 60])} s", f"amqp-queue {name}.q:")
        if self.fails and self.random.random() < 0.2:
            self.add(f"amqp-queue {name}.q: max-length = 3")
        if stage == 0:
            self.add(f"producer p: {self.pick(['confirm', 'wait-for-confirm', 'resend-unconfirmed'])} = yes")
        return f"{name}.q", f"{name}.q"

    # ---- the kinds of scenario ----

    def store(self) -> None:
        """One to three stores of any model, with relays between them."""
        stages = [self.pick([self.queue, self.managers, self.broker])(i) for i in range(self.random.randint(1, 3))]
        self.producer(stages[0][0])
        self.add("producer p: persistent = yes")
        for i, (_, source) in enumerate(stages):
            name = "last" if i + 1 == len(stages) else f"relay{i}"
            self.add(f"consumer {name}: processes = {self.process(name, self.pick([1, 1, 3]))}; from = {source}; "
                     f"ack = manual; mode = {self.pick(['get', 'poll', 'notify', 'push'])}; poll = 10 s; "
                     f"service-time = {self.pick([0, 100])} ms")
            if name != "last":
                self.add(f"consumer {name}: forward = {stages[i + 1][0]}")

    def zeromq(self) -> None:
        """A pipeline or a chain of requests, with one relay."""
        sends, receives = self.pick([("PUSH", "PULL"), ("REQ", "REP"), ("PAIR", "PAIR")])
        self.producer("to-relay")
        for sender, receiver in ("a", self.process("relay")), ("relay", self.process("last")):
            self.add(f"zmq to-{receiver}: processes = {sender}; type = {sends}; connect = {receiver}.in; "
                     f"reconnect-ivl = 5 s; route = {self.route}",
                     f"zmq {receiver}: processes = {receiver}; type = {receives}; bind = {receiver}.in; "
                     f"route = {self.route}", f"consumer {receiver}: processes = {receiver}; from = {receiver}")
        self.add("consumer relay: forward = to-last")

    def tuning(self) -> str:
        return self.pick(["", "user-timeout = 20 s", "keepalive = 20 s/30 s/2", "congestion = reno"])

    def rpc(self) -> None:
        for name in "s", "t":
            is_stream = self.size > 100 or self.pick([True, False])
            self.add(f"rpc {name}: server = {self.process(name, self.pick([1, 2]))}; route = {self.route}; "
                     f"service-time = 50 ms; " + (f"transport = stream; {self.tuning()}" if is_stream else ""))
        self.add(f"rpc-client s: processes = {self.process('a')}; rpc = s, t; calls = {self.count}; max-attempts = 3; "
                 f"request-size = {self.size} B; reply-size = {self.pick([0, self.size])} B; start = 1 ms; "
                 f"arrivals = {self.gap} s; loop = {self.pick(['open', 'closed'])}")

    def socket(self) -> None:
        for name in "s", "t":
            answer = self.pick(["none", "at-end", "echo" if self.size < 4e5 else "none"])
            self.add(f"socket-server {name}: process = {self.process(name)}; answer = {answer}; route = {self.route}",
                     f"socket-client {name}: processes = {self.process('to-' + name)}; server = {name}; start = 1 ms; "
                     f"send = {self.count} * {self.size} B; half-close = yes; route = {self.route}; {self.tuning()}")

    def carrier(self) -> None:
        self.add(f"protocol: kind = flood; over = {self.pick(['stream', 'zeromq', 'queue'])}",
                 f"workload w: kind = publish; publications = {self.count}; size = {self.size} B")

    # ---- the laws ----

    def healthy_values(self) -> Row:
        if self.kind == "carrier":
            return {"delivery_ratio": 1}
        if self.kind == "socket":
            total = self.count * self.size
            return {"socket_completed": 2, "socket_server_received[s]": total, "socket_server_received[t]": total}
        if self.kind == "rpc":
            return {"completed_ratio": 1, "rpc_executions": self.count}
        return {"completed_ratio": 1, "producer_sent": self.count, "consumer_taken[last]": self.count}

    def violation(self, row: Row) -> str:
        """Returns "" if the laws hold.  Each run also checks that the counters of all its queues and sockets add up."""
        if not self.fails:
            return ", ".join(f"{name} is {row.get(name)}, not {value}" for name, value in self.healthy_values().items()
                             if row.get(name) != value)
        if self.kind != "store":
            return ""

        confirmed = row.get("amqp_confirmed[r0]", row["producer_sent"])
        completed = round(row["completed_ratio"] * row["producer_planned"])
        consumed = min(completed, row["consumer_taken[last]"] - row["consumer_duplicates[last]"])
        stored = sum(row.get(name, 0) for name in ("queue_queued", "mq_queued", "amqp_queued", "amqp_in_flight"))
        limited = row.get("amqp_dropped_maxlen", 0)
        if consumed + stored + limited < confirmed or (self.heals and (stored or row["producer_unattempted"])):
            return f"{confirmed=} {consumed=} {stored=} {limited=} unattempted={row['producer_unattempted']}"
        return ""


def main() -> None:
    bounds = [int(word) for word in sys.argv[1:] if word.isdigit()] or [300 if SLOW else 40]
    for seed in range(*bounds):
        case = Case(seed)
        text = scenario(*case.lines)
        done = banyan("run", write("s.ini", text), "-o", "out", "--fresh", "-j", 1, "--format", "none")
        problem = f"status {done.returncode}: {done.stderr}"
        if done.returncode == 0:
            problem = case.violation(dict(query("out")("SELECT name, value FROM metric")))
        check(not problem, f"scenario {seed}: {case.kind}{' with failures' * case.fails}", f"{problem}\n{text}")
    end()


main()
