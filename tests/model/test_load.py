# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls and messages under load: rates, percentiles, and times that keep growing.  A hop takes 10 ms."""
import csv
import sqlite3
from contextlib import closing
from pathlib import Path

from lab import ask, check, end, equal, query, says, text, write
from rows import STATES, Row, cells_of, run, scenario, values
from setups import AMQP, HOSTS, MANAGER, PIPE, QUEUE, RPC, SOCKETS, failure

TIMES = "completion_mean_ms", "completion_p50_ms", "completion_p95_ms", "completion_p99_ms"
OPEN = RPC + "; loop = open"
NO_LATENCY = "network: latency = 0 ms"
OVERLOAD = (QUEUE, NO_LATENCY, "scenario: duration = 10 s; drain = 0 s",
            "producer p: count = 1000000; arrivals = 8 ms",
            "consumer c: service-time = 10 ms")
TWO_CONSUMERS = (*OVERLOAD, "process spare: node = 1", "consumer d: processes = spare; from = q; service-time = 10 ms")


def file(*lines: str) -> str:
    return write("s.ini", scenario(HOSTS, *lines))


def simulate(*lines: str) -> Row:
    return run(file(*lines), "--format", "none")[1][0]


def variant(name: str, *lines: str) -> str:
    """Returns a line for scenario() that gives these sections only to one variant."""
    keys = []
    for line in "\n".join(lines).splitlines():
        title, _, settings = line.partition(":")
        keys += [f"{title.replace(' ', '.')}.{setting.strip()}" for setting in settings.split(";")]
    return f"variant {name}: {'; '.join(keys)}"


def near(got: float, wanted: float, tolerance: float, what: str) -> None:
    check(abs(got / wanted - 1) <= tolerance, what, f"{got}, not {wanted}")


def has_mark(mark: str, metric: str) -> bool:
    """Looks at the results of the last simulation."""
    tables = cells_of("run", "s.ini", "-o", "out", "--replications", 1, "--metric", metric)
    return any(mark in cell for row in tables[0] for cell in row)


def percentiles() -> None:
    for name, lines in (("calls", (OPEN, "rpc-client k: calls = 100; arrivals = 500 ms",
                                   "rpc s: service-time = 0.2 s")),
                        ("messages", (QUEUE, "producer p: count = 100; arrivals = 500 ms",
                                      "consumer c: service-time = 0.2 s; ack = manual"))):
        equal(simulate(*lines)["completion_p99_ms"], 10 + 200 + 10, f"the percentile of {name} includes the work")

    batch = OPEN, "rpc-client k: calls = 100; arrivals = 0 s", "rpc s: service-time = 5 ms"
    equal(values([simulate(*batch)], *TIMES), [tuple(20 + 5 * rank for rank in (50.5, 50, 95, 99))],
          "call k of a batch takes k service times")
    equal([has_mark("*", time) for time in TIMES], [False] * 4, "complete work has no star")

    equal(values([simulate(*batch, "rpc-client k: deadline = 222 ms", "plot shares: x = cdf(completion)")], *TIMES),
          [tuple(20 + 5 * rank for rank in (20.5, 20, 38, 40))], "all times leave out the failed calls")
    equal([has_mark("*", time) for time in TIMES], [True] * 4, "and have a star")
    equal(query("out")("SELECT sum(count) FROM histogram WHERE name = 'completion'"), [(40,)], "as does the histogram")

    text("plot", "out")
    curve = list(csv.DictReader(Path("out/plots/data/shares.tsv").read_text("utf-8").splitlines(), delimiter="\t"))
    near(float(curve[-1]["mean"]), 40, 1e-9, "the CDF ends at the completed share")

    sockets = "socket-server t: process = b", "socket-client m: processes = a; server = t"
    row = simulate(RPC, *sockets)
    equal([(row[time], row[f"{time}[m]"]) for time in TIMES], [(20, 30)] * 4, "overall, all leave the sockets out")
    equal(values([simulate(*sockets, "socket-client m: send = 100 * 100 B; think-time = 100 ms")], *TIMES),
          [(10.2, 10, 10, 10)], "unless there is no other sender")
    equal(values([simulate(RPC, "network: loss = 100 %")], *TIMES, "completion_growing"), [(None,) * 5],
          "without an item, there is no time and no trend")
    simulate(RPC, "sweep: network.loss = 0 %, 100 %")
    check(has_mark("no event", "completion_growing"), "its cell gives that reason")


def rates() -> None:
    both = (NO_LATENCY, "process a: count = 2",
            variant("calls", OPEN, "rpc-client k: calls = 1e9", "rpc s: service-time = 10 ms"),
            variant("messages", QUEUE, "producer p: count = 1e9; size = uniform(1 B, 9 B)",
                    "consumer c: service-time = 10 ms"),
            "sweep: rpc-client.k.arrivals = 10, 20 per second; producer.p.arrivals = 10 /s, 20 /s; zip = yes")
    screen, rows = run(file(*both))
    equal(values(rows[:2], "work_planned", *TIMES), values(rows[2:], "work_planned", *TIMES),
          "a caller and a producer get the same arrivals")
    near(rows[1]["work_planned"], 2 * 20 * 60, 0.07, "the rate is that of each process")
    check("mean time between" not in screen, "a swept rate is not called a time", screen)

    table = cells_of("run", "s.ini", "-o", "out", "--replications", 1)[0]
    equal(sum("/s" in cell for cell in table[0]), 1, "equal zipped rates share a column")
    stored = next(csv.DictReader(Path("out/runs.csv").read_text(encoding="utf-8").splitlines()))
    equal((stored["rpc-client.k.arrivals"], stored["producer.p.arrivals"]), ("10 /s", "10 /s"), "but not in CSV")

    crashed = run(file(*both, failure("process-crash", "a", 20, 30)), "--format", "none")[1]
    equal(values(crashed, "work_planned"), values(rows, "work_planned"), "a crash does not change the plan")
    equal([sum(row[f"work_{state}"] for state in STATES) for row in crashed], values(rows, "work_planned"),
          "and the states add up to it")

    row = simulate(QUEUE, "producer p: arrivals = 1 /s", "producer other: processes = a; to = q; arrivals = 1 /s")
    check(row["producer_last_s[p]"] != row["producer_last_s[other]"], "two senders of a process are independent", row)

    # M/D/1, busy for 14 ms per message.  A message takes 12 ms if it does not wait.
    crowd = (QUEUE, "network: latency = 1 ms", "scenario: duration = 400 s", "process a: count = 100",
             "consumer c: service-time = 10 ms; ack = manual")
    near(simulate(*crowd, "producer p: arrivals = 0.1 /s; count = 10")["completion_mean_ms"], 12.9, 0.04,
         "with a rate, the producers do not begin together")
    screen, rows = run(file(*crowd, "producer p: arrivals = exponential(10 s)"))
    check(rows[0]["queue_depth_max[q]"] == 100 and "first at once" in screen, "with a duration, they do", screen)


def wrong_rates() -> None:
    for remedy, lines in (("above 0", (QUEUE, "producer p: arrivals = 0 /s")),
                          ("above 0", (OPEN, "rpc-client k: arrivals = 0 /min")),
                          ("above 0", (QUEUE, "producer p: arrivals = -1 /s")),
                          ("out of range", (QUEUE, "producer p: arrivals = 1e12 /s")),
                          ("20 /s", (QUEUE, "producer p: rate = 20")),
                          ("loop = open", (RPC, "rpc-client k: arrivals = 20 /s")),
                          ("closed loop", (SOCKETS, "socket-client k: arrivals = 20 /s")),
                          ("arrivals = 20 /s", (QUEUE, "producer p: arrivals = exponential(20 /s)")),
                          ("arrivals = 20 /s", (QUEUE, "producer p: arrivals = poisson(20 /s)")),
                          ("arrivals = 20 /s", (OPEN, "rpc-client k: arrivals = 20 calls/s"))):
        says(2, remedy, f"{lines[1]} is refused", "check", file(*lines))


def growing_times() -> None:
    # Message k takes 10 + 2 k ms, and 1,000 complete.
    row = simulate(*OVERLOAD, OPEN, "rpc-client k: calls = 1")
    near(row["completion_mean_ms[p]"], 1009, 0.002, "the mean of an overloaded queue")
    near(row["completion_p99_ms[p]"], 1988, 0.01, "its percentile")
    equal([has_mark(">", time) for time in TIMES], [True] * 4, "all times are lower bounds")
    equal([has_mark(">", f"completion_p99_ms[{name}]") for name in "pk"], [True, False], "only for that sender")

    calls = (OPEN, "scenario: duration = 10 s", "rpc s: service-time = 10 ms",
             "rpc-client k: calls = 1e6; arrivals = 8 ms")
    for what, wanted, lines in (
            ("a batch", 0, (*OVERLOAD, "producer p: count = 500")),
            ("as many at a rate", 1, (*OVERLOAD, "producer p: count = 500; arrivals = 200 /s")),
            ("99 items", 0, (*OVERLOAD, "scenario: duration = 995 ms")),
            ("100 items", 1, (*OVERLOAD, "scenario: duration = 1005 ms")),
            ("a full queue", 0, (*OVERLOAD, "queue q: maxdepth = 200")),
            ("a slight rise", 0, (*calls, "network: latency = 400 ms", "rpc-client k: arrivals = 9.9 ms")),
            ("an outage of the sender", 0, (*OVERLOAD, "producer p: arrivals = 20 ms",
                                            failure("process-crash", "a", 4, 6))),
            ("the crash of a consumer halfway", 1, (*TWO_CONSUMERS, failure("process-crash", "spare", 5))),
            ("and after four fifths", 1, (*TWO_CONSUMERS, failure("process-crash", "spare", 16),
                                          "scenario: duration = 20 s")),
            ("a consumer that returns", 0, (*TWO_CONSUMERS, failure("process-crash", "spare", 5, 6))),
            ("calls", 1, calls),
            ("calls with a deadline", 0, (*calls, "rpc-client k: deadline = 1 s"))):
        equal(simulate(*lines)["completion_growing"], wanted, f"{what}: the time {'grows' if wanted else 'is limited'}")

    pair = *OVERLOAD, "variant fast: producer.p.arrivals = 20 ms", "variant slow:"
    share = "expect done: metric = completed_ratio; op = ge; value = 50 %"
    for goal, is_proven in ("op = le; value = 5 s", False), ("op = le; value = 5 s; against = fast", False), \
                           ("op = ge; value = 1 ms; against = fast", True):
        output = run(file(*pair, f"expect e: metric = completion_mean_ms; of = slow; {goal}", share), "--strict",
                     replications=6)[0]
        equal("not proven" not in output.lower(), is_proven, f"a goal keeps its exit status: {goal}")
    check("fast" in cells_of("compare", "out", "--metric", "completion_mean_ms")[0][-1][-1], "a growing time loses")

    search = file(*pair, "expect e: metric = completion_p50_ms; op = le; value = 5 s", share)
    found = ask("tune", search, "--minimize", "work_planned", "--fresh", "-j", 1)
    equal([one["verdict"] for one in found["settings"]], ["meets", "not_proven"], "tune proves no growing time")
    strict = ("tune", search, "--minimize", "work_planned", "--strict", "--set", "producer.p.arrivals=8ms")
    says(3, "Not proven", "nor with --strict", *strict, "--fresh")
    says(3, "--strict: the answer is not proven", "which does not blame the number of runs", *strict)


def notes_on_growth() -> None:
    simulate(*OVERLOAD, "scenario: duration = 2 s; replications = 1", "plot sorted: x = rank(completion)")
    text("plot", "out")
    caption = Path("out/plots/sorted.caption.md").read_text("utf-8")
    check("still growing" in caption, "sorted times are lower bounds too", caption)

    screen = " ".join(text("sensitivity", "s.ini", "-j", 1, "--metric", "completion_p99_ms").split())
    check("still growing" in screen and "deliveries" not in screen, "sensitivity gives the reason for its mark", screen)


def missing_metrics() -> None:
    for typed, meant in ("completion_p99", "completion_p99_ms"), ("work_timedout", "work_timed_out"):
        says(2, f"mean '{meant}'", f"calls alone lead to {meant}", "check", file(RPC, f"scenario: answer = {typed}"))

    simulate(*OVERLOAD, "scenario: duration = 1 s")
    with closing(sqlite3.connect("out/results.db")) as database, database:
        database.execute("UPDATE layout SET name = 'other_' || name WHERE name LIKE 'completion_p%'")
    check(has_mark("not measured", "completion_p99_ms"), "results without percentiles do not say that nothing was done")


def round_trips() -> None:
    busy = "producer p: count = 1e6; arrivals = 20 ms", "consumer c: service-time = 25 ms"
    for name, model, keys, trips in (("queue", QUEUE, "mode = get", 1), ("queue", QUEUE, "mode = push", 1),
                                     ("queue", QUEUE, "ack = manual", 2), ("manager", MANAGER, "ack = uow", 2),
                                     ("broker", AMQP, "ack = manual", 1), ("broker", AMQP, "ack = uow", 2),
                                     ("broker", AMQP, "mode = push", 0), ("broker", AMQP, "mode = notify", 0),
                                     ("queue", QUEUE, "mode = notify", 1), ("pipeline", PIPE, "mode = get", 0)):
        screen, rows = run(file(model, *busy, f"consumer c: {keys}"))
        near(rows[0]["completed_per_s"], 1000 / (25 + 20 * trips), 0.01, f"{name}, {keys}: {trips} round trips")
        equal(screen.partition('"b" reads')[2].count("round trip"), trips, "which the set-up names")

    screen, rows = run(file(QUEUE, "producer p: count = 2000; arrivals = 10 ms"))
    equal(rows[0]["completion_mean_ms"], 40 + 20 + 10 * 1999 / 2, "each put takes a round trip")
    check("round trip" in screen.partition('"b" reads')[0], "which the set-up names", screen)

    idle = AMQP, "scenario: duration = 600 s", "producer p: count = 500; arrivals = uniform(500 ms, 1500 ms)"
    for protocol, wait in ("amqp-0-9-1", (100 + 20) / 2), ("amqp-1.0", 0):
        screen, rows = run(file(*idle, f"broker r: protocol = {protocol}", "broker other: node = 3"))
        near(rows[0]["completion_mean_ms"], 20 + wait, 0.06, f"get in {protocol}")
        equal("polls" in screen, wait > 0, "the set-up says whether it polls")


def stalled_broker() -> None:
    held = (AMQP, "broker r: heartbeat = 10 s", "producer p: count = 20; arrivals = 10 ms",
            "consumer c: mode = push; ack = manual; service-time = 2 s",
            "failure f: kind = pause; nodes = 2; at = 0.5 s",
            "sweep: broker.r.protocol = amqp-0-9-1, amqp-1.0; failure.f.recover-after = 9 s, 19 s, 31 s")
    rows = run(file(*held), "--format", "none")[1]
    equal([row["consumer_redelivered"] > 0 for row in rows], [False, False, True, False, True, True],
          "a client gives up after two to three timeouts, and in AMQP 1.0 after one")


percentiles()
rates()
wrong_rates()
growing_times()
notes_on_growth()
missing_metrics()
round_trips()
stalled_broker()
end()
