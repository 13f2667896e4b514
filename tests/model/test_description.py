# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up of a messaging scenario says who sends what to whom."""
import re

from document_reader import below_setup
from lab import banyan, check, end, text, write
from rows import scenario
from screen_reader import fields, variants
from setups import HOSTS, PIPE, QUEUE, RPC


def screen_of(*lines):
    return text("run", write("s.ini", scenario(HOSTS, *lines)), "-o", "out", "--fresh", "-j", 1, "--replications", 1)


def amounts_are_per_process():
    setup = fields(screen_of(QUEUE, "process a: count = 2", "producer p: count = 1200; size = 2 KiB"))
    check(all(words in setup["Workload"] for words in ("each of its processes", "1,200 messages", "2 KiB")),
          "amounts are those of one process", setup)


def variants_have_what_differs():
    described = variants(screen_of(PIPE, "variant x: zmq.o.sndbuf = auto", "variant y: zmq.i.reconnect-ivl = 2 s"))
    check("sndbuf = auto" in described["x"], "a value without a phrase appears as it is written",
          described)
    check("connect" in described["y"] and "2-4 s" in described["y"], "a drawn wait is told as its range", described)

    described = variants(screen_of(QUEUE, "variant x: producer.p.arrivals = exponential(1 s)",
                                   "variant y: producer.p.arrivals = uniform(0 s, 2 s)"))
    check("0-2 s" not in described["x"] and "0-2 s" in described["y"], "so are laws with equal means", described)

    described = variants(screen_of(RPC, "failure f: kind = crash; at = 2 s", "variant x: failure.f.nodes = 0",
                                   "variant y: failure.f.nodes = 1"))
    check("node 0 (a) crashes" in described["x"] and "node 1 (b) crashes" in described["y"],
          "a failure names the process that it hits", described)


def a_set_of_one_node_needs_no_count():
    done = banyan("check", write("s.ini", scenario(HOSTS, QUEUE, "nodes x: members = 1..1",
                                                   "process b: node = nodes(x)")))
    check(done.returncode == 0 and "count =" not in done.stdout + done.stderr, "no node is unused", done)


def long_lists_say_that_they_are_cut():
    screen = screen_of(QUEUE, *(f"producer p{i}: processes = a; to = q" for i in range(39)))
    check("and 16 more" in fields(screen)["Workload"] and re.search(r"[a-z] 24 [a-z]", below_setup(screen)),
          "40 senders", screen)


amounts_are_per_process()
variants_have_what_differs()
a_set_of_one_node_needs_no_count()
long_lists_say_that_they_are_cut()
end()
