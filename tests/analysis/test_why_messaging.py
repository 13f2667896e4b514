# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` on calls and messages, against values worked out by hand and against `run`."""
import contextlib
import os
import sqlite3
from statistics import mean

from lab import ask, banyan, check, end, equal, run, says, write

HOSTS = """[scenario]
duration = 60 s
replications = 4
[network]
latency = 10 ms
[overlay]
nodes = 3
[process shop]
node = 0
[process office]
node = 1
"""

# Messages are sent at 0, 10, ... 40 s, and each is processed for 5 s.
QUEUE = HOSTS + """[queue orders]
node = 2
[producer seller]
processes = shop
to = orders
count = 5
arrivals = 10 s
[consumer clerk]
processes = office
from = orders
service-time = 5 s
"""

MOODY = """import os
import banyan

class Moody(banyan.Protocol):
    def start(self):
        assert not os.path.exists("bad-mood"), "in a bad mood"

    def publish(self, message):
        pass

    def receive(self, sender, message):
        pass
"""

# The calls at 4 to 8 s meet the outage.
CALLS = HOSTS + """[rpc orders]
server = office
[rpc-client caller]
processes = shop
rpc = orders
calls = 20
loop = open
arrivals = 1 s
max-attempts = 1
deadline = 500 ms
[failure outage]
kind = crash
nodes = 1
at = 3500 ms
recover-after = 5 s
"""


def crash(name, at):
    return f"[failure {name}]\nkind = process-crash\ntarget = office\nat = {at} s\nuntil = {at + 1} s\n"


def rows(*words):
    return ask("why", *words, "-j1")["messaging"]


def trials(row, sender):
    return {" ".join(trial["without"]): round(trial["completed_ratio"][sender], 9) for trial in row["trials"]}


def consumer_crashes():
    file = write("s.ini", QUEUE + crash("first", 12) + crash("idle", 27) + crash("second", 32))
    row, = rows(file)
    equal(row["senders"], [{"name": "seller", "planned": 5, "extra": 0,
                            "states": {"work_completed": 3, "work_consumer_crashed": 2}}], "the final states")
    equal(trials(row, "seller"), {"": 0.6, "failure.first": 0.8, "failure.idle": 0.6, "failure.second": 0.8,
                                  "failure.first failure.idle failure.second": 1},
          "only the crashes during processing cost a message")
    for words in "completed 3 consumer crashed 2", "no change 60.0 without [failure first] 80.0", "ack = manual":
        says(0, words, f"the screen has: {words}", "why", file)
    check(not os.path.exists("results"), "nothing is stored")
    says(0, "All planned messages were completed", "the advice works", "why", file, "--set=consumer.clerk.ack=manual")

    run(file)
    equal(rows("out"), [row], "stored results give the same answer")
    with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("DELETE FROM metric WHERE name LIKE 'work%'")
    equal(rows("out"), [row], "also if they lack the states")
    says(0, "simulated the scenario again", "which the screen says", "why", "out")


def loss():
    file = write("s.ini", CALLS)
    lossy = "--set=network.loss=40 %"
    row, = rows(file, lossy)

    def completed(*words):
        found = run(file, *words)("SELECT value FROM outcome WHERE metric = 'completed_ratio'")
        return round(mean(value for value, in found), 9)

    wanted = {"": completed(lossy), "failure.outage": completed(lossy, "--set=failure.outage.at=59 s"),
              "network.loss": 0.75, "failure.outage network.loss": 1}
    equal((row["replications"], trials(row, "caller")), (list(range(row["runs"])), wanted), "trials cover all runs")


def drops():
    """Nobody reads before 45 s, when the first three messages have expired."""
    row, = rows(write("s.ini", QUEUE + "start = 45 s\n"), "--set=producer.seller.ttl=20 s")
    equal((row["senders"][0]["states"], row["drops"], row["trials"]),
          ({"work_completed": 2, "work_not_received": 3}, {"queue_expired": 3}, []), "messages expire")


def choice():
    file = write("s.ini", CALLS + "[sweep]\nfailure.outage.recover-after = 2 s, 7 s, 5 s\n[variant hit]\n"
                 "[variant spared]\nfailure.outage.nodes = 2\n")

    def completed(*words):
        return [(row["variant"], row["runs"], row["senders"][0]["states"]["work_completed"])
                for row in rows(file, *words)]

    equal(completed(), [("hit", 4, 13), ("spared", 4, 20)], "each variant at its worst point")
    equal(completed("--variant=spared"), [("spared", 4, 20)], "--variant")
    equal(completed("--only=hit:0:9"), [("hit", 1, 18)], "--only")
    says(2, "do not apply", "an option for publications is refused", "why", file, "--node=1")


def server_queue():
    """Calls come every second and take 2 s, so call i waits for i s.  Those of 0 to 3 s meet their deadline."""
    file = write("s.ini", HOSTS + "[rpc orders]\nserver = office\nservice-time = 2 s\ntransport = stream\n"
                 "[rpc-client caller]\nprocesses = shop\nrpc = orders\ncalls = 10\narrivals = 1 s\nloop = open\n"
                 "deadline = 5.5 s\n")
    says(0, "executes one call at a time", "the set-up names the default of one thread", "why", file)
    says(0, "[rpc orders], 90.0 % of the executions waited for a thread", "why names the server's queue", "why", file)
    says(0, "All planned calls were completed", "which its remedy removes", "why", file, "--set=rpc.orders.threads=0")


def full_queue():
    """Ten items arrive within 10 ms, and take 2 s each.  There is room for four."""
    senders = "[producer p]\nprocesses = shop\nto = {0}\ncount = 10\narrivals = 1 ms\n[consumer c]\n" \
              "processes = office\nfrom = {0}\nack = manual\nservice-time = 2 s\n"
    for limit, sections in (
            ("queue.jobs.maxdepth", "[queue jobs]\nnode = 0\nmaxdepth = 4\n" + senders.format("jobs")),
            ("mq-queue.m.jobs.maxdepth", "[qmgr m]\nnode = 0\n[mq-queue m.jobs]\nmaxdepth = 4\n"
             + senders.format("jobs@m")),
            ("rpc.jobs.capacity", "[rpc jobs]\nserver = office\nservice-time = 2 s\ntransport = stream\ncapacity = 4\n"
             "[rpc-client p]\nprocesses = shop\nrpc = jobs\ncalls = 10\narrivals = 1 ms\nloop = open\n"
             "deadline = 50 s\n")):
        file = write("s.ini", HOSTS + sections)
        trials = ask("why", file)["messaging"][0]["trials"]
        equal([(trial["without"], trial["completed_ratio"]["p"]) for trial in trials], [([], 0.4), ([limit], 1)],
              f"why lifts {limit}")
    says(0, "without [rpc jobs] capacity (the queue was full)", "and names it", "why", file)
    equal(ask("why", file, "--set=rpc.jobs.capacity=10", "--set=rpc-client.p.deadline=5 s")["messaging"][0]["trials"],
          [], "but no limit that was not reached")


def long_times():
    """A message that waits for its consumer for 20 min, beside one that takes milliseconds."""
    file = write("s.ini", HOSTS.replace("60 s", "30 min") + "[queue jobs]\nnode = 2\n[producer p]\nprocesses = shop\n"
                 "to = jobs\ncount = 1\n[consumer c]\nprocesses = office\nfrom = jobs\nack = manual\n"
                 "[variant quick]\n[variant slow]\nconsumer.c.service-time = 20 min\n")
    says(0, "1,200 s", "compare writes a long time in seconds, also beside a short one", "compare", file)


def acknowledgement_timeout():
    """Ten messages arrive at once, and take 2 s each.  After 15 s, seven are acknowledged."""
    file = write("s.ini", HOSTS + "[broker rabbit]\nnode = 2\nack-timeout = 15 s\n[amqp-queue rabbit.jobs]\n"
                 "[producer p]\nprocesses = shop\nto = rabbit.jobs\ncount = 10\narrivals = 1 ms\n[consumer c]\n"
                 "processes = office\nfrom = rabbit.jobs\nmode = push\nack = manual\nservice-time = 2 s\n"
                 "prefetch = 10\n")
    for command in "run", "why":
        says(0, "closed 1 channel after its ack-timeout, at 15.", f"{command} has the time", command, file)
    says(0, "requeued 3 unacknowledged messages", "and the messages", "why", file)
    check("closed" not in banyan("why", file, "--set=consumer.c.prefetch=2").stderr, "no note without a timeout")


def another_version():
    """Each row is repeated with its own settings."""
    rows = "[variant near]\n[variant far]\nnetwork.latency = 20 ms\n[sweep]\nfailure.outage.recover-after = 2 s, 5 s\n"
    run(write("s.ini", CALLS + rows), "-j", 1)
    wanted = ask("why", "out", "-j", 1)

    def alter(sql):
        with contextlib.closing(sqlite3.connect("out/results.db")) as db:
            db.executescript(sql)

    alter("UPDATE meta SET value = '2.9.0' WHERE key = 'version'")
    equal(ask("why", "out", "-j", 1), wanted, "results of another version get the same answer if they can be repeated")

    alter("UPDATE metric SET value = value + 1 WHERE name = 'work_completed'")
    says(2, "differs from the stored run", "and none otherwise", "why", "out", "-j", 1)

    plugin = "--plugin", write("moody.py", MOODY)
    run(write("s.ini", CALLS + "[protocol]\nkind = moody\n"), "-j", 1, *plugin)
    alter("UPDATE meta SET value = '2.9.0' WHERE key = 'version'")
    write("bad-mood", "")
    said = banyan("why", "out", "-j", 1, *plugin).stderr
    check("in a bad mood" in said and "differs" not in said and "a rule of" not in said,
          "a plug-in that fails is the only reason", said)


consumer_crashes()
loss()
drops()
choice()
server_queue()
full_queue()
long_times()
acknowledgement_timeout()
another_version()
end()
