# SPDX-License-Identifier: GPL-3.0-or-later
"""`plot --metric`, and the list of figures."""
import csv
import os
import pty
import shutil
import subprocess
from pathlib import Path

from drawn import data, table, texts
from lab import BANYAN, HERE, SLOW, banyan, check, end, equal, run, says, text, write

VARIANTS = """[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
nodes = 10
[protocol]
kind = flood
[workload w]
kind = publish
[variant ring]
overlay.kind = ring
[variant star]
overlay.kind = star
"""
SWEEP = VARIANTS + "[failure f]\nkind = crash\n[sweep]\nfailure.f.fraction = 0 %, 30 %\n"


def start(scenario):
    shutil.rmtree("out", ignore_errors=True)
    run(scenario, "-j", 1)


def images():
    return sorted(path.name for path in Path("out/plots").glob("*.svg"))


def draws_stored_metrics(what):
    with open("out/summary.csv", encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    names = sorted({row["metric"] for row in rows})[::1 if SLOW else 12]
    empty = set(names) - {row["metric"] for row in rows if row["mean"]}

    done = banyan("plot", "out", "--metric", ",".join(names))
    drawn = [path for path in set(done.stdout.split()) if "</svg>" in Path(path).read_text(encoding="utf-8")]
    check(len(drawn) == len(names) - len(empty) > 0 and all(f"value of '{name}'" in done.stderr for name in empty),
          f"{what}: {len(drawn)} metrics are drawn, and {len(empty)} have a reason", done.stderr)


def on_terminal(*words):
    reader, terminal = pty.openpty()
    subprocess.run([BANYAN, *words], stdout=terminal, env=os.environ | {"NO_COLOR": "1"}, check=True)
    os.write(terminal, b"\0")
    screen = b""
    while not screen.endswith(b"\0"):
        screen += os.read(reader, 4096)
    return screen.decode()


def variants():
    start(write("a.ini", VARIANTS))
    paths = text("plot", "out", "--metric", "hops_max, messages", "--metric", "hops_max").split()
    equal(paths, ["out/plots/metric-hops_max.svg", "out/plots/metric-messages.svg"], "each metric is drawn once")
    equal(len(images()), 2, "and nothing else")
    equal([float(row["value"]) for row in data("metric-hops_max")], [5, 1], "half a ring of ten, and a star")

    says(2, "hops_max", "a misspelt metric gets a hint", "plot", "out", "--metric", "hops_mx")
    says(2, "name a metric", "an empty list is refused", "plot", "out", "--metric", ",")
    says(2, "either", "an animation shows no metric", "plot", "out", "--metric", "hops_max", "--animate")
    says(2, "[plot NAME]", "--title points to the section", "plot", "out", "--title", "Hops")
    says(0, "--format pdf", "-o fig.pdf gets a note", "plot", "out", "--metric", "hops_max", "-o", "fig.pdf")
    done = banyan("plot", "out", "--metric", "stress_max,hops_max")
    check(done.returncode and "needs a network of routers" in done.stderr and "hops_max" in done.stdout,
          "a metric without a value gets its reason, and the others are drawn", done.stderr)
    draws_stored_metrics("variants")


def sweep():
    start(write("b.ini", SWEEP + "[plot own]\ny = bytes_per_byte\n"))
    equal(text("plot", "out").split(), ["out/plots/own.svg", "out/plots/summary.svg"], "a pipe gets the main paths")
    screen = on_terminal("plot", "out")
    equal(sorted(word.rstrip(",") for word in screen.split() if ".svg" in word), images(),
          "a terminal gets all figures")
    check(any(line.startswith("spread.svg") and "distribution of the latency" in line for line in screen.splitlines()),
          "each with what it shows", screen)
    own = " ".join(screen.partition("own.svg")[2].partition(".svg")[0].split())
    check("per byte delivered versus" in own, "and the axes of the user's own", screen)

    text("plot", "out", "--metric", "bytes_per_byte,connected_least")
    check(all(table("own" + part) == table("metric-bytes_per_byte" + part) for part in ("", ".layout")),
          "the figure equals that of a [plot] section")
    equal([float(row["mean"]) for row in data("metric-connected_least") if row["x"] == "0"], [100, 100],
          "the curve of connectivity begins at 0 % crashed")
    draws_stored_metrics("a sweep")


def hollow_rows(metric):
    figure = Path(text("plot", "out", "--metric", metric).strip()).stem
    return [int(float(row[2])) for row in table(figure + ".layout") if row[0] == "block"]


def times_of_messaging():
    for lesson, metric, expected, reason in (
        ("amqp-fair-dispatch", "consumer_latency_mean_ms[slow-fair]", [0], "a competitor takes the other messages"),
        ("amqp-dead-letters", "consumer_latency_mean_ms[sleeper]", [1], "most of its messages expire"),
        ("amqp-dead-letters", "consumer_latency_mean_ms[worker]", [0], "rejected messages have arrived"),
        ("mq-dead-letters", "mq_wait_mean_ms[BRANCH.HQ]", [0, 0, 1], "a stopped channel leaves messages behind"),
        ("queue-competing-consumers", "queue_wait_mean_ms", [1, 0, 0], "two consumers do not keep up"),
        ("socket-datagram", "socket_round_trip_mean_ms", [1, 0], "only datagrams get lost"),
        ("socket-connect", "socket_connect_mean_ms", [1], "some attempts fail"),
        ("zeromq-pipeline", "consumer_latency_mean_ms[work]", [1, 0], "a worker dies with its long queue"),
    ):
        scenario = Path(f"{HERE}/../../scenarios/ipc/{lesson}.ini").read_text(encoding="utf-8")
        run(write("lesson.ini", scenario.partition("[expect")[0]), "-j", 1, "--replications", 1)
        equal(hollow_rows(metric), expected, f"hollow marks of {metric}: {reason}")


def messaging():
    # Only in the third variant does the channel stop.  In all three, messages for another queue are never read.
    start(f"{HERE}/../../scenarios/ipc/mq-dead-letters.ini")
    figure = "metric-consumer_latency_p99_ms-reader"
    equal(hollow_rows("consumer_latency_p99_ms[reader]"), [0, 0, 1],
          "a latency is hollow only if its own consumer lacks messages")
    check("only the messages that arrived" in " ".join(texts(figure)), "the figure says so", texts(figure))
    draws_stored_metrics("messaging")


def new_figures_beside_a_pipe():
    scenario = Path(f"{HERE}/../../scenarios/ipc/socket-connect.ini").read_text(encoding="utf-8")
    start(write("connect.ini", scenario))
    done = banyan("plot", "out")
    equal([name for name in images() if name not in done.stdout + done.stderr], [], "no figure is written in silence")


variants()
sweep()
new_figures_beside_a_pipe()
messaging()
times_of_messaging()
end()
