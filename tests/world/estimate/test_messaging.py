# SPDX-License-Identifier: GPL-3.0-or-later
"""What `check` predicts for the communication models, against recorded measurements and against counts by hand."""
from __future__ import annotations

import os
import re
import resource

from lab import banyan, check, end, equal, says, text, write

os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
resource.setrlimit(resource.RLIMIT_AS, (4 << 30, 4 << 30))


def scenario(lines: str) -> str:
    return write("s.ini", f"[scenario];replications = 1;{lines}".replace(";", "\n"))


def seconds(lines: str) -> float:
    found = re.search(r"([\d.]+) (\w+) on 1 core", text("check", scenario(lines)))
    assert found
    return float(found[1]) * {"s": 1, "min": 60, "h": 3600}[found[2]]


CHURN = ("[network];latency = uniform(10 ms, 100 ms);loss = 1 %;[failure f];kind = churn;nodes = 1..1999;"
         "session = exponential(10 min);downtime = exponential(1 min);[overlay];nodes = 2000;")
CROWD = (f"duration = 60 s;{CHURN}kind = random-regular;degree = 8;"
         "[process s];node = 0;[process c];node = 1..1999;count = 1999;")
TREE = f"{CHURN}kind = kary-tree;arity = 4;[workload w];kind = publish;publications = 60;[protocol];kind = tree;"
PUBLISH = ("[zmq out];processes = s;type = PUB;bind = s.out;route = {0};[zmq in];processes = c;type = SUB;"
           "connect = s.out;route = {0};[consumer a];processes = c;from = in;[producer p];processes = s;to = out;")

# CPU seconds of whole commands on a busy machine.
for name, keys, measured in [
        ("many producers", f"{CROWD}[queue q];[producer p];processes = c;to = q;count = 12;arrivals = exponential(5 s);"
         "[consumer a];processes = c;from = q;service-time = 50 ms", 1.1),
        ("many subscribers", CROWD + PUBLISH.format("direct") + "count = 60", 1.4),
        ("routed subscribers", CROWD + PUBLISH.format("overlay") + "count = 60", 3.6),
        ("a tree over calls", f"{TREE}over = rpc", 1.7),
        ("a tree over ZeroMQ", f"{TREE}over = zeromq", 4.4),
        ("a tree over queues", f"{TREE}over = queue", 12.4)]:
    estimate = seconds(keys)
    check(measured / 3 <= estimate <= 3 * measured, f"{name}: within a factor of three", estimate)

PAIR = "duration = 20000 s;[network];latency = 10 ms;[overlay];nodes = 2;[process s];node = 0;[process c];node = 1;"
CALLS = PAIR + "[rpc r];server = s;[rpc-client k];processes = c;rpc = r;"
QUEUE = PAIR + "[queue q];node = 0;[consumer a];processes = s;from = q;[producer p];to = q;"
PUSH = (PAIR + "[zmq in];processes = s;type = PULL;bind = s.in;[zmq out];processes = c;type = PUSH;connect = s.in;"
        "[consumer a];processes = s;from = in;service-time = 20 ms;[producer p];processes = c;to = out;")
ENDLESS = " = 4000000000;arrivals = 0 s;"

# A million round trips or service times of 20 ms fit into the run.
for name, keys in [("a closed loop", f"{CALLS}calls"), ("a producer of a remote queue", f"{QUEUE}processes = c;count"),
                   ("a producer with a slow consumer", f"{PUSH}count")]:
    ratio = seconds(keys + ENDLESS) / seconds(f"{keys} = 250000;arrivals = 0 s")
    check(3.3 < ratio < 4.5, f"{name} is limited by its waits", ratio)

# Four servers complete four times as many calls as the one that `pick-first` uses.
BUSY = (CALLS.replace("node = 0;", "node = 0;count = 4;").replace("node = 1;", "node = 1;count = 40;")
        .replace("server = s;", "server = s;service-time = 10 ms;") + f"calls{ENDLESS}spread = ")
ratio = seconds(BUSY + "random") / seconds(BUSY + "pick-first")
check(3.3 < ratio < 4.5, "a closed loop is limited by the servers that it uses", ratio)

# That server needs 400 ms for a call of each client, so shorter pauses leave it as busy.
ratio = seconds(BUSY.replace("arrivals = 0 s", "arrivals = 300 ms") + "pick-first") / seconds(BUSY + "pick-first")
check(0.9 < ratio < 1.1, "a pause replaces time in its queue", ratio)

# A poison message that loops without a limit is processed a million times.
POISON = (PAIR + "[broker b];node = 0;[producer p];processes = s;to = b.q;count = 1;poison = 100 %;"
          "[consumer a];processes = c;from = b.q;mode = push;ack = manual;prefetch = 1;{0};[amqp-queue b.q];{1}")
endless = seconds(POISON.format("requeue = yes", ""))
ratio = endless / seconds(POISON.format("requeue = yes", "delivery-limit = 250000"))
check(3.3 < ratio < 4.5, "a poison loop lasts until the end, or until its limit", ratio)
check(seconds(POISON.format("requeue = yes", "delivery-limit = 0")) < endless / 20, "a limit of 0 allows no return")
check(seconds(POISON.format("requeue = no", "")) < endless / 20, "a rejected message does not return")

CRASHES = POISON.format("on-poison = crash", "").replace("node = 1;", "node = 1;restart = {0};")
ratio = endless / seconds(CRASHES.format("60 ms"))
check(3.3 < ratio < 4.5, "a loop of crashes also waits for each restart", ratio)
check(seconds(CRASHES.format("never")) < endless / 20, "and without a restart, there is none")

# Each of 10,000 jobs takes 1.02 s with its round trip, so it times out 102 or 25 times.
JOBS = (PAIR.replace("node = 1;", "node = 1;count = 100;") + "[producer p];processes = s;to = q;count = 10000;"
        "[consumer a];processes = c;from = q;ack = manual;service-time = 1 s;[queue q];node = 0;visibility-timeout = ")
ratio = seconds(JOBS + "10 ms") / seconds(JOBS + "40 ms")
check(3.3 < ratio < 4.5, "each visibility timeout repeats a job", ratio)

# Ten clients retry once per round trip, while their server is down for 20,000 s or for a quarter of that.
RETRIES = (CALLS.replace("node = 1;", "node = 1;count = 10;") + "calls = 1;initial-backoff = 0 s;max-attempts = {0};"
           "[failure f];kind = process-crash;target = s;at = 0 s;until = {1}")
endless = seconds(RETRIES.format("unlimited", "20000 s"))
for limit, attempts, until in ("the outage", "unlimited", "5000 s"), ("their number", 250000, "20000 s"):
    ratio = endless / seconds(RETRIES.format(attempts, until))
    check(3.3 < ratio < 4.5, f"attempts are limited by {limit}", ratio)

FLOOD = f"{CALLS}loop = open;calls{ENDLESS}"
for command in "check", "run":
    says(1, "[rpc-client k] calls: ", f"{command} refuses too many open calls", command, scenario(FLOOD))
says(1, "[producer p] count: ", "and too many messages of a publisher", "check",
     scenario(PAIR + PUBLISH.format("direct") + f"count{ENDLESS}"))
says(1, "[producer p] count: ", "or for a local queue", "check", scenario(f"{QUEUE}processes = s;count{ENDLESS}"))

CRASH = "[failure f];kind = crash;nodes = 0;at = 1 s"
says(1, "[rpc-client k] calls: ", "a later crash does not help", "check", scenario(FLOOD + CRASH))

# Twenty million calls begin within a round trip.
FAR = FLOOD.replace("10 ms", "10 s").replace("arrivals = 0 s", "arrivals = 1 us")
says(1, "[rpc-client k] calls: ", "a long round trip keeps calls open", "check", scenario(FAR))

for name, keys in [("calls over a short link", f"{FAR}[link 0-1];latency = 1 ms"),
                   ("calls over a link that may be short", FAR.replace("10 s", "uniform(1 ms, 20 s)")),
                   ("calls that time out", f"{FAR}attempt-timeout = 1 ms"),
                   ("calls that may be local", FAR.replace("node = 1", "node = all")),
                   ("messages until a crash", f"{QUEUE}processes = s;count = 4000000000;arrivals = 10 us;{CRASH}"),
                   ("calls within one node", FLOOD.replace("server = s", "server = c")),
                   ("calls without latency", FLOOD.replace("10 ms", "0 ms")),
                   ("calls that are spread over time", FLOOD.replace("arrivals = 0 s", "arrivals = 10 us")),
                   ("calls that begin after the end", f"{FLOOD}start = 30000 s"),
                   ("messages in rare bursts", f"{QUEUE}processes = s;count{ENDLESS}burst = 10;burst-every = 1 s")]:
    equal(banyan("check", scenario(keys)).returncode, 0, f"{name} are accepted")
end()
