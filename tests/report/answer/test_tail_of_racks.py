# SPDX-License-Identifier: GPL-3.0-or-later
"""A lead in the tail is doubted if the loss of racks, which the runs lack, can keep the leader below 99 %."""
import re

from answer_reader import doubted, with_doubts
from lab import ask, check, end, text, write

# Within a site, the sparse mesh is faster.  But few links join its sites, so it delivers 96.9 % in 1,000 runs.
write("racks.ini", """[scenario]; replications = 10; seed = 2; [network]; latency = uniform(5 ms, 15 ms)
access = 200 us; sites = 3; [overlay]; nodes = 72; kind = random-regular; [protocol]; kind = flood
[workload config]; kind = publish; publications = 5; interval = 1 s; start = 1 s
[failure racks]; kind = crash; domains = 12; probability = 5 %
[variant sparse]; overlay.degree = 3; overlay.by-site = yes; [variant anywhere]; overlay.degree = 4
""".replace("; ", "\n"))


def tail(*options, name="racks.ini"):
    screen = text("compare", name, "--details", "-j", 1, *options)
    return with_doubts(" ".join(re.search(r"^Tail .*(\n .*)*", screen, re.M)[0].split()), doubted(screen, "Tail"))


share = ask("run", "racks.ini", "-j", 1)["variants"][0]["metrics"]["delivery_ratio"]
check(share["mean"] > 0.99 and share["ci95"][0] < 0.9, "the runs lack an outage that the interval allows for", share)

line = tail()
check(line.startswith("Tail sparse") and "the order of" in line, "so the lead may be chance", line)

line = tail("--set=failure.racks.probability=0")
check(line.startswith("Tail sparse") and "the order of" not in line, "without the failure, it is not", line)

# Two M/M/1 queues: 99 % take at most ln(100) / (mu - lambda), which is 77 ms and 10 ms.
write("calls.ini", """[scenario]; duration = 20 s; [network]; latency = 1 ms; [overlay]; nodes = 2
[process shop]; node = 0; [process office]; node = 1; [rpc orders]; server = office
[rpc-client caller]; processes = shop; rpc = orders; loop = open; calls = 10000; arrivals = 40 /s
[variant slow]; rpc.orders.service-time = exponential(10 ms)
[variant fast]; rpc.orders.service-time = exponential(2 ms)
""".replace("; ", "\n"))
line = tail(name="calls.ini")
check(line.startswith("Tail fast") and "the order of" not in line,
      "nor is it among random calls without a failure", line)

# A retry takes at least 150 ms.  The crash could cost both clients a run, which says nothing about their order.
write("replicas.ini", """[scenario]; replications = 20; duration = 6 s; [network]; latency = uniform(2 ms, 8 ms)
[overlay]; nodes = 4; [process app]; node = 0; [process replica]; count = 3; node = 1..3
[rpc store]; server = replica; transport = stream; service-time = exponential(12 ms)
[rpc-client reads]; processes = app; rpc = store; calls = 150; arrivals = exponential(25 ms); loop = open
deadline = 1 s; [failure power]; kind = host-crash; target = replica[0]; at = 1 s
[variant failover]; rpc-client.reads.max-attempts = 3; rpc-client.reads.failover = yes
rpc-client.reads.attempt-timeout = 150 ms; [variant all]; rpc-client.reads.spread = all; rpc-client.reads.quorum = 1
""".replace("; ", "\n"))
line = tail(name="replicas.ini")
check(line.startswith("Tail all") and "the order of" not in line, "nor if both have the same risk", line)
end()
