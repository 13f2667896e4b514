# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the directories RAW/SYSTEM_EXPERIMENT_RUN into rows of the CSV files in DATA: pack.py RAW DATA

The new runs of an experiment replace all its stored ones.  Other experiments stay."""
import collections
import csv
import statistics
import sys
from pathlib import Path

from systems import SYSTEMS
from testbed import write_rows

RUN = ["system", "experiment", "run"]
HEADS = {
    "stream-runs": RUN + ["deliveries", "repeated", "p50_ms", "max_ms", "longest_gap_s", "copies", "proxy_late_p50_ms",
                          "proxy_late_p99_ms"],
    "stream-nodes": RUN + ["node", "received", "missed", "fastest_ms", "p50_ms", "max_ms"],
    "stream-connections": RUN + ["time_s", "event", "node", "peer"],
    "swarm-nodes": RUN[1:] + ["node", "role", "complete_s", "pieces", "payload_up", "payload_down", "bytes_sent"],
    "swarm-progress": RUN[1:] + ["time_s", "seed_sent_pieces", "distinct_pieces", "mean_pieces"],
}


def read(path):
    with open(path, encoding="utf-8") as file:
        return list(csv.reader(file))[1:]


def first_copies(rows):
    """Returns for each node and publication when it was published, and first delivered."""
    nodes = collections.defaultdict(dict)
    for node, number, published, delivered in sorted(rows, key=lambda row: float(row[3])):
        nodes[int(node)].setdefault(int(number), (float(published), float(delivered)))
    return nodes


def latencies_ms(got):
    return [1000 * (delivered - published) for published, delivered in got.values()]


def run_figures(rows, victims):
    nodes = first_copies(rows)
    latencies = [latency for got in nodes.values() for latency in latencies_ms(got)]
    times = [sorted(at for _, at in got.values()) for node, got in nodes.items() if node not in victims]
    gap = max(b - a for series in times for a, b in zip(series, series[1:]))
    return [len(latencies), len(rows) - len(latencies), round(statistics.median(latencies)), round(max(latencies)),
            round(gap, 1)]


def node_figures(rows):
    last = max(int(row[1]) for row in rows)
    for node, got in sorted(first_copies(rows).items()):
        missed = [n for n in range(last + 1) if n not in got]
        spans = zip((n for n in missed if n - 1 not in missed), (n for n in missed if n + 1 not in missed))
        yield [node, len(got), " ".join(f"{a}..{b}" for a, b in spans),
               *(round(figure(latencies_ms(got))) for figure in (min, statistics.median, max))]


def add_stream(tables, path, key):
    system = key[0]
    rows = read(path / "deliveries.csv")
    copies, _, *noise = read(path / "totals.csv")[0]
    if system == "ngircd":      # it compresses its links
        copies = ""

    tables["stream-runs"].append(key + run_figures(rows, SYSTEMS[system].victims) + [copies, *noise])
    tables["stream-nodes"] += [key + row for row in node_figures(rows)]
    tables["stream-connections"] += [key + row for row in read(path / "events.csv")]


def add_swarm(tables, path, key):
    tables["swarm-nodes"] += [key + row for row in read(path / "nodes.csv")]
    tables["swarm-progress"] += [key + row[:4] for row in read(path / "progress.csv") if int(row[0]) % 6 == 0]


def main(raw, data):
    tables = collections.defaultdict(list)
    measured = set()
    for path in sorted(Path(raw).glob("*_*_*/")):
        key = path.name.split("_")
        if (path / "totals.csv").exists():
            add_stream(tables, path, key)
            measured.add((key[0], key[1]))
        if (path / "progress.csv").exists():
            add_swarm(tables, path, key[1:])
            measured.add((key[1],))

    for name, rows in tables.items():
        path = Path(data, f"{name}.csv")
        width = HEADS[name].index("run")
        kept = [row for row in read(path) if tuple(row[:width]) not in measured] if path.exists() else []
        write_rows(path, HEADS[name], sorted(kept + rows, key=lambda row: "_".join(row[:width + 1])))


if len(sys.argv) != 3:
    sys.exit(__doc__)
main(*sys.argv[1:])
