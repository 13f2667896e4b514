# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up of a messaging scenario says who sends what to whom."""
from lab import check, end, equal, text, write
from rows import scenario
from screen_reader import fields, tables, variants
from setups import HOSTS, PIPE, QUEUE, RPC


def screen_of(*lines):
    return text("run", write("s.ini", scenario(HOSTS, *lines)), "-o", "out", "--fresh", "-j", 1, "--replications", 1)


def each_section_has_an_entry():
    setup = fields(screen_of(QUEUE, "process b: start = 30 s"))
    equal([setup.get(label) for label in ("Processes", "Workload", "Via", "Receivers")],
          ['"a" on node 0; "b" on node 1, starts at 30 s', '"a" sends to "q", up to 10 messages, one every 1 s',
           '"q": queue on node 2', '"b" reads "q"'], "the late start that delays the messages is named")

    setup = fields(screen_of(QUEUE, "process a: count = 2", "producer p: count = 1200; size = 2 KiB"))
    check(all(words in setup["Workload"] for words in ("each of its processes", "1,200 messages", "2 KiB")),
          "amounts are those of one process", setup)


def variants_have_what_differs():
    equal(variants(screen_of(QUEUE, "variant x:", "variant y: consumer.c.ack = manual")),
          {"x": "consumer: acknowledges on receipt", "y": "consumer: acknowledges after processing"},
          "a default is named too")

    described = variants(screen_of(PIPE, "variant x: zmq.o.sndbuf = auto", "variant y: zmq.i.reconnect-ivl = 2 s"))
    check("buffer" in described["x"] and "connect" in described["y"] and ": 2 s" in described["y"],
          "a value without a phrase is told by its help", described)

    described = variants(screen_of(QUEUE, "variant x: producer.p.arrivals = exponential(1 s)",
                                   "variant y: producer.p.arrivals = uniform(0 s, 2 s)"))
    check("0-2 s" not in described["x"] and "0-2 s" in described["y"], "so are laws with equal means", described)

    described = variants(screen_of(RPC, "failure f: kind = crash; at = 2 s", "variant x: failure.f.nodes = 0",
                                   "variant y: failure.f.nodes = 1"))
    check("node 0 (a) crashes" in described["x"] and "node 1 (b) crashes" in described["y"],
          "a failure names the process that it hits", described)


def swept_keys_become_headings():
    screen = screen_of(PIPE, "sweep: process.b.count = 2, 3; zmq.o.sndhwm = 5, 6")
    equal(list(tables(screen)[""][0])[:2], ["b processes", "send queue limit"], "the headings are words")
    setup = fields(screen)
    check("limit" not in setup["Via"] and "processes" not in setup["Processes"], "the set-up has no swept value", setup)


def long_lists_say_that_they_are_cut():
    screen = screen_of(QUEUE, *(f"producer p{i}: processes = a; to = q" for i in range(39)))
    check("and 16 more" in fields(screen)["Workload"] and "Only the first 24 senders" in screen, "40 senders", screen)


each_section_has_an_entry()
variants_have_what_differs()
swept_keys_become_headings()
long_lists_say_that_they_are_cut()
end()
