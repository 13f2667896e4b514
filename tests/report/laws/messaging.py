# SPDX-License-Identifier: GPL-3.0-or-later
"""One communication model without an outage, with a short one and with a long one, and the laws of laws.py for it."""
import statistics

from results import agree, improvement, p99, shows

RUN_S = 60
CALL_S = 0.04  # a round trip and the service time

CALLS = "[rpc r]\nserver = b\nservice-time = 20 ms\ntransport = %s\n[rpc-client c]\nprocesses = a\nrpc = r\n" \
        "calls = {count}\narrivals = {gap}\nloop = %s\ndeadline = {deadline}\n"
ZMQ = "[zmq out]\nprocesses = a\ntype = %s\nconnect = b.in\n[zmq in]\nprocesses = b\ntype = %s\nbind = b.in\n"
PRODUCER = "[producer p]\nprocesses = a\nto = %s\ncount = {count}\narrivals = {gap}\nsize = {size}\n"
CONSUMER = "[consumer k]\nprocesses = b\nfrom = %s\nservice-time = 20 ms\n"
TRAFFIC = PRODUCER + CONSUMER
ACK = "ack = {ack}\n"
BROKER = "[broker r]\nnode = 2\nprotocol = %s\n[amqp-queue r.q]\n" + TRAFFIC % ("r.q", "r.q") + ACK
RIVAL = "[variant rival]\nrpc-client.c.calls = 0\nqueue.q.node = 2\nproducer.p.processes = a\nproducer.p.to = q\n" \
        "consumer.k.processes = b\nconsumer.k.from = q\n"

# Publish/subscribe: b wants all messages.  On the socket, so do both processes m, and n wants none.  At the exchange,
# the processes m compete for one queue, and n has a queue without a matching binding.
OTHERS = "[process m]\nnode = 3\ncount = 2\n[process n]\nnode = 3\n"
SUBSCRIBERS = OTHERS + "[zmq out]\nprocesses = a\ntype = PUB\nbind = a.out\n" \
    "[zmq in]\nprocesses = b, m\ntype = SUB\nconnect = a.out\nsubscribe = news\n" \
    "[zmq none]\nprocesses = n\ntype = SUB\nconnect = a.out\nsubscribe = sport\n" + \
    PRODUCER % "out" + "topics = news.a, news.b\n" + CONSUMER % "in" + \
    "[consumer m]\nprocesses = m\nfrom = in\n[consumer n]\nprocesses = n\nfrom = none\n"
EXCHANGE = OTHERS + "[broker r]\nnode = 2\n[exchange r.x]\ntype = %s\n" + \
    PRODUCER % "r.x" + "keys = news.a, news.b\n" + \
    "".join(f"[amqp-queue r.{name}]\n[binding {name}]\nsource = r.x\ndestination = r.{name}\nkey = {key}\n"
            f"[consumer {name}]\nprocesses = {name}\nfrom = r.{name}\nack = manual\n"
            for name, key in (("b", "news.*"), ("m", "*.*"), ("n", "sport.*")))

MODELS = {
    "rpc-closed": CALLS % ("datagram", "closed"),
    "queue": "[queue q]\nnode = 2\n" + TRAFFIC % ("q", "q") + ACK,
    "rpc-open": CALLS % ("datagram", "open"),
    "push-pull": ZMQ % ("PUSH", "PULL") + TRAFFIC % ("out", "in"),
    "rpc-stream-closed": CALLS % ("stream", "closed") + "wait-for-ready = yes\n",
    "amqp-0-9-1": BROKER % "amqp-0-9-1",
    "socket": "[socket-server s]\nprocess = b\nanswer = echo\n[socket-client c]\nprocesses = a\nserver = s\n"
              "connections = {count}\narrivals = {gap}\n",
    "req-rep": ZMQ % ("REQ", "REP") + TRAFFIC % ("out", "in"),
    "rpc-stream-open": CALLS % ("stream", "open"),
    "pub-sub": ZMQ % ("PUB", "SUB") + TRAFFIC % ("out", "in"),
    "amqp-1.0": BROKER % "amqp-1.0",
    "relay": "[process m]\nnode = 3\n[queue q]\nnode = 2\n[queue z]\nnode = 2\n[consumer relay]\nprocesses = m\n"
             "from = q\nforward = z\n" + ACK + TRAFFIC % ("q", "z") + ACK,
    "mq": "[qmgr A]\nnode = 0\n[qmgr B]\nnode = 1\n[mq-queue A.B]\nusage = xmit\n[mq-queue A.q]\nremote = q@B\n"
          "[mq-queue B.q]\n[channel AB]\nfrom = A\nto = B\nxmitq = B\nshorttmr = 1 s\nshortrty = 100\n" +
          TRAFFIC % ("q@A", "q@B") + ACK,
    "dealer": ZMQ % ("DEALER", "DEALER") + TRAFFIC % ("out", "in"),
    "subscribers": SUBSCRIBERS,
    "topic": EXCHANGE % "topic",
    "fanout": EXCHANGE % "fanout",
}
RECEIVERS = {"pub-sub": 1, "subscribers": 3, "topic": 2, "fanout": 3}  # of each message, with publish/subscribe


class Messaging:
    def __init__(self, draw, index):
        self.model = list(MODELS)[index % len(MODELS)]
        self.is_call = self.model.startswith("rpc")
        self.is_closed = self.model.endswith("closed")
        self.is_random = draw.random() < 0.25
        self.gap_s = draw.choice([0.1, 1])
        self.at_s = draw.choice([5.33, 10.35])
        self.victim = draw.choice(["1", "1", "1", "0", "0..3"])
        self.outages = {"calm": 0, "short": draw.choice([3, 8]), "long": draw.choice([25, 45])}

        count = round(draw.choice([40, 40, 100]) / self.gap_s)  # the end of the run cuts off the larger plan
        times = (self.gap_s * (number + self.is_call) for number in range(count))
        self.due = [time for time in times if time <= RUN_S + 0.01]

        self.title = f"{self.model}: crash of {self.victim}"
        self.text = f"[scenario]\nreplications = 3\nduration = {RUN_S + 0.05} s\n" \
            f"seed = {draw.randrange(1, 10**6)}\n[network]\nlatency = 10 ms\n[overlay]\nnodes = 4\n" \
            "[process a]\nnode = 0\n[process b]\nnode = 1\n"
        self.text += MODELS[self.model].format(
            count=count, gap=f"exponential({self.gap_s} s)" if self.is_random else f"{self.gap_s} s",
            deadline=draw.choice(["off", "off", "900 ms"]), ack=draw.choice(["auto", "manual"]),
            size=draw.choice(["100 B", "uniform(50 B, 500 B)"]))
        self.text += "".join(self.variant(name) for name in self.outages)
        if self.is_call and draw.random() < 0.5:  # another model in the same table
            self.text += RIVAL

    def variant(self, name):
        if not self.outages[name]:
            return f"[variant {name}]\n"
        return f"[variant {name}]\nfailure.f.kind = crash\nfailure.f.nodes = {self.victim}\n" \
            f"failure.f.at = {self.at_s} s\nfailure.f.recover-after = {self.outages[name]} s\n"

    def judge(self, run):
        self.results = run()
        self.runs = {variant: self.results.runs[variant, "{}"] for variant in self.outages}
        headline = self.results.draw()
        if self.model == "socket":  # their released figures show connections
            self.ratio, self.time = "completed_ratio", "due_to_done_mean_ms"
            return {"plan": [*self.plan(), *self.plan_is_shown()], "harm": list(self.harm()),
                    "same-set": list(self.same_set())}
        if len(headline) < 2:
            return {"plan": ["no ratio and time lead"]}

        self.ratio, self.time = headline[0], headline[-1]
        found = {"plan": list(self.plan()), "harm": list(self.harm()), "same-set": list(self.same_set()),
                 "agree": agree(self.results)}
        if not self.is_random:
            found["due"] = list(self.runs_from_due())
        if not self.is_random and self.model in RECEIVERS and self.victim == "1":
            found["absent"] = list(self.absent())
        return found

    def planned(self, run):
        return self.results.denominator(run, self.ratio) or 0

    def done(self, run):
        return self.results.numerator(run, self.ratio) or 0

    def plan(self):
        is_loop = self.is_closed or self.model == "socket"
        wanted = [self.planned(run) for run in self.runs["calm"]]
        if not is_loop and not self.is_random:
            wanted = [len(self.due) * RECEIVERS.get(self.model, 1)] * len(wanted)

        for variant, runs in self.runs.items():
            planned = [self.planned(run) for run in runs]
            if planned != wanted or not all(planned):
                yield f"{variant}: {self.ratio} starts from {planned}, the plan has {wanted}"

    def plan_is_shown(self):
        for variant, runs in self.runs.items():
            planned = statistics.mean(map(self.planned, runs))
            if not shows(self.results.screen, variant, planned):
                yield f"{variant}: the screen lacks the {planned:.0f} planned"

    def harm(self):
        shares = {variant: [self.done(run) / (self.planned(run) or 1) for run in runs]
                  for variant, runs in self.runs.items()}
        for mild, harsh in ("calm", "short"), ("short", "long"):
            gain = improvement(shares[mild], shares[harsh], 0.03)
            if gain:
                yield f"{self.ratio} rises by {100 * gain:.1f} points from {mild} to {harsh}"

    def same_set(self):
        for variant, runs in self.runs.items():
            for run in runs:
                timed = self.results.denominator(run, self.time) or 0
                if timed != self.done(run):
                    yield f"{variant}: {self.done(run)} count, {timed} have a time"

    def least_delays(self, variant):
        """Returns a lower bound for each item, in ascending order: the victim does nothing during the outage."""
        end = self.at_s + self.outages[variant]
        pace = self.gap_s + CALL_S * self.is_closed  # a closed loop also waits for each call
        delays = [max(0, end - time * pace / self.gap_s) if self.at_s + 0.2 < time else 0 for time in self.due]

        receivers = RECEIVERS.get(self.model, 1)
        victims = 1 if self.victim == "1" else receivers
        return sorted(delays * victims + [0] * len(delays) * (receivers - victims))

    def runs_from_due(self):
        statistic = p99 if "p99" in self.time else statistics.mean
        from_due = "due_to_done_mean_ms" if self.is_closed else self.time
        for variant, runs in self.runs.items():
            for run in filter(self.done, runs):
                shown = self.results.value(run, self.time)
                bound = 1e3 * statistic(self.least_delays(variant)[:int(self.done(run))])
                delay = self.results.value(run, from_due)
                if delay < 0.98 * bound:
                    yield f"{variant}: {from_due} = {delay:.0f}, but {self.done(run):.0f} items need {bound:.0f}"
                if self.is_call and variant == "calm" and shown > 100:
                    yield f"calm: {self.time} = {shown:.0f} for calls of 40 ms"

    def absent(self):
        """Compares the short outage with none; it leaves enough time to catch up."""
        in_outage = sum(self.at_s < time < self.at_s + self.outages["short"] - 0.1 for time in self.due)
        for calm, short in zip(self.runs["calm"], self.runs["short"]):
            missed = self.done(calm) - self.done(short)
            if self.model in ("topic", "fanout") and missed > 1:  # the last message may still be in flight
                yield f"a durable queue misses {missed:.0f} messages"
            if self.model == "subscribers" and missed < in_outage:
                yield f"a subscriber misses only {missed:.0f} of the {in_outage} messages of its outage"
