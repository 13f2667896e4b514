# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of completed work, and its comparison.  A row ends with the time per item, the rate, and its period."""
import csv
from pathlib import Path

from lab import ask, check, end, equal, run, text, write
from rows import cells_of, scenario
from setups import HOSTS, PUBLISH, QUEUE, RPC, SOCKETS, failure


def work_table(*lines: str) -> list[list[str]]:
    run(write("s.ini", scenario(HOSTS, "scenario: replications = 5", *lines)), "-j", 1)
    return cells_of("run", "s.ini", "-o", "out")[0]


def verdicts(metric: str) -> list[str]:
    return [row[-1] for row in cells_of("compare", "out", "--metric", metric)[0]]


def closed_loop() -> None:
    """The first request is lost, and repeated after 1 s.  That delays all later calls, but each takes only 20 ms."""
    rows = work_table(RPC, failure("host-crash", "b", 0.5, 1.5), "sweep: rpc-client.k.calls = 20, 50")
    equal([row[-3] for row in rows], ["70.0", "40.0"], "the time per call counts a delay once")

    text("plot", "out")
    with Path("out/plots/data/summary.tsv").open(encoding="utf-8", newline="") as file:
        drawn = {cell for row in csv.reader(file, delimiter="\t") for cell in row}
    check({"70", "40"} <= drawn, "so does the main figure", drawn)


def synchronous_calls() -> None:
    """100 calls need 26 ms each in turn.  At once, they queue for 5 ms each, and call i waits 4 i ms."""
    rows = work_table(RPC, "rpc s: service-time = 5 ms", "rpc-client k: calls = 100; arrivals = 1 ms",
                      "sweep: rpc-client.k.loop = closed, open")
    equal([row[-3:] for row in rows], [["25.0", "38.5", "2.60"], ["223", "192", "0.520"]],
          "the rate and its period stand beside the time per call")
    equal(verdicts("completion_mean_ms") + verdicts("completed_per_s"), ["closed", "open"], "each has its own winner")


def two_senders() -> None:
    """A call takes two hops.  A message takes two hops and 500 ms of work, and the first one also has to connect."""
    calls, messages = work_table(RPC, QUEUE, "consumer c: service-time = 500 ms")
    check(calls[-3] == "20.0" and 520 <= float(messages[-3]) < 530, "Markdown has a row for each sender", messages)


def raised_rate() -> None:
    """20 items take 40 s.  If the slow reader crashes, 11 take 10 s; if the fast one does, 15 take 40 s."""
    crash = "failure.f.kind = host-crash; failure.f.target = {}; failure.f.at = {} s"
    rows = work_table(PUBLISH, "process w: node = 3", "zmq i: processes = b, w",
                      "consumer slow: processes = w; from = i; service-time = 4 s", "variant calm:",
                      "variant slow: " + crash.format("w", 6), "variant fast: " + crash.format("b", 5.5))
    equal([row[-2:] for row in rows], [["0.500", "40.0"], ["1.10", "10.0"], ["0.375", "40.0"]],
          "the period explains a rate that rises by a loss")

    raised, lowered = verdicts("completed_per_s")
    check(raised not in ("calm", "slow") and lowered == "calm", "only the rate that falls has a verdict", raised)


def faster_sender() -> None:
    """The uplink carries 125 datagrams of 1 kB per second, and drops the rest."""
    rows = work_table(SOCKETS, "network: upload = 1 Mbit/s; queue = 10 kB", "socket-server s: type = datagram",
                      "socket-client k: type = datagram; send = 200 * 1 kB",
                      "sweep: socket-client.k.think-time = 100 ms, 5 ms")
    check(rows[1][-2].isdigit() and 120 <= int(rows[1][-2]) <= 125, "the rate of a full link has no mark", rows)


def closed_port() -> None:
    work_table(RPC, "rpc s: transport = stream", "rpc-client k: calls = 10", failure("process-crash", "b", 0.5))
    metrics = ask("run", "s.ini", "-o", "out")["variants"][0]["metrics"]
    definition = " ".join(text("explain", "work_unavailable").split())
    check(metrics["work_unavailable"]["mean"] == 10 and "closed port" in definition,
          "calls to a closed port have the state that is defined so", definition)


for test in closed_loop, synchronous_calls, two_senders, raised_rate, faster_sender, closed_port:
    test()
end()
