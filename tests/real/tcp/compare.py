#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The same flood over TCP in ns-3 and over connections in Banyan, on a newly drawn network.

usage: compare.py FLOOD BANYAN DIRECTORY NODES BYTES PUBLICATIONS [SEED]

FLOOD is the program of flood.cc.  The median latencies of the first publication, and of those from the third on, must
agree within 35 %.  The processor times of both programs are printed, too.
"""
import contextlib
import pathlib
import random
import resource
import sqlite3
import statistics
import subprocess
import sys

DEGREE = 8
TURNS = 100     # runs of Banyan that are timed together, because one is too short


def draw_links(draw, nodes):
    """Rings through all nodes in random order, without double links."""
    links = set()
    for _ in range(DEGREE // 2):
        ring = draw.sample(range(nodes), nodes)
        links |= {(min(a, b), max(a, b)) for a, b in zip(ring, ring[1:] + ring[:1])}
    return sorted(links)


def write_network(directory, draw, nodes):
    rates = [(1000, 1000) if draw.random() < 0.2 else (25, 50) for _ in range(nodes)]
    delays = [round(draw.uniform(5, 55), 3) for _ in range(nodes)]
    links = draw_links(draw, nodes)
    (directory / "drawn.net").write_text(
        f"{nodes} {len(links)}\n" + "".join(f"{up} {down} {ms}\n" for (up, down), ms in zip(rates, delays))
        + "".join(f"{a} {b}\n" for a, b in links))
    (directory / "drawn.edges").write_text("".join(f"{a} {b} {delays[a] + delays[b]:.3f}\n" for a, b in links))
    (directory / "drawn.classes").write_text(
        "".join(f"node {v}, {up} Mbit/s, {down} Mbit/s\n" for v, (up, down) in enumerate(rates))
        + "100 %, 50 Mbit/s, 50 Mbit/s\n")


def timed(*command):
    """Returns the output of a command and its processor time in seconds."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    output = subprocess.run([str(word) for word in command], check=True, stdout=subprocess.PIPE, text=True).stdout
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return output, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def run_banyan(banyan, directory, size, publications):
    scenario = directory / "drawn.ini"
    scenario.write_text(
        "[network]\nlatency = link(weight, ms)\nclasses = drawn.classes\n[overlay]\nkind = file\npath = drawn.edges\n"
        "[protocol]\nkind = flood\nover = connection\n[workload w]\nkind = publish\nstart = 2 s\ninterval = 10 s\n"
        f"source = 0..{publications - 1}\npublications = {publications}\nsize = {size} B\n[record]\n"
        "deliveries = first\n")
    _, seconds = timed(banyan, "run", scenario, "--replications", TURNS, "-j", 1, "--fresh", "--format", "none",
                       "-o", directory / "results")
    with contextlib.closing(sqlite3.connect(directory / "results" / "results.db")) as results:
        rows = results.execute("select publication, (delivered_s - published_s) * 1e3 from delivery").fetchall()
        loop_s = results.execute("select min(wall_s) from run").fetchone()[0]
    return rows, seconds / TURNS, loop_s


def main():
    flood, banyan, directory = sys.argv[1], sys.argv[2], pathlib.Path(sys.argv[3])
    nodes, size, publications = map(int, sys.argv[4:7])
    seed = int(sys.argv[7]) if len(sys.argv) > 7 else random.randrange(1 << 30)
    write_network(directory, random.Random(seed), nodes)
    output, theirs_s = timed(flood, directory / "drawn.net", size, publications, 10)
    theirs = [(int(line.split()[0]), float(line.split()[2])) for line in output.splitlines()]
    ours, ours_s, loop_s = run_banyan(banyan, directory, size, publications)
    agree = len(ours) == len(theirs) == publications * (nodes - 1)
    words = [f"seed {seed}"]
    for name, chosen in ("cold", range(1)), ("warm", range(2, publications)):
        a, b = (statistics.median(ms for number, ms in rows if number in chosen) for rows in (ours, theirs))
        agree = agree and abs(a / b - 1) < 0.35
        words.append(f"{name} {a:.0f} ms, ns-3 {b:.0f} ms")
    print(f"ns-3: {theirs_s:.1f} s of processor time")
    for what, seconds in ("whole command, per run", ours_s), ("fastest event loop", loop_s):
        print(f"Banyan, {what}: {seconds * 1e3:.1f} ms, {theirs_s / seconds:,.0f} times as fast")
    print("; ".join(words))
    return 0 if agree else 1


if __name__ == "__main__":
    sys.exit(main())
