# SPDX-License-Identifier: GPL-3.0-or-later
"""A failure does not change which work is due, or when.  All values are computed by hand."""
import gzip
import re
from pathlib import Path

from document_reader import markdown_tables
from lab import HERE, check, end, equal, text, write
from rows import cells_of, compared_metrics, run, scenario, values

HEAD = """scenario: replications = 10; duration = 60 s; drain = 0 s
          network: latency = 10 ms
          overlay: nodes = 3
          process a: node = 0
          process b: node = 1"""
CALLS = """rpc r: server = b
           rpc-client c: processes = a; rpc = r; calls = 40; arrivals = 1 s"""
QUEUE = """queue q: node = 2
           producer p: processes = a; to = q; count = 40
           consumer k: processes = b; from = q"""
SOCKETS = """socket-server s: process = b; answer = echo
             socket-client c: processes = a; server = s; connections = 40"""


def outage(node: int, at: str, length: str = "") -> str:
    return f"failure f: kind = crash; nodes = {node}; at = {at}" + (length and f"; recover-after = {length}")


def variant(name: str, sections: str) -> str:
    """Turns lines such as "queue q: node = 2" into one variant."""
    settings = []
    for line in sections.splitlines():
        title, _, keys = line.partition(":")
        settings += [f"{'.'.join(title.split())}.{key.strip()}" for key in keys.split(";")]
    return f"variant {name}: {'; '.join(settings)}"


def study(*lines: str) -> tuple[str, list[dict[str, float]]]:
    return run(write("s.ini", scenario(HEAD, *lines)))


def expect(what: str, *lines: str, **wanted: float) -> str:
    screen, rows = study(*lines)
    got = {name: values(rows, name)[0] for name in wanted}
    equal(got, {name: round(value, 6) for name, value in wanted.items()}, what)
    return screen


def closed_loops() -> None:
    """A call takes 20 ms, so call k is due at 1.02 k - 0.02 s."""
    # Call 10, due at 10.18 s, is retransmitted each second until 55.18 s.  Four more fit into the run.
    expect("a blocked caller owes its calls, and is late for all later ones", CALLS, outage(1, "10 s", "45 s"),
           rpc_planned=40, rpc_unattempted=26, completed_ratio=14 / 40, due_to_done_mean_ms=20 + 45000 * 5 / 14,
           completion_mean_ms=20 + 45000 / 14)
    # Call 5 is due at 5.08 s, and the caller makes it at 25 s.
    expect("so does a caller that is down", CALLS, outage(0, "5 s", "20 s"), "rpc-client c: calls = 30",
           completed_ratio=1, due_to_done_mean_ms=20 + 19920 * 26 / 30)
    expect("a server that is never up does not hide the pace", CALLS, outage(1, "0 s"), "rpc-client c: calls = 1000",
           "rpc r: service-time = 480 ms", rpc_planned=40, completed_ratio=0)

    saturating = CALLS, "rpc-client c: calls = 1000; arrivals = 0 s", "network: latency = 250 ms"
    expect("a slow loop is not a failing one", *saturating, rpc_planned=120, completed_ratio=1, due_to_done_mean_ms=500)
    expect("nor is it beside a failure that misses it", *saturating, outage(2, "1 s"), rpc_planned=120,
           completed_ratio=1, due_to_done_mean_ms=500)
    expect("an outage keeps its plan", *saturating, outage(1, "30.1 s"), rpc_planned=120, completed_ratio=0.5)

    # The first call also connects, so the others are due at 1.2 s, 1.8 s, and so on.
    screen = expect("calls that fail at once do not enlarge the plan", *saturating, "rpc-client c: arrivals = 100 ms",
                    "rpc r: transport = stream", "failure f: kind = process-crash; target = b; at = 30 s",
                    rpc_planned=99, rpc_unattempted=0)
    (*_, total, extra), = cells_of("run", "s.ini", "-o", "out", "--replications", 1)[1]
    check(int(total) - int(extra) == 99, "and the screen counts them apart", screen)

    _, (calm, hit) = study(CALLS, "rpc-client c: calls = 1000; arrivals = exponential(100 ms)", "process a: count = 3",
                           "rpc r: service-time = exponential(100 ms)", "variant calm:",
                           variant("hit", outage(1, "10 s", "20 s")))
    equal(hit["rpc_planned"], calm["rpc_planned"], "with random times, the plan is still that of the calm run")


def estimated_plan() -> None:
    """Without the crash, the caller would make 50 calls in each second."""
    endless = CALLS, "rpc-client c: calls = 1000000000; arrivals = 0 s", outage(0, "1 s")
    screen, (row,) = study(*endless, "scenario: duration = 1000000 s")
    check(abs(row["rpc_planned"] - 50e6) <= 1, "a plan that is too large to simulate continues at its pace", row)
    check("may be an estimate" in screen and "shorter `duration`" in screen, "and a note says so", screen)

    screen = expect("a shorter run has an exact plan", *endless, rpc_planned=3000)
    check("may be an estimate" not in screen, "and no such note", screen)


def producers() -> None:
    # The producer sends 6 messages, and after its restart the other 24, each 19.5 s late.
    _, (calm, hit) = study(QUEUE, "producer p: count = 30", "variant calm:",
                           variant("hit", outage(0, "5500 ms", "20 s")))
    delay = hit["due_to_done_mean_ms"] - calm["due_to_done_mean_ms"]
    check(abs(delay - 19500 * 24 / 30) < 10, "a restart does not reset the clock", delay)

    _, (calm, hit) = study(QUEUE, "producer p: count = 1000; arrivals = exponential(1 s); size = uniform(50 B, 500 B)",
                           "variant calm:", variant("hit", outage(0, "5 s")))
    equal(hit["producer_planned"], calm["producer_planned"], "random sizes do not make the plan depend on a crash")

    screen = expect("a message that is due at the end of the run is not planned", QUEUE, "scenario: duration = 10 s",
                    "producer p: start = 1 s", producer_planned=9, producer_sent=9, producer_unfinished=0)
    check("unfinished" not in screen, "and is not shown as blocked", screen)


def sockets() -> None:
    """A connection takes 40 ms, so connection k is due at 1.04 (k - 1) s."""
    screen = expect("a blocked client owes its connections", SOCKETS, outage(1, "10300 ms", "45 s"), socket_planned=40,
                    socket_attempts=11, socket_unattempted=29)
    check(re.search(r" 10 (29 1|30) 40 ", screen), "the screen adds up", screen)
    endless = SOCKETS, "socket-client c: connections = 1000"
    expect("the end of the run limits the plan", *endless, socket_planned=58, socket_unattempted=0)
    expect("also that of a dead client", *endless, outage(0, "10300 ms"), socket_planned=58, socket_unattempted=48)

    screen = expect("a client that is never up attempts nothing", SOCKETS, outage(0, "0 s"), socket_unattempted=40)
    check(" 0 40 40 " in screen, "and the screen says so", screen)

    study(SOCKETS, "variant calm:", variant("hit", outage(1, "10 s", "45 s")))
    equal(cells_of("compare", "out", "--details")[0][0][1:3], ["100.0", "25.0"], "the comparison has 10 of 40 messages")
    with open(text("plot", "out").split()[0], encoding="utf-8") as figure:
        drawn = figure.read()
    check("messages completed (%)" in drawn, "the first figure shows the share of completed messages")


def screens() -> None:
    # One of the 14 calls waits 45 s, and delays the four that follow it.
    screen, rows = study(CALLS, "variant calm:", variant("hit", outage(1, "10 s", "45 s")))
    check(f"hit 40 35.0 {20 + 45000 / 14:,.0f}*" in screen, "ratio and time lead even with one model", screen)
    equal(round(rows[1]["due_to_done_mean_ms"]), 16091, "the time from due to done counts that delay five times")

    screen, _ = study(CALLS, QUEUE, outage(1, "10 s", "45 s"))
    check("35.0" in screen and "97.5" in screen,
          "calls and messages in one run also have their own ratios", screen)

    both = variant("rpc", CALLS), variant("queue", QUEUE)
    screen, _ = study(*both, outage(1, "10 s", "45 s"))
    check("rpc 40 calls 35.0" in screen and "queue 40 messages 97.5" in screen,
          "after a long outage, the queue beats the calls", screen)
    check("loop = open" not in screen and "of 40" not in screen, "equal plans need no counts and no advice", screen)

    # Call k runs from 4.02 k - 3.02 s to 4.02 k s.  The consumer needs 3.04 s for each message.
    screen, _ = study(variant("rpc", CALLS + "\nrpc r: service-time = 3 s"),
                      variant("queue", QUEUE + "\nconsumer k: service-time = 3 s"))
    text("plot", "out")
    text("report", "out", "-o", "report.md")
    for shown in screen, Path("report.md").read_text(encoding="utf-8"):
        check(re.search(r"15 calls\W+93\.3.*40 messages\W+47\.5", shown, re.S), "a table shows both plans", shown)
    places = {"comparison": text("compare", "out", "--details"),
              "caption": Path("out/plots/summary.caption.md").read_text(encoding="utf-8")}
    for place, shown in places.items():
        shown = " ".join(shown.split())
        check("14 of 15" in shown and "19 of 40" in shown, f"where the plans differ, the {place} has the counts", shown)
    check("different numbers of planned" in Path("out/plots/summary.svg").read_text(encoding="utf-8"),
          "the figure itself says that they differ")
    check("loop = open" in screen, "and the screen says how to get equal plans", screen)


def earlier_results() -> None:
    Path("old").mkdir()
    packed = Path(f"{HERE}/../released/1.0.0/calls/results.db.gz").read_bytes()
    Path("old/results.db").write_bytes(gzip.decompress(packed))
    line = "--update"
    screen = " ".join(text("compare", "old", "--details").split())
    equal(compared_metrics("old"), ["completed_ratio", "completion_mean_ms"], "results of 1.0.0 keep their time")
    check(line not in screen, "and need no line, because nothing has failed", screen)
    text("report", "old", "-o", "old.md")
    report = Path("old.md").read_text(encoding="utf-8")
    headings = " ".join(heading for table in markdown_tables(report) for heading in table.headings)
    check("(ms)" in headings and "(s)" not in headings, "their report has a time, but no period of a rate", report)

    study(CALLS, "variant calm:", variant("hit", outage(1, "10 s", "45 s")))
    screen = " ".join(text("compare", "out", "--details").split())
    check(line not in screen, "nor do present results", screen)


for test in closed_loops, estimated_plan, producers, sockets, screens, earlier_results:
    test()
end()
