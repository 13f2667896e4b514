# SPDX-License-Identifier: GPL-3.0-or-later
"""Banyan says when a value cannot take effect, and where a model differs from the system that it imitates."""
from lab import banyan, check, end, text, write
from rows import run, scenario
from setups import HOSTS, PIPE, RPC

RETRIES = "rpc-client k: max-attempts = 4; retryable = "
INPROC = PIPE, "zmq o: bind = inproc://x", "zmq i: connect = inproc://x"
RELAY = ("broker one: node = 2", "broker two: node = 3", "amqp-queue one.jobs: durable = yes",
         "amqp-queue two.jobs: durable = yes",
         "producer p: processes = a; to = one.jobs; count = 10; arrivals = 100 ms",
         "consumer r: processes = a; from = one.jobs; forward = two.jobs; mode = push; ack = manual",
         "consumer c: processes = b; from = two.jobs; mode = push; ack = manual; start = 10 s",
         "failure f: kind = crash; nodes = 3; at = 5 s; recover-after = 1 s", "scenario: duration = 30 s")


def notes(*lines):
    done = banyan("check", write("s.ini", scenario(HOSTS, *lines)), "--strict")
    assert done.returncode == 0, done.stderr
    return " ".join(done.stdout.split())


def taken(*lines):
    _, (row,) = run(write("s.ini", scenario(HOSTS, *lines)))
    return row["consumer_taken[c]"]


for status, remedy in (("DEADLINE_EXCEEDED", "attempt-timeout"), ("INTERNAL", "use UNAVAILABLE"),
                       ("RESOURCE_EXHAUSTED", "capacity"), ("FAILED_PRECONDITION", "checks-incarnation")):
    said = notes(RPC, RETRIES + "UNAVAILABLE, " + status)
    check(f"{status} has no effect" in said and remedy in said, f"no attempt ends with {status}", said)

said = notes(RPC, RETRIES + "UNAVAILABLE, RESOURCE_EXHAUSTED, FAILED_PRECONDITION; checks-incarnation = yes",
             "rpc s: capacity = 1")
check("no effect" not in said, "statuses that can occur get no note", said)

said = notes(*INPROC, "process b: node = 0")
check("nothing would arrive" in said and "PROCESS.NAME" in said, "inproc between two processes gets a note", said)
said = notes(*INPROC, "zmq i: processes = a", "consumer c: processes = a")
check("inproc" not in said, "inproc within one process gets none", said)

check(taken(*RELAY) == 0, "the next broker confirms a relayed message that is only in memory, and loses it")
check(taken(*RELAY, "producer p: persistent = yes") == 10, "unless the message is persistent")

for name, part in (("proxy", "mandatory"), ("zmq", "inproc also connects"), ("broker", "whole handshake"),
                   ("socket-client.rto", "tcp_syn_linear_timeouts"), ("overlay.detector", "is taken back"),
                   ("pastry", "IP multicast")):
    check(part in " ".join(text("explain", name).split()), f"explain {name} names the difference")
end()
