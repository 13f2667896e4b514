# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls and messages over time, and their default figures.

A hop takes 10 ms, and a step of a series is 1 % of the run."""
import math
from pathlib import Path

from lab import banyan, check, end, equal, query, text, write
from rows import run, scenario
from setups import AMQP, HOSTS, PUBLISH, QUEUE, RPC, SOCKETS, failure

LOAD = RPC + "; loop = open; calls = 2000; arrivals = 10 ms"
SUBSCRIBERS = (PUBLISH, "process w: node = 2", "zmq j: processes = w; type = SUB; connect = a.o",
               "consumer d: processes = w; from = j; count = 4")


def simulate(*lines):
    return run(write("s.ini", scenario(HOSTS, "scenario: drain = 0 s", *lines)), "--format", "none")[1]


def series(name, after=0, until=math.inf):
    return [round(value, 6) for value, in query("out")(
        "SELECT value FROM series WHERE name = ? AND time_s > ? AND time_s <= ? ORDER BY time_s", name, after, until)]


def drawn(figure):
    """Returns the values of each curve."""
    header, *rows = (line.split("\t") for line in Path(f"out/plots/data/{figure}.tsv").read_text().splitlines() if line)
    curves = {}
    for row in (dict(zip(header, cells)) for cells in rows):
        curves.setdefault(row["curve"], []).append(float(row["mean"]))
    return curves


def completions():
    simulate(LOAD, "scenario: duration = 20 s", "rpc-client k: deadline = 500 ms", failure("host-crash", "b", 5, 10))
    equal([set(series("completed_per_s", *span)) for span in ((0.2, 5), (5.2, 10), (10.2, 20))], [{100}, {0}, {100}],
          "the rate is the load, and 0 during the outage")

    listed = text("plot", "out")
    values = next(iter(drawn("completed-over-time").values()))
    equal((min(values), max(values)), (0, 100), "a default figure shows this")
    check("completed-over-time" in listed, "and is listed", listed)

    row, = simulate(QUEUE, LOAD, "socket-server t: process = b\nsocket-client j: processes = a; server = t; send = 1 B",
                    "scenario: duration = 9.02 s", "producer p: arrivals = 999 ms")
    text("plot", "out")
    check(Path("out/plots/completed-over-time.caption.md").read_text().startswith("Completions per second"),
          "the caption of calls and messages together begins with a noun")
    for sender in "", "[p]", "[k]", "[j]":
        check(0 < row[f"work_completed{sender}"] == round(sum(series(f"completed_per_s{sender}")) * 0.0902),
              f"the area below completed_per_s{sender} is the number of completed items")

    for model in AMQP, SOCKETS + "; send = 3 * 1 B":
        row, = simulate(model, "scenario: settle = 7 s")
        check(0 < row["work_completed"] == round(sum(series("completed_per_s")) * 0.6), "also after a settling time")


def waiting_calls():
    simulate(LOAD, "network: latency = 100 ms", "scenario: duration = 10 s")
    equal((set(series("rpc_queued", 1, 9.9)), set(series("rpc_line_mean"))), ({20}, {0}),
          "100 calls per second are open for 200 ms, and their replies do not count again")
    equal(set(series("rpc_replies_in_flight", 1, 9.9)), {10}, "these are in flight for 100 ms")

    # 100 calls per second arrive, and 50 are executed.
    overload = LOAD + "; attempt-timeout = 200 ms", "scenario: duration = 20 s", "rpc s: transport = stream"
    simulate(*overload, "rpc s: service-time = 20 ms")
    line = series("rpc_line_mean")
    check(all(abs(calls - 10 * (step + 1)) <= 2 for step, calls in enumerate(line)) and len(line) == 100,
          "the queue of a server grows by 50 calls per second", line)

    check("waiting-over-time" in text("plot", "out"), "its figure is listed")
    equal({name: round(max(values), -1) for name, values in drawn("waiting-over-time").items()},
          {"open": 20, "waiting at servers": 1000}, "the figure has both curves")

    simulate(*overload, "process b: count = 2; node = 1, 2", "rpc s: service-time = 40 ms")
    check(abs(series("rpc_line_mean[s]")[-1] - 1000) <= 4, "the queues of several servers add up")


def hints():
    simulate(RPC, "metric answered: of = rpc_delivered; per = rpc_calls", "plot p: x = time; y = answered")
    done = banyan("plot", "out")
    check("'answered' over time; use one of" in done.stderr and "deliveries" not in done.stderr,
          "a series that is always 0 is not offered", done)


def subscribers():
    simulate(*SUBSCRIBERS, "sweep: producer.p.count = 3, 10")
    text("plot", "out")
    equal(drawn("subscribers"), {"c": [3, 10], "d": [3, 4]}, "each subscriber has its curve")

    simulate(QUEUE, "consumer d: processes = b; from = q", "sweep: producer.p.count = 3, 10")
    text("plot", "out")
    check(not Path("out/plots/subscribers.svg").exists(), "consumers that compete have none")


completions()
waiting_calls()
hints()
subscribers()
end()
