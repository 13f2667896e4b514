# SPDX-License-Identifier: GPL-3.0-or-later
"""What the summary, `compare`, the report and the sequence chart show of a messaging scenario."""
import re
from pathlib import Path

from lab import banyan, check, end, equal, text, write
from rows import LEADING, compared_metrics, notes_on, run, scenario, values
from setups import AMQP, HOSTS, PUBLISH, QUEUE, RPC, SOCKETS, failure


def variant(name: str, *lines: str) -> str:
    settings = []
    for line in "\n".join(lines).splitlines():
        title, _, keys = line.partition(":")
        settings += [f"{title.replace(' ', '.')}.{key.strip()}" for key in keys.split(";") if key]
    return f"variant {name}: " + "; ".join(settings)


def screen_of(*lines: str, replications: int = 1) -> str:
    return run(write("s.ini", scenario(HOSTS, *lines)), replications=replications)[0]


def chart_of(*lines: str) -> list[str]:
    """Returns the texts of the default sequence chart."""
    screen_of(*lines)
    text("plot", "out")
    figure = Path("out/plots/sequence.svg").read_text(encoding="utf-8")
    return [words.strip() for words in re.findall(r">([^<>]+)</(?:tspan|text)>", figure)]


def unused_overlay() -> None:
    """The only path, 3-1-0-2-6, crosses the root, which forwards the messages of 1 s and 2 s."""
    tree = HOSTS, PUBLISH, "overlay: kind = kary-tree; arity = 2; nodes = 7", "process a: node = 3", \
        "process b: node = 6", failure("host-crash", "n0", 2.5)
    for route, received in ("direct", 10), ("overlay", 2):
        screen, rows = run(write("s.ini", scenario(*tree, f"zmq o: route = {route}", f"zmq i: route = {route}")))
        equal((values(rows, "consumer_taken"), "messages go directly" in screen),
              ([received], route == "direct"), f"the head fits route = {route}")


def leading_metrics() -> None:
    """Two of ten calls end before the crash."""
    screen = screen_of(RPC, "rpc s: service-time = 1 s", "rpc-client k: calls = 10", "variant healthy:",
                       variant("dead", failure("host-crash", "a", 4.5)), replications=3)
    check("dead 10 20.0" in screen, "run leads with it", screen)
    equal(compared_metrics(), LEADING, "so does compare")

    figures = text("plot", "out")
    check("completed (%)" in Path(figures.split()[0]).read_text(encoding="utf-8") and "dropped" not in figures,
          "and the first figure", figures)
    text("report", "out", "-o", "report.md")
    report = Path("report.md").read_text(encoding="utf-8")
    check(report.index("completed") < report.index("successful"), "and the report", report)


def different_models() -> None:
    screen = screen_of("process b: start = 15 s", variant("socket", SOCKETS), variant("queue", QUEUE))
    check(re.search(r"socket 1 0\.0 .* queue 10 100", screen),
          "a socket has the same ratio", screen)

    screen = screen_of(failure("host-crash", "b", 2.5, 5), variant("pubsub", PUBLISH),
                       variant("durable", AMQP, "amqp-queue r.q: durable = yes", "consumer c: ack = manual"))
    check(" durable not used" in screen,
          "a broker has no counts for the copies of ZeroMQ", screen)

    # Each call takes 1 s and a round trip.
    calls = variant("rpc", RPC, "rpc s: service-time = 1 s", "rpc-client k: calls = 10")
    screen = screen_of(calls, variant("queue", QUEUE))
    equal(screen.count(" 1,020 "), 1, "a closed loop shows the duration of a call, once")
    check("loop = open" not in screen, "equal plans need no footnote", screen)

    calls += "; rpc-client.k.arrivals = 5500 ms"
    screen = screen_of(calls, variant("queue", QUEUE))
    check("loop = open" in screen, "a closed loop that plans fewer calls gets one", screen)
    screen = screen_of(calls + "; rpc-client.k.loop = open", variant("queue", QUEUE))
    check("loop = open" not in screen, "an open one does not", screen)


def advice() -> None:
    """Each client has an unfinished call at the end, but only the first would never give up on it."""
    for work, keys, hangs in (("100 s", "", True), ("100 s", "deadline = 90 s", False),
                              ("100 s", "attempt-timeout = 90 s", False),
                              ("110 ms", "calls = 1000; arrivals = 0 s", False)):
        write("s.ini", scenario(HOSTS, RPC, "scenario: drain = 0 s", f"rpc s: service-time = {work}",
                                f"rpc-client k: {keys}"))
        screen, rows = run("s.ini", "--format", "markdown")
        equal((values(rows, "rpc_unfinished"), "deadline" in screen.rpartition("|")[2]), ([1], hangs),
              f"the advice fits calls of {work} with '{keys}'")


def charts() -> None:
    many = "overlay: nodes = 10", "process b: node = 3..9; count = 7", \
        "failure f: kind = crash; at = 1.5 s; nodes = 3..6"
    for name, model in ("subscribers", PUBLISH), ("consumers of a queue", QUEUE):
        texts = chart_of(model, *many)
        check("a" in texts, f"the sender keeps its lifeline among four crashed {name}", texts)

    absent = QUEUE, "producer p: start = 1 s", failure("host-crash", "b", 0.5, 20.5)
    texts = chart_of(*absent)
    check({"a", "b", "q"} <= set(texts), "three nodes have three lifelines", texts)
    check(any("discarded" in words for words in texts), "the restarted host discards a message", texts)
    check("ack = manual" in screen_of(*absent), "the summary names the remedy")

    texts = chart_of(QUEUE, "consumer c: mode = poll(2 s)")
    check("poll" in texts and "get" not in texts, "a poll is no get", texts)


def dead_letters() -> None:
    screen = screen_of(AMQP, "amqp-queue r.q: dead-letter-exchange = r; dead-letter-routing-key = dead",
                       "amqp-queue r.dead:", "consumer c: ack = manual; reject-rate = 100 %",
                       "consumer audit: processes = a; from = r.dead")
    check("audit 0 0 10 " in screen, "their reader does not seem idle", screen)


def idempotent_calls() -> None:
    for transport in "stream", "datagram":
        screen = screen_of(RPC, f"rpc s: idempotent = yes; transport = {transport}")
        equal("clients resend" in screen, transport == "stream", f"the set-up fits transport = {transport}")


def main_figure() -> None:
    screen_of(RPC, QUEUE, SOCKETS, failure("host-crash", "b", 2.5))
    done = banyan("plot", "out")
    check("summary.svg" in done.stderr and "summary.svg" in done.stdout, "a pipe gets it too", done)


def asked_ratio() -> None:
    answer = "scenario: answer = completed_ratio"
    equal(screen_of(QUEUE, answer).count("100.0"), 1, "an answer that is the headline is shown once")
    equal(screen_of(QUEUE, RPC, answer).count("100.0"), 3, "two senders also get their overall ratio")


def beside_publications() -> None:
    screen = screen_of(RPC, "rpc-client k: calls = 10; loop = open", failure("process-crash", "b", 4.5),
                       "overlay: kind = ring", "protocol: kind = flood", "workload w: kind = publish")
    check(" 10 40.0" in screen, "publications do not hide failed calls", screen)
    text("plot", "out")
    table = Path("out/plots/summary.table.tex").read_text(encoding="utf-8")
    check("100.0" in table and "40.0" not in table, "but they remain the headline", table)

    screen = screen_of(RPC, "rpc-client k: calls = 10; loop = open", "failure f: kind = crash; nodes = 1, 2; at = 0 s",
                       "overlay: kind = ring", "protocol: kind = flood", "workload w: kind = publish; source = 2")
    calls = screen.partition(" 10 0.0 ")[2]
    check("none done" in calls and "source down" not in calls, "calls lack a time for their own reason", screen)


def surplus_drops() -> None:
    """The message of 2 s is repeated at 5 s and 8.2 s.  Only then does the restarted host reset the connection."""
    notes = notes_on("ZeroMQ", write("s.ini", scenario(HOSTS, PUBLISH, failure("host-crash", "b", 1.5, 5.5))))
    check(len(notes) == 1, "7 drops beside 4 missed messages are explained", notes)
    note = notes[0]
    check(note in " ".join(text("why", "out", "-j", 1).split()), "also by why")
    check(note not in screen_of(PUBLISH, failure("process-crash", "b", 1.5, 5.5)), "a closed connection needs no note")

    requests = ("process x: node = 2", "process y: node = 3",
                "zmq asks: processes = x; type = REQ; connect = y.answers",
                "zmq answers: processes = y; type = REP; bind = y.answers", "producer q: processes = x; to = asks",
                "consumer d: processes = y; from = answers")
    screen = screen_of(PUBLISH, *requests, failure("host-crash", "y", 2.5, 4))
    check("peer disconnected" in screen and note not in screen, "nor does the drop of another socket", screen)


for test in (unused_overlay, leading_metrics, different_models, advice, charts, dead_letters, idempotent_calls,
             main_figure, asked_ratio, beside_publications, surplus_drops):
    test()
end()
