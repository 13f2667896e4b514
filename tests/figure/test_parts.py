#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""In each figure with stacked bars, the parts add up to the table's number of the same name."""
import csv

from drawn import table
from lab import HERE, ask, check, end, equal, near, text, write

SIZE = 500
STUDY = f"""[scenario]
replications = 3
deadline = 70 ms
warmup = 1 s
[network]
latency = uniform(10 ms, 50 ms)
loss = 2 %
[overlay]
kind = random-regular
degree = 4
nodes = 12
[workload w]
kind = publish
publications = 5
size = {SIZE} B
[variant datagrams]
protocol.kind = flood
[variant connections]
protocol.kind = plumtree
protocol.over = connection
[variant unlucky]
protocol.kind = unicast
network.loss = 98 %
"""
TOTALS = ("bytes", "bytes_per_byte", "messages", "all_messages_per_delivery")


def summary():
    with open("out/summary.csv", encoding="utf-8") as file:
        return {(row["variant"], row["metric"]): row for row in csv.DictReader(file)}


def bars(figure):
    """Maps a row to its total and its parts."""
    return {row[0]: (float(row[2]), [float(cell) for cell in row[8:]]) for row in table(figure)[1:]}


def costs():
    plots = "".join(f"[plot {name}]\nx = variant\ny = bars({name})\n" for name in TOTALS)
    text("run", write("s.ini", STUDY + plots), "-o", "out", "--fresh", "-j", 1)
    text("plot", "out")
    stored = summary()
    check(float(stored["unlucky", "first_copies"]["min"]) == 0 < float(stored["unlucky", "first_copies"]["max"]) and
          float(stored["datagrams", "late_ratio"]["mean"]) > 0, "some runs deliver nothing, and some copies are late")

    for name in TOTALS:
        # The figure of the bytes has them per delivery.
        metric, factor = ("bytes_per_byte", SIZE) if name == "bytes" else (name, 1)
        for variant, (total, parts) in bars(name).items():
            wanted = factor * float(stored[variant, metric]["mean" if name == "messages" else "pooled"])
            near([total, sum(parts)], [wanted] * 2, f"{name} of {variant}")

    drawn = {variant: parts for variant, (_, parts) in bars("bytes_per_byte").items()}
    near([parts[0] for parts in drawn.values()], [1] * 3, "each byte delivered has one first copy")
    equal([parts[3] > 0 for parts in drawn.values()], [False, True, False], "only connections have headers")
    equal({len(parts) for _, parts in bars("messages").values()}, {3}, "and messages have none")


def headers_by_hand():
    text("run", "s.ini", "-o", "out", "--fresh", "-j", 1, "--set", "overlay.nodes=5", "--set", "network.loss=0",
         "--set", "protocol.kind=flood")
    text("plot", "out")
    near(bars("bytes_per_byte")["connections"][1], [1, 3, 0, 4 * 80 / SIZE],
         "a flood among five neighbors sends four copies for each, with 80 B of headers")


def final_states():
    text("run", f"{HERE}/../screens/orders.ini", "-o", "out", "--fresh", "-j", 1, "--replications", 2)
    text("plot", "out")
    stored = summary()
    for variant, (total, parts) in bars("final-states").items():
        completed = 100 * float(stored[variant, "completed_ratio"]["mean"])
        near([total, sum(parts), parts[0]], [100, 100, completed], f"the final states of {variant}")


def parts_of_the_latency():
    """`why` draws the parts that its JSON has."""
    study = write("why.ini", STUDY.partition("[variant")[0] + "[protocol]\nkind = flood\n")
    options = ["--set", "network.upload=200kbit/s", "--set", "scenario.replications=1"]
    late = ask("why", study, "-o", "why", *options)["late"]
    near(sum(late["parts"].values()), late["latency_ms"], "the parts of the slowest deliveries")


costs()
headers_by_hand()
final_states()
parts_of_the_latency()
end()
