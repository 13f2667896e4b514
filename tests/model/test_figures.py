# SPDX-License-Identifier: GPL-3.0-or-later
"""The figures of a messaging scenario show its account."""
import os
import sys
from pathlib import Path

from lab import HERE, check, end, equal, text, write
from rows import run, scenario
from setups import HOSTS, PIPE, QUEUE, RPC, SOCKETS, failure

sys.path.insert(0, os.path.join(HERE, "../../sim/python"))
import banyan  # noqa: E402


def draw(*lines):
    run(write("s.ini", scenario(HOSTS, *lines)))
    return [Path(path).stem for path in text("plot", "out").split()]


def content(name):
    return Path("out/plots", name).read_text(encoding="utf-8")


def data(name):
    return [line.split("\t") for line in content(f"data/{name}.tsv").splitlines()[1:] if line]


def each_sender_is_drawn():
    """The calls of 1 s to 3 s and the messages of 0 s to 3 s precede the crash."""
    draw(QUEUE, RPC, "rpc-client k: calls = 10; loop = open; deadline = 500 ms", failure("host-crash", "b", 3.5))
    equal({row[0]: float(row[2]) for row in data("summary") if row[8].startswith("completed_ratio")},
          {"p": 40, "k": 30}, "the summary does not pool calls and messages")
    equal({row[0]: [float(part) for part in row[8:]] for row in data("final-states")},
          {"p": [40, 0, 60], "k": [30, 70, 0]}, "the bars have the completed, timed out and not received items")

    text("report", "out", "-o", "report.md")
    check("plots/final-states.svg" in Path("report.md").read_text(encoding="utf-8"), "the report has these bars")


def the_summary_comes_first():
    equal(draw(SOCKETS)[0], "summary", "a pipe gets the summary first")
    figures = banyan.figures("out")
    equal(figures[0].name, "summary", "and so does Python")
    check("per second" in figures["summary"].svg and "completed" in figures["final-states"].svg,
          "figures can be had by name")


def axes_have_words():
    for key, title in ("process.b.count", "b processes"), ("zmq.o.sndhwm", "send queue limit"):
        first = draw(PIPE, f"sweep: {key} = 1, 2", "plot summary:")[0]
        check(first == "summary" and f">{title}<" in content("summary.svg"), f"the axis of {key}")


def lessons_with_one_value_begin_with_their_chart():
    for lesson in "rpc-server-crash", "socket-connect", "socket-steps":
        run(f"{HERE}/../../scenarios/ipc/{lesson}.ini")
        equal(text("plot", "out").split()[0], "out/plots/sequence.svg", lesson)


each_sender_is_drawn()
the_summary_comes_first()
axes_have_words()
lessons_with_one_value_begin_with_their_chart()
end()
